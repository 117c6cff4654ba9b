# terraform-aws-modules/apigateway-v2; before version 5, routes are named integrations.
resource "aws_apigatewayv2_api" "this" {
  count = var.create == false ? 0 : 1
  _     = var
}

resource "aws_apigatewayv2_integration" "this" {
  for_each = coalesce(var.routes, var.integrations, {})
  _        = try(each.value.integration, each.value)
  uri      = try(each.value.integration.uri, each.value.lambda_arn, each.value.integration_uri)
  api_id   = aws_apigatewayv2_api.this[0].id
}

output "*" { value = aws_apigatewayv2_api.this[0].id }
