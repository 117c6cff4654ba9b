# terraform-aws-modules/sqs
resource "aws_sqs_queue" "this" {
  count          = var.create == false ? 0 : 1
  _              = var
  redrive_policy = var.create_dlq == true ? merge({ deadLetterTargetArn = aws_sqs_queue.dlq[0].arn, maxReceiveCount = 5 }, var.redrive_policy) : var.redrive_policy
}

resource "aws_sqs_queue" "dlq" {
  count                      = var.create != false && var.create_dlq == true ? 1 : 0
  fifo_queue                 = var.fifo_queue
  visibility_timeout_seconds = var.dlq_visibility_timeout_seconds == null ? var.visibility_timeout_seconds : var.dlq_visibility_timeout_seconds
  message_retention_seconds  = var.dlq_message_retention_seconds == null ? var.message_retention_seconds : var.dlq_message_retention_seconds
}

output "dead_letter_queue_arn" { value = aws_sqs_queue.dlq[0].arn }
output "dead_letter_queue_arn_static" { value = aws_sqs_queue.dlq[0].arn }
output "dead_letter_queue_id" { value = aws_sqs_queue.dlq[0].id }
output "dead_letter_queue_name" { value = aws_sqs_queue.dlq[0].id }
output "dead_letter_queue_url" { value = aws_sqs_queue.dlq[0].url }
output "*" { value = aws_sqs_queue.this[0].id }
