# terraform-aws-modules/rds-aurora
resource "aws_rds_cluster" "this" {
  count                           = var.create == false || var.create_cluster == false ? 0 : 1
  engine                          = coalesce(var.engine, "aurora")
  engine_mode                     = var.engine_mode
  backup_retention_period         = var.backup_retention_period
  db_cluster_instance_class       = var.allocated_storage == null ? null : "multi-az"
  db_cluster_parameter_group_name = aws_rds_cluster_parameter_group.this.id
}

resource "aws_rds_cluster_instance" "this" {
  for_each           = coalesce(var.instances, { for i in range(coalesce(var.replica_count, 0)) : i => {} })
  cluster_identifier = aws_rds_cluster.this[0].id
}

resource "aws_rds_cluster_parameter_group" "this" {
  parameter = try(var.cluster_parameter_group.parameters, var.db_cluster_parameter_group_parameters)
}

resource "aws_appautoscaling_target" "this" {
  count        = var.autoscaling_enabled == true || var.replica_scale_enabled == true ? 1 : 0
  resource_id  = aws_rds_cluster.this[0].id
  min_capacity = coalesce(var.autoscaling_min_capacity, var.replica_scale_min, 0)
}

output "*" { value = aws_rds_cluster.this[0].id }
