//! The input of Shoot rules: the manifest, its admission result and its profile.

use std::ops::Deref;
use std::sync::Arc;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::resolution::effective_profile::{EffectiveProfile, MissingParent};
use cpcap_analysis::resolution::shoot_profiles::ShootProfiles;
use cpcap_base::config::Settings;
use cpcap_base::message::Message;
use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shoot::{ProfileReference, Shoot, Worker};
use cpcap_base::source::{Place, Span};
use cpcap_gardener::flavor_map::FlavorMap;
use cpcap_gardener::hardware::BootIndex;
use cpcap_gardener::maintenance::{Cluster, Maintenance, MaintenancePlan};
use cpcap_gardener::shoot::{AdmittedShoot, ProfileCatalog, ShootError};

use crate::rules::{FindingBuilder, edit, messages};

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
    pub(crate) fn faults(&self) -> impl Iterator<Item = &'a ShootError<'a>> {
        self.judged.faults()
    }

    pub(crate) fn catalog(&self) -> Option<&'a ProfileCatalog<'a>> {
        if let ProfileLookup::Known(_, catalog) = self.profile { Some(catalog) } else { None }
    }

    /// Calls `consume` with the flavor map of the Shoot's profile, if that is known.
    pub(super) fn with_flavor_map<T>(
        &self,
        consume: impl for<'m> FnOnce(&FlavorMap<'m, 'a>) -> T,
    ) -> Option<T> {
        let ProfileLookup::Known(profile, catalog) = self.profile else {
            return None;
        };
        let built = catalog.provider_images.is_none().then(|| profile.decoded_catalog()).flatten();
        let images = catalog.provider_images.or(built.as_ref());
        let evidence = profile.evidence(images, self.boot_index()?);
        Some(consume(&FlavorMap::new(catalog.matcher, evidence, Vec::new())))
    }

    /// Whether the profile needs a `providerConfig` and has none, so that no version has an image.
    pub(super) fn lacks_provider_config(&self) -> bool {
        let ProfileLookup::Known(profile, _) = self.profile else {
            return false;
        };
        profile.artifacts.as_ref().is_some_and(|artifacts| !artifacts.is_there)
    }

    pub(super) fn boot_index(&self) -> Option<&'a BootIndex> {
        let ProfileLookup::Known(profile, catalog) = self.profile else {
            return None;
        };
        Some(catalog.boot_index(|| profile.index_hardware(catalog.matcher)))
    }

    /// Whether the spec or metadata differ from the stored object. The API server skips admission
    /// checks for no-op updates.
    pub(super) fn is_changed(&self) -> bool {
        let Some(old) = self.old else { return true };
        let new = self.item.cursor();
        let old = old.cursor();
        let differs = |current: Cursor<'a>, other: Cursor<'a>, name: &str| {
            !current.field(name).same_as(other.field(name))
        };
        let meta = new.field("metadata");
        let old_meta = old.field("metadata");
        // Other metadata is managed by the API server and omitted from manifests.
        differs(new, old, "spec")
            || ["labels", "annotations", "finalizers"]
                .iter()
                .any(|name| differs(meta, old_meta, name))
    }

    /// Each worker pool, as written and after defaulting.
    pub(super) fn pools(&self) -> impl Iterator<Item = (&'a Worker<'a>, &'a Worker<'a>)> {
        self.written.workers.iter().zip(self.judged.shoot.workers.iter())
    }

    /// The catalog, unless the mutator has rejected the Shoot and left its defaults incomplete.
    pub(super) fn catalog_if_defaulted(&self) -> Option<&'a ProfileCatalog<'a>> {
        if self.judged.mutation.is_empty() { self.catalog() } else { None }
    }

    /// The path of the profile's name in the manifest.
    pub(super) fn reference_path(&self) -> FieldPath {
        match self.written.cloud_profile {
            Some(_) => "spec.cloudProfile.name".into(),
            None => "spec.cloudProfileName".into(),
        }
    }

    /// The defaulted pool that an error refers to.
    pub(crate) fn worker(&self, error: &ShootError<'_>) -> Option<&'a Worker<'a>> {
        self.judged.shoot.workers.get(error.worker?)
    }

    /// Starts a report for an admission error.
    pub(in crate::rules) fn report(
        problem: &ShootError<'_>,
        message: impl Into<Message>,
    ) -> FindingBuilder {
        let mut report = FindingBuilder::new(problem.span, &problem.path, message);
        if let Some(error) = problem.error {
            report = report.error(error);
        }
        if problem.value.is_empty() { report } else { report.value(problem.value) }
    }

    /// Proposes the most similar of `names`, if that is unambiguous.
    pub(in crate::rules) fn suggest_closest<'n>(
        &self,
        report: FindingBuilder,
        error: &ShootError<'_>,
        names: impl IntoIterator<Item = &'n str>,
    ) -> FindingBuilder {
        let view = ErrorView { shoot: self, error };
        view.suggest_closest(report, names)
    }

    /// Adds a label in the profile, unless the span is missing or empty.
    pub(in crate::rules) fn label_in_profile(
        &self,
        report: FindingBuilder,
        span: impl Into<Option<Span>>,
        text: impl Into<String>,
    ) -> FindingBuilder {
        let span = span.into().unwrap_or_default();
        match self.profile {
            ProfileLookup::Known(profile, _) if !span.unmarked().is_empty() => {
                let item = profile.objects().owner_of(span);
                report.also_in(Place { file: item.file, span: span.unmarked() }, text)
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
            Some(item) if !span.is_empty() => report.also_in(Place { file: item.file, span }, text),
            _ => report,
        }
    }

    /// `the CloudProfile `name``
    pub(in crate::rules) fn profile_name(&self) -> String {
        match self.profile {
            ProfileLookup::Known(profile, _) => {
                let name = profile.name();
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
    pub(in crate::rules) fn describe_pool(&self, error: &ShootError<'_>) -> String {
        self.worker(error).map_or_else(
            || "the Shoot".to_owned(),
            |worker| format!("pool {}", messages::quoted(*worker.name)),
        )
    }
}

/// One admission error of a Shoot. Dereferences to the view of the whole Shoot.
pub(crate) struct ErrorView<'a> {
    pub shoot: &'a ShootView<'a>,
    pub error: &'a ShootError<'a>,
}

impl<'a> Deref for ErrorView<'a> {
    type Target = ShootView<'a>;

    fn deref(&self) -> &Self::Target {
        self.shoot
    }
}

impl<'a> ErrorView<'a> {
    /// The rejected value.
    pub(super) fn value(&self) -> &'a str {
        self.error.value
    }

    pub(super) fn quoted_value(&self) -> String {
        messages::quoted(self.error.value)
    }

    /// The defaulted pool that the error refers to.
    pub(super) fn pool(&self) -> Option<&'a Worker<'a>> {
        self.shoot.worker(self.error)
    }

    pub(super) fn describe_pool(&self) -> String {
        self.shoot.describe_pool(self.error)
    }

    /// `` of pool `name` ``, or nothing for a cluster-wide field.
    pub(super) fn pool_suffix(&self) -> String {
        match self.error.worker {
            Some(_) => format!(" of {}", self.describe_pool()),
            None => String::new(),
        }
    }

    /// Starts the report for the error.
    pub(super) fn report(&self, message: impl Into<Message>) -> FindingBuilder {
        ShootView::report(self.error, message)
    }

    /// Proposes the most similar of `names`, if that is unambiguous.
    pub(super) fn suggest_closest<'n>(
        &self,
        report: FindingBuilder,
        names: impl IntoIterator<Item = &'n str>,
    ) -> FindingBuilder {
        self.propose_reference(report, messages::unique_closest_match(self.value(), names))
    }

    /// Proposes to replace the value with a name that the user has defined.
    pub(super) fn propose_reference(
        &self,
        report: FindingBuilder,
        defined: Option<&str>,
    ) -> FindingBuilder {
        let written = Spanned::new(self.error.value, self.error.span);
        edit::propose_reference(report, self.item.text, written, defined)
    }

    /// Attaches an unsafe fix that replaces the value.
    pub(super) fn suggest_value(
        &self,
        report: FindingBuilder,
        value: Option<&str>,
    ) -> FindingBuilder {
        let old = Spanned::new(self.error.value, self.error.span);
        edit::add_name_fix(report, self.item.text, old, value)
    }
}
