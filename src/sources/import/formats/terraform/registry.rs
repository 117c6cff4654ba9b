//! Modules of `terraform-aws-modules`, which are never downloaded. An outline of each gives the resources that matter.
//!
//! In an outline, an input that is not given is null, `_ = var` passes all inputs on, and `output "*"` answers for
//! every other output. Its defaults are those of the module's `variables.tf`.

use std::collections::BTreeMap;

use super::syntax::Module;

const OUTLINES: [(&str, &str); 11] = [
    ("alb", include_str!("registry/alb.hcl")),
    ("apigateway-v2", include_str!("registry/apigateway-v2.hcl")),
    ("dynamodb-table", include_str!("registry/dynamodb-table.hcl")),
    ("ecs", include_str!("registry/ecs.hcl")),
    ("ecs/service", include_str!("registry/ecs-service.hcl")),
    ("elasticache", include_str!("registry/elasticache.hcl")),
    ("lambda", include_str!("registry/lambda.hcl")),
    ("rds", include_str!("registry/rds.hcl")),
    ("rds-aurora", include_str!("registry/rds-aurora.hcl")),
    ("sns", include_str!("registry/sns.hcl")),
    ("sqs", include_str!("registry/sqs.hcl")),
];

/// Modules that start no service and no store.
const WITHOUT_SERVICES: &str = "acm cloudwatch ecr ecs/cluster efs iam key-pair kms route53 s3-bucket secrets-manager \
                                security-group ssm-parameter transit-gateway vpc wafv2";

pub(super) fn outlines(wanted: impl Fn(&str) -> bool) -> BTreeMap<&'static str, Module> {
    let parsed = |(name, text): (&'static str, &str)| {
        let mut module = Module::default();
        module.add(&name.into(), text);
        (name, module)
    };
    OUTLINES.into_iter().filter(|(name, _)| wanted(name)).map(parsed).collect()
}

/// `rds` or `ecs/service`, from an address in the registry or on GitHub.
pub(super) fn name(source: &str) -> Option<String> {
    let rest = source.split_once("terraform-aws-modules/")?.1.split('?').next()?;
    let (module, part) = rest.split_once("//modules/").map_or((rest, None), |(module, part)| (module, Some(part)));
    let module = module.split('/').next()?.trim_start_matches("terraform-aws-").trim_end_matches(".git");
    Some(part.map_or_else(|| module.to_owned(), |part| format!("{module}/{}", part.trim_end_matches('/'))))
}

/// Whether an output is about the main resource of a module, and not about one beside it.
pub(super) fn is_address(output: &str) -> bool {
    !["role", "security_group", "log_group", "subnet", "port", "password", "username"]
        .iter()
        .any(|word| output.contains(word))
}

pub(super) fn runs_nothing(source: &str) -> bool {
    let listed = |name: &str| WITHOUT_SERVICES.split_whitespace().any(|one| one == name);
    name(source).is_some_and(|name| listed(&name) || name.split('/').next().is_some_and(listed))
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_outline_can_be_parsed() {
        for (name, module) in super::outlines(|_| true) {
            assert_eq!(module.unreadable, [], "{name}");
        }
    }
}
