//! The input of Shoot rules: the manifest, its admission result and its profile.

use std::sync::Arc;

use crate::analysis::landscape::DecodedObject;
use crate::analysis::resolution::effective_profile::{EffectiveProfile, MissingParent};
use crate::analysis::resolution::shoot_profiles::ShootProfiles;
use crate::base::config::Settings;
use crate::base::model::cursor::{Cursor, Spanned};
use crate::base::model::object::ObjectKind;
use crate::base::model::shoot::{ProfileReference, Shoot, Worker};
use crate::base::source::{Place, Span};
use crate::check::rules::{FindingBuilder, edit, messages};
use crate::gardener::maintenance::{Cluster, Maintenance, MaintenancePlan};
use crate::gardener::shoot::{AdmittedShoot, ProfileCatalog, ShootError};

/// A Shoot and its admission result.
#[derive(Debug)]
pub struct ShootView<'a> {
    pub item: &'a DecodedObject<'a>,
    pub written: &'a Shoot<'a>,
    /// The defaulted Shoot and the errors that the API server reports.
    pub judged: &'a AdmittedShoot<'a>,
    /// Errors from the extension's webhook and from provider image lookups.
    pub of_extension: &'a [ShootError<'a>],
    /// The profile that it refers to.
    pub profile: ProfileLookup<'a>,
    /// The profiles of the run.
    pub referred: &'a ShootProfiles<'a>,
    /// All candidates, if several profiles have the referenced name.
    pub namesakes: &'a [&'a DecodedObject<'a>],
    /// The stored object that it replaces, if any.
    pub old: Option<&'a DecodedObject<'a>>,
    /// The settings of the run.
    pub settings: &'a Settings,
    /// The profile, indexed for maintenance planning.
    pub maintenance: Option<&'a Maintenance<'a, 'a, 'a>>,
    /// The plan for a maintenance window starting now, unless the Shoot is rejected first.
    pub planned: Option<PlannedMaintenance<'a>>,
}

/// The result of the next maintenance window for a Shoot.
#[derive(Debug)]
pub struct PlannedMaintenance<'a> {
    pub cluster: Cluster<'a>,
    pub plan: Arc<MaintenancePlan<'a>>,
}

/// The profile of a Shoot.
#[derive(Clone, Copy, Debug)]
pub enum ProfileLookup<'a> {
    /// The reference is missing or invalid.
    Nothing,
    /// The profile is not in the input.
    Absent(ProfileReference<'a>),
    /// The profile is a NamespacedCloudProfile whose parent is not in the input.
    NoParent(ProfileReference<'a>, MissingParent<'a>),
    /// The profile is partly unreadable, or may be in an unreadable document.
    Unread {
        /// The name of the underlying CloudProfile, if known.
        family: Option<&'a str>,
        /// The readable remainder, if only individual values are unreadable.
        rest: Option<(&'a EffectiveProfile<'a>, &'a ProfileCatalog<'a>)>,
    },
    /// The profile and its lookup index.
    Known(&'a EffectiveProfile<'a>, &'a ProfileCatalog<'a>),
}

impl<'a> ShootView<'a> {
    /// All admission errors, in stage order.
    pub fn faults(&self) -> impl Iterator<Item = &'a ShootError<'a>> {
        self.judged.faults()
    }

    #[must_use]
    pub fn catalog(&self) -> Option<&'a ProfileCatalog<'a>> {
        if let ProfileLookup::Known(_, catalog) = self.profile {
            Some(catalog)
        } else {
            None
        }
    }

    /// Whether the spec or metadata differ from the stored object. The API server skips admission
    /// checks for no-op updates.
    pub(super) fn is_changed(&self) -> bool {
        let Some(old) = self.old else { return true };
        let root = |item: &DecodedObject<'a>| {
            Cursor::new(&item.document.tree, item.text, item.object.node)
        };
        let (new, old) = (root(self.item), root(old));
        let differs = |current: Cursor<'a>, other: Cursor<'a>, name: &str| {
            !current.field(name).same_as(other.field(name))
        };
        let (meta, old_meta) = (new.field("metadata"), old.field("metadata"));
        // Other metadata is managed by the API server and omitted from manifests.
        differs(new, old, "spec")
            || ["labels", "annotations", "finalizers"]
                .iter()
                .any(|name| differs(meta, old_meta, name))
    }

    /// The defaulted pool that an error refers to.
    #[must_use]
    pub fn worker(&self, fault: &ShootError<'_>) -> Option<&'a Worker<'a>> {
        self.judged.shoot.workers.get(fault.worker?)
    }

    /// Starts a report for an admission error.
    pub(in crate::check::rules) fn report(
        fault: &ShootError<'_>,
        message: impl Into<String>,
    ) -> FindingBuilder {
        let mut report = FindingBuilder::new(fault.span, &fault.path, message);
        if let Some(error) = fault.error {
            report = report.error(error);
        }
        if fault.value.is_empty() {
            report
        } else {
            report.value(fault.value)
        }
    }

    /// Attaches a fix with the most similar of `names`, if that is unambiguous.
    pub(in crate::check::rules) fn suggest_closest<'n>(
        &self,
        report: FindingBuilder,
        fault: &ShootError<'_>,
        names: impl IntoIterator<Item = &'n str>,
    ) -> FindingBuilder {
        self.suggest_value(
            report,
            fault,
            messages::unique_closest_match(fault.value, names),
        )
    }

    /// Attaches an unsafe fix that replaces the value.
    pub(in crate::check::rules) fn suggest_value(
        &self,
        report: FindingBuilder,
        fault: &ShootError<'_>,
        value: Option<&str>,
    ) -> FindingBuilder {
        let old = Spanned::new(fault.value, fault.span);
        edit::write_instead(report, self.item.text, old, value)
    }

    /// Adds a label in the profile.
    pub(in crate::check::rules) fn label_in_profile(
        &self,
        report: FindingBuilder,
        span: Span,
        text: impl Into<String>,
    ) -> FindingBuilder {
        match self.profile {
            ProfileLookup::Known(usable, _) if !span.unmarked().is_empty() => {
                let item = if span.is_elsewhere() {
                    usable.parent.unwrap_or(usable.item)
                } else {
                    usable.item
                };
                report.also_in(
                    Place {
                        file: item.file,
                        span: span.unmarked(),
                    },
                    text,
                )
            }
            _ => report,
        }
    }

    /// Adds a label in the stored object.
    pub(super) fn label_in_stored(
        &self,
        report: FindingBuilder,
        span: Span,
        text: impl Into<String>,
    ) -> FindingBuilder {
        match self.old {
            Some(item) if !span.is_empty() => report.also_in(
                Place {
                    file: item.file,
                    span,
                },
                text,
            ),
            _ => report,
        }
    }

    /// `the CloudProfile `name``
    pub(in crate::check::rules) fn profile_name(&self) -> String {
        match self.profile {
            ProfileLookup::Known(usable, _) => {
                let name = usable.name();
                format!("the {} `{}`", name.kind.as_str(), name.name)
            }
            ProfileLookup::Absent(reference) | ProfileLookup::NoParent(reference, _) => {
                let kind = reference.object_kind().unwrap_or(ObjectKind::CloudProfile);
                format!("the {} `{}`", kind.as_str(), *reference.name)
            }
            ProfileLookup::Nothing | ProfileLookup::Unread { .. } => "the profile".to_owned(),
        }
    }

    /// `pool `name``
    pub(in crate::check::rules) fn describe_pool(&self, fault: &ShootError<'_>) -> String {
        self.worker(fault).map_or_else(
            || "the Shoot".to_owned(),
            |worker| format!("pool {}", messages::quoted(*worker.name)),
        )
    }
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::{PlannedMaintenance as Planned, ProfileLookup as Profile};
