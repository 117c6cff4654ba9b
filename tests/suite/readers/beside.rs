//! Settings whose meaning another key changes.

use super::read;

fn terraform(text: &str, want: &str) {
    read(&[("main.tf", text)]).has(want);
}

#[test]
fn a_second_key_changes_a_resource_of_aws() {
    let database = |body: &str| format!("resource \"aws_db_instance\" \"d\" {{\n{body}\n}}");
    terraform(&database(""), "dataset.d.backup.kind = none");
    terraform(&database("snapshot_identifier = \"s\""), "dataset.d.backup.kind = open");
    let table = |mode: &str| {
        format!("resource \"aws_dynamodb_table\" \"d\" {{\nreplica {{\nregion_name = \"r\"\n{mode}\n}}\n}}")
    };
    terraform(&table(""), "dataset.d.replication.scheme = multi_leader_lww");
    terraform(&table("consistency_mode = \"STRONG\""), "dataset.d.replication.scheme = external_managed");
    let gateway = |kind: &str| {
        format!(
            "resource \"aws_api_gateway_rest_api\" \"g\" {{}}\nresource \"aws_lambda_function\" \"f\" {{}}\n\
             resource \"aws_api_gateway_integration\" \"i\" {{\nrest_api_id = aws_api_gateway_rest_api.g.id\n\
             uri = aws_lambda_function.f.arn\nrequest_parameters = {{ \"h.X-Amz-Invocation-Type\" = \"'{kind}'\" }}\n}}"
        )
    };
    terraform(&gateway("Event"), "call.g-f.async = true");
    terraform(&gateway("RequestResponse"), "call.g-f.to = f; call.g-f.async = absent");
    terraform(
        "resource \"aws_lambda_function\" \"f\" {\ntimeout = element([10, 30, 60], -1)\n}",
        "service.f.time_limit = 1min",
    );
}

#[test]
fn a_second_key_changes_the_settings_of_a_pod() {
    let pods = |pod: &str| {
        let text = format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{ name: web }}\nspec:\n  replicas: 3\n  minReadySeconds: 300\n  \
             template: {{ metadata: {{ labels: {{ app: web }} }}, spec: {{ {pod} }} }}\n"
        );
        read(&[("a.yaml", &text)])
    };
    let probe = "livenessProbe: { tcpSocket: { port: 80 }, periodSeconds: 5, timeoutSeconds: 20 }";
    pods(&format!("containers: [{{ {probe} }}]"))
        .has("service.web.liveness.after = 1min; service.web.startup = absent");
    let sleeps = |seconds| format!("lifecycle: {{ preStop: {{ sleep: {{ seconds: {seconds} }} }} }}");
    pods(&format!("containers: [{{ {} }}, {{ ports: [{{ containerPort: 80 }}], {} }}]", sleeps(30), sleeps(5)))
        .has("service.web.shutdown.delay = 5s");
    for (selector, want) in [
        ("", "none"),
        ("labelSelector: { matchLabels: { app: db } }", "none"),
        ("labelSelector: { matchLabels: { app: web } }", "zones"),
    ] {
        let rule = format!("containers: [], topologySpreadConstraints: [{{ topologyKey: a/zone, {selector} }}]");
        pods(&rule).has(&format!("service.web.spread = {want}"));
    }
}

/// Each row has a text with `@`, its replacement in the first and in the second reading, and the values of both.
fn differ(file: &str, rows: &[(&str, [&str; 2], &str, [&str; 2])]) {
    for (text, keys, field, values) in rows {
        for (key, value) in keys.iter().zip(values) {
            read(&[(file, &text.replace('@', key))]).has(&format!("{field} = {value}"));
        }
    }
}

#[test]
fn a_key_or_a_resource_beside_it_changes_a_resource_of_a_cloud() {
    let scaled = "resource \"aws_ecs_service\" \"s\" {}\nresource \"aws_appautoscaling_target\" \"t\" {\n\
                  resource_id = \"service/c/${aws_ecs_service.s.name}\"\nmin_capacity = 1\n}\n@";
    let schedule = "resource \"aws_appautoscaling_scheduled_action\" \"a\" {\nresource_id = aws_appautoscaling_target.t.resource_id\n\
                    scalable_target_action {\nmin_capacity = 4\n}\n}";
    let app = "resource \"azurerm_service_plan\" \"p\" {}\nresource \"azurerm_linux_web_app\" \"s\" {\nservice_plan_id = azurerm_service_plan.p.id\n}\n\
               resource \"azurerm_monitor_autoscale_setting\" \"a\" {\ntarget_resource_id = azurerm_service_plan.p.id\n\
               profile {\ncapacity {\nminimum = 4\n}\n}\n@\n}";
    let replica = "resource \"aws_dynamodb_table_replica\" \"r\" {\nglobal_table_arn = aws_dynamodb_table.d.arn\n}";
    let scheme = "dataset.d.replication.scheme";
    differ(
        "main.tf",
        &[
            (scaled, ["", schedule], "service.s.replicas", ["1", "absent"]),
            (app, ["", "profile {\ncapacity {\nminimum = 2\n}\n}"], "service.s.replicas", ["4", "2"]),
            ("resource \"aws_dynamodb_table\" \"d\" {}\n@", ["", replica], scheme, ["external_managed", "open"]),
            (
                "resource \"aws_ecs_service\" \"s\" {\ndeployment_configuration {\nstrategy = \"@\"\n}\n}",
                ["ROLLING", "BLUE_GREEN"],
                "service.s.update.surge",
                ["100%", "open"],
            ),
            (
                "resource \"azurerm_cosmosdb_account\" \"d\" {\nmultiple_write_locations_enabled = @\n}",
                ["false", "true"],
                scheme,
                ["external_managed", "open"],
            ),
            (
                "resource \"azurerm_@_flexible_server\" \"d\" {}",
                ["postgresql", "mysql"],
                "dataset.d.product",
                ["postgresql", "mysql"],
            ),
            (
                "resource \"google_pubsub_subscription\" \"q\" {\n@\n}",
                ["", "enable_message_ordering = true"],
                "queue.q.ordering",
                ["none", "per_key"],
            ),
        ],
    );
}

#[test]
fn a_key_beside_it_changes_a_workload() {
    let pods = |pod: &str| {
        format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{ name: web }}\nspec:\n  replicas: 2\n  \
             template: {{ metadata: {{ labels: {{ app: web }} }}, spec: {{ {pod} }} }}\n"
        )
    };
    let spread = pods(
        "containers: [], topologySpreadConstraints: [{ topologyKey: a/zone, labelSelector: { matchExpressions: [{ key: app, operator: In, values: [@] }] } }]",
    );
    let skew = spread.replace("[@] }] }", "[web] }] }, maxSkew: @");
    let probed = pods(
        "containers: [{ startupProbe: { tcpSocket: {} }, livenessProbe: { tcpSocket: {}, initialDelaySeconds: @ } }]",
    );
    let server = pods("containers: [{ ports: [{ containerPort: 80 }], command: [@] }]");
    let paused = pods("containers: []")
        + "---\napiVersion: keda.sh/v1\nkind: ScaledObject\nmetadata: { name: a, annotations: { @ } }\n\
                                          spec: { scaleTargetRef: { name: web }, minReplicaCount: 5 }";
    let rollout = pods("containers: []")
        + "---\napiVersion: argoproj.io/v1\nkind: Rollout\nmetadata: { name: a }\nspec: { replicas: 7, workloadRef: { name: @ } }";
    differ(
        "a.yaml",
        &[
            (&spread, ["web", "db"], "service.web.spread", ["zones", "none"]),
            (&skew, ["1", "2"], "service.web.spread", ["zones", "preferred"]),
            (&probed, ["10", "45"], "service.web.liveness.delay", ["30s", "45s"]),
            (
                &server,
                ["node, a.js", "next, start, --keepAliveTimeout, '70000'"],
                "service.web.keep_alive",
                ["5s", "70s"],
            ),
            (&paused, ["", "autoscaling.keda.sh/paused-replicas: '1'"], "service.web.replicas", ["5", "1"]),
            (&rollout, ["other", "web"], "service.web.replicas", ["2", "7"]),
        ],
    );
}
