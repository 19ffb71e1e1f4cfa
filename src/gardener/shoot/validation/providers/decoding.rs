//! Strict decoding of `infrastructureConfig` and `controlPlaneConfig`.

use crate::base::finding::ErrorType::{self, Forbidden, Invalid};
use crate::base::model::path::PathStep;
use crate::base::model::schema::Type;
use crate::base::model::shape::{self, ExpectedType, ShapeKind, ShapeProblem};
use crate::base::model::spelling::near;
use crate::base::yaml::NodeValue;
use crate::gardener::provider::schema;
use crate::gardener::shoot::validation::context::ValidationContext;
use crate::gardener::shoot::validation::field::{ShootField, ViolationHandle};
use crate::gardener::shoot::validation::violation::ViolationKind::UndecodableConfig;
use crate::gardener::shoot::validation::violation::{Remedy, ValidationPhase};

const API_VERSION_SUFFIX: &str = ".provider.extensions.gardener.cloud/v1alpha1";

/// A provider-specific section of `spec.provider`.
#[derive(Clone, Copy, Debug)]
pub struct ShootConfigType {
    pub field: &'static str,
    pub kind: &'static str,
    pub schema: &'static Type,
}

/// The infrastructure and control plane configuration types of a provider, if they are known.
#[must_use]
pub fn shoot_config_types(provider: &str) -> Option<[ShootConfigType; 2]> {
    let (infrastructure, control_plane) = match provider {
        "aws" => (
            &schema::AWS_INFRASTRUCTURECONFIG,
            &schema::AWS_CONTROLPLANECONFIG,
        ),
        "azure" => (
            &schema::AZURE_INFRASTRUCTURECONFIG,
            &schema::AZURE_CONTROLPLANECONFIG,
        ),
        "gcp" => (
            &schema::GCP_INFRASTRUCTURECONFIG,
            &schema::GCP_CONTROLPLANECONFIG,
        ),
        "openstack" => (
            &schema::OPENSTACK_INFRASTRUCTURECONFIG,
            &schema::OPENSTACK_CONTROLPLANECONFIG,
        ),
        _ => return None,
    };
    Some([
        ShootConfigType {
            field: "infrastructureConfig",
            kind: "InfrastructureConfig",
            schema: infrastructure,
        },
        ShootConfigType {
            field: "controlPlaneConfig",
            kind: "ControlPlaneConfig",
            schema: control_plane,
        },
    ])
}

/// The decoded sections. An old one is `None` if it is missing or does not decode.
pub(super) struct ProviderConfigs<'a> {
    pub infrastructure: ShootField<'a>,
    pub networks: ShootField<'a>,
    pub control_plane: ShootField<'a>,
    pub old_infrastructure: Option<ShootField<'a>>,
    pub old_control_plane: Option<ShootField<'a>>,
}

/// Reports decoding errors, and returns the sections if there are none.
pub(super) fn decode_configs<'a>(
    context: &ValidationContext<'a, '_>,
    provider: &str,
) -> Option<ProviderConfigs<'a>> {
    let collector = context.collector;
    let types = shoot_config_types(provider)?;
    let [infrastructure, control_plane] =
        types.map(|config| context.new.provider.get(config.field));
    let errors = collector.count();
    if provider != "azure" {
        collector.begin(ValidationPhase::ProviderMutation);
        context.run(&[validate_overlay_switch]);
    }
    if provider == "aws" {
        // The AWS mutator decodes both sections itself, and completes their headers.
        types[0].decode(infrastructure, provider, false, None);
        types[1].decode(control_plane, provider, false, None);
        collector.begin(ValidationPhase::ProviderValidation);
        collector.isolate(|| require_aws_header(context, types[0], infrastructure));
    } else {
        collector.begin(ValidationPhase::ProviderValidation);
        let is_azure = provider == "azure";
        for (config, field, is_required) in [
            (types[0], infrastructure, true),
            (types[1], control_plane, !is_azure),
        ] {
            if is_required && !field.is_unknown() && !field.is_set() {
                field.required(format!("is required for the provider `{provider}`"));
            }
            config.decode(
                field,
                provider,
                true,
                (is_azure && is_required).then_some(Forbidden),
            );
            collector.stop_on_error();
        }
        if is_azure && collector.isolate(|| context.new.networking.get("type").text()) == "calico" {
            context.run(&[validate_overlay_switch]);
        }
    }
    let stored = context
        .old
        .as_ref()
        .or(context.request.is_stored.then_some(&context.new));
    let [old_infrastructure, old_control_plane] = types.map(|config| {
        let is_unknown_field =
            |problem: &ShapeProblem| matches!(problem.kind, ShapeKind::UnknownField { .. });
        collector.isolate(|| {
            stored?.provider.find(config.field).filter(|old| {
                context.old.is_none() || config.shape_problems(*old).iter().all(is_unknown_field)
            })
        })
    });
    (collector.count() == errors).then(|| ProviderConfigs {
        infrastructure,
        networks: infrastructure.get("networks"),
        control_plane,
        old_infrastructure,
        old_control_plane,
    })
}

/// The mutator completes the header only when it defaults `enableMTUCustomizer`, on create.
fn require_aws_header(
    context: &ValidationContext<'_, '_>,
    config: ShootConfigType,
    field: ShootField<'_>,
) {
    if context.old.is_some() && !field.is_set() {
        field.required("is required for the provider `aws`");
        return;
    }
    // A scalar or a list already has an error for its type.
    if field.is_set() && field.read().value() != NodeValue::Mapping {
        return;
    }
    for name in ["apiVersion", "kind"]
        .into_iter()
        .filter(|name| field.get(name).is_empty())
    {
        let is_completed = match &context.old {
            Some(old) => old.provider.get(config.field).get(name).is_empty(),
            None => !field.has("enableMTUCustomizer"),
        };
        if !is_completed {
            config
                .report_header(field, name, "aws")
                .error_type(Invalid)
                .reported_as(field);
        }
    }
}

/// The webhooks crash on an `overlay` without a boolean `enabled`.
fn validate_overlay_switch(context: &ValidationContext<'_, '_>) {
    let overlay = context.new.networking.get("providerConfig.overlay");
    if overlay.read().value() == NodeValue::Mapping
        && overlay.get("enabled").read().boolean().is_none()
    {
        overlay
            .get("enabled")
            .flag(UndecodableConfig, "must be set to true or false");
    }
}

impl ShootConfigType {
    /// The required value of `kind` or `apiVersion`.
    pub(crate) fn header_value(self, name: &str, provider: &str) -> String {
        match name {
            "kind" => self.kind.to_owned(),
            _ => format!("{provider}{API_VERSION_SUFFIX}"),
        }
    }

    fn shape_problems(self, field: ShootField<'_>) -> Vec<ShapeProblem> {
        let cursor = field.read();
        cursor.node().map_or_else(Vec::new, |node| {
            shape::check(cursor.tree(), node, self.schema)
        })
    }

    fn report_header<'a>(
        self,
        config: ShootField<'a>,
        name: &'static str,
        provider: &str,
    ) -> ViolationHandle<'a> {
        let predicate = format!("must be `{}`", self.header_value(name, provider));
        config.get(name).flag(UndecodableConfig, predicate)
    }

    /// With an `error_type`, the webhook reports every failure as an error of the whole section.
    fn decode(
        self,
        config: ShootField<'_>,
        provider: &str,
        needs_header: bool,
        error_type: Option<ErrorType>,
    ) {
        if config.is_unknown() || !config.is_set() {
            return;
        }
        let classify = |violation: ViolationHandle<'_>| {
            if let Some(error_type) = error_type {
                violation.error_type(error_type).reported_as(config);
            }
        };
        // A scalar or a list gets one error for its type, and none for a missing header.
        let needs_header = needs_header && config.read().value() == NodeValue::Mapping;
        let problems = self.shape_problems(config);
        let mut is_other_type = false;
        for (name, prefix, suffix) in [
            ("apiVersion", provider, API_VERSION_SUFFIX),
            ("kind", self.kind, ""),
        ] {
            // A header field that is not a string is reported below.
            if problems
                .iter()
                .any(|problem| problem.field.after([name]).is_some())
            {
                continue;
            }
            config.collector.isolate(|| {
                let text = config.get(name).text();
                if text.strip_prefix(prefix) != Some(suffix) && (needs_header || !text.is_empty()) {
                    is_other_type |= !text.is_empty();
                    classify(self.report_header(config, name, provider));
                }
            });
        }
        for problem in problems.iter().filter(|_| !is_other_type) {
            config
                .collector
                .isolate(|| classify(self.report_problem(config, problem)));
        }
    }

    fn report_problem<'a>(
        self,
        config: ShootField<'a>,
        problem: &ShapeProblem,
    ) -> ViolationHandle<'a> {
        let path = config.path().join(&problem.field);
        if config.is_unknown_at(&path) {
            return ViolationHandle::default();
        }
        let mut suggestion = None;
        let reason = match &problem.kind {
            ShapeKind::UnknownField { name, .. } => {
                let parent = problem.field.parent().unwrap_or_default();
                let names: Vec<_> = parent.steps().iter().filter_map(PathStep::name).collect();
                suggestion = self
                    .schema
                    .at(&names)
                    .and_then(|owner| near(name, owner.fields.iter().map(|field| field.name)));
                "is not a known field"
            }
            ShapeKind::WrongType { expected, .. } => match expected {
                ExpectedType::Bool => "must be a boolean",
                ExpectedType::Integer => "must be an integer",
                ExpectedType::Number => "must be a number",
                ExpectedType::List => "must be a list",
                ExpectedType::Map | ExpectedType::Object => "must be a map",
                _ => "must be a string",
            },
            _ => "is out of range",
        };
        let subject = if problem.field.is_root() {
            "it".to_owned()
        } else {
            format!("`{}`", problem.field)
        };
        let violation = config.flag(
            UndecodableConfig,
            format!("cannot be decoded: {subject} {reason}"),
        );
        violation
            .remedy(suggestion.map(Remedy::RenameKey))
            .reported_as(&path)
            .update(|violation| {
                violation.span = problem.span;
                violation.manifest_path = path;
                violation.help = suggestion.map(|name| format!("did you mean `{name}`?"));
            })
    }
}
