variable "tasks" {}
variable "variables" {}

resource "aws_lb_target_group" "this" {}

resource "aws_ecs_task_definition" "this" {
  container_definitions = jsonencode([{
    image       = "ferry/app:4"
    environment = [for name, value in var.variables : { name = name, value = value }]
  }])
}

resource "aws_ecs_service" "this" {
  task_definition = aws_ecs_task_definition.this.arn
  desired_count   = var.tasks
  load_balancer {
    target_group_arn = aws_lb_target_group.this.arn
  }
}

output "target_group" {
  value = aws_lb_target_group.this.arn
}
