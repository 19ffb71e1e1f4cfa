//! The objects of one revision, with the references between them resolved.

use std::collections::HashMap;
use std::sync::{Arc, OnceLock};

use cpcap_base::config::{Preview, ProviderRules};
use cpcap_base::model::object::ObjectKind;
use cpcap_base::pool::TextPool;
use cpcap_base::source::Sources;
use cpcap_gardener::merge::DroppedVersions;

use crate::landscape::forms::{ShootForm, select_shoot_form};
use crate::landscape::pairing::ObjectId;
use crate::landscape::{DecodedObject, Landscape, ParsedFile};
use crate::resolution::ambiguity::ProfileAmbiguities;
use crate::resolution::effective_profile::{
    EffectiveProfile, MissingParent, ProfileObjects, first_unreadable_field,
};
use crate::resolution::parents::{ParentIndex, ParentProfile, as_namespaced};
use crate::resolution::prepared::UnresolvedShoot;
use crate::resolution::references::{ProfileIndex, has_shoots};
use crate::resolution::shoot_profiles::{SharedProfile, ShootProfiles};
use crate::uncertainty::Uncertainty;

/// The decoded objects of one revision. Owns the data that a [`Snapshot`] borrows.
#[derive(Debug, Default)]
pub struct Manifests<'t> {
    /// The objects that the command operates on.
    pub input: Landscape<'t>,
    /// Additional objects that may reference the input or be referenced by it (`--with`).
    pub context: Landscape<'t>,
    preview: Preview,
}

impl<'t> Manifests<'t> {
    /// Decodes the objects in parsed files.
    #[must_use]
    pub fn new(input: &'t [ParsedFile<'t>], context: &'t [ParsedFile<'t>]) -> Self {
        Self::with_preview(input, context, Preview::default())
    }

    /// Decodes the objects in parsed files, including the fields of enabled preview features.
    #[must_use]
    pub fn with_preview(
        input: impl IntoIterator<Item = &'t ParsedFile<'t>>,
        context: impl IntoIterator<Item = &'t ParsedFile<'t>>,
        preview: Preview,
    ) -> Self {
        Self {
            input: Landscape::with_preview(input, preview),
            context: Landscape::with_preview(context, preview),
            preview,
        }
    }

    /// Chooses the form that stands for a Shoot which is stored and has a manifest.
    #[must_use]
    pub fn with_shoot_form(mut self, form: ShootForm) -> Self {
        select_shoot_form(form, &mut self.input, &mut self.context);
        self
    }

    /// Indexes the objects for reference lookups.
    #[must_use]
    pub fn snapshot<'a>(&'a self, sources: &'a Sources, rules: &ProviderRules) -> Snapshot<'a> {
        Snapshot {
            preview: self.preview,
            ..Snapshot::new(&self.input, &self.context, sources, rules)
        }
    }
}

/// Resolves references among the objects of one revision. Parents and merged profiles are computed
/// once, on first use.
#[derive(Debug)]
pub struct Snapshot<'a> {
    /// The objects that the command operates on.
    pub input: &'a Landscape<'a>,
    /// Additional objects that may reference the input or be referenced by it.
    pub context: &'a Landscape<'a>,
    /// The source files of both.
    pub sources: &'a Sources,
    rules: ProviderRules,
    pub preview: Preview,
    objects: Vec<&'a DecodedObject<'a>>,
    index: ProfileIndex<'a>,
    parents: OnceLock<ParentIndex<'a>>,
    ties: OnceLock<ProfileAmbiguities<'a>>,
    /// Effective profiles, by the ID of their object.
    effective: HashMap<ObjectId<'a>, OnceLock<Option<SharedProfile<'a>>>>,
    /// What the API server drops from the NamespacedCloudProfiles that a change adds or edits.
    pub dropped: HashMap<ObjectId<'a>, DroppedVersions>,
    /// The few objects with unreadable fields, which `uses` checks against every changed profile.
    pub(super) partly_readable: OnceLock<Vec<&'a DecodedObject<'a>>>,
    /// The text of the results that outlive a merged profile.
    pub text: TextPool,
}

impl<'a> Snapshot<'a> {
    /// Indexes objects that are already decoded. Two revisions can share one `context`.
    #[must_use]
    pub fn new(
        input: &'a Landscape<'a>,
        context: &'a Landscape<'a>,
        sources: &'a Sources,
        rules: &ProviderRules,
    ) -> Self {
        let objects: Vec<&DecodedObject<'_>> = input.items.iter().chain(&context.items).collect();
        let candidates = input.all().into_iter().chain(context.all());
        let profiles = candidates.filter(|object| object.body.profile().is_some());
        Self {
            input,
            context,
            sources,
            rules: rules.clone(),
            preview: Preview::default(),
            index: ProfileIndex::new(objects.iter().copied(), sources),
            objects,
            parents: OnceLock::new(),
            ties: OnceLock::new(),
            effective: profiles.map(|profile| (profile.object_id(), OnceLock::new())).collect(),
            dropped: HashMap::new(),
            partly_readable: OnceLock::new(),
            text: TextPool::default(),
        }
    }

    /// Enables preview features. Call it before the first lookup.
    #[must_use]
    pub fn with_preview(self, preview: Preview) -> Self {
        Self { preview, ..self }
    }

    /// All objects: the input, then the context.
    pub fn objects(&self) -> &[&'a DecodedObject<'a>] {
        &self.objects
    }

    /// The second form of each object that is stored and has a manifest.
    pub fn other_forms(&self) -> impl Iterator<Item = &'a DecodedObject<'a>> + use<'a> {
        let input = self.input;
        let context = self.context;
        input.other_forms().iter().chain(context.other_forms())
    }

    /// The profiles by name. Lookups return positions in [`Self::objects`].
    pub fn index(&self) -> &ProfileIndex<'a> {
        &self.index
    }

    /// The CloudProfiles that are the parent of a NamespacedCloudProfile.
    pub fn parents(&self) -> &ParentIndex<'a> {
        self.parents.get_or_init(|| ParentIndex::new(self.input, self.context, &self.rules))
    }

    /// The references that match several different profiles.
    pub fn ties(&self) -> &ProfileAmbiguities<'a> {
        self.ties.get_or_init(|| ProfileAmbiguities::from_index(&self.objects, &self.index))
    }

    /// The effective profiles of `shoots`, except for those that need a merge.
    pub fn resolve_without_merging(&self, shoots: &[&'a DecodedObject<'a>]) -> ShootProfiles<'a> {
        let effective = |profile| match self.nearest_profile(profile)? {
            Ok(ProfileObjects { parent: Some(_), .. }) => None,
            _ => self.effective(profile).cloned(),
        };
        ShootProfiles::build(self.objects.clone(), self.index.clone(), shoots, effective)
    }

    /// The profile of each Shoot in the input that has one.
    pub fn list_shoot_profiles(&self) -> impl Iterator<Item = &'a DecodedObject<'a>> {
        let shoots = self.input.items.iter().filter(|item| item.object.kind == ObjectKind::Shoot);
        shoots.filter_map(|shoot| Some(self.objects[self.index.referred_by(shoot)?]))
    }

    /// The nearest profiles that match an object's reference. Several can be equally near.
    pub fn candidates(&self, object: &DecodedObject<'_>) -> Vec<&'a DecodedObject<'a>> {
        self.index
            .all_nearest(object)
            .into_iter()
            .filter_map(|position| self.objects.get(position).copied())
            .collect()
    }

    /// Lists an object, its profile and the parent of that, outermost first.
    pub fn list_lineage(&self, item: &'a DecodedObject<'a>) -> Vec<&'a DecodedObject<'a>> {
        let mut lineage = vec![item];
        while lineage[0].object.kind != ObjectKind::CloudProfile
            && let Some(profile) = self.candidates(lineage[0]).first()
        {
            lineage.insert(0, profile);
        }
        lineage
    }

    /// The effective profile of an object: the profile that a Shoot references, a CloudProfile as
    /// stored, or a NamespacedCloudProfile merged into its parent.
    ///
    /// # Errors
    /// Fails if the profile or its parent is missing or ambiguous.
    pub fn profile_for(
        &self,
        object: &'a DecodedObject<'a>,
    ) -> Result<&EffectiveProfile<'a>, Uncertainty<'_>> {
        let profile = self.locate_profile(object)?;
        self.keep_effective(profile.item).ok_or(Uncertainty::MissingProfile(object))
    }

    /// Like [`Self::profile_for`], without merging.
    pub fn locate_profile(
        &self,
        object: &'a DecodedObject<'a>,
    ) -> Result<ProfileObjects<'a>, Uncertainty<'_>> {
        self.require_unambiguous(object)?;
        let profile = self.nearest_profile(object).ok_or(Uncertainty::MissingProfile(object))?;
        profile.map_err(|orphan| Uncertainty::MissingProfile(orphan.item))
    }

    /// Like [`Self::locate_profile`], for a Shoot that has to be readable.
    pub fn locate_shoot_profile(
        &self,
        shoot: &'a DecodedObject<'a>,
    ) -> Result<ProfileObjects<'a>, UnresolvedShoot<'_>> {
        if let Some(path) = first_unreadable_field(shoot) {
            return Err(UnresolvedShoot::Unread(shoot, path));
        }
        if let Some(tie) = self.ties().for_user(shoot) {
            return Err(UnresolvedShoot::Tied(tie));
        }
        let profile = self.nearest_profile(shoot).ok_or(UnresolvedShoot::NoProfile(shoot))?;
        profile.map_err(UnresolvedShoot::NoParent)
    }

    /// The profile that an object is or references, with its parent. Ignores ambiguity.
    pub fn nearest_profile(
        &self,
        object: &'a DecodedObject<'a>,
    ) -> Option<Result<ProfileObjects<'a>, MissingParent<'a>>> {
        let item =
            if object.is_shoot() { self.objects[self.index.referred_by(object)?] } else { object };
        let Some(child) = as_namespaced(item) else {
            return Some(Ok(ProfileObjects { item, parent: None }));
        };
        Some(match self.parents().find(item, child, self.sources) {
            Some(nearest) => Ok(ProfileObjects { item, parent: Some(nearest.parent.item) }),
            None => Err(MissingParent { item, parent: *child.parent.name }),
        })
    }

    /// The parent of a NamespacedCloudProfile.
    ///
    /// # Errors
    /// Fails if the parent is missing or ambiguous.
    pub fn parent_of(
        &self,
        child: &'a DecodedObject<'a>,
    ) -> Result<&ParentProfile<'a>, Uncertainty<'_>> {
        self.require_unambiguous(child)?;
        as_namespaced(child)
            .and_then(|spec| self.parents().find(child, spec, self.sources))
            .map(|nearest| nearest.parent)
            .ok_or(Uncertainty::MissingProfile(child))
    }

    /// Checks that an object's profile, and that profile's parent, have at most one definition.
    ///
    /// # Errors
    /// Fails if several equally near profiles match and their specs differ.
    pub fn require_unambiguous(&self, object: &DecodedObject<'_>) -> Result<(), Uncertainty<'_>> {
        match self.ties().for_user(object) {
            Some(tie) => Err(Uncertainty::AmbiguousProfile(tie)),
            None => Ok(()),
        }
    }

    /// Whether the revision has any Shoot from the landscape of `profile`.
    pub fn has_shoots(&self, profile: &DecodedObject<'_>) -> bool {
        has_shoots(profile, &self.objects, &self.index, self.sources)
    }

    /// The problems that leave it unclear which objects the input and the context contain.
    pub fn input_problems(&self) -> Vec<Uncertainty<'static>> {
        let mut problems = self.input.input_problems();
        problems.append(&mut self.context.input_problems());
        problems
    }

    /// Returns an effective profile that lives as long as the snapshot.
    pub fn keep_effective(&self, profile: &'a DecodedObject<'a>) -> Option<&EffectiveProfile<'a>> {
        Result::as_ref(self.effective(profile)?).ok()
    }

    /// Returns the effective profile. Only that of a CloudProfile is kept for the next call.
    pub fn merge(&self, profile: &'a DecodedObject<'a>) -> Option<SharedProfile<'a>> {
        let is_kept = profile.object.kind == ObjectKind::CloudProfile;
        let kept = is_kept.then(|| self.effective(profile).cloned());
        kept.flatten().or_else(|| self.compute_effective(profile))
    }

    fn effective(&self, profile: &'a DecodedObject<'a>) -> Option<&SharedProfile<'a>> {
        self.effective
            .get(&profile.object_id())?
            .get_or_init(|| self.compute_effective(profile))
            .as_ref()
    }

    fn compute_effective(&self, profile: &'a DecodedObject<'a>) -> Option<SharedProfile<'a>> {
        let dropped = self.dropped.get(&profile.object_id());
        let mut effective =
            EffectiveProfile::without(profile, dropped, self.parents(), self.sources)?;
        if let Ok(effective) = &mut effective {
            effective.add(self.preview);
        }
        Some(Arc::new(effective))
    }
}
