# terraform-aws-modules/elasticache
resource "aws_elasticache_replication_group" "this" {
  count                      = var.create == false || var.create_replication_group == false ? 0 : 1
  _                          = var
  automatic_failover_enabled = var.multi_az_enabled == true || var.cluster_mode_enabled == true ? true : var.automatic_failover_enabled
  num_node_groups            = var.cluster_mode_enabled == true ? var.num_node_groups : null
  num_cache_clusters         = var.cluster_mode_enabled == true ? null : var.num_cache_clusters
}

resource "aws_elasticache_cluster" "this" {
  count = var.create != false && var.create_cluster == true ? 1 : 0
  _     = var
}

output "*" { value = try(aws_elasticache_replication_group.this[0].id, aws_elasticache_cluster.this[0].id) }
