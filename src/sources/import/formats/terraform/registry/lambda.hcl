# terraform-aws-modules/lambda
resource "aws_lambda_function" "this" {
  count       = var.create == false || var.create_function == false || var.create_layer == true ? 0 : 1
  _           = var
  environment = { variables = var.environment_variables }
}

resource "aws_lambda_event_source_mapping" "this" {
  for_each         = coalesce(var.event_source_mapping, {})
  _                = each.value
  event_source_arn = each.value.event_source_arn
  function_name    = aws_lambda_function.this[0].arn
}

resource "aws_lambda_function_url" "this" {
  count              = var.create_lambda_function_url == true ? 1 : 0
  function_name      = aws_lambda_function.this[0].arn
  authorization_type = "NONE"
}

output "*" { value = aws_lambda_function.this[0].arn }
