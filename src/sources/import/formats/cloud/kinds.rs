//! The resources of clouds that matter, by their names in Terraform and CloudFormation.

use std::collections::HashMap;
use std::sync::LazyLock;

use crate::model::brief::StoreProduct;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Kind {
    Function,
    EventSource,
    ContainerService,
    TaskDefinition,
    ScalingTarget,
    InstanceGroup,
    ScalingPolicy,
    Balancer,
    Listener,
    ListenerRule,
    TargetGroup,
    TargetAttachment,
    RestApi,
    HttpApi,
    Integration,
    Database,
    Cluster,
    ClusterInstance,
    Parameters,
    DatabaseProxy,
    ProxyTarget,
    Table,
    TableReplica,
    Stream,
    CacheGroup,
    CacheCluster,
    ServerlessCache,
    BackupSelection,
    Queue,
    Redrive,
    Topic,
    Subscription,
    Role,
    Policy,
    Discovery,
    Secret,
    SecretValue,
    StateMachine,
    /// Cloud SQL.
    GoogleDatabase,
    GoogleCache,
    /// A service of Cloud Run.
    GoogleService,
    GoogleSubscription,
    AzureDatabase(StoreProduct),
    AzureCache,
    ContainerApp,
    WebApp,
    ServicePlan,
    AzureScaler,
    AzureQueue,
    /// A store that its provider replicates, without settings that matter.
    Managed(StoreProduct),
    /// Another name for the resources that it refers to, such as a DNS record.
    Alias,
    /// A module or stack whose source is not among the files; its attributes are its inputs.
    Unread,
    Other,
}

/// Each kind with its types, without `aws_` and `AWS::`.
const TYPES: &[(Kind, &str)] = &[
    (Kind::Function, "lambda_function Lambda::Function Serverless::Function"),
    (Kind::EventSource, "lambda_event_source_mapping Lambda::EventSourceMapping"),
    (Kind::ContainerService, "ecs_service ECS::Service"),
    (Kind::TaskDefinition, "ecs_task_definition ECS::TaskDefinition"),
    (Kind::ScalingTarget, "appautoscaling_target ApplicationAutoScaling::ScalableTarget"),
    (Kind::InstanceGroup, "autoscaling_group AutoScaling::AutoScalingGroup"),
    (
        Kind::ScalingPolicy,
        "autoscaling_policy autoscaling_schedule appautoscaling_scheduled_action AutoScaling::ScalingPolicy \
         AutoScaling::ScheduledAction",
    ),
    (Kind::Balancer, "lb alb ElasticLoadBalancingV2::LoadBalancer"),
    (Kind::Listener, "lb_listener alb_listener ElasticLoadBalancingV2::Listener"),
    (Kind::ListenerRule, "lb_listener_rule alb_listener_rule ElasticLoadBalancingV2::ListenerRule"),
    (Kind::TargetGroup, "lb_target_group alb_target_group ElasticLoadBalancingV2::TargetGroup"),
    (Kind::TargetAttachment, "lb_target_group_attachment alb_target_group_attachment autoscaling_attachment"),
    (Kind::RestApi, "api_gateway_rest_api ApiGateway::RestApi Serverless::Api"),
    (Kind::HttpApi, "apigatewayv2_api ApiGatewayV2::Api Serverless::HttpApi"),
    (
        Kind::Integration,
        "api_gateway_integration apigatewayv2_integration ApiGateway::Method ApiGatewayV2::Integration",
    ),
    (Kind::Database, "db_instance RDS::DBInstance"),
    (Kind::Cluster, "rds_cluster docdb_cluster RDS::DBCluster DocDB::DBCluster"),
    (Kind::ClusterInstance, "rds_cluster_instance docdb_cluster_instance DocDB::DBInstance"),
    (
        Kind::Parameters,
        "db_parameter_group rds_cluster_parameter_group RDS::DBParameterGroup RDS::DBClusterParameterGroup",
    ),
    (Kind::DatabaseProxy, "db_proxy RDS::DBProxy"),
    (Kind::ProxyTarget, "db_proxy_target RDS::DBProxyTargetGroup"),
    (Kind::Table, "dynamodb_table DynamoDB::Table DynamoDB::GlobalTable Serverless::SimpleTable"),
    (Kind::TableReplica, "dynamodb_table_replica"),
    (Kind::Stream, "kinesis_stream Kinesis::Stream"),
    (Kind::CacheGroup, "elasticache_replication_group ElastiCache::ReplicationGroup"),
    (Kind::CacheCluster, "elasticache_cluster ElastiCache::CacheCluster"),
    (Kind::ServerlessCache, "elasticache_serverless_cache ElastiCache::ServerlessCache"),
    (Kind::BackupSelection, "backup_selection Backup::BackupSelection"),
    (Kind::Queue, "sqs_queue SQS::Queue"),
    (Kind::Redrive, "sqs_queue_redrive_policy"),
    (Kind::Topic, "sns_topic SNS::Topic"),
    (Kind::Subscription, "sns_topic_subscription SNS::Subscription"),
    (Kind::StateMachine, "sfn_state_machine StepFunctions::StateMachine Serverless::StateMachine"),
    (Kind::GoogleDatabase, "google_sql_database_instance"),
    (Kind::GoogleCache, "google_redis_instance"),
    (Kind::GoogleService, "google_cloud_run_service google_cloud_run_v2_service"),
    (Kind::GoogleSubscription, "google_pubsub_subscription"),
    (Kind::AzureDatabase(StoreProduct::Postgresql), "azurerm_postgresql_flexible_server"),
    (Kind::AzureDatabase(StoreProduct::Mysql), "azurerm_mysql_flexible_server"),
    (Kind::AzureCache, "azurerm_redis_cache"),
    (Kind::ContainerApp, "azurerm_container_app"),
    (
        Kind::WebApp,
        "azurerm_linux_web_app azurerm_windows_web_app azurerm_linux_function_app azurerm_windows_function_app",
    ),
    (Kind::ServicePlan, "azurerm_service_plan"),
    (Kind::AzureScaler, "azurerm_monitor_autoscale_setting"),
    (Kind::AzureQueue, "azurerm_servicebus_queue"),
    (Kind::Managed(StoreProduct::Spanner), "google_spanner_instance"),
    (Kind::Managed(StoreProduct::Firestore), "google_firestore_database"),
    (Kind::Managed(StoreProduct::Cosmosdb), "azurerm_cosmosdb_account"),
    (Kind::Managed(StoreProduct::SqlServer), "azurerm_mssql_database"),
    (Kind::Role, "iam_role IAM::Role"),
    (
        Kind::Policy,
        "iam_policy iam_role_policy iam_role_policy_attachment iam_policy_attachment data.iam_policy_document \
         IAM::Policy IAM::ManagedPolicy IAM::RolePolicy",
    ),
    (Kind::Discovery, "service_discovery_service ServiceDiscovery::Service"),
    (Kind::Secret, "secretsmanager_secret SecretsManager::Secret"),
    (Kind::SecretValue, "secretsmanager_secret_version SecretsManager::SecretTargetAttachment"),
    (
        Kind::Alias,
        "lambda_alias lambda_function_url ssm_parameter route53_record api_gateway_stage api_gateway_deployment \
         apigatewayv2_stage rds_cluster_endpoint db_proxy_endpoint Lambda::Alias Lambda::Version Lambda::Url \
         SSM::Parameter Route53::RecordSet",
    ),
];

impl Kind {
    pub(crate) fn from_type(name: &str) -> Self {
        static KINDS: LazyLock<HashMap<&str, Kind>> = LazyLock::new(|| {
            TYPES.iter().flat_map(|(kind, types)| types.split_whitespace().map(|one| (one, *kind))).collect()
        });
        if !["aws_", "AWS::", "google_", "azurerm_"].iter().any(|provider| name.contains(provider)) {
            return Self::Other;
        }
        KINDS.get(&*name.replacen("aws_", "", 1).replacen("AWS::", "", 1)).copied().unwrap_or(Self::Other)
    }

    /// The word that tells resources of the same name apart.
    pub(super) fn noun(self) -> &'static str {
        match self {
            Self::Function => "function",
            Self::Balancer => "lb",
            Self::RestApi | Self::HttpApi => "api",
            Self::Database | Self::Cluster | Self::GoogleDatabase | Self::AzureDatabase(_) | Self::Managed(_) => "db",
            Self::DatabaseProxy => "proxy",
            Self::Table => "table",
            Self::Stream => "stream",
            Self::CacheGroup | Self::CacheCluster | Self::ServerlessCache | Self::GoogleCache | Self::AzureCache => {
                "cache"
            }
            Self::Queue | Self::GoogleSubscription | Self::AzureQueue => "queue",
            _ => "service",
        }
    }

    /// Whether it runs the code of the project.
    pub(super) fn computes(self) -> bool {
        matches!(
            self,
            Self::Function
                | Self::ContainerService
                | Self::InstanceGroup
                | Self::GoogleService
                | Self::ContainerApp
                | Self::WebApp
        )
    }
}
