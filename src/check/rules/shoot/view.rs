//! The input of Shoot rules: the manifest, its admission result and its profile.

use std::sync::Arc;

use crate::analysis::landscape::Item;
use crate::analysis::resolution::referred::Referred;
use crate::analysis::resolution::usable::{NoParent, Usable};
use crate::base::config::Settings;
use crate::base::model::cursor::{Cursor, Spanned};
use crate::base::model::object::ObjectKind;
use crate::base::model::shoot::{ProfileReference, Shoot, Worker};
use crate::base::source::{Place, Span};
use crate::check::rules::{Report, edit, messages};
use crate::gardener::maintenance::{Cluster, Maintenance, Plan};
use crate::gardener::shoot::{Fault, Judged, Offer};

/// A Shoot and its admission result.
#[derive(Debug)]
pub struct ShootView<'a> {
    pub item: &'a Item<'a>,
    pub written: &'a Shoot<'a>,
    /// The defaulted Shoot and the errors that the API server reports.
    pub judged: &'a Judged<'a>,
    /// Errors from the extension's webhook and from provider image lookups.
    pub of_extension: &'a [Fault<'a>],
    /// The profile that it refers to.
    pub profile: Profile<'a>,
    /// The profiles of the run.
    pub referred: &'a Referred<'a>,
    /// All candidates, if several profiles have the referenced name.
    pub namesakes: &'a [&'a Item<'a>],
    /// The stored object that it replaces, if any.
    pub old: Option<&'a Item<'a>>,
    /// The settings of the run.
    pub settings: &'a Settings,
    /// The profile, indexed for maintenance planning.
    pub maintenance: Option<&'a Maintenance<'a, 'a, 'a>>,
    /// The plan for a maintenance window starting now, unless the Shoot is rejected first.
    pub planned: Option<Planned<'a>>,
}

/// The result of the next maintenance window for a Shoot.
#[derive(Debug)]
pub struct Planned<'a> {
    pub cluster: Cluster<'a>,
    pub plan: Arc<Plan<'a>>,
}

/// The profile of a Shoot.
#[derive(Clone, Copy, Debug)]
pub enum Profile<'a> {
    /// The reference is missing or invalid.
    Nothing,
    /// The profile is not in the input.
    Absent(ProfileReference<'a>),
    /// The profile is a NamespacedCloudProfile whose parent is not in the input.
    NoParent(ProfileReference<'a>, NoParent<'a>),
    /// The profile is partly unreadable, or may be in an unreadable document.
    Unread {
        /// The name of the underlying CloudProfile, if known.
        family: Option<&'a str>,
        /// The readable remainder, if only individual values are unreadable.
        rest: Option<(&'a Usable<'a>, &'a Offer<'a>)>,
    },
    /// The profile and its lookup index.
    Known(&'a Usable<'a>, &'a Offer<'a>),
}

impl<'a> ShootView<'a> {
    /// All admission errors, in stage order.
    pub fn faults(&self) -> impl Iterator<Item = &'a Fault<'a>> {
        self.judged.faults()
    }

    #[must_use]
    pub fn offer(&self) -> Option<&'a Offer<'a>> {
        if let Profile::Known(_, offer) = self.profile {
            Some(offer)
        } else {
            None
        }
    }

    /// Whether the spec or metadata differ from the stored object. The API server skips admission
    /// checks for no-op updates.
    pub(super) fn is_changed(&self) -> bool {
        let Some(old) = self.old else { return true };
        let root = |item: &Item<'a>| Cursor::new(&item.document.tree, item.text, item.object.node);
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
    pub fn worker(&self, fault: &Fault<'_>) -> Option<&'a Worker<'a>> {
        self.judged.shoot.workers.get(fault.worker?)
    }

    /// Starts a report for an admission error.
    pub(in crate::check::rules) fn report(fault: &Fault<'_>, message: impl Into<String>) -> Report {
        let mut report = Report::new(fault.span, &fault.path, message);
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
    pub(in crate::check::rules) fn misspelt<'n>(
        &self,
        report: Report,
        fault: &Fault<'_>,
        names: impl IntoIterator<Item = &'n str>,
    ) -> Report {
        self.meant(report, fault, messages::only_near(fault.value, names))
    }

    /// Attaches an unsafe fix that replaces the value.
    pub(in crate::check::rules) fn meant(
        &self,
        report: Report,
        fault: &Fault<'_>,
        value: Option<&str>,
    ) -> Report {
        let old = Spanned::new(fault.value, fault.span);
        edit::write_instead(report, self.item.text, old, value)
    }

    /// Adds a label in the profile.
    pub(in crate::check::rules) fn in_profile(
        &self,
        report: Report,
        span: Span,
        text: impl Into<String>,
    ) -> Report {
        match self.profile {
            Profile::Known(usable, _) if !span.unmarked().is_empty() => {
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
    pub(super) fn in_old(&self, report: Report, span: Span, text: impl Into<String>) -> Report {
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
            Profile::Known(usable, _) => {
                let name = usable.name();
                format!("the {} `{}`", name.kind.as_str(), name.name)
            }
            Profile::Absent(reference) | Profile::NoParent(reference, _) => {
                let kind = reference.object_kind().unwrap_or(ObjectKind::CloudProfile);
                format!("the {} `{}`", kind.as_str(), *reference.name)
            }
            Profile::Nothing | Profile::Unread { .. } => "the profile".to_owned(),
        }
    }

    /// `pool `name``
    pub(in crate::check::rules) fn pool(&self, fault: &Fault<'_>) -> String {
        self.worker(fault).map_or_else(
            || "the Shoot".to_owned(),
            |worker| format!("pool {}", messages::quoted(*worker.name)),
        )
    }
}
