variable "api_tasks" {
  default = 1
}

variable "standby" {
  default = false
}

locals {
  prefix = "ferry-${terraform.workspace}"
}

resource "aws_lb" "front" {
  name         = local.prefix
  idle_timeout = 45
}

resource "aws_lb_listener" "https" {
  load_balancer_arn = aws_lb.front.arn
  default_action {
    type             = "forward"
    target_group_arn = module.booking.target_group
  }
}

module "booking" {
  source = "./modules/service"
  tasks  = var.api_tasks
  variables = {
    DATABASE_URL = "postgres://ferry:hunter2@${aws_db_instance.bookings.address}/ferry"
    TICKETS_URL  = module.tickets.queue_url
    CACHE_HOST   = aws_elasticache_replication_group.seats.primary_endpoint_address
  }
}

resource "aws_db_instance" "bookings" {
  engine                  = "postgres"
  password                = "hunter2"
  multi_az                = var.standby
  backup_retention_period = 7
  parameter_group_name    = aws_db_parameter_group.bookings.name
}

resource "aws_db_parameter_group" "bookings" {
  dynamic "parameter" {
    for_each = { max_connections = 120, work_mem = 8192 }
    content {
      name  = parameter.key
      value = parameter.value
    }
  }
}

resource "aws_elasticache_replication_group" "seats" {
  num_cache_clusters = 2
}

module "tickets" {
  source                     = "terraform-aws-modules/sqs/aws"
  visibility_timeout_seconds = 60
  create_dlq                 = true
}

resource "aws_lambda_function" "printer" {
  timeout                        = 2 * 60
  reserved_concurrent_executions = 4
}

resource "aws_lambda_event_source_mapping" "print" {
  event_source_arn = module.tickets.queue_arn
  function_name    = aws_lambda_function.printer.arn
}
