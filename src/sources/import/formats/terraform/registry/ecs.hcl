# terraform-aws-modules/ecs
module "service" {
  source   = "terraform-aws-modules/ecs/aws//modules/service"
  for_each = var.create == false ? {} : coalesce(var.services, {})
  service  = each.value
}

output "services" { value = module.service }
