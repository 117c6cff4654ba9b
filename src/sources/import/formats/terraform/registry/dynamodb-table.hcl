# terraform-aws-modules/dynamodb-table
resource "aws_dynamodb_table" "this" {
  count                  = var.create_table == false ? 0 : 1
  name                   = var.name
  replica                = var.replica_regions
  point_in_time_recovery = { enabled = var.point_in_time_recovery_enabled }
}

output "*" { value = aws_dynamodb_table.this[0].id }
