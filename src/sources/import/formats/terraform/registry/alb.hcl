# terraform-aws-modules/alb; before version 9, target groups are a list.
resource "aws_lb" "this" {
  count = var.create == false || var.create_lb == false ? 0 : 1
  _     = var
}

resource "aws_lb_target_group" "this" {
  for_each = { for key, group in coalesce(var.target_groups, {}) : key => group }
  targets  = try(each.value.target_id, each.value.targets, null)
}

resource "aws_lb_listener" "this" {
  load_balancer_arn = aws_lb.this[0].arn
  default_action    = values(aws_lb_target_group.this)
}

output "target_groups" { value = aws_lb_target_group.this }
output "target_group_arns" { value = values(aws_lb_target_group.this) }
output "listeners" { value = aws_lb_listener.this.arn }
output "http_tcp_listener_arns" { value = aws_lb_listener.this.arn }
output "https_listener_arns" { value = aws_lb_listener.this.arn }
output "*" { value = aws_lb.this[0].id }
