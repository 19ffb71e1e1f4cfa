//! Deprecated names of released methods.

use std::borrow::Cow;

use crate::analysis::landscape::DecodedObject;
use crate::analysis::landscape::pairing::ObjectId;
use crate::analysis::resolution::ambiguity::{ProfileAmbiguities, Tie};
use crate::analysis::resolution::extension::{ProfileExtension, ProfileImageReferences};
use crate::analysis::resolution::prepared::PreparedProfile;
use crate::analysis::resolution::references::ProfileIndex;
use crate::analysis::resolution::shoot_profiles::ShootProfiles;
use crate::analysis::uses::UsageIndex;
use crate::analysis::uses::required_fields::RequiredFields;
use crate::base::config::Gates;
use crate::base::finding::Finding;
use crate::base::model::cloudprofile::{CloudProfile, MachineType};
use crate::base::model::cursor::Cursor;
use crate::base::model::path::FieldPath;
use crate::base::model::shoot::{ProfileReference, Shoot, Worker};
use crate::base::model::time::Time;
use crate::base::source::{Place, Sources};
use crate::compare::impact::{
    AffectedPool, Impact, ImpactMerger, MissingUpgradePath, RejectionScope,
};
use crate::gardener::capability::WorkerRequirements;
use crate::gardener::maintenance::{DeadEndVersion, Maintenance, MaintenancePlan};
use crate::gardener::matching::{Matcher, QueriedSide, Query};
use crate::gardener::merge::{DroppedVersions, PreviousState};
use crate::gardener::provider::lookup::FlavorCandidate;
use crate::gardener::provider::lookup::{
    Artifact, ArtifactLookup, Catalog, NoArtifact, RegionalArtifacts,
};
use crate::gardener::shoot::{AdmittedShoot, ProfileCatalog};
use crate::linter::lint::namespaced::ChildFindings;
use crate::linter::rules::shoot::view::ShootView;
use crate::linter::rules::{FindingBuilder, ValidatedPart};
use crate::output::views::match_::MatchView;

#[doc(hidden)]
impl ArtifactLookup {
    #[deprecated(note = "renamed to `rejects`")]
    pub fn refuses(&self, why: &NoArtifact) -> bool {
        self.rejects(why)
    }
}

#[doc(hidden)]
impl<'a, 't> Catalog<'a, 't> {
    #[deprecated(note = "renamed to `regional_artifacts`")]
    pub fn offers<'c, 'r>(
        &'c self,
        image: &'c str,
        version: &'c str,
        regions: &[&'r str],
    ) -> RegionalArtifacts<'c, 'a, 't, 'r> {
        self.regional_artifacts(image, version, regions)
    }

    #[deprecated(note = "renamed to `for_machine_type`")]
    pub fn of_machine_type(
        &self,
        image: &str,
        version: &str,
        region: &str,
        machine_type: &MachineType<'t>,
        architecture: &'t str,
    ) -> Result<Artifact<'t>, NoArtifact> {
        self.for_machine_type(image, version, region, machine_type, architecture)
    }

    #[deprecated(note = "renamed to `lookup_without_flavors`")]
    pub fn unchosen(
        &self,
        image: &str,
        version: &str,
        region: &str,
        architecture: &str,
    ) -> Option<Result<FlavorCandidate<'a, 't>, NoArtifact>> {
        self.lookup_without_flavors(image, version, region, architecture)
    }

    #[deprecated(note = "renamed to `artifact_without_flavors`")]
    pub fn unchosen_artifact(&self, found: &FlavorCandidate<'_, 't>) -> Artifact<'t> {
        self.artifact_without_flavors(found)
    }
}

#[doc(hidden)]
impl ChildFindings {
    #[deprecated(note = "renamed to `deduplicated`")]
    pub fn said_once(self, texts: [Option<&DecodedObject<'_>>; 2]) -> Vec<Finding> {
        self.deduplicated(texts)
    }
}

#[doc(hidden)]
impl DecodedObject<'_> {
    #[deprecated(note = "renamed to `object_id`")]
    pub fn standing(&self) -> ObjectId<'_> {
        self.object_id()
    }

    #[deprecated(note = "renamed to `is_equivalent`")]
    pub fn says_the_same(&self, other: &DecodedObject<'_>) -> bool {
        self.is_equivalent(other)
    }
}

#[doc(hidden)]
impl DroppedVersions {
    #[deprecated(note = "renamed to `for_namespaced`")]
    pub fn of_namespaced(
        profile: &CloudProfile<'_>,
        before: PreviousState<'_, '_>,
        now: Time,
    ) -> Self {
        Self::for_namespaced(profile, before, now)
    }
}

#[doc(hidden)]
impl Finding {
    #[deprecated(note = "renamed to `deferred`")]
    pub fn put_off(self) -> Self {
        self.deferred()
    }

    #[deprecated(note = "renamed to `display_message`")]
    pub fn says(&self) -> Cow<'_, str> {
        self.display_message()
    }
}

#[doc(hidden)]
impl FindingBuilder {
    #[deprecated(note = "renamed to `intended_field`")]
    pub fn meant(self, path: impl Into<FieldPath>) -> Self {
        self.intended_field(path)
    }
}

#[doc(hidden)]
impl Gates {
    #[deprecated(note = "renamed to `for_version`")]
    pub fn of_version(minor: u64) -> Self {
        Self::for_version(minor)
    }
}

#[doc(hidden)]
impl<'a> Impact<'a> {
    #[deprecated(note = "renamed to `rejection_scope`")]
    pub fn refusal(&self) -> Option<RejectionScope> {
        self.rejection_scope()
    }

    #[deprecated(note = "renamed to `missing_upgrade_path`")]
    pub fn stuck(&self) -> Option<&MissingUpgradePath<'a>> {
        self.missing_upgrade_path()
    }

    #[deprecated(note = "renamed to `is_removed`")]
    pub fn is_gone(&self) -> bool {
        self.is_removed()
    }

    #[deprecated(note = "renamed to `removed`")]
    pub fn gone(old: Place, pools: Vec<AffectedPool<'a>>) -> Self {
        Self::removed(old, pools)
    }
}

#[doc(hidden)]
impl<'a> ImpactMerger<'a> {
    #[deprecated(note = "renamed to `from_parent`")]
    pub fn of_parent(all: Vec<Impact<'a>>) -> Self {
        Self::from_parent(all)
    }
}

#[doc(hidden)]
impl<'t> Maintenance<'_, '_, 't> {
    #[deprecated(note = "renamed to `dead_ends`")]
    pub fn stuck(&self, now: Time, until: Time) -> Vec<DeadEndVersion<'t>> {
        self.dead_ends(now, until)
    }
}

#[doc(hidden)]
impl<'t> MaintenancePlan<'t> {
    #[deprecated(note = "renamed to `is_equivalent`")]
    pub fn says_the_same(&self, other: &Self) -> bool {
        self.is_equivalent(other)
    }
}

#[doc(hidden)]
impl MatchView<'_, '_, '_> {
    #[deprecated(note = "renamed to `any_compatible`")]
    pub fn any_fits(&self) -> bool {
        self.any_compatible()
    }
}

#[doc(hidden)]
impl<'a, 't> Matcher<'a, 't> {
    #[deprecated(note = "renamed to `with_requirements`")]
    pub fn asked_by(self, demand: Option<WorkerRequirements>) -> Self {
        self.with_requirements(demand)
    }
}

#[doc(hidden)]
impl<'v> PreparedProfile<'v> {
    #[deprecated(note = "renamed to `admit`")]
    pub fn judged(&self, shoot: &Shoot<'v>, create: bool, in_deletion: bool) -> AdmittedShoot<'v> {
        self.admit(shoot, create, in_deletion)
    }
}

#[doc(hidden)]
impl<'a> ProfileAmbiguities<'a> {
    #[deprecated(note = "renamed to `for_user`")]
    pub fn of_user(&self, item: &DecodedObject<'_>) -> Option<&Tie<'a>> {
        self.for_user(item)
    }
}

#[doc(hidden)]
impl<'a> ProfileCatalog<'a> {
    #[deprecated(note = "renamed to `compatible_versions`")]
    pub fn fitting(&self, shoot: &Shoot<'_>, worker: &Worker<'_>, image: usize) -> Vec<&'a str> {
        self.compatible_versions(shoot, worker, image)
    }
}

#[doc(hidden)]
impl<'a> ProfileImageReferences<'a> {
    #[deprecated(note = "renamed to `for_profile`")]
    pub fn of_profile(provided: &ProfileExtension<'a>, profile: &CloudProfile<'a>) -> Self {
        Self::for_profile(provided, profile)
    }
}

#[doc(hidden)]
impl<'a> ProfileIndex<'a> {
    #[deprecated(note = "renamed to `has_duplicate_names`")]
    pub fn have_namesakes(&self) -> bool {
        self.has_duplicate_names()
    }

    #[deprecated(note = "renamed to `candidates_with_same_name`")]
    pub fn namesakes(&self, item: &DecodedObject<'a>) -> impl Iterator<Item = usize> {
        self.candidates_with_same_name(item)
    }
}

#[doc(hidden)]
impl<'t> ProfileReference<'t> {
    #[deprecated(note = "renamed to `for_shoot`")]
    pub fn of_shoot(object: Cursor<'t>) -> Option<Self> {
        Self::for_shoot(object)
    }
}

#[doc(hidden)]
impl Query {
    #[deprecated(note = "renamed to `queried_side`")]
    pub fn asked(&self) -> QueriedSide {
        self.queried_side()
    }
}

#[doc(hidden)]
impl RequiredFields {
    #[deprecated(note = "renamed to `for_change`")]
    pub fn of_change(old: &DecodedObject<'_>, new: &DecodedObject<'_>) -> Self {
        Self::for_change(old, new)
    }
}

#[doc(hidden)]
impl<'a> ShootProfiles<'a> {
    #[deprecated(note = "renamed to `candidates_with_same_name`")]
    pub fn namesakes(
        &self,
        shoot: &DecodedObject<'a>,
    ) -> impl Iterator<Item = &'a DecodedObject<'a>> {
        self.candidates_with_same_name(shoot)
    }
}

#[doc(hidden)]
impl<'a> ShootView<'a> {
    #[deprecated(note = "renamed to `catalog`")]
    pub fn offer(&self) -> Option<&'a ProfileCatalog<'a>> {
        self.catalog()
    }
}

#[doc(hidden)]
impl<'a> UsageIndex<'a> {
    #[deprecated(note = "renamed to `mark_orphaned_users`")]
    pub fn mark_strays(&mut self, sources: &Sources) {
        self.mark_orphaned_users(sources);
    }
}

#[doc(hidden)]
impl ValidatedPart<'_> {
    #[deprecated(note = "renamed to `validates_image`")]
    pub fn judges_image(self, index: usize) -> bool {
        self.validates_image(index)
    }

    #[deprecated(note = "renamed to `validates_version`")]
    pub fn judges_version(self, image: usize, version: usize) -> bool {
        self.validates_version(image, version)
    }

    #[deprecated(note = "renamed to `validates_additional`")]
    pub fn judges_additional(self, image: usize) -> bool {
        self.validates_additional(image)
    }
}
