//! Decodes the configurations that a Shoot holds for its extensions.

use cpcap_base::finding::ErrorType;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::path::Path;
use cpcap_base::model::shape::{self, ActualValue, ExpectedType, ShapeKind, ShapeProblem};
use cpcap_base::model::spelling::{list_nearest, near};
use cpcap_base::yaml::NodeValue;

use super::Extension;
use crate::field_support::{FieldSupport, UnknownField, join_advice};
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::field::{ShootField, ViolationHandle};
use crate::shoot::validation::violation::ViolationKind::{Missing, UndecodableConfig};
use crate::shoot::validation::violation::{Remedy, ValidationPhase};

/// Completes the message for a mistake that only an extension's controller notices.
pub(super) const RECONCILIATION_FAILS: &str =
    "; the API server accepts this, but the Shoot's next reconciliation fails";

/// A place in a Shoot that holds a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfigSection {
    Infrastructure,
    ControlPlane,
    Worker,
    Network,
    /// An entry of `spec.extensions`, with the kind of its configuration.
    Addon(&'static str),
}

impl ConfigSection {
    pub fn kind(self) -> &'static str {
        match self {
            Self::Infrastructure => "InfrastructureConfig",
            Self::ControlPlane => "ControlPlaneConfig",
            Self::Worker => "WorkerConfig",
            Self::Network => "NetworkConfig",
            Self::Addon(kind) => kind,
        }
    }

    /// The key in `spec.provider`, a worker pool, `spec.networking` or an entry of `spec.extensions`.
    pub fn field(self) -> &'static str {
        match self {
            Self::Infrastructure => "infrastructureConfig",
            Self::ControlPlane => "controlPlaneConfig",
            Self::Worker | Self::Network | Self::Addon(_) => "providerConfig",
        }
    }
}

/// How an extension reacts to one kind of mistake.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reaction {
    Accept,
    /// Admission may succeed, but the extension ignores the value or fails later.
    Warn,
    /// Admission succeeds, but the extension fails to reconcile the Shoot.
    FailLater,
    /// The mutating webhook denies the request, before any validation.
    MutatorDenies,
    /// The validating webhook denies the request without a field error.
    Deny,
    /// The validating webhook reports a field error on the whole configuration.
    Fail(ErrorType),
}

impl Reaction {
    pub(crate) fn is_rejection(self) -> bool {
        !matches!(self, Self::Accept | Self::Warn | Self::FailLater)
    }

    /// Records the violation that `report` creates. Returns whether it rejects the request.
    fn apply<'a>(
        self,
        config: ShootField<'a>,
        report: impl FnOnce() -> ViolationHandle<'a>,
    ) -> bool {
        let collector = config.collector;
        let warn = |report, consequence: &str| {
            let violation: ViolationHandle<'a> =
                collector.report_in(ValidationPhase::Warning, report);
            violation.update(|violation| violation.message += consequence)
        };
        let violation = match self {
            Self::Accept => return false,
            Self::Warn => warn(report, "; the API server may still accept the Shoot"),
            Self::FailLater => warn(report, RECONCILIATION_FAILS),
            Self::MutatorDenies => collector.report_in(ValidationPhase::ProviderMutation, report),
            Self::Deny => collector.isolate(report),
            Self::Fail(error_type) => {
                collector.isolate(report).error_type(error_type).reported_as(config)
            }
        };
        violation.is_reported() && self.is_rejection()
    }
}

/// How an extension decodes one configuration.
#[derive(Clone, Copy)]
pub(super) struct ConfigDecoder {
    pub section: ConfigSection,
    pub unset: Reaction,
    pub missing_header: Reaction,
    pub wrong_header: Reaction,
    pub unknown_field: Reaction,
    pub wrong_type: Reaction,
    /// Whether `kind` is optional, and `apiVersion` too if there is nothing to decode.
    pub infers_kind: bool,
    /// Whether there is no header, and the case of keys is ignored.
    pub is_plain_json: bool,
}

impl ConfigDecoder {
    /// An optional configuration, in which every mistake has the same result.
    pub(crate) const fn strict(section: ConfigSection, reaction: Reaction) -> Self {
        Self {
            section,
            unset: Reaction::Accept,
            missing_header: reaction,
            wrong_header: reaction,
            unknown_field: reaction,
            wrong_type: reaction,
            infers_kind: false,
            is_plain_json: false,
        }
    }

    pub(crate) const fn inferring_kind(mut self) -> Self {
        self.infers_kind = true;
        self
    }

    pub(crate) const fn if_unset(mut self, reaction: Reaction) -> Self {
        self.unset = reaction;
        self
    }

    pub(crate) const fn without_header(mut self, reaction: Reaction) -> Self {
        self.missing_header = reaction;
        self
    }
}

/// A field that older versions of an extension have at another path of the same configuration.
pub(super) struct MovedField {
    pub old: &'static str,
    pub new: &'static str,
    pub since: &'static str,
}

/// The sections of `spec.provider`. An old one is `None` if it is missing or does not decode.
pub(super) struct ProviderConfigs<'a> {
    pub extension: &'static Extension,
    pub infrastructure: ShootField<'a>,
    pub networks: ShootField<'a>,
    pub control_plane: ShootField<'a>,
    pub old_infrastructure: Option<ShootField<'a>>,
    pub old_control_plane: Option<ShootField<'a>>,
}

const HEADER: [&str; 2] = ["apiVersion", "kind"];
const PROVIDER_SECTIONS: [ConfigSection; 2] =
    [ConfigSection::Infrastructure, ConfigSection::ControlPlane];

impl Extension {
    /// Decodes `infrastructureConfig`, then `controlPlaneConfig`. `None` if either is rejected.
    pub(super) fn decode_provider_configs<'a>(
        &'static self,
        context: &ValidationContext<'a, '_>,
    ) -> Option<ProviderConfigs<'a>> {
        let mut is_decoded = true;
        for section in PROVIDER_SECTIONS {
            is_decoded &= self.decode(section, context.new.provider.get(section.field()));
            context.collector.stop_on_error();
        }
        is_decoded.then(|| self.provider_configs(context))
    }

    /// Returns the sections without decoding the new ones.
    pub(super) fn provider_configs<'a>(
        &'static self,
        context: &ValidationContext<'a, '_>,
    ) -> ProviderConfigs<'a> {
        let stored = context.old.as_ref().or(context.request.is_stored.then_some(&context.new));
        let [old_infrastructure, old_control_plane] = PROVIDER_SECTIONS.map(|section| {
            context.collector.isolate(|| {
                stored?.provider.find(section.field()).filter(|old| {
                    context.old.is_none()
                        || self.find_problems(section, *old).iter().all(is_unknown_field)
                })
            })
        });
        let [infrastructure, control_plane] =
            PROVIDER_SECTIONS.map(|section| context.new.provider.get(section.field()));
        ProviderConfigs {
            extension: self,
            infrastructure,
            networks: infrastructure.get("networks"),
            control_plane,
            old_infrastructure,
            old_control_plane,
        }
    }

    /// Returns a pool's `providerConfig` if it is set and decodes.
    pub(super) fn decode_worker_config<'a>(&self, pool: ShootField<'a>) -> Option<ShootField<'a>> {
        let config = pool.get("providerConfig");
        (!config.is_unknown() && config.is_set() && self.decode(ConfigSection::Worker, config))
            .then_some(config)
    }

    /// Returns `networking.providerConfig`, which may be unset, unless it is rejected.
    pub(super) fn decode_network_config<'a>(
        &self,
        context: &ValidationContext<'a, '_>,
    ) -> Option<ShootField<'a>> {
        let config = context.new.networking.get("providerConfig");
        let replaced = Self::for_provider(context).and_then(|provider| {
            context.collector.isolate(|| (provider.replaced_network_field)(config))
        });
        self.decoder(ConfigSection::Network)
            .is_none_or(|decoder| self.decode_with(decoder, config, replaced))
            .then_some(config)
    }

    /// Reports the mistakes in a configuration, and returns whether the extension accepts it.
    pub(super) fn decode(&self, section: ConfigSection, config: ShootField<'_>) -> bool {
        self.decoder(section).is_none_or(|decoder| self.decode_with(decoder, config, None))
    }

    /// Whether a strict decoder that infers the kind accepts a configuration. Reports nothing.
    pub(super) fn is_decodable(
        &self,
        section: ConfigSection,
        config: ShootField<'_>,
        allows_unknown_fields: bool,
    ) -> bool {
        let is_valid = |name| {
            let header = config.get(name);
            header.is_unknown()
                || header.text() == self.header_value(section, name)
                || header.is_empty() && can_infer(config, name)
        };
        HEADER.into_iter().all(is_valid)
            && self
                .find_problems(section, config)
                .iter()
                .all(|problem| allows_unknown_fields && is_unknown_field(problem))
    }

    /// Mistakes in the field `replaced` are only warnings, because a mutator may overwrite it.
    pub(super) fn decode_with(
        &self,
        decoder: &ConfigDecoder,
        config: ShootField<'_>,
        replaced: Option<&str>,
    ) -> bool {
        if config.is_unknown() {
            return true;
        }
        let section = decoder.section;
        if !config.is_set() {
            return !decoder.unset.apply(config, || {
                let role = match section {
                    ConfigSection::Addon(_) => "extension",
                    _ => "provider",
                };
                let predicate = format!("is required for the {role} `{}`", self.name);
                config.flag(Missing, predicate)
            });
        }
        let problems = self.find_problems(section, config);
        let mut is_rejected = false;
        let mut is_other_type = false;
        if !decoder.is_plain_json {
            for name in HEADER {
                // A header field that is not a string is one of the problems.
                let is_about_header = |problem: &ShapeProblem| {
                    problem.field.is_root() || problem.field.after([name]).is_some()
                };
                let header = config.get(name);
                if header.is_unknown() || problems.iter().any(is_about_header) {
                    continue;
                }
                let reaction = match header.text() {
                    text if text == self.header_value(section, name) => continue,
                    "" if decoder.infers_kind && can_infer(config, name) => continue,
                    "" => decoder.missing_header,
                    _ => decoder.wrong_header,
                };
                if reaction.apply(config, || self.report_header(section, config, name)) {
                    is_rejected = true;
                    is_other_type |= !header.is_empty();
                }
            }
        }
        // The fields of another type would all be unknown.
        if is_other_type {
            return false;
        }
        for problem in &problems {
            let unknown = self.locate_unknown_field(section, config, problem);
            if let Some(field) = &unknown {
                let support = config.collector.fields.classify(field);
                if support != FieldSupport::Rejected {
                    let mut unchecked = config.collector.unchecked.borrow_mut();
                    unchecked.push((field.clone(), support));
                    continue;
                }
            }
            let reaction = if replaced.is_some_and(|name| problem.field.after([name]).is_some()) {
                Reaction::Warn
            } else if is_unknown_field(problem) {
                decoder.unknown_field
            } else {
                decoder.wrong_type
            };
            is_rejected |=
                reaction.apply(config, || report_problem(config, problem, unknown.as_ref()));
        }
        !is_rejected
    }

    pub(super) fn find_problems(
        &self,
        section: ConfigSection,
        config: ShootField<'_>,
    ) -> Vec<ShapeProblem> {
        let cursor = config.read();
        match cursor.node().zip(self.schema(section)) {
            Some((node, schema)) if self.reads_plain_json(section) => {
                let options = shape::ShapeOptions { ignores_case: true, has_preview_fields: false };
                let mut problems = options.check(cursor.tree(), node, schema, &Path::ROOT);
                problems.retain(|problem| !HEADER.contains(&problem.field.last_name()));
                problems
            }
            Some((node, schema)) => {
                let options =
                    shape::ShapeOptions::for_preview(config.collector.preview.worker_capabilities);
                options.check(cursor.tree(), node, schema, &Path::ROOT)
            }
            None => Vec::new(),
        }
    }

    /// Returns the field if `problem`, whose path starts at `config`, is an unknown one.
    pub(super) fn locate_unknown_field(
        &self,
        section: ConfigSection,
        config: ShootField<'_>,
        problem: &ShapeProblem,
    ) -> Option<UnknownField> {
        let problem = ShapeProblem { field: config.path().join(&problem.field), ..problem.clone() };
        self.decoded_section(section, config.path())?.to_unknown_field(&problem)
    }

    /// The required value of `kind` or `apiVersion`.
    pub fn header_value(&self, section: ConfigSection, name: &str) -> &'static str {
        match name {
            "kind" => section.kind(),
            _ => self.api_version,
        }
    }

    /// Reports `apiVersion` or `kind` as missing or wrong.
    pub(super) fn report_header<'a>(
        &self,
        section: ConfigSection,
        config: ShootField<'a>,
        name: &'static str,
    ) -> ViolationHandle<'a> {
        let header = config.get(name);
        let expected = self.header_value(section, name);
        let is_typo = !header.is_empty() && near(header.text(), [expected]).is_some();
        header
            .flag(UndecodableConfig, format!("must be `{expected}`"))
            .remedy(is_typo.then_some(Remedy::ReplaceValue(expected)))
    }
}

/// The names of the header fields that a configuration omits.
pub(super) fn find_missing_header(config: ShootField<'_>) -> impl Iterator<Item = &'static str> {
    let can_have_header = matches!(config.read().value(), NodeValue::Mapping | NodeValue::Null);
    HEADER.into_iter().filter(move |name| can_have_header && config.get(name).is_empty())
}

fn can_infer(config: ShootField<'_>, header_field: &str) -> bool {
    header_field == "kind" || !config.read().has_others(&HEADER)
}

fn is_unknown_field(problem: &ShapeProblem) -> bool {
    matches!(problem.kind, ShapeKind::UnknownField { .. })
}

fn report_problem<'a>(
    config: ShootField<'a>,
    problem: &ShapeProblem,
    unknown: Option<&UnknownField>,
) -> ViolationHandle<'a> {
    let path = config.path().join(&problem.field);
    if config.is_unknown_at(&path) {
        return ViolationHandle::default();
    }
    let mut suggestion = None;
    let mut help = None;
    let mut release = String::new();
    let reason = match &problem.kind {
        ShapeKind::UnknownField { name, is_one_of_many, .. } => {
            let mut advice = unknown.and_then(describe_move);
            if let Some(field) = unknown
                && !is_one_of_many
                && advice.is_none()
            {
                let nearest = list_nearest(name, field.known_siblings());
                if let [only] = nearest.as_slice() {
                    suggestion = Some(*only);
                }
                advice = (!nearest.is_empty())
                    .then(|| format!("did you mean `{}`?", nearest.join("` or `")));
            }
            let workaround =
                unknown.and_then(|field| config.collector.fields.describe_workaround(field));
            if let Some(field) = unknown
                && workaround.is_some()
            {
                release = format!(" as of {}", field.section.describe_version());
            }
            help = join_advice(advice, workaround);
            "is not a known field"
        }
        ShapeKind::WrongType { expected, found } => {
            if *expected == ExpectedType::String
                && matches!(found, ActualValue::Number | ActualValue::Bool(_))
            {
                help = Some("put the value in quotes".to_owned());
            }
            describe_type(*expected)
        }
        ShapeKind::OutOfRange { .. } => "is out of range",
        ShapeKind::Time(_) => describe_type(ExpectedType::Time),
        ShapeKind::Duration(_) => "must be a duration such as `10m` or `168h`; days are not a unit",
        ShapeKind::Quantity(_) => describe_type(ExpectedType::Quantity),
    };
    let subject =
        if problem.field.is_root() { "it".to_owned() } else { format!("`{}`", problem.field) };
    let predicate = format!("cannot be decoded: {subject} {reason}{release}");
    config
        .flag(UndecodableConfig, predicate)
        .remedy(suggestion.map(Remedy::RenameKey))
        .reported_as(&path)
        .update(|violation| {
            violation.span = problem.span;
            violation.manifest_path = path;
            violation.help = help;
        })
}

fn describe_move(field: &UnknownField) -> Option<String> {
    let extension = field.section.extension.and_then(Extension::find_provider)?;
    let path = FieldPath::of(field.path.below(&field.section.path)?);
    let moved = extension.moved_fields.iter().find(|moved| path == moved.old)?;
    Some(format!("move it to `{}`, where it is since {}", moved.new, moved.since))
}

fn describe_type(expected: ExpectedType) -> &'static str {
    match expected {
        ExpectedType::String => "must be a string",
        ExpectedType::Bool => "must be a boolean",
        ExpectedType::Integer => "must be an integer",
        ExpectedType::Number => "must be a number",
        ExpectedType::IntOrString => "must be an integer or a string",
        ExpectedType::Quantity => "must be a quantity such as `2` or `8Gi`",
        ExpectedType::Time => "must be a timestamp",
        ExpectedType::Duration => "must be a duration such as `10m`",
        ExpectedType::List => "must be a list",
        ExpectedType::Map | ExpectedType::Object => "must be a map",
    }
}
