# terraform-aws-modules/sns
resource "aws_sns_topic" "this" {
  name = var.name
}

resource "aws_sns_topic_subscription" "this" {
  for_each  = coalesce(var.subscriptions, {})
  topic_arn = aws_sns_topic.this.arn
  endpoint  = each.value.endpoint
}

output "*" { value = aws_sns_topic.this.arn }
