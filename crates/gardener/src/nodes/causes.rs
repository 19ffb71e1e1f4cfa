//! Finds the edits that affect one pool.

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::version::Version;
use cpcap_base::revisions::Revisions;
use cpcap_base::secrets::{ManifestText, ValueContext};
use cpcap_base::source::Place;
use serde_json::Value as Json;

use super::change::{CauseKind, NodeCause, NodeEffect, NodeTiming};
use super::state::{FAULT_DOMAINS, PoolView};
use super::triggers::{PoolPair, Section, Trigger, list_triggers};
use crate::apply::field_at;

/// Longer values, such as certificates, are not quoted.
const MAX_VALUE_LENGTH: usize = 60;
const NETWORKS: &str = "provider.infrastructureConfig.networks";

/// What a change of the Kubernetes version does to the nodes of a pool.
pub(super) fn kubernetes_effect(before: &str, after: &str) -> NodeEffect {
    let minor = |text| Version::parse(text).map(|version| (version.major, version.minor));
    if minor(before) == minor(after) { NodeEffect::RestartKubelet } else { NodeEffect::Update }
}

pub(super) struct CauseCollector<'s, 'a> {
    pub pair: PoolPair<'s, 'a>,
    /// When an edit of the Shoot's `spec` takes effect.
    pub timing: NodeTiming,
    pub causes: Vec<NodeCause>,
}

impl<'a> CauseCollector<'_, 'a> {
    pub(crate) fn add(
        &mut self,
        effect: NodeEffect,
        field: &str,
        cursor: Cursor<'_>,
        kind: CauseKind,
    ) {
        let cause = NodeCause {
            effect,
            is_in_profile: matches!(kind, CauseKind::Resolved { .. }),
            kind,
            field: field.to_owned(),
            place: self.pair.new.shoot.place(cursor),
            timing: self.timing,
        };
        // Several differences within one kubelet setting share a cause.
        if self.causes.last() != Some(&cause) {
            self.causes.push(cause);
        }
    }

    pub(crate) fn compare_versions(&mut self) {
        let PoolPair { old, new, .. } = self.pair;
        let kubernetes = |pool: PoolView<'_, 'a>| match field_at(pool.worker, "kubernetes.version")
        {
            version if version.is_set() => ("kubernetes.version", version),
            _ => ("spec.kubernetes.version", pool.shoot.spec("kubernetes.version")),
        };
        let (field, written) = kubernetes(new);
        let versions = Revisions::new(old.state.kubernetes, new.state.kubernetes);
        if versions.is_changed() {
            let effect = kubernetes_effect(versions.old, versions.new);
            self.add_version(effect, field, Revisions::new(kubernetes(old).1, written), versions);
        }
        let image = |path: &str| Revisions::new(old, new).map(|pool| field_at(pool.worker, path));
        let names = Revisions::new(old.state.image_name, new.state.image_name);
        if names.is_changed() && !new.state.is_in_place() {
            let field = "machine.image.name";
            self.add_version(NodeEffect::Replace, field, image(field), names);
        }
        let versions = Revisions::new(old.state.image_version, new.state.image_version);
        if versions.is_changed() {
            let field = "machine.image.version";
            self.add_version(NodeEffect::Update, field, image(field), versions);
        }
    }

    fn add_version(
        &mut self,
        effect: NodeEffect,
        field: &str,
        written: Revisions<Cursor<'_>>,
        versions: Revisions<&str>,
    ) {
        let before = versions.old;
        let after = versions.new;
        let PoolPair { old, new, .. } = self.pair;
        let lacks_profile = old.shoot.profile.is_none() || new.shoot.profile.is_none();
        let completes = |short: &str, full: &str| {
            let rest = full.strip_prefix(short);
            short.is_empty() || lacks_profile && rest.is_some_and(|rest| rest.starts_with('.'))
        };
        let text = *written.new.string();
        let (effect, kind) = if completes(before, after) || completes(after, before) {
            let effect = match effect {
                NodeEffect::RestartKubelet => effect,
                _ => NodeEffect::Unknown,
            };
            (effect, CauseKind::UnresolvedVersion)
        } else if !text.is_empty() && text == *written.old.string() && text != after {
            let [written, before, after] = [text, before, after].map(str::to_owned);
            let kind = CauseKind::Resolved { written, before, after };
            (effect, kind)
        } else {
            (
                effect,
                quote_values(ValueContext::default(), versions.map(|text| Some(text.to_owned()))),
            )
        };
        self.add(effect, field, written.new, kind);
    }

    pub(crate) fn compare_triggers(&mut self) {
        let pair = self.pair;
        let switches_kubelet = pair.old.has_own_kubelet() != pair.new.has_own_kubelet();
        for trigger in &list_triggers(pair) {
            let [old, new] = [pair.old, pair.new].map(|pool| {
                let section = match trigger.section {
                    Section::Cluster => pool.shoot.object.field("spec"),
                    Section::Pool => pool.worker,
                    Section::Kubelet => pool.kubelet(),
                };
                match trigger.path {
                    "" => section,
                    path => field_at(section, path),
                }
            });
            // Most fields are unset, and their defaults depend only on the kubelet section in use.
            if !old.is_set() && !new.is_set() && !switches_kubelet {
                continue;
            }
            let values =
                Revisions::new(trigger.reduce(old, &pair.old), trigger.reduce(new, &pair.new));
            if values.is_changed() {
                let context = ValueContext::for_path(&trigger.path.into());
                let fields = Revisions::new(old, new);
                self.compare_values(trigger, trigger.path, context, fields, values.as_ref());
            }
        }
    }

    /// Adds a cause for each innermost field that differs. Lists are compared as a whole.
    fn compare_values(
        &mut self,
        trigger: &Trigger,
        path: &str,
        context: ValueContext,
        fields: Revisions<Cursor<'_>>,
        values: Revisions<&Json>,
    ) {
        let maps = values.iter().filter_map(|value| value.as_object());
        let mut keys: Vec<&String> = maps.flat_map(|map| map.keys()).collect();
        keys.sort_unstable();
        keys.dedup();
        keys.retain(|key| values.old[key] != values.new[key]);
        // A provider config that appears or disappears differs in its header too.
        let is_whole =
            values.iter().any(|value| value.is_null()) && keys.iter().any(|key| *key == "kind");
        if keys.is_empty() || is_whole {
            let mut context = context.for_values(fields);
            // Only the configuration of an extension can have unknown fields.
            if path.starts_with("providerConfig") {
                context = context.for_changed_scalar(&Vec::from_iter(path.split('.')));
            }
            return self.add_difference(trigger, path, context, fields, values);
        }
        for key in keys {
            self.compare_values(
                trigger,
                format!("{path}.{key}").trim_start_matches('.'),
                context.enter_field(key, fields),
                fields.map(|field| field.field(key)),
                values.map(|value| &value[key]),
            );
        }
    }

    fn add_difference(
        &mut self,
        trigger: &Trigger,
        path: &str,
        context: ValueContext,
        fields: Revisions<Cursor<'_>>,
        values: Revisions<&Json>,
    ) {
        let PoolPair { old, new, .. } = self.pair;
        let prefix = match trigger.section {
            Section::Cluster => "spec.",
            Section::Pool => "",
            Section::Kubelet if new.has_own_kubelet() => "kubernetes.kubelet.",
            Section::Kubelet => "spec.kubernetes.kubelet.",
        };
        let switches_section =
            trigger.section == Section::Kubelet && old.has_own_kubelet() != new.has_own_kubelet();
        if switches_section && !(new.has_own_kubelet() && fields.new.is_set()) {
            let section = field_at(new.worker, "kubernetes.kubelet");
            let setting = path.split('.').next().unwrap_or(path);
            let (path, kind) = match new.has_own_kubelet() {
                true if section.field(setting).is_set() => (path, CauseKind::DropsClusterKubelet),
                true => (setting, CauseKind::DropsClusterKubelet),
                false => (setting, CauseKind::InheritsClusterKubelet),
            };
            let field = format!("spec.kubernetes.kubelet.{path}");
            return self.add(trigger.effect, &field, section, kind);
        }
        let kind = describe_difference(context, fields, values);
        self.add(trigger.effect, &format!("{prefix}{path}"), fields.new, kind);
    }

    pub(crate) fn compare_sizes(&mut self) {
        let PoolPair { old, new, .. } = self.pair;
        let before = &old.state.zones;
        let after = &new.state.zones;
        let mut common = before.iter().zip(after);
        let zones = new.worker.field("zones");
        if before.len() > after.len() || common.any(|(before, after)| before.0 != after.0) {
            let kind = CauseKind::ZonesRearranged;
            self.add(NodeEffect::Unknown, "zones", zones, kind);
        } else if after.len() > before.len() {
            let kind = CauseKind::ZonesAdded(after.len() - before.len());
            self.add(NodeEffect::Resize, "zones", zones, kind);
        }
        let before = old.state.size;
        let after = new.state.size;
        for (field, counts) in [
            ("minimum", Revisions::new(before.minimum, after.minimum)),
            ("maximum", Revisions::new(before.maximum, after.maximum)),
        ] {
            if counts.is_changed() {
                let texts = counts.map(|count| Some(count.to_string()));
                let kind = quote_values(ValueContext::default(), texts);
                self.add(NodeEffect::Resize, field, new.worker.field(field), kind);
            }
        }
    }

    fn uses_fault_domains(&self) -> bool {
        self.pair.rules.is_some_and(|rules| rules.uses_fault_domains)
    }

    /// Handles an Azure Shoot that moves to one subnet per zone. Returns the zone that keeps the
    /// old subnet, if that move is the only reason to replace nodes.
    pub(crate) fn compare_subnets(&mut self) -> Option<&'a str> {
        let PoolPair { old, new, .. } = self.pair;
        if !self.uses_fault_domains() {
            return None;
        }
        let before = old.shoot.spec(NETWORKS);
        let zones = new.shoot.spec(NETWORKS).field("zones");
        let subnets = zones.list(|zone| ["name", "cidr"].map(|name| *zone.field(name).string()));
        if subnets.is_empty() || !before.field("zones").list(|_| ()).is_empty() {
            return None;
        }
        let cidr = *before.field("workers").string();
        let kept = subnets.iter().find(|[_, subnet]| *subnet == cidr);
        let kept = kept.map(|[zone, _]| *zone);
        let is_only_cause = self.causes.iter().all(|cause| cause.effect > NodeEffect::Update);
        if old.state.zones.iter().any(|(zone, _)| Some(*zone) != kept) {
            let field = format!("spec.{NETWORKS}.zones");
            self.add(NodeEffect::Replace, &field, zones, CauseKind::SubnetPerZone);
        }
        if is_only_cause { kept } else { None }
    }

    pub(crate) fn compare_profiles(&mut self) {
        let PoolPair { old, new, .. } = self.pair;
        let (Some(before), Some(after)) = (old.shoot.profile, new.shoot.profile) else {
            return;
        };
        let mut changes = Vec::new();
        let is_zoned = new.shoot.spec("provider.infrastructureConfig.zoned");
        if self.uses_fault_domains() && *is_zoned.boolean() != Some(true) {
            let region = *new.shoot.spec("region").string();
            let counts = Revisions::new(before, after).map(|profile| profile.fault_domains(region));
            let effect = if counts.iter().all(|(_, count)| count.is_set()) {
                NodeEffect::Replace
            } else {
                NodeEffect::Unknown
            };
            changes.push((effect, FAULT_DOMAINS, counts));
        }
        let bundles = before.ca_bundles().into_iter().zip(after.ca_bundles());
        changes
            .extend(bundles.map(|(old, new)| {
                (NodeEffect::RestartKubelet, "caBundle", Revisions { old, new })
            }));
        for (effect, field, values) in changes {
            let (_, before) = values.old;
            let (file, after) = values.new;
            if *before.optional_string() == *after.optional_string() {
                continue;
            }
            self.causes.push(NodeCause {
                effect,
                kind: describe_difference(
                    ValueContext::default(),
                    Revisions::new(before, after),
                    Revisions::both(&Json::Null),
                ),
                field: format!("spec.{field}"),
                place: Place { file, span: after.span() },
                is_in_profile: true,
                timing: NodeTiming::NextReconciliation,
            });
        }
    }
}

/// Quotes scalars as they are written, or else as they are defaulted.
fn describe_difference(
    context: ValueContext,
    fields: Revisions<Cursor<'_>>,
    values: Revisions<&Json>,
) -> CauseKind {
    let scalars =
        Revisions::from_fn(|side| match (*fields[side].optional_string(), values[side]) {
            (Some(text), _) => Some(text.to_owned()),
            (None, Json::String(text)) => Some(text.clone()),
            (None, value @ (Json::Bool(_) | Json::Number(_))) => Some(value.to_string()),
            (None, _) => None,
        });
    if scalars.iter().any(Option::is_some)
        && scalars
            .iter()
            .flatten()
            .all(|text| text.len() <= MAX_VALUE_LENGTH && !text.contains('\n'))
    {
        return quote_values(context, scalars);
    }
    match (fields.old.is_set(), fields.new.is_set()) {
        (false, true) => CauseKind::Added,
        (true, false) => CauseKind::Removed,
        _ => CauseKind::Modified,
    }
}

fn quote_values(context: ValueContext, texts: Revisions<Option<String>>) -> CauseKind {
    let values = texts.map(|text| Some(ManifestText::new(context, text?)));
    CauseKind::Value { before: values.old, after: values.new }
}
