# terraform-aws-modules/rds
resource "aws_db_instance" "this" {
  count                = var.create_db_instance == false ? 0 : 1
  _                    = var
  parameter_group_name = var.create_db_parameter_group == false ? var.parameter_group_name : aws_db_parameter_group.this.id
}

resource "aws_db_parameter_group" "this" {
  parameter = var.parameters
}

output "*" { value = aws_db_instance.this[0].id }
