//! Lists the defaulted values of a Shoot, and how each was chosen.

use cpcap_base::impl_detach;
use cpcap_base::impl_detach_for_enum;
use cpcap_base::model::cursor::IntOrString;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::shoot::{Shoot, Worker};
use cpcap_base::yaml::AnnotationStep;

use crate::shoot::catalog::ProfileCatalog;

/// A defaulted value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DefaultedField<'a> {
    /// The index of the worker pool, or `None` for a cluster-wide field.
    pub worker: Option<usize>,
    /// The field, from the root of the object.
    pub path: Vec<AnnotationStep>,
    pub value: DefaultedValue<'a>,
    pub rule: DefaultSource,
}

impl_detach!(DefaultedField { value; worker, path, rule });

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DefaultedValue<'a> {
    Text(&'a str),
    Bool(bool),
    Int(i64),
}

impl_detach_for_enum!(DefaultedValue { Text; Bool(value), Int(value) });

/// How a default was chosen (`docs/gardener/shoot.md#defaulting-by-the-server`,
/// `docs/gardener/shoot.md#defaulting-by-the-mutator`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DefaultSource {
    /// A constant.
    Fixed,
    /// The highest supported Kubernetes version with the given prefix.
    HighestSupported,
    /// The architecture of the machine type.
    OfMachineType,
    /// The fallback for a machine type without an architecture.
    DefaultArchitecture,
    /// The first image in the profile that has a compatible version.
    FirstImage,
    /// The highest compatible image version with the given prefix.
    HighestVersion {
        /// Whether a deprecated version was chosen for lack of an alternative.
        only_deprecated: bool,
    },
}

/// Lists the differences between a Shoot as `written` and as `stored`.
#[must_use]
pub fn list_defaulted_fields<'a>(
    written: &Shoot<'a>,
    stored: &Shoot<'a>,
    catalog: &ProfileCatalog<'a>,
) -> Vec<DefaultedField<'a>> {
    let mut fields = Vec::new();
    let mut add = |worker: Option<usize>, names: &[&str], value: DefaultedValue<'a>, rule| {
        let key = |name: &&str| AnnotationStep::Key((*name).to_owned());
        let mut path = vec![AnnotationStep::Key("spec".to_owned())];
        if let Some(worker) = worker {
            path.extend([
                AnnotationStep::Key("provider".to_owned()),
                AnnotationStep::Key("workers".to_owned()),
                AnnotationStep::Item(worker),
            ]);
        }
        path.extend(names.iter().map(key));
        fields.push(DefaultedField { worker, path, value, rule });
    };
    if *written.kubernetes_version != *stored.kubernetes_version {
        add(
            None,
            &["kubernetes", "version"],
            DefaultedValue::Text(*stored.kubernetes_version),
            DefaultSource::HighestSupported,
        );
    }
    let [before, after] = [written, stored].map(|shoot| {
        shoot
            .auto_update
            .map(|auto| (*auto.kubernetes_version, *auto.machine_image_version))
            .unwrap_or_default()
    });
    for (name, before, after) in
        [("kubernetesVersion", before.0, after.0), ("machineImageVersion", before.1, after.1)]
    {
        if let (None, Some(value)) = (before, after) {
            add(
                None,
                &["maintenance", "autoUpdate", name],
                DefaultedValue::Bool(value),
                DefaultSource::Fixed,
            );
        }
    }
    for (index, (before, after)) in written.workers.iter().zip(stored.workers.iter()).enumerate() {
        list_pool_defaults(before, after, catalog, |names, value, rule| {
            add(Some(index), names, value, rule);
        });
    }
    fields
}

fn list_pool_defaults<'a>(
    before: &Worker<'a>,
    after: &Worker<'a>,
    catalog: &ProfileCatalog<'a>,
    mut add: impl FnMut(&[&str], DefaultedValue<'a>, DefaultSource),
) {
    if let (None, Some(value)) = (*before.architecture, *after.architecture) {
        let machine = catalog.find_machine(*after.machine_type);
        let has_architecture = machine.is_some_and(|machine| machine.architecture.is_some());
        let rule = if has_architecture {
            DefaultSource::OfMachineType
        } else {
            DefaultSource::DefaultArchitecture
        };
        add(&["machine", "architecture"], DefaultedValue::Text(value), rule);
    }
    if let Some(image) = &after.image {
        let written =
            before.image.map_or(("", ""), |image| (*image.name, image.version.unwrap_or_default()));
        let version = image.version.unwrap_or_default();
        if written.0 != *image.name {
            add(
                &["machine", "image", "name"],
                DefaultedValue::Text(*image.name),
                DefaultSource::FirstImage,
            );
        }
        if written.1 != version {
            let index = catalog.version(*image.name, version);
            let only_deprecated = index.is_some_and(|index| {
                catalog.matcher.current(index, catalog.now) == Classification::Deprecated
            });
            add(
                &["machine", "image", "version"],
                DefaultedValue::Text(version),
                DefaultSource::HighestVersion { only_deprecated },
            );
        }
    }
    if let (Some(was), Some(is)) = (&before.kubernetes, &after.kubernetes)
        && let Some(value) = is.version.value
        && was.version.value != Some(value)
    {
        add(
            &["kubernetes", "version"],
            DefaultedValue::Text(value),
            DefaultSource::HighestSupported,
        );
    }
    if let (None, Some(cri)) = (&before.cri, &after.cri) {
        add(&["cri", "name"], DefaultedValue::Text(*cri.name), DefaultSource::Fixed);
    }
    if let (None, Some(value)) = (*before.update_strategy, *after.update_strategy) {
        add(&["updateStrategy"], DefaultedValue::Text(value), DefaultSource::Fixed);
    }
    let budgets = [
        ("maxSurge", *before.max_surge, *after.max_surge),
        ("maxUnavailable", *before.max_unavailable, *after.max_unavailable),
    ];
    for (name, before, after) in budgets {
        if let (None, Some(IntOrString::Int(value))) = (before, after) {
            add(&[name], DefaultedValue::Int(value), DefaultSource::Fixed);
        }
    }
}
