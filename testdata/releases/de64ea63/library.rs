//! The documented items of de64ea63: paths, signatures, fields, variants, discriminants and traits.
//! Frozen: if this file stops compiling, a program written against that release does too.

use std::error::Error;
use std::fmt::{Debug, Display};
use std::hash::Hash;

use serde::Serialize;

use cpcap::analysis::{Manifests, Snapshot, Uncertainty};
use cpcap::analysis::impact::{AffectedPool, ArtifactReplacement, Impact, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind, ImpactKind, ImpactMerger, ProfileRevision, ReferencingShoot, RejectionScope, Risk};
use cpcap::analysis::landscape::{DecodedObject, InputFile, Landscape, ObjectSpec, OtherDocument, OtherKind, ParsedFile, UnrenderedTemplate};
use cpcap::analysis::landscape::context_overlap::{HomeFiles};
use cpcap::analysis::landscape::duplicates::{DuplicateObjects};
use cpcap::analysis::landscape::kustomize::{PatchEvidence};
use cpcap::analysis::landscape::pairing::{AmbiguousGroup, AmbiguousPairing, KnownPairing, ObjectId, ObjectKey, ObjectRevisions, RevisionPairing, StoredObjects};
use cpcap::analysis::landscape::rejected_fields::{RejectedFields};
use cpcap::analysis::landscape::separators::{MissingSeparator, UnseparatedManifest};
use cpcap::analysis::landscape::unreadable_fields::{UnreadableFields};
use cpcap::analysis::resolution::ambiguity::{ProfileAmbiguities, Tie};
use cpcap::analysis::resolution::effective_profile::{EffectiveProfile, MissingParent, ProfileName};
use cpcap::analysis::resolution::extension::{ProfileExtension, ProfileImageReferences};
use cpcap::analysis::resolution::parents::{DefaultedChild, MergedChild, ParentIndex, ParentMatch, ParentProfile};
use cpcap::analysis::resolution::prepared::{PreparedProfile, UnresolvedShoot};
use cpcap::analysis::resolution::references::{ProfileIndex};
use cpcap::analysis::resolution::rendered::{ProviderConfigMerge, RenderError, RenderShape, RenderedProfile};
use cpcap::analysis::resolution::shoot_profiles::{ProfileMatchers, ShootProfiles};
use cpcap::analysis::uses::{DanglingReference, EntryKey, EntryKind, EntryPresence, EntryUsage, EntryUser, EntryUsers, ProfileShoot, ProfileUses, UsageIndex, UsageKind};
use cpcap::analysis::uses::dependents::{ShootsByProfile};
use cpcap::analysis::uses::in_use::{ConflictingChange, RemovedVersions, UsageConflict};
use cpcap::analysis::uses::required_fields::{RequiredFields};
use cpcap::analysis::uses::version_prefixes::{FullVersions, ResolvedPrefixes};
use cpcap::base::config::{Gate, Gates, Operation, Preview, ProviderRules, RuleSelection, SelectionLayer, Settings};
use cpcap::base::config::baseline::{Baseline, BaselineEntry, BaselineFile};
use cpcap::base::config::file::{AcceptedRisk, CheckPolicy, ConfigFile, ConfigProblem, Configuration, HelmRelease, LandscapeConfig, ManifestSource, PathOverride, RuleChoice, Schema, ValueParsers};
use cpcap::base::deployment::{ApplyMode, Deployment};
use cpcap::base::finding::{Edit, ErrorType, Finding, FindingCause, Fix, Label, Severity, Subject};
use cpcap::base::model::canonical::{SerializationPurpose};
use cpcap::base::model::cloudprofile::{Bastion, Capabilities, CapabilityDefinition, CloudProfile, Cri, ExpirableVersion, Flavor, InPlaceUpdates, LabelRequirement, LifecycleStage, MachineImage, MachineImageVersion, MachineTypeStorage, Region, SeedSelector, VolumeType, Zone};
use cpcap::base::model::constraint::{Constraint, ConstraintError, Operator};
use cpcap::base::model::cursor::{Cursor, IntOrString, Spanned, TimestampField};
use cpcap::base::model::duration::{Duration, DurationError};
use cpcap::base::model::lifecycle::{Classification, CurrentClassification};
use cpcap::base::model::name::{Alphabet, NameFault, NamePart};
use cpcap::base::model::namespaced::{NamespacedCloudProfile, ParentReference};
use cpcap::base::model::normalised::{NormalisedComparison};
use cpcap::base::model::object::{DocumentContent, ForeignObject, ListFault, MoreMeta, ObjectKind, ObjectMeta, OwnerReference, RecognizedObject, UnrecognizedObject};
use cpcap::base::model::overlap::{OverlapReason, Overlaps};
use cpcap::base::model::path::{FieldPath, Path, PathStep};
use cpcap::base::model::pem::{CertificateFault};
use cpcap::base::model::quantity::{Quantity, QuantityError};
use cpcap::base::model::schema::{Field, Omit, Shape, Type};
use cpcap::base::model::shape::{ActualValue, ExpectedType, ShapeKind, ShapeProblem};
use cpcap::base::model::shoot::{ClusterAutoscaler, ContainerRuntime, KubeletReservations, MachineControllerManager, ProfileReference, ProviderConfig, Shoot, ShootProvider, StringMapEntries, Taint, UpdateStrategy, Volume, Worker, WorkerCri, WorkerImage, WorkerKubernetes};
use cpcap::base::model::time::{Time, TimeError, TimeFault, TimeUnit};
use cpcap::base::model::version::{Version};
use cpcap::base::release::{Behavior, GardenerRelease, ParseReleaseError, ReleaseChange, ReleaseEffect};
use cpcap::base::source::{FileId, LineColumn, Place, Source, Sources, Span};
use cpcap::base::yaml::{NodeId, NodeValue, TemplateMarker, TextError, Tree, YamlDocument};
use cpcap::check::fix::{FixJob, FixResult, Patch};
use cpcap::check::lint::{DecodingCheck, FilteredCounts, FixCounts, Fixable, LintOutcome, LintVerdict, LintVerdicts, NotShown, ParserCounts, SkippedDocument, Summary, UnreadableUser};
use cpcap::check::lint::namespaced::{ChildAdmissionStep, ChildFindings};
use cpcap::gardener::capability::{Bit, BitLayout, CapabilityRow, EliminationStep, FlavorSelection, SelectionOutcome, Vocabulary, WorkerRequirements};
use cpcap::gardener::maintenance::{Absence, AffectedPoolFilter, CandidateExclusion, CandidateSkipReason, Cluster, DeadEndVersion, DeprecatedTarget, ForcedUpdateScope, ImageFilter, ImageStep, ImagesFault, InPlaceFault, KubernetesStep, MaintainedPool, Maintenance, MaintenancePlan, NoUpdateReason, Outcome, PlanCache, PoolImage, SimulatedWindow, Strategy, StuckOn, Transition, UpdateCause, UpdateFailure, UpdateMethod, UpdateScope, UpgradePath, VersionUpdate};
use cpcap::gardener::matching::{BastionChoice, BastionChoiceReason, BastionSelection, CapabilityComparison, CapabilityConflict, CapabilityValues, ComparedValues, DefaultFault, DefaultImageVersion, FlavorSide, FlavorUse, ImageAnswer, ImageRequest, IndexedImageVersion, IndexedMachineType, MachineExclusion, MachineGroup, MatchExplanation, MatchRequest, MatchResults, Matcher, NamePattern, NoBastion, OutrankedFlavor, PairCompatibility, PairVerdict, QueriedKind, QueriedSide, Query, ResolvedQuery, TieBreak, UnmatchedName, ValueOrigins, ValuesOrigin, VersionExclusion, VersionGroup, VersionPattern, VersionPrefix};
use cpcap::gardener::merge::{DroppedVersions, MergeResult, PreviousState, ProfileOverrides, RawObject};
use cpcap::gardener::provider::{Provider};
use cpcap::gardener::provider::checks::{Decoding};
use cpcap::gardener::provider::config::{ProviderImages};
use cpcap::gardener::provider::lookup::{Artifact, Catalog, MissingArtifact, NoArtifact};
use cpcap::gardener::provider::part::{ProviderConfigSection, Undecodable, Webhook};
use cpcap::gardener::shoot::{AdmittedShoot, CatalogIdentity, DefaultSource, DefaultedField, PoolSkipReason, ProfileCatalog, ShootError, WebhookProfile};
use cpcap::ops::diff::{ChangeState, ChangeVerdict, ChangedObject, DanglingReferences, Diff, OpenQuestion, OpenReason, Revisions};
use cpcap::ops::maintain::{AutoUpdateReport, DocumentLocation, FilterReport, ForecastOptions, MaintainReport, MaintenanceForecast, MissingVersionReport, ProfileForecast, ShootForecast, SimulationMode, UpdateCandidate, UpdateOutcome, VersionComponent, VersionDetails, VersionForecast, WindowForecast};
use cpcap::ops::resolve::{AdmissionResult, ResolvedPool, ResolvedShoot, ResolvedShoots, ResolvedValue, ShootRejection, UnknownAdmission, WriteDefaultsError};
use cpcap::ops::retire::{EditErrorMessage, EditInputs, EntryRemoval, RetireRequest, Retirement, RetirementShoot, RetirementState};
use cpcap::ops::risk::{RiskKind};
use cpcap::table::migrate::{Profile};

paths! {
    cpcap { analysis, base, check, config, diff, docs_url, effective, finding, fix, gardener, impact, landscape, lint, maintain, maintenance, matching, model, ops, resolution, resolve, retire, source, uses }
    cpcap::analysis { Manifests, Snapshot, Uncertainty, impact, landscape, resolution, uses }
    cpcap::analysis::impact { AffectedPool, ArtifactReplacement, Impact, ImpactCause, ImpactDetail, ImpactEntry, ImpactEntryKind, ImpactKind, ImpactMerger, MissingUpgradePath, ProfileRevision, ReferencingShoot, RejectionScope, Risk, ShootRevision, compare_profiles, compare_shoots }
    cpcap::analysis::landscape { DecodedObject, InputFile, Landscape, ObjectSpec, OtherDocument, OtherKind, ParsedFile, UnrenderedTemplate, context_overlap, duplicate_keys, duplicates, kustomize, pairing, parse_files, rejected_fields, separators, unreadable_fields }
    cpcap::analysis::landscape::context_overlap { HomeFiles }
    cpcap::analysis::landscape::duplicate_keys { overwritten_fields }
    cpcap::analysis::landscape::duplicates { DuplicateObjects, find_unresolved_duplicates }
    cpcap::analysis::landscape::kustomize { KUSTOMIZATION_FILE_NAMES, PatchEvidence, listed_patches }
    cpcap::analysis::landscape::pairing { AmbiguousGroup, AmbiguousPairing, KnownPairing, ObjectId, ObjectKey, ObjectRevisions, RevisionPairing, StoredObjects }
    cpcap::analysis::landscape::rejected_fields { RejectedFields }
    cpcap::analysis::landscape::separators { MissingSeparator, UnseparatedManifest, find_missing_separator, unseparated_manifests }
    cpcap::analysis::landscape::unreadable_fields { ALL_UNREADABLE, UnreadableFields }
    cpcap::analysis::resolution { ambiguity, effective_profile, extension, image_locations, parents, prepared, references, rendered, shoot_profiles }
    cpcap::analysis::resolution::ambiguity { ProfileAmbiguities, Tie }
    cpcap::analysis::resolution::effective_profile { EffectiveProfile, IDENTITY_FIELDS, IMAGE_REFERENCE_FIELDS, MissingParent, PROFILE_DEPENDENT_FIELDS, ProfileName, SHOOT_RELEVANT_FIELDS, first_incomplete_field, first_unreadable_field }
    cpcap::analysis::resolution::extension { ProfileExtension, ProfileImageReferences, may_be_truncated, unreadable_profile_fields }
    cpcap::analysis::resolution::parents { DefaultedChild, MergedChild, ParentIndex, ParentMatch, ParentProfile, as_namespaced }
    cpcap::analysis::resolution::prepared { PreparedProfile, UnresolvedShoot }
    cpcap::analysis::resolution::references { ProfileIndex, has_shoots, nearest_file, refers_to_profile, shoots_near }
    cpcap::analysis::resolution::rendered { ProviderConfigMerge, RenderError, RenderShape, RenderedProfile, render }
    cpcap::analysis::resolution::shoot_profiles { ProfileMatchers, ShootProfiles }
    cpcap::analysis::uses { CONTROL_PLANE, DanglingReference, EntryKey, EntryKind, EntryPresence, EntryUsage, EntryUser, EntryUsers, OverrideKind, ProfileShoot, ProfileUses, UsageIndex, UsageKind, collect, collect_in_full, dependents, entry_title, in_use, may_list, orphaned_shoots, required_fields, sibling_versions, version_prefixes }
    cpcap::analysis::uses::dependents { ShootsByProfile }
    cpcap::analysis::uses::in_use { ConflictingChange, RemovedVersions, UsageConflict, cloud_profile_conflicts, depends_on_shoots, has_full_versions, may_have_kubernetes, may_run, may_run_image, namespaced_profile_conflicts }
    cpcap::analysis::uses::orphaned_shoots { find_orphaned_shoots }
    cpcap::analysis::uses::required_fields { RequiredFields, changed_unreadable_field, field_label, field_location, invalid_reference, is_fully_readable, needs_revalidation, unreadable_reference, unreadable_update_field, unreadable_user_field }
    cpcap::analysis::uses::version_prefixes { FullVersions, ResolvedPrefixes }
    cpcap::base { config, deployment, finding, model, release, source }
    cpcap::base::config { Deployment, GATES, Gate, Gates, NEWEST_MINOR, Operation, Preview, ProviderRules, RuleSelection, SelectionLayer, Settings, baseline, file, gardener_minor, known_gate, release, selector_specificity }
    cpcap::base::config::baseline { Baseline, BaselineEntry, BaselineFile, SCHEMA_VERSION, accept, is_baseline, read }
    cpcap::base::config::file { AcceptedRisk, CheckPolicy, ConfigFile, ConfigProblem, Configuration, HelmRelease, KEYS, LandscapeConfig, ManifestSource, NAME, PathOverride, RISK_NAMES, RuleChoice, Schema, ValueParsers, read, read_configuration }
    cpcap::base::deployment { ApplyMode, Deployment, SHOOT_GATES }
    cpcap::base::finding { Edit, ErrorType, Finding, FindingCause, Fix, Label, Origin, Severity, Stage, Subject }
    cpcap::base::model { canonical, cloudprofile, constraint, cursor, duration, lifecycle, name, namespaced, natural, normalised, object, overlap, path, pem, quantity, schema, shape, shoot, spelling, time, version }
    cpcap::base::model::canonical { SerializationPurpose, capabilities_to_json, object_to_json, omitted_object_to_json, set_fields, value_to_json }
    cpcap::base::model::cloudprofile { Bastion, Capabilities, Capability, CapabilityDefinition, CloudProfile, Cri, ExpirableVersion, Flavor, InPlaceUpdates, LabelRequirement, LifecycleStage, MachineImage, MachineImageVersion, MachineType, MachineTypeStorage, Region, SeedSelector, VolumeType, Zone }
    cpcap::base::model::constraint { Constraint, ConstraintError, MAX_ALTERNATIVES, MAX_CONSTRAINT_BYTES, Operator }
    cpcap::base::model::cursor { Cursor, IntOrString, Spanned, TimestampField }
    cpcap::base::model::duration { Duration, DurationError }
    cpcap::base::model::lifecycle { Classification, CurrentClassification, Stage, classification_at, classification_rank, transitions }
    cpcap::base::model::name { Alphabet, MAX_LABEL_BYTES, MAX_SUBDOMAIN_BYTES, NameFault, NamePart, annotation_key_faults, is_unprefixed_qualified_name, label_faults, label_value_faults, qualified_name_faults, subdomain_faults, unprefixed_fault }
    cpcap::base::model::namespaced { NamespacedCloudProfile, ParentReference }
    cpcap::base::model::natural { compare_naturally, natural_all }
    cpcap::base::model::normalised { NormalisedComparison, cmp_normalised, normalised, number }
    cpcap::base::model::object { API_VERSION, DocumentContent, ForeignObject, GROUP, ListFault, MoreMeta, OTHER_KINDS, ObjectKind, ObjectMeta, OwnerReference, RETIRED_GROUP, RecognizedObject, UnrecognizedObject, classify_document, group_of, is_map, is_of_group, list_item_path, qualified_name }
    cpcap::base::model::overlap { OverlapReason, Overlaps, supported_overlaps }
    cpcap::base::model::path { FieldPath, Path, PathStep, element }
    cpcap::base::model::pem { CertificateFault, first_certificate }
    cpcap::base::model::quantity { Quantity, QuantityError, trimmed }
    cpcap::base::model::schema { Field, Omit, ROOTS, Shape, Type, root }
    cpcap::base::model::shape { ActualValue, ExpectedType, ShapeKind, ShapeProblem, check, check_at, check_with_preview }
    cpcap::base::model::shoot { AutoUpdate, ClusterAutoscaler, ContainerRuntime, KubeletReservations, MachineControllerManager, ProfileReference, ProviderConfig, Shoot, ShootProvider, StringMapEntries, Taint, UpdateStrategy, Volume, Worker, WorkerCri, WorkerImage, WorkerKubernetes }
    cpcap::base::model::spelling { differs_by_one_typo, is_location_typo, near, unique_closest_match }
    cpcap::base::model::time { SECONDS_PER_DAY, Time, TimeError, TimeFault, TimeUnit }
    cpcap::base::model::version { MAX_VERSION_BYTES, Version, is_kubernetes_version }
    cpcap::base::release { Behavior, CHANGES, GardenerRelease, ParseReleaseError, ReleaseChange, ReleaseEffect }
    cpcap::base::source { FileId, LONGEST, LineColumn, Place, Source, Sources, Span }
    cpcap::check { fix, lint }
    cpcap::check::fix { FixJob, FixResult, Patch, fix, is_kept }
    cpcap::check::lint { DecodingCheck, FilteredCounts, FixCounts, Fixable, LintOutcome, LintVerdict, LintVerdicts, NotShown, ParserCounts, SkippedDocument, Summary, UnreadableUser, check_syntax, check_unknown_kinds, describe_uncertainty, lint, lint_paired, lint_parsed, lint_with_context, lint_with_progress, namespaced }
    cpcap::check::lint::namespaced { ChildAdmissionStep, ChildFindings, validate_child }
    cpcap::gardener { effective, maintenance, matching }
    cpcap::gardener::effective { canonicalise, default, stored }
    cpcap::gardener::maintenance { Absence, AffectedPoolFilter, AutoUpdate, CandidateExclusion, CandidateSkipReason, Cluster, DEFAULT_CRI, DeadEndVersion, DeprecatedTarget, ForcedUpdateScope, ImageFilter, ImageStep, ImagesFault, InPlaceFault, KubernetesStep, MaintainedPool, Maintenance, MaintenancePlan, NoUpdateReason, Outcome, PlanCache, PoolImage, SimulatedWindow, Strategy, StuckOn, Transition, UpdateCause, UpdateFailure, UpdateMethod, UpdateScope, UpgradePath, VersionUpdate, just_after }
    cpcap::gardener::matching { BastionChoice, BastionChoiceReason, BastionSelection, CapabilityComparison, CapabilityConflict, CapabilityValues, ComparedValues, DefaultFault, DefaultImageVersion, FlavorSide, FlavorUse, ImageAnswer, ImageRequest, IndexedImageVersion, IndexedMachineType, MachineExclusion, MachineGroup, MatchExplanation, MatchRequest, MatchResults, Matcher, NamePattern, NoBastion, OutrankedFlavor, PairCompatibility, PairVerdict, QueriedKind, QueriedSide, Query, ResolvedQuery, TieBreak, UnmatchedName, ValueOrigins, ValuesOrigin, VersionExclusion, VersionGroup, VersionPattern, VersionPrefix, ask, default_image, machine_exclusions, regions_without_machine_type, select_bastion, version_exclusion }
    cpcap::landscape { DecodedObject, InputFile, Landscape, ObjectSpec, OtherDocument, OtherKind, ParsedFile, UnrenderedTemplate, context_overlap, duplicate_keys, duplicates, kustomize, pairing, parse_files, rejected_fields, separators, unreadable_fields }
    cpcap::ops { diff, maintain, resolve, retire, risk }
    cpcap::ops::diff { ChangeState, ChangeVerdict, ChangedObject, DanglingReferences, Diff, OpenQuestion, OpenReason, Revisions, diff }
    cpcap::ops::maintain { AutoUpdateReport, DocumentLocation, FilterReport, ForecastOptions, MaintainReport, MaintenanceForecast, MissingUpgradePath, MissingVersionReport, ProfileForecast, SCHEMA_VERSION, ShootForecast, SimulationMode, UpdateCandidate, UpdateOutcome, VersionComponent, VersionDetails, VersionForecast, WindowForecast, forecast_profiles, forecast_shoot, forecast_shoots }
    cpcap::ops::resolve { AdmissionResult, ResolvedPool, ResolvedShoot, ResolvedShoots, ResolvedValue, ShootRejection, UnknownAdmission, WriteDefaultsError, resolve, resolve_snapshot }
    cpcap::ops::retire { DEFAULT_NOTICE_SECONDS, EditErrorMessage, EditInputs, EntryRemoval, RetireRequest, Retirement, RetirementShoot, RetirementState, next_midnight, retire, with_expiration_date }
    cpcap::ops::risk { Risk, RiskKind }
}

mod manifests_api {
    use super::*;
    fn read_input<'this, 't>(this: &'this Manifests<'t>) -> &'this Landscape<'t> { &this.input }
    fn read_context<'this, 't>(this: &'this Manifests<'t>) -> &'this Landscape<'t> { &this.context }
    fn new<'t>(input: &'t [ParsedFile<'t>], context: &'t [ParsedFile<'t>]) -> Manifests<'t> { Manifests::new(input, context) }
    fn with_preview<'t>(input: impl IntoIterator<Item = &'t ParsedFile<'t>>, context: impl IntoIterator<Item = &'t ParsedFile<'t>>, preview: Preview) -> Manifests<'t> { Manifests::with_preview(input, context, preview) }
    fn snapshot<'t, 'a>(this: &'a Manifests<'t>, sources: &'a Sources, rules: &ProviderRules) -> Snapshot<'a> { Manifests::snapshot(this, sources, rules) }
    implements!(Manifests: Debug, Default);
}

mod snapshot_api {
    use super::*;
    fn read_input<'this, 'a>(this: &'this Snapshot<'a>) -> &'this &'a Landscape<'a> { &this.input }
    fn read_context<'this, 'a>(this: &'this Snapshot<'a>) -> &'this &'a Landscape<'a> { &this.context }
    fn read_sources<'this, 'a>(this: &'this Snapshot<'a>) -> &'this &'a Sources { &this.sources }
    fn new<'a>(input: &'a Landscape<'a>, context: &'a Landscape<'a>, sources: &'a Sources, rules: &ProviderRules) -> Snapshot<'a> { Snapshot::new(input, context, sources, rules) }
    fn objects<'this, 'a>(this: &'this Snapshot<'a>) -> &'this [&'a DecodedObject<'a>] { Snapshot::objects(this) }
    fn index<'this, 'a>(this: &'this Snapshot<'a>) -> &'this ProfileIndex<'a> { Snapshot::index(this) }
    fn parents<'this, 'a>(this: &'this Snapshot<'a>) -> &'this ParentIndex<'a> { Snapshot::parents(this) }
    fn ties<'this, 'a>(this: &'this Snapshot<'a>) -> &'this ProfileAmbiguities<'a> { Snapshot::ties(this) }
    fn referred<'this, 'a>(this: &'this Snapshot<'a>) -> &'this ShootProfiles<'a> { Snapshot::referred(this) }
    fn referred_including<'a>(this: &Snapshot<'a>, stored: &'a [DecodedObject<'a>]) -> ShootProfiles<'a> { Snapshot::referred_including(this, stored) }
    fn candidates<'a>(this: &Snapshot<'a>, object: &DecodedObject<'_>) -> Vec<&'a DecodedObject<'a>> { Snapshot::candidates(this, object) }
    fn profile_for<'this, 'a>(this: &'this Snapshot<'a>, object: &'a DecodedObject<'a>) -> Result<&'this EffectiveProfile<'a>, Uncertainty<'this>> { Snapshot::profile_for(this, object) }
    fn parent_of<'this, 'a>(this: &'this Snapshot<'a>, child: &'a DecodedObject<'a>) -> Result<&'this ParentProfile<'a>, Uncertainty<'this>> { Snapshot::parent_of(this, child) }
    fn require_unambiguous<'this, 'a>(this: &'this Snapshot<'a>, object: &DecodedObject<'_>) -> Result<(), Uncertainty<'this>> { Snapshot::require_unambiguous(this, object) }
    fn has_shoots<'a>(this: &Snapshot<'a>, profile: &DecodedObject<'_>) -> bool { Snapshot::has_shoots(this, profile) }
    fn input_problems<'a>(this: &Snapshot<'a>) -> Vec<Uncertainty<'static>> { Snapshot::input_problems(this) }
    fn uses<'a>(this: &Snapshot<'a>, now: Time) -> UsageIndex<'a> { Snapshot::uses(this, now) }
    fn uses_as_written<'a>(this: &Snapshot<'a>) -> UsageIndex<'a> { Snapshot::uses_as_written(this) }
    fn users_of<'a>(this: &Snapshot<'a>, profile: &ProfileUses<'a>, key: EntryKey<'a>) -> EntryUsers<'a> { Snapshot::users_of(this, profile, key) }
    fn orphaned_shoots<'a>(this: &Snapshot<'a>, profile: &DecodedObject<'a>) -> Vec<&'a DecodedObject<'a>> { Snapshot::orphaned_shoots(this, profile) }
    fn unreadable_users<'a>(this: &Snapshot<'a>, profile: &DecodedObject<'_>, fields: &RequiredFields) -> Vec<(&'a DecodedObject<'a>, FieldPath)> { Snapshot::unreadable_users(this, profile, fields) }
    fn stored_versions<'a>(this: &Snapshot<'a>, uses: &ProfileUses<'a>, stored_profile: impl Fn(&'a DecodedObject<'a>) -> &'a DecodedObject<'a>, now: Time) -> ResolvedPrefixes<'a> { Snapshot::stored_versions(this, uses, stored_profile, now) }
    fn conflicting_uses<'a>(this: &Snapshot<'a>, arg1: (&'a DecodedObject<'a>, &'a DecodedObject<'a>), uses: &ProfileUses<'a>, versions: &ResolvedPrefixes<'a>, now: Time) -> Vec<UsageConflict<'a>> { Snapshot::conflicting_uses(this, arg1, uses, versions, now) }
    implements!(Snapshot: Debug);
}

mod uncertainty_api {
    use super::*;
    fn construct_unreadable_document<'a>(field0: Place) -> Uncertainty<'a> { Uncertainty::UnreadableDocument(field0) }
    fn construct_missing_separator<'a>(place: Place, ignores_second: bool) -> Uncertainty<'a> { Uncertainty::MissingSeparator { place, ignores_second } }
    fn construct_unknown_kind<'a>(field0: Place) -> Uncertainty<'a> { Uncertainty::UnknownKind(field0) }
    fn construct_unreadable_field<'a>(field0: &'a DecodedObject<'a>, field1: FieldPath) -> Uncertainty<'a> { Uncertainty::UnreadableField(field0, field1) }
    fn construct_duplicate_object<'a>(field0: DuplicateObjects) -> Uncertainty<'a> { Uncertainty::DuplicateObject(field0) }
    fn construct_missing_profile<'a>(field0: &'a DecodedObject<'a>) -> Uncertainty<'a> { Uncertainty::MissingProfile(field0) }
    fn construct_ambiguous_profile<'a>(field0: &'a Tie<'a>) -> Uncertainty<'a> { Uncertainty::AmbiguousProfile(field0) }
    fn construct_partial_version<'a>(field0: &'a DecodedObject<'a>) -> Uncertainty<'a> { Uncertainty::PartialVersion(field0) }
    fn construct_no_shoots<'a>(field0: &'a DecodedObject<'a>) -> Uncertainty<'a> { Uncertainty::NoShoots(field0) }
    fn hides_objects<'x0>(this: &Uncertainty<'x0>) -> bool { Uncertainty::hides_objects(this) }
    fn place<'x0>(this: &Uncertainty<'x0>) -> Option<Place> { Uncertainty::place(this) }
    implements!(Uncertainty: Clone, Debug);
}

mod affected_pool_api {
    use super::*;
    fn construct<'a>(namespace: &'a str, shoot: &'a str, pool: &'a str, region: &'a str, at: Place) -> AffectedPool<'a> { AffectedPool { namespace, shoot, pool, region, at } }
    fn whole<'a>(shoot: &'a DecodedObject<'a>) -> AffectedPool<'a> { AffectedPool::whole(shoot) }
    implements!(AffectedPool: Clone, Copy, Debug, Eq, PartialEq);
}

mod artifact_replacement_api {
    use super::*;
    fn construct<'a>(image: usize, region: &'a str, before: Option<String>, after: Option<String>) -> ArtifactReplacement<'a> { ArtifactReplacement { image, region, before, after } }
    implements!(ArtifactReplacement: Clone, Debug, Eq, Ord, PartialEq, PartialOrd);
}

mod impact_api {
    use super::*;
    fn construct<'a>(what: ImpactDetail<'a>, causes: Vec<ImpactCause>, entry: Option<ImpactEntry<'a>>, machine_types: Vec<&'a str>, volume_types: Vec<&'a str>, images: Vec<(&'a str, &'a str)>, regions: Vec<&'a str>, before: Option<String>, after: Option<String>, old: Option<Place>, new: Option<Place>, pools: Vec<AffectedPool<'a>>) -> Impact<'a> { Impact { what, causes, entry, machine_types, volume_types, images, regions, before, after, old, new, pools } }
    fn list<'a>(this: &Impact<'a>) -> Option<ImpactEntryKind> { Impact::list(this) }
    fn kind<'a>(this: &Impact<'a>) -> ImpactKind { Impact::kind(this) }
    fn missing<'this, 'a>(this: &'this Impact<'a>) -> Option<&'this MissingArtifact> { Impact::missing(this) }
    fn rejection_scope<'a>(this: &Impact<'a>) -> Option<RejectionScope> { Impact::rejection_scope(this) }
    fn moves<'this, 'a>(this: &'this Impact<'a>) -> &'this [ArtifactReplacement<'a>] { Impact::moves(this) }
    fn missing_upgrade_path<'this, 'a>(this: &'this Impact<'a>) -> Option<&'this cpcap::analysis::impact::MissingUpgradePath<'a>> { Impact::missing_upgrade_path(this) }
    fn is_removed<'a>(this: &Impact<'a>) -> bool { Impact::is_removed(this) }
    fn fails_updates<'a>(this: &Impact<'a>) -> bool { Impact::fails_updates(this) }
    fn removed<'a>(old: Place, pools: Vec<AffectedPool<'a>>) -> Impact<'a> { Impact::removed(old, pools) }
    fn refusal<'a>(this: &Impact<'a>) -> Option<RejectionScope> { Impact::refusal(this) }
    fn stuck<'this, 'a>(this: &'this Impact<'a>) -> Option<&'this cpcap::analysis::impact::MissingUpgradePath<'a>> { Impact::stuck(this) }
    fn is_gone<'a>(this: &Impact<'a>) -> bool { Impact::is_gone(this) }
    fn gone<'a>(old: Place, pools: Vec<AffectedPool<'a>>) -> Impact<'a> { Impact::gone(old, pools) }
    implements!(Impact: Clone, Debug, Eq, PartialEq);
}

mod impact_cause_api {
    use super::*;
    discriminants!(ImpactCause: FirstMigration = 0, BackToLegacy = 1, ReorderedVocabulary = 2, RemovedValue = 3, AddedValue = 4, ChangedFlavors = 5, ChangedMachineType = 6, ChangedProviderPart = 7, ChangedParent = 8, NotUsable = 9, RemovedZone = 10, UnavailableInZone = 11, MinimumVolumeSize = 12, KubeletConstraint = 13, ReservedResources = 14, ChangedLists = 15, ChangedEntry = 16, ChangedDates = 17, ChangedStrategy = 18, ChangedConditions = 19, ChangedShoot = 20, ChangedProfile = 21);
    shapes!(enum analysis::impact::ImpactCause { FirstMigration, BackToLegacy, ReorderedVocabulary, RemovedValue, AddedValue, ChangedFlavors, ChangedMachineType, ChangedProviderPart, ChangedParent, NotUsable, RemovedZone, UnavailableInZone, MinimumVolumeSize, KubeletConstraint, ReservedResources, ChangedLists, ChangedEntry, ChangedDates, ChangedStrategy, ChangedConditions, ChangedShoot, ChangedProfile });
    implements!(ImpactCause: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd, Serialize);
}

mod impact_detail_api {
    use super::*;
    fn construct_impossible<'a>(refusal: Option<RejectionScope>, gone: bool) -> ImpactDetail<'a> { ImpactDetail::Impossible { refusal, gone } }
    fn construct_no_artifact<'a>(field0: MissingArtifact, field1: Vec<ArtifactReplacement<'a>>) -> ImpactDetail<'a> { ImpactDetail::NoArtifact(field0, field1) }
    fn construct_incompatible<'a>() -> ImpactDetail<'a> { ImpactDetail::Incompatible }
    fn construct_removed<'a>() -> ImpactDetail<'a> { ImpactDetail::Removed }
    fn construct_flavor<'a>() -> ImpactDetail<'a> { ImpactDetail::Flavor }
    fn construct_artifact<'a>(field0: Vec<ArtifactReplacement<'a>>) -> ImpactDetail<'a> { ImpactDetail::Artifact(field0) }
    fn construct_default<'a>() -> ImpactDetail<'a> { ImpactDetail::Default }
    fn construct_changed<'a>() -> ImpactDetail<'a> { ImpactDetail::Changed }
    fn construct_maintenance<'a>(field0: Option<MissingArtifact>) -> ImpactDetail<'a> { ImpactDetail::Maintenance(field0) }
    fn construct_stuck<'a>(field0: cpcap::analysis::impact::MissingUpgradePath<'a>) -> ImpactDetail<'a> { ImpactDetail::Stuck(field0) }
    fn construct_classification<'a>() -> ImpactDetail<'a> { ImpactDetail::Classification }
    fn construct_format<'a>() -> ImpactDetail<'a> { ImpactDetail::Format }
    fn construct_vocabulary<'a>() -> ImpactDetail<'a> { ImpactDetail::Vocabulary }
    fn construct_compatible<'a>() -> ImpactDetail<'a> { ImpactDetail::Compatible }
    fn construct_added<'a>() -> ImpactDetail<'a> { ImpactDetail::Added }
    shapes!(enum analysis::impact::ImpactDetail { Impossible, NoArtifact, Incompatible, Removed, Flavor, Artifact, Default, Changed, Maintenance, Stuck, Classification, Format, Vocabulary, Compatible, Added });
    implements!(ImpactDetail: Clone, Debug, Eq, PartialEq);
}

mod impact_entry_api {
    use super::*;
    fn construct<'a>(list: ImpactEntryKind, of: &'a str, name: std::borrow::Cow<'a, str>) -> ImpactEntry<'a> { ImpactEntry { list, of, name } }
    implements!(ImpactEntry: Clone, Debug, Display, Eq, Ord, PartialEq, PartialOrd);
}

mod impact_entry_kind_api {
    use super::*;
    discriminants!(ImpactEntryKind: KubernetesVersion = 0, MachineImage = 1, ImageVersion = 2, MachineType = 3, VolumeType = 4, Region = 5, Zone = 6, Limit = 7, Capability = 8, WorkerPool = 9, Profile = 10, Architecture = 11, AutoUpdate = 12, Volume = 13, AccessRestriction = 14, Setting = 15);
    shapes!(enum analysis::impact::ImpactEntryKind { KubernetesVersion, MachineImage, ImageVersion, MachineType, VolumeType, Region, Zone, Limit, Capability, WorkerPool, Profile, Architecture, AutoUpdate, Volume, AccessRestriction, Setting });
    implements!(ImpactEntryKind: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd, Serialize);
}

mod impact_kind_api {
    use super::*;
    discriminants!(ImpactKind: Impossible = 0, NoArtifact = 1, Incompatible = 2, Removed = 3, Flavor = 4, Artifact = 5, Default = 6, Changed = 7, Maintenance = 8, Stuck = 9, Classification = 10, Format = 11, Vocabulary = 12, Compatible = 13, Added = 14);
    shapes!(enum analysis::impact::ImpactKind { Impossible, NoArtifact, Incompatible, Removed, Flavor, Artifact, Default, Changed, Maintenance, Stuck, Classification, Format, Vocabulary, Compatible, Added });
    const _: [ImpactKind; 15] = ImpactKind::ALL;
    implements!(ImpactKind: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd, Serialize);
}

mod impact_merger_api {
    use super::*;
    fn from_parent<'a>(impacts: Vec<Impact<'a>>) -> ImpactMerger<'a> { ImpactMerger::from_parent(impacts) }
    fn take<'a>(this: &mut ImpactMerger<'a>, child: &mut Vec<Impact<'a>>, own: impl Fn(&Impact<'a>) -> bool) { ImpactMerger::take(this, child, own) }
    fn done<'a>(this: ImpactMerger<'a>) -> Vec<Impact<'a>> { ImpactMerger::done(this) }
    fn of_parent<'a>(all: Vec<Impact<'a>>) -> ImpactMerger<'a> { ImpactMerger::of_parent(all) }
    implements!(ImpactMerger: Default);
}

mod missing_upgrade_path_api {
    use super::*;
    fn construct<'a>(fault: UpdateFailure, in_place: bool, kubernetes: Vec<&'a str>) -> cpcap::analysis::impact::MissingUpgradePath<'a> { cpcap::analysis::impact::MissingUpgradePath { fault, in_place, kubernetes } }
    implements!(cpcap::analysis::impact::MissingUpgradePath: Clone, Debug, Eq, Ord, PartialEq, PartialOrd);
}

mod profile_revision_api {
    use super::*;
    fn read_usable<'this, 'a>(this: &'this ProfileRevision<'a>) -> &'this &'a EffectiveProfile<'a> { &this.usable }
    fn read_matcher<'this, 'a>(this: &'this ProfileRevision<'a>) -> &'this &'a Matcher<'a, 'a> { &this.matcher }
    fn read_catalog<'this, 'a>(this: &'this ProfileRevision<'a>) -> &'this Option<Catalog<'a, 'a>> { &this.catalog }
    fn read_maintenance<'this, 'a>(this: &'this ProfileRevision<'a>) -> &'this Maintenance<'a, 'a, 'a> { &this.maintenance }
    fn read_offer<'this, 'a>(this: &'this ProfileRevision<'a>) -> &'this ProfileCatalog<'a> { &this.offer }
    fn new<'a>(profile: &'a EffectiveProfile<'a>, matcher: &'a Matcher<'a, 'a>, now: Time) -> ProfileRevision<'a> { ProfileRevision::new(profile, matcher, now) }
    implements!(ProfileRevision: Debug);
}

mod referencing_shoot_api {
    use super::*;
    fn construct<'a>(old: &'a DecodedObject<'a>, new: &'a DecodedObject<'a>, changed: bool) -> ReferencingShoot<'a> { ReferencingShoot { old, new, changed } }
    implements!(ReferencingShoot: Clone, Copy, Debug);
}

mod rejection_scope_api {
    use super::*;
    discriminants!(RejectionScope: NewPools = 0, EveryUpdate = 1, Webhook = 2, Change = 3);
    shapes!(enum analysis::impact::RejectionScope { NewPools, EveryUpdate, Webhook, Change });
    implements!(RejectionScope: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd, Serialize);
}

mod risk_api {
    use super::*;
    fn read_kind<'this>(this: &'this Risk) -> &'this RiskKind { &this.kind }
    fn read_date<'this>(this: &'this Risk) -> &'this Option<Time> { &this.date }
    fn occurs_by(this: Risk, deadline: Time) -> bool { Risk::occurs_by(this, deadline) }
    implements!(Risk: Clone, Copy, Debug, Eq, PartialEq);
}

mod shoot_revision_api {
    use super::*;
    fn construct<'s, 'a>(item: &'a DecodedObject<'a>, profile: Option<&'s ProfileRevision<'a>>) -> cpcap::analysis::impact::ShootRevision<'s, 'a> { cpcap::analysis::impact::ShootRevision { item, profile } }
    implements!(cpcap::analysis::impact::ShootRevision: Clone, Copy, Debug);
}

mod decoded_object_api {
    use super::*;
    fn read_file<'this, 't>(this: &'this DecodedObject<'t>) -> &'this FileId { &this.file }
    fn read_home<'this, 't>(this: &'this DecodedObject<'t>) -> &'this FileId { &this.home }
    fn read_source<'this, 't>(this: &'this DecodedObject<'t>) -> &'this &'t Source { &this.source }
    fn read_text<'this, 't>(this: &'this DecodedObject<'t>) -> &'this &'t str { &this.text }
    fn read_document<'this, 't>(this: &'this DecodedObject<'t>) -> &'this &'t YamlDocument<'t> { &this.document }
    fn read_object<'this, 't>(this: &'this DecodedObject<'t>) -> &'this RecognizedObject<'t> { &this.object }
    fn read_shape<'this, 't>(this: &'this DecodedObject<'t>) -> &'this Vec<ShapeProblem> { &this.shape }
    fn read_refused<'this, 't>(this: &'this DecodedObject<'t>) -> &'this RejectedFields { &this.refused }
    fn read_unread<'this, 't>(this: &'this DecodedObject<'t>) -> &'this UnreadableFields { &this.unread }
    fn read_body<'this, 't>(this: &'this DecodedObject<'t>) -> &'this ObjectSpec<'t> { &this.body }
    fn read_patch<'this, 't>(this: &'this DecodedObject<'t>) -> &'this Option<PatchEvidence> { &this.patch }
    fn key<'x0, 'this>(this: &'this DecodedObject<'x0>) -> ObjectKey<'this> { DecodedObject::key(this) }
    fn hides_key<'x0>(this: &DecodedObject<'x0>) -> bool { DecodedObject::hides_key(this) }
    fn object_id<'x0, 'this>(this: &'this DecodedObject<'x0>) -> ObjectId<'this> { DecodedObject::object_id(this) }
    fn name_at<'x0>(this: &DecodedObject<'x0>) -> Place { DecodedObject::name_at(this) }
    fn is_equivalent<'x0>(this: &DecodedObject<'x0>, other: &DecodedObject<'_>) -> bool { DecodedObject::is_equivalent(this, other) }
    fn has_the_spec_of<'x0>(this: &DecodedObject<'x0>, other: &DecodedObject<'_>) -> bool { DecodedObject::has_the_spec_of(this, other) }
    fn is_meant_by<'x0>(this: &DecodedObject<'x0>, finding: &Finding) -> bool { DecodedObject::is_meant_by(this, finding) }
    fn shoot<'t>(this: &DecodedObject<'t>) -> Option<Shoot<'t>> { DecodedObject::shoot(this) }
    fn cursor<'t>(this: &DecodedObject<'t>) -> Cursor<'t> { DecodedObject::cursor(this) }
    fn subject<'this, 't>(this: &'this DecodedObject<'t>) -> &'this std::sync::Arc<Subject> { DecodedObject::subject(this) }
    fn known_subject<'this, 't>(this: &'this DecodedObject<'t>) -> Option<&'this std::sync::Arc<Subject>> { DecodedObject::known_subject(this) }
    fn raw<'this, 't>(this: &'this DecodedObject<'t>) -> RawObject<'this> { DecodedObject::raw(this) }
    fn is_decoded<'t>(this: &DecodedObject<'t>) -> bool { DecodedObject::is_decoded(this) }
    fn is_called<'t>(this: &DecodedObject<'t>, text: &str) -> bool { DecodedObject::is_called(this, text) }
    fn size<'t>(this: &DecodedObject<'t>) -> u64 { DecodedObject::size(this) }
    fn size_of<'t>(this: &DecodedObject<'t>, node: NodeId) -> u64 { DecodedObject::size_of(this, node) }
    fn standing<'x0, 'this>(this: &'this DecodedObject<'x0>) -> ObjectId<'this> { DecodedObject::standing(this) }
    fn says_the_same<'x0>(this: &DecodedObject<'x0>, other: &DecodedObject<'_>) -> bool { DecodedObject::says_the_same(this, other) }
    implements!(DecodedObject: Debug);
}

mod input_file_api {
    use super::*;
    fn construct(file: FileId, fault: Option<TextError>) -> InputFile { InputFile { file, fault } }
    implements!(InputFile: Clone, Copy, Debug, Eq, PartialEq);
}

mod landscape_api {
    use super::*;
    fn read_items<'this, 't>(this: &'this Landscape<'t>) -> &'this Vec<DecodedObject<'t>> { &this.items }
    fn read_others<'this, 't>(this: &'this Landscape<'t>) -> &'this Vec<OtherDocument<'t>> { &this.others }
    fn read_lists<'this, 't>(this: &'this Landscape<'t>) -> &'this Vec<OtherDocument<'t>> { &this.lists }
    fn read_patches<'this, 't>(this: &'this Landscape<'t>) -> &'this Vec<DecodedObject<'t>> { &this.patches }
    fn read_hides_objects<'this, 't>(this: &'this Landscape<'t>) -> &'this bool { &this.hides_objects }
    fn give_way<'t>(this: &mut Landscape<'t>, old: &Landscape<'_>, new: &Landscape<'_>) -> HomeFiles { Landscape::give_way(this, old, new) }
    fn settle<'t>(this: &mut Landscape<'t>, origins: &HomeFiles) { Landscape::settle(this, origins) }
    fn unclear<'t>(this: &Landscape<'t>) -> Vec<DuplicateObjects> { Landscape::unclear(this) }
    fn unclear_with<'t>(this: &Landscape<'t>, item: &DecodedObject<'_>) -> Option<DuplicateObjects> { Landscape::unclear_with(this, item) }
    fn all<'this, 't>(this: &'this Landscape<'t>) -> Vec<&'this DecodedObject<'t>> { Landscape::all(this) }
    fn repeated<'this, 't>(this: &'this Landscape<'t>) -> Vec<(&'this DecodedObject<'t>, &'this DecodedObject<'t>)> { Landscape::repeated(this) }
    fn keep_only<'x0>(this: &mut Landscape<'x0>, known: &std::collections::BTreeSet<ObjectId<'_>>) { Landscape::keep_only(this, known) }
    fn new<'t>(files: &'t [ParsedFile<'t>]) -> Landscape<'t> { Landscape::new(files) }
    fn with_preview<'t>(files: impl IntoIterator<Item = &'t ParsedFile<'t>>, preview: Preview) -> Landscape<'t> { Landscape::with_preview(files, preview) }
    fn empty<'t>() -> &'t Landscape<'t> { Landscape::empty() }
    fn files<'this, 't>(this: &'this Landscape<'t>) -> &'this [&'t ParsedFile<'t>] { Landscape::files(this) }
    fn hides_users<'t>(this: &Landscape<'t>) -> bool { Landscape::hides_users(this) }
    fn shoots<'this, 't>(this: &'this Landscape<'t>) -> impl Iterator<Item = (&'this DecodedObject<'t>, Shoot<'t>)> { Landscape::shoots(this) }
    fn only<'this, 't>(this: &'this Landscape<'t>, kind: ObjectKind) -> Option<&'this DecodedObject<'t>> { Landscape::only(this, kind) }
    fn input_problems<'x0>(this: &Landscape<'x0>) -> Vec<Uncertainty<'static>> { Landscape::input_problems(this) }
    implements!(Landscape: Debug, Default);
}

mod object_spec_api {
    use super::*;
    fn construct_cloud_profile<'t>(field0: Box<CloudProfile<'t>>) -> ObjectSpec<'t> { ObjectSpec::CloudProfile(field0) }
    fn construct_namespaced_cloud_profile<'t>(field0: Box<NamespacedCloudProfile<'t>>) -> ObjectSpec<'t> { ObjectSpec::NamespacedCloudProfile(field0) }
    fn construct_shoot<'t>(field0: Option<ProfileReference<'t>>) -> ObjectSpec<'t> { ObjectSpec::Shoot(field0) }
    shapes!(enum analysis::landscape::ObjectSpec { CloudProfile, NamespacedCloudProfile, Shoot });
    fn profile<'this, 't>(this: &'this ObjectSpec<'t>) -> Option<&'this CloudProfile<'t>> { ObjectSpec::profile(this) }
    implements!(ObjectSpec: Debug);
}

mod other_document_api {
    use super::*;
    fn construct<'t>(file: FileId, text: &'t str, document: &'t YamlDocument<'t>, what: OtherKind<'t>, is_stranger: bool) -> OtherDocument<'t> { OtherDocument { file, text, document, what, is_stranger } }
    fn may_be_ours<'x0>(this: &OtherDocument<'x0>) -> bool { OtherDocument::may_be_ours(this) }
    implements!(OtherDocument: Debug);
}

mod other_kind_api {
    use super::*;
    fn construct_unknown<'t>(field0: UnrecognizedObject<'t>) -> OtherKind<'t> { OtherKind::Unknown(field0) }
    fn construct_foreign<'t>(field0: ForeignObject<'t>) -> OtherKind<'t> { OtherKind::Foreign(field0) }
    fn construct_list<'t>(field0: Span) -> OtherKind<'t> { OtherKind::List(field0) }
    shapes!(enum analysis::landscape::OtherKind { Unknown, Foreign, List });
    fn may_be_ours<'x0>(this: &OtherKind<'x0>) -> bool { OtherKind::may_be_ours(this) }
    implements!(OtherKind: Debug);
}

mod parsed_file_api {
    use super::*;
    fn construct<'s>(file: FileId, home: FileId, source: &'s Source, text: &'s str, documents: Vec<YamlDocument<'s>>, template: Option<UnrenderedTemplate>, strangers: std::collections::BTreeSet<usize>, patch_of: Option<String>) -> ParsedFile<'s> { ParsedFile { file, home, source, text, documents, template, strangers, patch_of } }
    fn document_at<'this, 's>(this: &'this ParsedFile<'s>, offset: u32) -> Option<&'this YamlDocument<'s>> { ParsedFile::document_at(this, offset) }
    fn path_at<'s>(this: &ParsedFile<'s>, offset: u32) -> FieldPath { ParsedFile::path_at(this, offset) }
    fn lost_manifest<'x0>(this: &ParsedFile<'x0>, document: &YamlDocument<'_>) -> Option<MissingSeparator> { ParsedFile::lost_manifest(this, document) }
    fn is_broken_template<'x0>(this: &ParsedFile<'x0>, document: &YamlDocument<'_>) -> bool { ParsedFile::is_broken_template(this, document) }
    fn syntax_problems<'x0>(this: &ParsedFile<'x0>) -> Vec<Uncertainty<'static>> { ParsedFile::syntax_problems(this) }
    implements!(ParsedFile: Debug);
}

mod unrendered_template_api {
    use super::*;
    fn construct(marker: TemplateMarker, document: usize, broken: bool, more: usize) -> UnrenderedTemplate { UnrenderedTemplate { marker, document, broken, more } }
    implements!(UnrenderedTemplate: Clone, Copy, Debug);
}

mod duplicate_objects_api {
    use super::*;
    fn construct(subject: Subject, places: Vec<Place>) -> DuplicateObjects { DuplicateObjects { subject, places } }
    implements!(DuplicateObjects: Clone, Debug, Eq, PartialEq);
}

mod patch_evidence_api {
    use super::*;
    fn construct_listed(field0: String) -> PatchEvidence { PatchEvidence::Listed(field0) }
    fn construct_directive(field0: String) -> PatchEvidence { PatchEvidence::Directive(field0) }
    shapes!(enum analysis::landscape::kustomize::PatchEvidence { Listed, Directive });
    implements!(PatchEvidence: Clone, Debug, Eq, PartialEq);
}

mod ambiguous_group_api {
    use super::*;
    fn construct<'a>(old: Vec<&'a DecodedObject<'a>>, new: Vec<&'a DecodedObject<'a>>, beside: Option<&'a DecodedObject<'a>>) -> AmbiguousGroup<'a> { AmbiguousGroup { old, new, beside } }
    implements!(AmbiguousGroup: Clone, Debug, Default);
}

mod ambiguous_pairing_api {
    use super::*;
    fn construct(subject: Subject, old: Vec<Place>, new: Vec<Place>, beside: Option<Place>) -> AmbiguousPairing { AmbiguousPairing { subject, old, new, beside } }
    fn share_a_file(this: &AmbiguousPairing) -> bool { AmbiguousPairing::share_a_file(this) }
    fn new(group: &AmbiguousGroup<'_>) -> AmbiguousPairing { AmbiguousPairing::new(group) }
    implements!(AmbiguousPairing: Clone, Debug, Eq, PartialEq);
}

mod known_pairing_api {
    use super::*;
    fn construct<'a>(stored: std::collections::BTreeMap<ObjectId<'a>, ObjectId<'a>>, context: std::collections::BTreeSet<ObjectId<'a>>) -> KnownPairing<'a> { KnownPairing { stored, context } }
    implements!(KnownPairing: Debug, Default);
}

mod revision_pairing_api {
    use super::*;
    fn construct<'a>(pairs: Vec<ObjectRevisions<'a>>, ambiguous: Vec<AmbiguousGroup<'a>>) -> RevisionPairing<'a> { RevisionPairing { pairs, ambiguous } }
    fn new<'a>(old: &'a Landscape<'a>, new: &'a Landscape<'a>) -> RevisionPairing<'a> { RevisionPairing::new(old, new) }
    implements!(RevisionPairing: Debug, Default);
}

mod stored_objects_api {
    use super::*;
    fn read_ambiguous<'this, 'a>(this: &'this StoredObjects<'a>) -> &'this Vec<AmbiguousGroup<'a>> { &this.ambiguous }
    fn new<'a>(landscape: &'a Landscape<'a>, stored: &'a Landscape<'a>) -> StoredObjects<'a> { StoredObjects::new(landscape, stored) }
    fn known<'a>(landscape: &'a Landscape<'a>, stored: &'a Landscape<'a>, known: &KnownPairing<'_>) -> StoredObjects<'a> { StoredObjects::known(landscape, stored, known) }
    fn of<'a>(this: &StoredObjects<'a>, item: &DecodedObject<'_>) -> Option<&'a DecodedObject<'a>> { StoredObjects::of(this, item) }
    implements!(StoredObjects: Debug, Default);
}

mod rejected_fields_api {
    use super::*;
    const _: RejectedFields = RejectedFields::NOTHING;
    fn paths<'this>(this: &'this RejectedFields) -> impl Iterator<Item = &'this FieldPath> { RejectedFields::paths(this) }
    fn is_empty(this: &RejectedFields) -> bool { RejectedFields::is_empty(this) }
    fn and(this: &RejectedFields, paths: impl Iterator<Item = FieldPath>) -> RejectedFields { RejectedFields::and(this, paths) }
    fn has(this: &RejectedFields, path: &Path<'_>) -> bool { RejectedFields::has(this, path) }
    fn touches(this: &RejectedFields, path: &Path<'_>) -> bool { RejectedFields::touches(this, path) }
    fn has_below(this: &RejectedFields, steps: &[PathStep]) -> bool { RejectedFields::has_below(this, steps) }
    fn covers(this: &RejectedFields, steps: &[PathStep]) -> bool { RejectedFields::covers(this, steps) }
    fn without(this: &RejectedFields, dropped: &DroppedVersions) -> RejectedFields { RejectedFields::without(this, dropped) }
    implements!(RejectedFields: Clone, Debug, Default, Eq, PartialEq);
}

mod missing_separator_api {
    use super::*;
    fn construct(key: Span, is_second: bool) -> MissingSeparator { MissingSeparator { key, is_second } }
    implements!(MissingSeparator: Clone, Copy, Debug, Eq, PartialEq);
}

mod unseparated_manifest_api {
    use super::*;
    fn construct(start: usize, key: Span, earlier: Span, repeats: Vec<Span>) -> UnseparatedManifest { UnseparatedManifest { start, key, earlier, repeats } }
    implements!(UnseparatedManifest: Debug);
}

mod unreadable_fields_api {
    use super::*;
    fn and(this: &UnreadableFields, paths: impl Iterator<Item = FieldPath>) -> UnreadableFields { UnreadableFields::and(this, paths) }
    fn with(this: &UnreadableFields, problems: &[ShapeProblem]) -> UnreadableFields { UnreadableFields::with(this, problems) }
    fn without(this: &UnreadableFields, dropped: &DroppedVersions) -> UnreadableFields { UnreadableFields::without(this, dropped) }
    fn values<'this>(this: &'this UnreadableFields) -> impl Iterator<Item = &'this FieldPath> { UnreadableFields::values(this) }
    fn is_empty(this: &UnreadableFields) -> bool { UnreadableFields::is_empty(this) }
    fn is_settled(this: &UnreadableFields) -> bool { UnreadableFields::is_settled(this) }
    fn hides_pools(this: &UnreadableFields) -> bool { UnreadableFields::hides_pools(this) }
    fn is_incomplete(this: &UnreadableFields) -> bool { UnreadableFields::is_incomplete(this) }
    fn hides(this: &UnreadableFields, path: &FieldPath) -> bool { UnreadableFields::hides(this, path) }
    fn covers(this: &UnreadableFields, path: &FieldPath) -> bool { UnreadableFields::covers(this, path) }
    fn hides_name_of(this: &UnreadableFields, path: &FieldPath) -> bool { UnreadableFields::hides_name_of(this, path) }
    fn first(this: &UnreadableFields, paths: impl Iterator<Item = FieldPath>) -> Option<FieldPath> { UnreadableFields::first(this, paths) }
    fn hides_any(this: &UnreadableFields, paths: impl IntoIterator<Item = FieldPath>) -> bool { UnreadableFields::hides_any(this, paths) }
    implements!(UnreadableFields: Clone, Debug, Default, Eq, PartialEq);
}

mod profile_ambiguities_api {
    use super::*;
    fn read_all<'this, 'a>(this: &'this ProfileAmbiguities<'a>) -> &'this Vec<Tie<'a>> { &this.all }
    fn new<'a>(landscape: &'a Landscape<'a>, context: &'a Landscape<'a>, sources: &'a Sources) -> ProfileAmbiguities<'a> { ProfileAmbiguities::new(landscape, context, sources) }
    fn for_user<'this, 'a>(this: &'this ProfileAmbiguities<'a>, item: &DecodedObject<'_>) -> Option<&'this Tie<'a>> { ProfileAmbiguities::for_user(this, item) }
    fn of<'this, 'a>(this: &'this ProfileAmbiguities<'a>, profile: &DecodedObject<'_>) -> Option<&'this Tie<'a>> { ProfileAmbiguities::of(this, profile) }
    fn of_user<'this, 'a>(this: &'this ProfileAmbiguities<'a>, item: &DecodedObject<'_>) -> Option<&'this Tie<'a>> { ProfileAmbiguities::of_user(this, item) }
    implements!(ProfileAmbiguities: Debug, Default);
}

mod tie_api {
    use super::*;
    fn construct<'a>(profiles: Vec<&'a DecodedObject<'a>>, users: Vec<&'a DecodedObject<'a>>) -> Tie<'a> { Tie { profiles, users } }
    fn concerns<'x0>(this: &Tie<'x0>, predicate: impl Fn(&DecodedObject<'_>) -> bool) -> bool { Tie::concerns(this, predicate) }
    fn is_in_one_file<'x0>(this: &Tie<'x0>) -> bool { Tie::is_in_one_file(this) }
    implements!(Tie: Clone, Debug);
}

mod effective_profile_api {
    use super::*;
    fn construct<'a>(item: &'a DecodedObject<'a>, parent: Option<&'a DecodedObject<'a>>, profile: CloudProfile<'a>, artifacts: Option<ProfileImageReferences<'a>>) -> EffectiveProfile<'a> { EffectiveProfile { item, parent, profile, artifacts } }
    fn new<'a>(item: &'a DecodedObject<'a>, parents: &ParentIndex<'a>, sources: &Sources) -> Option<Result<EffectiveProfile<'a>, MissingParent<'a>>> { EffectiveProfile::new(item, parents, sources) }
    fn written<'a>(this: &EffectiveProfile<'a>, parents: &ParentIndex<'a>, sources: &Sources) -> CloudProfile<'a> { EffectiveProfile::written(this, parents, sources) }
    fn unread<'a>(this: &EffectiveProfile<'a>, paths: &[&'static str]) -> Option<(&'a DecodedObject<'a>, FieldPath)> { EffectiveProfile::unread(this, paths) }
    fn unsettled<'a>(this: &EffectiveProfile<'a>, paths: &[&'static str]) -> Option<(&'a DecodedObject<'a>, FieldPath)> { EffectiveProfile::unsettled(this, paths) }
    fn regions<'a>(this: &EffectiveProfile<'a>) -> Vec<&'a str> { EffectiveProfile::regions(this) }
    fn decoded_catalog<'this, 'a>(this: &'this EffectiveProfile<'a>) -> Option<Catalog<'this, 'a>> { EffectiveProfile::decoded_catalog(this) }
    fn catalog<'this, 'a>(this: &'this EffectiveProfile<'a>) -> Option<Catalog<'this, 'a>> { EffectiveProfile::catalog(this) }
    fn terms<'this, 'a>(this: &'this EffectiveProfile<'a>) -> Option<WebhookProfile<'this, 'a>> { EffectiveProfile::terms(this) }
    fn add<'a>(this: &mut EffectiveProfile<'a>, preview: Preview) { EffectiveProfile::add(this, preview) }
    fn matcher<'this, 'a>(this: &'this EffectiveProfile<'a>, preview: Preview) -> Matcher<'this, 'a> { EffectiveProfile::matcher(this, preview) }
    fn identity<'a>(this: &EffectiveProfile<'a>) -> CatalogIdentity<'a> { EffectiveProfile::identity(this) }
    fn name<'a>(this: &EffectiveProfile<'a>) -> ProfileName<'a> { EffectiveProfile::name(this) }
    fn root<'a>(this: &EffectiveProfile<'a>) -> &'static str { EffectiveProfile::root(this) }
    implements!(EffectiveProfile: Debug);
}

mod missing_parent_api {
    use super::*;
    fn construct<'a>(item: &'a DecodedObject<'a>, parent: &'a str) -> MissingParent<'a> { MissingParent { item, parent } }
    implements!(MissingParent: Clone, Copy, Debug, Display);
}

mod profile_name_api {
    use super::*;
    fn construct<'t>(kind: ObjectKind, namespace: &'t str, name: &'t str, parent: Option<&'t str>) -> ProfileName<'t> { ProfileName { kind, namespace, name, parent } }
    fn qualified<'x0>(this: &ProfileName<'x0>) -> String { ProfileName::qualified(this) }
    implements!(ProfileName: Clone, Copy, Debug, Default, Display, Serialize);
}

mod profile_extension_api {
    use super::*;
    fn construct<'a>(provider: &'static Provider, part: Option<ProviderConfigSection<'a>>, in_deletion: bool) -> ProfileExtension<'a> { ProfileExtension { provider, part, in_deletion } }
    fn new<'a>(item: &'a DecodedObject<'a>, profile_type: &str, rules: &ProviderRules) -> Option<ProfileExtension<'a>> { ProfileExtension::new(item, profile_type, rules) }
    fn at<'a>(object: Cursor<'a>, profile_type: &str, rules: &ProviderRules) -> Option<ProfileExtension<'a>> { ProfileExtension::at(object, profile_type, rules) }
    fn decoded<'this, 'a>(this: &'this ProfileExtension<'a>, item: &DecodedObject<'_>) -> Option<&'this ProviderConfigSection<'a>> { ProfileExtension::decoded(this, item) }
    fn undecodable<'a>(this: &ProfileExtension<'a>, webhook: Webhook) -> Option<Undecodable> { ProfileExtension::undecodable(this, webhook) }
    fn is_foreign<'a>(this: &ProfileExtension<'a>) -> bool { ProfileExtension::is_foreign(this) }
    fn stage_of_decoding<'a>(this: &ProfileExtension<'a>, item: &DecodedObject<'_>, header: bool) -> Option<cpcap::base::finding::Stage> { ProfileExtension::stage_of_decoding(this, item, header) }
    fn mutate<'a>(this: &ProfileExtension<'a>, profile: &mut CloudProfile<'a>) { ProfileExtension::mutate(this, profile) }
    fn mutate_child<'a>(this: &ProfileExtension<'a>, profile: &mut CloudProfile<'a>, vocabulary: &Vocabulary<'_>) { ProfileExtension::mutate_child(this, profile, vocabulary) }
    fn spec_of_child<'a>(extension: Option<&ProfileExtension<'a>>, child: &NamespacedCloudProfile<'a>, vocabulary: &Vocabulary<'_>) -> CloudProfile<'a> { ProfileExtension::spec_of_child(extension, child, vocabulary) }
    implements!(ProfileExtension: Debug);
}

mod profile_image_references_api {
    use super::*;
    fn construct<'a>(provider: &'static Provider, config: std::sync::Arc<ProviderImages<'a>>, part: Option<Cursor<'a>>, is_there: bool, undecodable: Option<Undecodable>) -> ProfileImageReferences<'a> { ProfileImageReferences { provider, config, part, is_there, undecodable } }
    fn for_profile<'a>(extension: &ProfileExtension<'a>, profile: &CloudProfile<'a>) -> ProfileImageReferences<'a> { ProfileImageReferences::for_profile(extension, profile) }
    fn merged<'a>(parent: &ProfileExtension<'a>, own: Option<&ProfileExtension<'a>>, profile: &CloudProfile<'a>, vocabulary: &Vocabulary<'a>) -> ProfileImageReferences<'a> { ProfileImageReferences::merged(parent, own, profile, vocabulary) }
    fn accelerates<'a>(this: &ProfileImageReferences<'a>, profile: &CloudProfile<'a>, machine_type: &cpcap::base::model::cloudprofile::MachineType<'a>, artifact: &Artifact<'a>) -> bool { ProfileImageReferences::accelerates(this, profile, machine_type, artifact) }
    fn catalog<'a, 'b>(this: &'b ProfileImageReferences<'a>, profile: &'b CloudProfile<'a>) -> Catalog<'b, 'a> { ProfileImageReferences::catalog(this, profile) }
    fn of_profile<'a>(provided: &ProfileExtension<'a>, profile: &CloudProfile<'a>) -> ProfileImageReferences<'a> { ProfileImageReferences::of_profile(provided, profile) }
    implements!(ProfileImageReferences: Debug);
}

mod defaulted_child_api {
    use super::*;
    fn construct<'a>(profile: CloudProfile<'a>, dropped: DroppedVersions) -> DefaultedChild<'a> { DefaultedChild { profile, dropped } }
    fn new<'a>(profile: CloudProfile<'a>, before: PreviousState<'_, '_>, now: Time) -> DefaultedChild<'a> { DefaultedChild::new(profile, before, now) }
    fn for_run<'a>(profile: CloudProfile<'a>, old: Option<&CloudProfile<'a>>, settings: &Settings) -> (DefaultedChild<'a>, Option<CloudProfile<'a>>) { DefaultedChild::for_run(profile, old, settings) }
    fn merge<'a>(this: &DefaultedChild<'a>, parent: &ParentProfile<'a>) -> MergedChild<'a> { DefaultedChild::merge(this, parent) }
    implements!(DefaultedChild: Debug);
}

mod merged_child_api {
    use super::*;
    fn construct<'a>(uniform: CloudProfile<'a>, merged: MergeResult<'a>) -> MergedChild<'a> { MergedChild { uniform, merged } }
    fn new<'a>(child: &CloudProfile<'a>, parent: &ParentProfile<'a>) -> MergedChild<'a> { MergedChild::new(child, parent) }
    implements!(MergedChild: Debug);
}

mod parent_index_api {
    use super::*;
    fn read_rules<'this, 'a>(this: &'this ParentIndex<'a>) -> &'this ProviderRules { &this.rules }
    fn new<'a>(landscape: &'a Landscape<'a>, context: &'a Landscape<'a>, rules: &ProviderRules) -> ParentIndex<'a> { ParentIndex::new(landscape, context, rules) }
    fn provided<'a>(this: &ParentIndex<'a>, item: &'a DecodedObject<'a>, sources: &Sources) -> Option<ProfileExtension<'a>> { ParentIndex::provided(this, item, sources) }
    fn profiles<'this, 'a>(this: &'this ParentIndex<'a>) -> &'this std::collections::BTreeMap<&'a str, &'a DecodedObject<'a>> { ParentIndex::profiles(this) }
    fn find<'this, 'a>(this: &'this ParentIndex<'a>, item: &DecodedObject<'_>, child: &NamespacedCloudProfile<'_>, sources: &Sources) -> Option<ParentMatch<'this, 'a>> { ParentIndex::find(this, item, child, sources) }
    implements!(ParentIndex: Debug, Default);
}

mod parent_match_api {
    use super::*;
    fn construct<'p, 'a>(parent: &'p ParentProfile<'a>, tied: bool, candidates: &'p [ParentProfile<'a>]) -> ParentMatch<'p, 'a> { ParentMatch { parent, tied, candidates } }
    implements!(ParentMatch: Clone, Copy, Debug);
}

mod parent_profile_api {
    use super::*;
    fn construct<'a>(item: &'a DecodedObject<'a>, written: CloudProfile<'a>, profile: CloudProfile<'a>, vocabulary: Vocabulary<'a>, provided: Option<ProfileExtension<'a>>) -> ParentProfile<'a> { ParentProfile { item, written, profile, vocabulary, provided } }
    fn new<'a>(item: &'a DecodedObject<'a>) -> Option<ParentProfile<'a>> { ParentProfile::new(item) }
    fn unread<'a>(this: &ParentProfile<'a>) -> UnreadableFields { ParentProfile::unread(this) }
    fn with_provider<'a>(item: &'a DecodedObject<'a>, rules: &ProviderRules) -> Option<ParentProfile<'a>> { ParentProfile::with_provider(item, rules) }
    implements!(ParentProfile: Debug);
}

mod prepared_profile_api {
    use super::*;
    fn construct<'v>(usable: &'v EffectiveProfile<'v>, maintenance: Maintenance<'v, 'v, 'v>, offer: ProfileCatalog<'v>, catalog: Option<Catalog<'v, 'v>>) -> PreparedProfile<'v> { PreparedProfile { usable, maintenance, offer, catalog } }
    fn of<'v, 'p>(item: &'v DecodedObject<'v>, arg1: (&ShootProfiles<'v>, &'v ProfileAmbiguities<'v>), prepared: &'p std::collections::BTreeMap<usize, PreparedProfile<'v>>) -> Result<&'p PreparedProfile<'v>, UnresolvedShoot<'v>> { PreparedProfile::of(item, arg1, prepared) }
    fn whole_of<'v, 'p>(item: &'v DecodedObject<'v>, references: (&ShootProfiles<'v>, &'v ProfileAmbiguities<'v>), prepared: &'p std::collections::BTreeMap<usize, PreparedProfile<'v>>) -> Result<&'p PreparedProfile<'v>, UnresolvedShoot<'v>> { PreparedProfile::whole_of(item, references, prepared) }
    fn unread<'v>(this: &PreparedProfile<'v>, paths: &[&'static str]) -> Option<UnresolvedShoot<'v>> { PreparedProfile::unread(this, paths) }
    fn new<'v>(profile: &'v EffectiveProfile<'v>, matcher: &'v Matcher<'v, 'v>, now: Time) -> PreparedProfile<'v> { PreparedProfile::new(profile, matcher, now) }
    fn all<'v>(matchers: &'v ProfileMatchers<'v, 'v>, now: Time) -> std::collections::BTreeMap<usize, PreparedProfile<'v>> { PreparedProfile::all(matchers, now) }
    fn stored<'v>(this: &PreparedProfile<'v>, shoot: &Shoot<'v>) -> AdmittedShoot<'v> { PreparedProfile::stored(this, shoot) }
    fn admit<'v>(this: &PreparedProfile<'v>, shoot: &Shoot<'v>, create: bool, in_deletion: bool) -> AdmittedShoot<'v> { PreparedProfile::admit(this, shoot, create, in_deletion) }
    fn judged<'v>(this: &PreparedProfile<'v>, shoot: &Shoot<'v>, create: bool, in_deletion: bool) -> AdmittedShoot<'v> { PreparedProfile::judged(this, shoot, create, in_deletion) }
    implements!(PreparedProfile: Debug);
}

mod unresolved_shoot_api {
    use super::*;
    fn construct_unread<'a>(field0: &'a DecodedObject<'a>, field1: FieldPath) -> UnresolvedShoot<'a> { UnresolvedShoot::Unread(field0, field1) }
    fn construct_no_parent<'a>(field0: MissingParent<'a>) -> UnresolvedShoot<'a> { UnresolvedShoot::NoParent(field0) }
    fn construct_no_profile<'a>(field0: &'a DecodedObject<'a>) -> UnresolvedShoot<'a> { UnresolvedShoot::NoProfile(field0) }
    fn construct_tied<'a>(field0: &'a Tie<'a>) -> UnresolvedShoot<'a> { UnresolvedShoot::Tied(field0) }
    shapes!(enum analysis::resolution::prepared::UnresolvedShoot { Unread, NoParent, NoProfile, Tied });
    implements!(UnresolvedShoot: Clone, Debug);
}

mod profile_index_api {
    use super::*;
    fn new<'a>(items: impl Iterator<Item = &'a DecodedObject<'a>>, sources: &'a Sources) -> ProfileIndex<'a> { ProfileIndex::new(items, sources) }
    fn has_duplicate_names<'a>(this: &ProfileIndex<'a>) -> bool { ProfileIndex::has_duplicate_names(this) }
    fn referred_by<'a>(this: &ProfileIndex<'a>, item: &DecodedObject<'a>) -> Option<usize> { ProfileIndex::referred_by(this, item) }
    fn is_tied<'a>(this: &ProfileIndex<'a>, item: &DecodedObject<'a>) -> bool { ProfileIndex::is_tied(this, item) }
    fn all_nearest<'a>(this: &ProfileIndex<'a>, item: &DecodedObject<'a>) -> Vec<usize> { ProfileIndex::all_nearest(this, item) }
    fn candidates_with_same_name<'a>(this: &ProfileIndex<'a>, item: &DecodedObject<'a>) -> impl Iterator<Item = usize> { ProfileIndex::candidates_with_same_name(this, item) }
    fn have_namesakes<'a>(this: &ProfileIndex<'a>) -> bool { ProfileIndex::have_namesakes(this) }
    fn namesakes<'a>(this: &ProfileIndex<'a>, item: &DecodedObject<'a>) -> impl Iterator<Item = usize> { ProfileIndex::namesakes(this, item) }
    implements!(ProfileIndex: Clone, Debug);
}

mod provider_config_merge_api {
    use super::*;
    fn construct_absent() -> ProviderConfigMerge { ProviderConfigMerge::Absent }
    fn construct_parents() -> ProviderConfigMerge { ProviderConfigMerge::Parents }
    fn construct_merged(versions: Vec<(String, String, bool)>) -> ProviderConfigMerge { ProviderConfigMerge::Merged { versions } }
    fn construct_unknown() -> ProviderConfigMerge { ProviderConfigMerge::Unknown }
    shapes!(enum analysis::resolution::rendered::ProviderConfigMerge { Absent, Parents, Merged, Unknown });
    implements!(ProviderConfigMerge: Clone, Debug, Eq, PartialEq);
}

mod render_error_api {
    use super::*;
    fn construct_breaks_off(field0: FileId) -> RenderError { RenderError::BreaksOff(field0) }
    fn construct_no_parent() -> RenderError { RenderError::NoParent }
    shapes!(enum analysis::resolution::rendered::RenderError { BreaksOff, NoParent });
    implements!(RenderError: Clone, Copy, Debug, Eq, PartialEq);
}

mod render_shape_api {
    use super::*;
    discriminants!(RenderShape: Object = 0, Status = 1, CloudProfile = 2);
    shapes!(enum analysis::resolution::rendered::RenderShape { Object, Status, CloudProfile });
    fn path(this: RenderShape) -> &'static [&'static str] { RenderShape::path(this) }
    implements!(RenderShape: Clone, Copy, Debug, Default, Eq, PartialEq);
}

mod rendered_profile_api {
    use super::*;
    fn construct<'p, 'a>(item: &'a DecodedObject<'a>, parent: &'p ParentProfile<'a>, together: MergedChild<'a>, dropped: DroppedVersions, spec: serde_json::Map<String, serde_json::Value>, provider_part: ProviderConfigMerge, namesakes: usize) -> RenderedProfile<'p, 'a> { RenderedProfile { item, parent, together, dropped, spec, provider_part, namesakes } }
    fn value<'p, 'a>(this: &RenderedProfile<'p, 'a>, shape: RenderShape) -> serde_json::Value { RenderedProfile::value(this, shape) }
    fn changes<'p, 'a>(this: &RenderedProfile<'p, 'a>) -> ProfileOverrides { RenderedProfile::changes(this) }
    implements!(RenderedProfile: Debug);
}

mod shoot_profiles_api {
    use super::*;
    fn new<'a>(landscape: &'a Landscape<'a>, context: &'a Landscape<'a>, stored: &'a Landscape<'a>, parents: &ParentIndex<'a>, sources: &'a Sources) -> ShootProfiles<'a> { ShootProfiles::new(landscape, context, stored, parents, sources) }
    fn with<'a>(this: ShootProfiles<'a>, preview: Preview) -> ShootProfiles<'a> { ShootProfiles::with(this, preview) }
    fn profiles<'this, 'a>(this: &'this ShootProfiles<'a>) -> impl Iterator<Item = (usize, &'this EffectiveProfile<'a>)> { ShootProfiles::profiles(this) }
    fn matchers<'this, 'a>(this: &'this ShootProfiles<'a>, preview: Preview) -> ProfileMatchers<'this, 'a> { ShootProfiles::matchers(this, preview) }
    fn of<'this, 'a>(this: &'this ShootProfiles<'a>, shoot: &DecodedObject<'a>) -> Option<(usize, &'this Result<EffectiveProfile<'a>, MissingParent<'a>>)> { ShootProfiles::of(this, shoot) }
    fn anywhere<'a>(this: &ShootProfiles<'a>, kind: ObjectKind, name: &str) -> Option<&'a DecodedObject<'a>> { ShootProfiles::anywhere(this, kind, name) }
    fn named<'a>(this: &ShootProfiles<'a>, kind: ObjectKind, name: &str, namespace: &str) -> Option<&'a DecodedObject<'a>> { ShootProfiles::named(this, kind, name, namespace) }
    fn names<'a>(this: &ShootProfiles<'a>, kind: ObjectKind, namespace: &str) -> impl Iterator<Item = &'a str> { ShootProfiles::names(this, kind, namespace) }
    fn is_tied<'a>(this: &ShootProfiles<'a>, shoot: &DecodedObject<'a>) -> bool { ShootProfiles::is_tied(this, shoot) }
    fn candidates_with_same_name<'a>(this: &ShootProfiles<'a>, shoot: &DecodedObject<'a>) -> impl Iterator<Item = &'a DecodedObject<'a>> { ShootProfiles::candidates_with_same_name(this, shoot) }
    fn namesakes<'a>(this: &ShootProfiles<'a>, shoot: &DecodedObject<'a>) -> impl Iterator<Item = &'a DecodedObject<'a>> { ShootProfiles::namesakes(this, shoot) }
    implements!(ShootProfiles: Debug);
}

mod dangling_reference_api {
    use super::*;
    fn construct<'a>(item: &'a DecodedObject<'a>, kind: &'a str, name: &'a str) -> DanglingReference<'a> { DanglingReference { item, kind, name } }
    implements!(DanglingReference: Clone, Copy, Debug);
}

mod entry_key_api {
    use super::*;
    fn construct<'a>(what: EntryKind, image: &'a str, name: &'a str) -> EntryKey<'a> { EntryKey { what, image, name } }
    implements!(EntryKey: Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd);
}

mod entry_kind_api {
    use super::*;
    discriminants!(EntryKind: KubernetesVersion = 0, MachineImage = 1, ImageVersion = 2, MachineType = 3, VolumeType = 4);
    shapes!(enum analysis::uses::EntryKind { KubernetesVersion, MachineImage, ImageVersion, MachineType, VolumeType });
    const _: [EntryKind; 5] = EntryKind::ALL;
    implements!(EntryKind: Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize);
}

mod entry_presence_api {
    use super::*;
    discriminants!(EntryPresence: Listed = 0, Missing = 1, Prefix = 2);
    shapes!(enum analysis::uses::EntryPresence { Listed, Missing, Prefix });
    implements!(EntryPresence: Clone, Copy, Debug, Eq, PartialEq, Serialize);
}

mod entry_usage_api {
    use super::*;
    fn read_key<'this, 'a>(this: &'this EntryUsage<'a>) -> &'this EntryKey<'a> { &this.key }
    fn read_presence<'this, 'a>(this: &'this EntryUsage<'a>) -> &'this EntryPresence { &this.presence }
    fn read_users<'this, 'a>(this: &'this EntryUsage<'a>) -> &'this Vec<EntryUser<'a>> { &this.users }
    fn read_may_be_used<'this, 'a>(this: &'this EntryUsage<'a>) -> &'this bool { &this.may_be_used }
    fn read_may_be_used_by_child<'this, 'a>(this: &'this EntryUsage<'a>) -> &'this bool { &this.may_be_used_by_child }
    fn read_is_hidden<'this, 'a>(this: &'this EntryUsage<'a>) -> &'this bool { &this.is_hidden }
    fn is_open<'x0>(this: &EntryUsage<'x0>) -> bool { EntryUsage::is_open(this) }
    fn objects<'x0>(this: &EntryUsage<'x0>) -> usize { EntryUsage::objects(this) }
    implements!(EntryUsage: Debug);
}

mod entry_user_api {
    use super::*;
    fn construct<'a>(item: &'a DecodedObject<'a>, how: UsageKind<'a>, written: Option<&'a str>) -> EntryUser<'a> { EntryUser { item, how, written } }
    implements!(EntryUser: Clone, Copy, Debug);
}

mod entry_users_api {
    use super::*;
    fn construct<'a>(definite: Vec<EntryUser<'a>>, possible: Vec<Uncertainty<'a>>) -> EntryUsers<'a> { EntryUsers { definite, possible } }
    implements!(EntryUsers: Debug);
}

mod override_kind_api {
    use super::*;
    discriminants!(cpcap::analysis::uses::OverrideKind: Adjusts = 0, Extends = 1, Replaces = 2);
    shapes!(enum analysis::uses::OverrideKind { Adjusts, Extends, Replaces });
    implements!(cpcap::analysis::uses::OverrideKind: Clone, Copy, Debug, Eq, PartialEq, Serialize);
}

mod profile_shoot_api {
    use super::*;
    fn construct<'a>(item: &'a DecodedObject<'a>, through: Option<&'a DecodedObject<'a>>) -> ProfileShoot<'a> { ProfileShoot { item, through } }
    implements!(ProfileShoot: Clone, Copy, Debug);
}

mod profile_uses_api {
    use super::*;
    fn read_item<'this, 'a>(this: &'this ProfileUses<'a>) -> &'this &'a DecodedObject<'a> { &this.item }
    fn read_parent<'this, 'a>(this: &'this ProfileUses<'a>) -> &'this Option<&'a str> { &this.parent }
    fn read_asked<'this, 'a>(this: &'this ProfileUses<'a>) -> &'this bool { &this.asked }
    fn read_children<'this, 'a>(this: &'this ProfileUses<'a>) -> &'this Vec<&'a DecodedObject<'a>> { &this.children }
    fn read_shoots<'this, 'a>(this: &'this ProfileUses<'a>) -> &'this Vec<ProfileShoot<'a>> { &this.shoots }
    fn read_hides_users<'this, 'a>(this: &'this ProfileUses<'a>) -> &'this bool { &this.hides_users }
    fn read_may_have_child<'this, 'a>(this: &'this ProfileUses<'a>) -> &'this bool { &this.may_have_child }
    fn read_entries<'this, 'a>(this: &'this ProfileUses<'a>) -> &'this Vec<EntryUsage<'a>> { &this.entries }
    fn listed<'this, 'a>(this: &'this ProfileUses<'a>, key: EntryKey<'a>) -> Option<&'this EntryUsage<'a>> { ProfileUses::listed(this, key) }
    implements!(ProfileUses: Debug);
}

mod usage_index_api {
    use super::*;
    fn construct<'a>(profiles: Vec<ProfileUses<'a>>, dangling: Vec<DanglingReference<'a>>, children: usize, shoots: usize, in_full: ResolvedPrefixes<'a>) -> UsageIndex<'a> { UsageIndex { profiles, dangling, children, shoots, in_full } }
    fn mark_orphaned_users<'a>(this: &mut UsageIndex<'a>, sources: &Sources) { UsageIndex::mark_orphaned_users(this, sources) }
    fn of<'this, 'a>(this: &'this UsageIndex<'a>, profile: &DecodedObject<'_>) -> Option<&'this ProfileUses<'a>> { UsageIndex::of(this, profile) }
    fn mark_strays<'a>(this: &mut UsageIndex<'a>, sources: &Sources) { UsageIndex::mark_strays(this, sources) }
    implements!(UsageIndex: Debug, Default);
}

mod usage_kind_api {
    use super::*;
    fn construct_child<'a>(field0: cpcap::analysis::uses::OverrideKind) -> UsageKind<'a> { UsageKind::Child(field0) }
    fn construct_shoot<'a>(pool: Option<&'a str>, through_child: bool) -> UsageKind<'a> { UsageKind::Shoot { pool, through_child } }
    shapes!(enum analysis::uses::UsageKind { Child, Shoot });
    implements!(UsageKind: Clone, Copy, Debug, Eq, PartialEq);
}

mod shoots_by_profile_api {
    use super::*;
    fn new<'a>(landscape: &'a Landscape<'a>, context: &'a Landscape<'a>, sources: &'a Sources) -> ShootsByProfile<'a> { ShootsByProfile::new(landscape, context, sources) }
    fn shoots_of<'this, 'a>(this: &'this ShootsByProfile<'a>, profile: &'a DecodedObject<'a>) -> &'this [&'a DecodedObject<'a>] { ShootsByProfile::shoots_of(this, profile) }
    implements!(ShootsByProfile: Debug, Default);
}

mod conflicting_change_api {
    use super::*;
    fn construct_kubernetes_version<'a>(field0: &'a str) -> ConflictingChange<'a> { ConflictingChange::KubernetesVersion(field0) }
    fn construct_image<'a>(field0: &'a str) -> ConflictingChange<'a> { ConflictingChange::Image(field0) }
    fn construct_image_added<'a>(field0: &'a str) -> ConflictingChange<'a> { ConflictingChange::ImageAdded(field0) }
    fn construct_image_version<'a>(image: &'a str, version: &'a str) -> ConflictingChange<'a> { ConflictingChange::ImageVersion { image, version } }
    fn construct_capability<'a>(name: &'a str, values: Vec<&'a str>) -> ConflictingChange<'a> { ConflictingChange::Capability { name, values } }
    fn construct_machine_type<'a>(field0: &'a str) -> ConflictingChange<'a> { ConflictingChange::MachineType(field0) }
    fn construct_limit<'a>(limit: i64, nodes: i64) -> ConflictingChange<'a> { ConflictingChange::Limit { limit, nodes } }
    shapes!(enum analysis::uses::in_use::ConflictingChange { KubernetesVersion, Image, ImageAdded, ImageVersion, Capability, MachineType, Limit });
    implements!(ConflictingChange: Clone, Debug, Eq, Ord, PartialEq, PartialOrd);
}

mod removed_versions_api {
    use super::*;
    fn construct<'a>(kubernetes: std::collections::BTreeMap<&'a str, Span>, images: std::collections::BTreeMap<(&'a str, &'a str), Span>) -> RemovedVersions<'a> { RemovedVersions { kubernetes, images } }
    fn new<'a>(old: &CloudProfile<'a>, new: &CloudProfile<'a>, now: Time) -> RemovedVersions<'a> { RemovedVersions::new(old, new, now) }
    implements!(RemovedVersions: Debug);
}

mod usage_conflict_api {
    use super::*;
    fn construct<'a>(what: ConflictingChange<'a>, at: Span, user: &'a DecodedObject<'a>, used_at: Span, pool: Option<&'a str>, written: Option<&'a str>) -> UsageConflict<'a> { UsageConflict { what, at, user, used_at, pool, written } }
    implements!(UsageConflict: Clone, Debug);
}

mod required_fields_api {
    use super::*;
    fn of(kind: EntryKind) -> RequiredFields { RequiredFields::of(kind) }
    fn for_change(old: &DecodedObject<'_>, new: &DecodedObject<'_>) -> RequiredFields { RequiredFields::for_change(old, new) }
    fn is_empty(this: &RequiredFields) -> bool { RequiredFields::is_empty(this) }
    fn first_of(this: &RequiredFields, item: &DecodedObject<'_>) -> Option<FieldPath> { RequiredFields::first_of(this, item) }
    fn of_change(old: &DecodedObject<'_>, new: &DecodedObject<'_>) -> RequiredFields { RequiredFields::of_change(old, new) }
    implements!(RequiredFields: Clone, Debug, Default);
}

mod full_versions_api {
    use super::*;
    fn construct(kubernetes: Option<String>, images: std::collections::BTreeMap<usize, (String, String)>) -> FullVersions { FullVersions { kubernetes, images } }
    implements!(FullVersions: Clone, Debug, Default, Eq, PartialEq);
}

mod resolved_prefixes_api {
    use super::*;
    fn add<'a>(this: &mut ResolvedPrefixes<'a>, shoots: impl Iterator<Item = &'a DecodedObject<'a>>, profile: &EffectiveProfile<'a>, now: Time) { ResolvedPrefixes::add(this, shoots, profile, now) }
    fn whole<'a, 's>(this: &'s ResolvedPrefixes<'a>, shoot: &'s DecodedObject<'s>, key: EntryKey<'s>, position: Option<usize>) -> Option<EntryKey<'s>> { ResolvedPrefixes::whole(this, shoot, key, position) }
    fn of<'this, 'a>(this: &'this ResolvedPrefixes<'a>, shoot: &'a DecodedObject<'a>) -> Option<&'this FullVersions> { ResolvedPrefixes::of(this, shoot) }
    implements!(ResolvedPrefixes: Clone, Debug, Default);
}

mod gate_api {
    use super::*;
    fn read_name<'this>(this: &'this Gate) -> &'this &'static str { &this.name }
    fn read_exists_from<'this>(this: &'this Gate) -> &'this u64 { &this.exists_from }
    fn read_on_from<'this>(this: &'this Gate) -> &'this Option<u64> { &this.on_from }
    implements!(Gate: Debug);
}

mod gates_api {
    use super::*;
    fn construct(capabilities: bool, lifecycle: bool, in_place: bool) -> Gates { Gates { capabilities, lifecycle, in_place } }
    fn for_version(minor: u64) -> Gates { Gates::for_version(minor) }
    fn chosen<'n>(minor: Option<u64>, set: impl Iterator<Item = (&'n str, bool)>) -> Result<Gates, String> { Gates::chosen(minor, set) }
    fn is_on(this: &Gates, name: &str) -> bool { Gates::is_on(this, name) }
    fn set(this: &mut Gates, name: &str, on: bool) -> bool { Gates::set(this, name, on) }
    fn of_version(minor: u64) -> Gates { Gates::of_version(minor) }
    implements!(Gates: Clone, Copy, Debug, Default, Eq, PartialEq);
}

mod operation_api {
    use super::*;
    discriminants!(Operation: Create = 0, Update = 1);
    shapes!(enum base::config::Operation { Create, Update });
    implements!(Operation: Clone, Copy, Debug, Default, Eq, PartialEq);
}

mod preview_api {
    use super::*;
    fn construct(worker_capabilities: bool) -> Preview { Preview { worker_capabilities } }
    implements!(Preview: Clone, Copy, Debug, Default, Eq, PartialEq);
}

mod provider_rules_api {
    use super::*;
    fn construct_by_type() -> ProviderRules { ProviderRules::ByType }
    fn construct_off() -> ProviderRules { ProviderRules::Off }
    fn construct_always(field0: String) -> ProviderRules { ProviderRules::Always(field0) }
    shapes!(enum base::config::ProviderRules { ByType, Off, Always });
    fn of<'a>(this: &'a ProviderRules, profile_type: &'a str) -> Option<&'a str> { ProviderRules::of(this, profile_type) }
    implements!(ProviderRules: Clone, Debug, Default, Display, Eq, PartialEq);
}

mod rule_selection_api {
    use super::*;
    fn construct(layers: Vec<SelectionLayer>) -> RuleSelection { RuleSelection { layers } }
    fn shows(this: &RuleSelection, rule: &str, file: FileId) -> bool { RuleSelection::shows(this, rule, file) }
    fn selects(this: &RuleSelection, rule: &str, file: FileId) -> bool { RuleSelection::selects(this, rule, file) }
    fn severity(this: &RuleSelection, rule: &str, file: FileId) -> Option<Severity> { RuleSelection::severity(this, rule, file) }
    implements!(RuleSelection: Clone, Debug, Default);
}

mod selection_layer_api {
    use super::*;
    fn construct(files: Option<std::collections::BTreeSet<FileId>>, select: Vec<String>, ignore: Vec<String>, severities: std::collections::BTreeMap<String, Severity>) -> SelectionLayer { SelectionLayer { files, select, ignore, severities } }
    implements!(SelectionLayer: Clone, Debug, Default);
}

mod settings_api {
    use super::*;
    fn construct(now: Time, gates: Gates, operation: Operation, preview: Preview, provider_rules: ProviderRules, choice: RuleSelection, level: Severity, silences: bool, baseline: Option<Baseline>, answers: bool) -> Settings { Settings { now, gates, operation, preview, provider_rules, choice, level, silences, baseline, answers } }
    fn at(now: Time) -> Settings { Settings::at(now) }
    implements!(Settings: Clone, Debug);
}

mod baseline_api {
    use super::*;
    fn construct(file: FileId, accepted: std::collections::BTreeMap<BaselineEntry, (u64, Span)>, names: std::collections::BTreeMap<FileId, String>) -> Baseline { Baseline { file, accepted, names } }
    fn apply(this: &mut Baseline, findings: &mut Vec<Finding>) -> usize { Baseline::apply(this, findings) }
    implements!(Baseline: Clone, Debug, Default);
}

mod baseline_entry_api {
    use super::*;
    fn construct(file: String, kind: String, namespace: String, name: String, rule: String, at: String) -> BaselineEntry { BaselineEntry { file, kind, namespace, name, rule, at } }
    implements!(BaselineEntry: Clone, Debug, Default, Eq, Ord, PartialEq, PartialOrd, Serialize);
}

mod baseline_file_api {
    use super::*;
    implements!(BaselineFile: Debug, Serialize);
}

mod accepted_risk_api {
    use super::*;
    fn read_risk<'this>(this: &'this AcceptedRisk) -> &'this &'static str { &this.risk }
    fn read_reason<'this>(this: &'this AcceptedRisk) -> &'this String { &this.reason }
    fn read_landscape<'this>(this: &'this AcceptedRisk) -> &'this Option<String> { &this.landscape }
    fn read_shoots<'this>(this: &'this AcceptedRisk) -> &'this Option<Vec<glob::Pattern>> { &this.shoots }
    fn read_until<'this>(this: &'this AcceptedRisk) -> &'this Option<Time> { &this.until }
    implements!(AcceptedRisk: Clone, Debug, Default, Eq, PartialEq);
}

mod check_policy_api {
    use super::*;
    fn read_fail_on<'this>(this: &'this CheckPolicy) -> &'this Vec<&'static str> { &this.fail_on }
    fn read_forced_upgrade_days<'this>(this: &'this CheckPolicy) -> &'this u16 { &this.forced_upgrade_days }
    fn read_accept<'this>(this: &'this CheckPolicy) -> &'this Vec<AcceptedRisk> { &this.accept }
    implements!(CheckPolicy: Clone, Debug, Default, Eq, PartialEq);
}

mod config_file_api {
    use super::*;
    fn construct(rules: RuleChoice, deny: Option<Spanned<Severity>>, level: Option<Spanned<Severity>>, gardener_minor: Option<Spanned<u64>>, feature_gates: Vec<Spanned<(String, bool)>>, provider_rules: Option<Spanned<ProviderRules>>, with: Vec<Spanned<String>>, exclude: Vec<Spanned<String>>, baseline: Option<Spanned<String>>, overrides: Vec<PathOverride>) -> ConfigFile { ConfigFile { rules, deny, level, gardener_minor, feature_gates, provider_rules, with, exclude, baseline, overrides } }
    implements!(ConfigFile: Clone, Debug, Default, PartialEq);
}

mod config_problem_api {
    use super::*;
    fn construct(span: Span, field: String, message: String, help: Option<String>) -> ConfigProblem { ConfigProblem { span, field, message, help } }
    implements!(ConfigProblem: Clone, Debug, Eq, PartialEq);
}

mod configuration_api {
    use super::*;
    fn read_general<'this>(this: &'this Configuration) -> &'this ConfigFile { &this.general }
    fn read_landscapes<'this>(this: &'this Configuration) -> &'this Vec<LandscapeConfig> { &this.landscapes }
    fn read_policy<'this>(this: &'this Configuration) -> &'this CheckPolicy { &this.policy }
    fn read_gardener_release<'this>(this: &'this Configuration) -> &'this Option<GardenerRelease> { &this.gardener_release }
    fn read_apply_mode<'this>(this: &'this Configuration) -> &'this Option<Spanned<ApplyMode>> { &this.apply_mode }
    implements!(Configuration: Clone, Debug, Default, PartialEq);
}

mod helm_release_api {
    use super::*;
    fn read_chart<'this>(this: &'this HelmRelease) -> &'this String { &this.chart }
    fn read_values<'this>(this: &'this HelmRelease) -> &'this Vec<String> { &this.values }
    fn read_release<'this>(this: &'this HelmRelease) -> &'this Option<String> { &this.release }
    fn read_namespace<'this>(this: &'this HelmRelease) -> &'this Option<String> { &this.namespace }
    implements!(HelmRelease: Clone, Debug, Default, Eq, PartialEq);
}

mod landscape_config_api {
    use super::*;
    fn read_name<'this>(this: &'this LandscapeConfig) -> &'this String { &this.name }
    fn read_sources<'this>(this: &'this LandscapeConfig) -> &'this Vec<ManifestSource> { &this.sources }
    fn read_variables<'this>(this: &'this LandscapeConfig) -> &'this Option<Vec<(String, String)>> { &this.variables }
    fn read_gardener_release<'this>(this: &'this LandscapeConfig) -> &'this Option<Spanned<GardenerRelease>> { &this.gardener_release }
    fn read_feature_gates<'this>(this: &'this LandscapeConfig) -> &'this Vec<Spanned<(String, bool)>> { &this.feature_gates }
    implements!(LandscapeConfig: Clone, Debug, Default, Eq, PartialEq);
}

mod manifest_source_api {
    use super::*;
    fn construct_path(field0: String) -> ManifestSource { ManifestSource::Path(field0) }
    fn construct_kustomize(field0: String) -> ManifestSource { ManifestSource::Kustomize(field0) }
    fn construct_helm(field0: HelmRelease) -> ManifestSource { ManifestSource::Helm(field0) }
    fn construct_flux(field0: String) -> ManifestSource { ManifestSource::Flux(field0) }
    implements!(ManifestSource: Clone, Debug, Eq, PartialEq);
}

mod path_override_api {
    use super::*;
    fn construct(paths: Vec<Spanned<String>>, rules: RuleChoice) -> PathOverride { PathOverride { paths, rules } }
    implements!(PathOverride: Clone, Debug, Default, PartialEq);
}

mod rule_choice_api {
    use super::*;
    fn construct(select: Vec<Spanned<String>>, ignore: Vec<Spanned<String>>, severity: Vec<Spanned<(String, Severity)>>) -> RuleChoice { RuleChoice { select, ignore, severity } }
    implements!(RuleChoice: Clone, Debug, Default, PartialEq);
}

mod schema_api {
    use super::*;
    implements!(Schema: Debug);
}

mod value_parsers_api {
    use super::*;
    fn construct(selector: fn(&str) -> Result<String, String>, provider: fn(&str) -> Result<ProviderRules, String>, pattern: fn(&str) -> Result<String, String>) -> ValueParsers { ValueParsers { selector, provider, pattern } }
    implements!(ValueParsers: Clone, Copy, Debug);
}

mod apply_mode_api {
    use super::*;
    discriminants!(ApplyMode: Client = 0, Server = 1, ServerForce = 2, Replace = 3, Flux = 4);
    const _: [ApplyMode; 4] = ApplyMode::ALL;
    fn as_str(this: ApplyMode) -> &'static str { ApplyMode::as_str(this) }
    fn from_name(name: &str) -> Option<ApplyMode> { ApplyMode::from_name(name) }
    fn is_server_side(this: ApplyMode) -> bool { ApplyMode::is_server_side(this) }
    implements!(ApplyMode: Clone, Copy, Debug, Default, Eq, PartialEq);
}

mod deployment_api {
    use super::*;
    fn read_apply_mode<'this>(this: &'this Deployment) -> &'this ApplyMode { &this.apply_mode }
    fn read_objects_exist<'this>(this: &'this Deployment) -> &'this bool { &this.objects_exist }
    fn read_target_kubernetes<'this>(this: &'this Deployment) -> &'this Option<u64> { &this.target_kubernetes }
    fn read_disable_nginx_ingress<'this>(this: &'this Deployment) -> &'this bool { &this.disable_nginx_ingress }
    fn read_live_migration<'this>(this: &'this Deployment) -> &'this bool { &this.live_migration }
    fn read_stored_files<'this>(this: &'this Deployment) -> &'this Vec<u32> { &this.stored_files }
    fn set_gate(this: &mut Deployment, name: &str, enabled: bool) { Deployment::set_gate(this, name, enabled) }
    implements!(Deployment: Clone, Debug, Default, Eq, PartialEq);
}

mod edit_api {
    use super::*;
    fn construct(span: Span, text: String) -> Edit { Edit { span, text } }
    implements!(Edit: Clone, Debug, Eq, PartialEq);
}

mod error_type_api {
    use super::*;
    discriminants!(ErrorType: Required = 0, Invalid = 1, NotSupported = 2, Duplicate = 3, Forbidden = 4, TooLong = 5, NotFound = 6, TypeInvalid = 7);
    shapes!(enum base::finding::ErrorType { Required, Invalid, NotSupported, Duplicate, Forbidden, TooLong, NotFound, TypeInvalid });
    fn as_str(this: ErrorType) -> &'static str { ErrorType::as_str(this) }
    implements!(ErrorType: Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize);
}

mod finding_api {
    use super::*;
    fn construct(rule: &'static str, severity: Severity, origin: cpcap::base::finding::Origin, stage: Option<cpcap::base::finding::Stage>, subject: std::sync::Arc<Subject>, place: Place, field: FieldPath, error_type: Option<ErrorType>, value: Option<String>, message: String, help: Option<String>, related: Vec<Label>, fix: Option<Fix>, meant: Option<FieldPath>, anchor: String, needs: Vec<FieldPath>, follows: bool, inherited: bool, cause: Option<FindingCause>, afterwards: bool) -> Finding { Finding { rule, severity, origin, stage, subject, place, field, error_type, value, message, help, related, fix, meant, anchor, needs, follows, inherited, cause, afterwards } }
    fn deferred(this: Finding) -> Finding { Finding::deferred(this) }
    fn at_stage(this: Finding, stage: cpcap::base::finding::Stage) -> Finding { Finding::at_stage(this, stage) }
    fn lead(this: &Finding) -> String { Finding::lead(this) }
    fn display_message<'this>(this: &'this Finding) -> std::borrow::Cow<'this, str> { Finding::display_message(this) }
    fn marked<'m>(this: &Finding, message: std::borrow::Cow<'m, str>) -> std::borrow::Cow<'m, str> { Finding::marked(this, message) }
    fn put_off(this: Finding) -> Finding { Finding::put_off(this) }
    fn says<'this>(this: &'this Finding) -> std::borrow::Cow<'this, str> { Finding::says(this) }
    implements!(Finding: Clone, Debug, PartialEq);
}

mod finding_cause_api {
    use super::*;
    fn construct(subject: Option<std::sync::Arc<Subject>>, rule: &'static str, field: FieldPath, place: Place) -> FindingCause { FindingCause { subject, rule, field, place } }
    implements!(FindingCause: Clone, Debug, Eq, PartialEq);
}

mod fix_api {
    use super::*;
    fn construct(title: String, safe: bool, edits: Vec<Edit>) -> Fix { Fix { title, safe, edits } }
    implements!(Fix: Clone, Debug, Eq, PartialEq);
}

mod label_api {
    use super::*;
    fn construct(place: Place, text: String) -> Label { Label { place, text } }
    implements!(Label: Clone, Debug, Eq, PartialEq);
}

mod origin_api {
    use super::*;
    discriminants!(cpcap::base::finding::Origin: Decode = 0, Static = 1, Admission = 2, Provider = 3, Documented = 4, Selection = 5, Design = 6, Time = 7, Size = 8, Change = 9, Input = 10);
    shapes!(enum base::finding::Origin { Decode, Static, Admission, Provider, Documented, Selection, Design, Time, Size, Change, Input });
    fn as_str(this: cpcap::base::finding::Origin) -> &'static str { cpcap::base::finding::Origin::as_str(this) }
    implements!(cpcap::base::finding::Origin: Clone, Copy, Debug, Display, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize);
}

mod severity_api {
    use super::*;
    discriminants!(Severity: Note = 0, Warning = 1, Error = 2);
    shapes!(enum base::finding::Severity { Note, Warning, Error });
    const _: [Severity; 3] = Severity::ALL;
    fn as_str(this: Severity) -> &'static str { Severity::as_str(this) }
    implements!(Severity: Clone, Copy, Debug, Display, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize);
}

mod stage_api {
    use super::*;
    discriminants!(cpcap::base::finding::Stage: Decoding = 0, Mutation = 1, Validation = 2, Admission = 3, Extension = 4);
    shapes!(enum base::finding::Stage { Decoding, Mutation, Validation, Admission, Extension });
    implements!(cpcap::base::finding::Stage: Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd);
}

mod subject_api {
    use super::*;
    fn construct(document: usize, kind: Option<String>, namespace: Option<String>, name: Option<String>) -> Subject { Subject { document, kind, namespace, name } }
    fn kind<'this>(this: &'this Subject) -> &'this str { Subject::kind(this) }
    fn qualified(this: &Subject) -> String { Subject::qualified(this) }
    implements!(Subject: Clone, Debug, Default, Eq, Ord, PartialEq, PartialOrd, Serialize);
}

mod serialization_purpose_api {
    use super::*;
    discriminants!(SerializationPurpose: Print = 0, Encode = 1, Compare = 2);
    shapes!(enum base::model::canonical::SerializationPurpose { Print, Encode, Compare });
    implements!(SerializationPurpose: Clone, Copy, Debug, Eq, PartialEq);
}

mod bastion_api {
    use super::*;
    fn construct<'t>(at: Span, machine_image: Option<(Spanned<&'t str>, Spanned<Option<&'t str>>)>, machine_type: Option<Spanned<&'t str>>) -> Bastion<'t> { Bastion { at, machine_image, machine_type } }
    implements!(Bastion: Clone, Debug);
}

mod capability_api {
    use super::*;
    fn construct<'t>(name: Spanned<&'t str>, values: Spanned<Vec<Spanned<&'t str>>>) -> cpcap::base::model::cloudprofile::Capability<'t> { cpcap::base::model::cloudprofile::Capability { name, values } }
    implements!(cpcap::base::model::cloudprofile::Capability: Clone, Debug);
}

mod capability_definition_api {
    use super::*;
    fn construct<'t>(at: Span, name: Spanned<&'t str>, values: Spanned<Vec<Spanned<&'t str>>>, by_default: Option<&'static str>) -> CapabilityDefinition<'t> { CapabilityDefinition { at, name, values, by_default } }
    implements!(CapabilityDefinition: Clone, Debug);
}

mod cloud_profile_api {
    use super::*;
    fn construct<'t>(at: Span, ca_bundle: Spanned<Option<&'t str>>, has_kubernetes: bool, kubernetes_versions: Spanned<Vec<ExpirableVersion<'t>>>, machine_images: Spanned<Vec<MachineImage<'t>>>, machine_types: Spanned<Vec<cpcap::base::model::cloudprofile::MachineType<'t>>>, regions: Spanned<Vec<Region<'t>>>, seed_selector: Option<SeedSelector<'t>>, provider_type: Spanned<&'t str>, volume_types: Spanned<Vec<VolumeType<'t>>>, bastion: Option<Bastion<'t>>, max_nodes_total: Spanned<Option<i64>>, allow_zone_pinning: Spanned<Option<bool>>, machine_capabilities: Spanned<Vec<CapabilityDefinition<'t>>>) -> CloudProfile<'t> { CloudProfile { at, ca_bundle, has_kubernetes, kubernetes_versions, machine_images, machine_types, regions, seed_selector, provider_type, volume_types, bastion, max_nodes_total, allow_zone_pinning, machine_capabilities } }
    fn read<'t>(object: Cursor<'t>) -> CloudProfile<'t> { CloudProfile::read(object) }
    fn read_namespaced<'t>(object: Cursor<'t>) -> CloudProfile<'t> { CloudProfile::read_namespaced(object) }
    implements!(CloudProfile: Clone, Debug);
}

mod cri_api {
    use super::*;
    fn construct<'t>(at: Span, span: Span, name: Spanned<&'t str>, container_runtimes: Spanned<Vec<Spanned<&'t str>>>) -> Cri<'t> { Cri { at, span, name, container_runtimes } }
    implements!(Cri: Clone, Debug);
}

mod expirable_version_api {
    use super::*;
    fn construct<'t>(at: Span, node: Option<NodeId>, version: Spanned<&'t str>, expiration_date: Spanned<TimestampField>, classification: Spanned<Option<&'t str>>, lifecycle: Spanned<Option<Vec<LifecycleStage<'t>>>>) -> ExpirableVersion<'t> { ExpirableVersion { at, node, version, expiration_date, classification, lifecycle } }
    fn read<'t>(node: Cursor<'t>) -> ExpirableVersion<'t> { ExpirableVersion::read(node) }
    fn classification_at<'t>(this: &ExpirableVersion<'t>, now: Time) -> CurrentClassification<'t> { ExpirableVersion::classification_at(this, now) }
    fn because<'t>(this: &ExpirableVersion<'t>) -> Span { ExpirableVersion::because(this) }
    fn transitions<'t>(this: &ExpirableVersion<'t>) -> Vec<(Time, CurrentClassification<'t>)> { ExpirableVersion::transitions(this) }
    fn stages<'this, 't>(this: &'this ExpirableVersion<'t>) -> &'this [LifecycleStage<'t>] { ExpirableVersion::stages(this) }
    implements!(ExpirableVersion: Clone, Debug);
}

mod flavor_api {
    use super::*;
    fn construct<'t>(at: Span, span: Span, capabilities: Capabilities<'t>) -> Flavor<'t> { Flavor { at, span, capabilities } }
    implements!(Flavor: Clone, Debug);
}

mod in_place_updates_api {
    use super::*;
    fn construct<'t>(at: Span, supported: Spanned<Option<bool>>, min_version_for_update: Spanned<Option<&'t str>>) -> InPlaceUpdates<'t> { InPlaceUpdates { at, supported, min_version_for_update } }
    implements!(InPlaceUpdates: Clone, Debug);
}

mod label_requirement_api {
    use super::*;
    fn construct<'t>(at: Span, key: Spanned<&'t str>, operator: Spanned<&'t str>, values: Spanned<Vec<Spanned<&'t str>>>) -> LabelRequirement<'t> { LabelRequirement { at, key, operator, values } }
    implements!(LabelRequirement: Clone, Debug);
}

mod lifecycle_stage_api {
    use super::*;
    fn construct<'t>(at: Span, classification: Spanned<&'t str>, start_time: Spanned<TimestampField>) -> LifecycleStage<'t> { LifecycleStage { at, classification, start_time } }
    implements!(LifecycleStage: Clone, Debug);
}

mod machine_image_api {
    use super::*;
    fn construct<'t>(at: Span, name: Spanned<&'t str>, versions: Spanned<Vec<MachineImageVersion<'t>>>, update_strategy: Spanned<Option<&'t str>>) -> MachineImage<'t> { MachineImage { at, name, versions, update_strategy } }
    fn read<'t>(node: Cursor<'t>) -> MachineImage<'t> { MachineImage::read(node) }
    implements!(MachineImage: Clone, Debug);
}

mod machine_image_version_api {
    use super::*;
    fn construct<'t>(expirable: ExpirableVersion<'t>, cri: Spanned<Vec<Cri<'t>>>, architectures: Spanned<Vec<Spanned<&'t str>>>, kubelet_version_constraint: Spanned<Option<&'t str>>, in_place_updates: Option<InPlaceUpdates<'t>>, capability_flavors: Spanned<Vec<Flavor<'t>>>) -> MachineImageVersion<'t> { MachineImageVersion { expirable, cri, architectures, kubelet_version_constraint, in_place_updates, capability_flavors } }
    fn at<'t>(this: &MachineImageVersion<'t>) -> Span { MachineImageVersion::at(this) }
    fn version<'t>(this: &MachineImageVersion<'t>) -> Spanned<&'t str> { MachineImageVersion::version(this) }
    implements!(MachineImageVersion: Clone, Debug);
}

mod machine_type_api {
    use super::*;
    fn construct<'t>(at: Span, node: Option<NodeId>, name: Spanned<&'t str>, cpu: Spanned<Option<Quantity>>, gpu: Spanned<Option<Quantity>>, memory: Spanned<Option<Quantity>>, storage: Option<MachineTypeStorage<'t>>, usable: Spanned<Option<bool>>, architecture: Spanned<Option<&'t str>>, capabilities: Spanned<Capabilities<'t>>) -> cpcap::base::model::cloudprofile::MachineType<'t> { cpcap::base::model::cloudprofile::MachineType { at, node, name, cpu, gpu, memory, storage, usable, architecture, capabilities } }
    fn read<'t>(node: Cursor<'t>) -> cpcap::base::model::cloudprofile::MachineType<'t> { cpcap::base::model::cloudprofile::MachineType::read(node) }
    implements!(cpcap::base::model::cloudprofile::MachineType: Clone, Debug);
}

mod machine_type_storage_api {
    use super::*;
    fn construct<'t>(at: Span, storage_type: Spanned<&'t str>, size: Spanned<Option<Quantity>>, min_size: Spanned<Option<Quantity>>, has_size: bool, has_min_size: bool) -> MachineTypeStorage<'t> { MachineTypeStorage { at, storage_type, size, min_size, has_size, has_min_size } }
    implements!(MachineTypeStorage: Clone, Debug);
}

mod region_api {
    use super::*;
    fn construct<'t>(at: Span, name: Spanned<&'t str>, zones: Spanned<Vec<Zone<'t>>>, labels: Spanned<Vec<(Spanned<&'t str>, Spanned<&'t str>)>>, access_restrictions: Spanned<Vec<Spanned<&'t str>>>) -> Region<'t> { Region { at, name, zones, labels, access_restrictions } }
    implements!(Region: Clone, Debug);
}

mod seed_selector_api {
    use super::*;
    fn construct<'t>(match_labels: Spanned<Vec<(Spanned<&'t str>, Spanned<&'t str>)>>, match_expressions: Spanned<Vec<LabelRequirement<'t>>>) -> SeedSelector<'t> { SeedSelector { match_labels, match_expressions } }
    implements!(SeedSelector: Clone, Debug);
}

mod volume_type_api {
    use super::*;
    fn construct<'t>(at: Span, node: Option<NodeId>, name: Spanned<&'t str>, class: Spanned<&'t str>, min_size: Spanned<Option<Quantity>>, usable: Spanned<Option<bool>>) -> VolumeType<'t> { VolumeType { at, node, name, class, min_size, usable } }
    implements!(VolumeType: Clone, Debug);
}

mod zone_api {
    use super::*;
    fn construct<'t>(at: Span, name: Spanned<&'t str>, unavailable_machine_types: Spanned<Vec<Spanned<&'t str>>>, unavailable_volume_types: Spanned<Vec<Spanned<&'t str>>>) -> Zone<'t> { Zone { at, name, unavailable_machine_types, unavailable_volume_types } }
    implements!(Zone: Clone, Debug);
}

mod constraint_api {
    use super::*;
    fn parse(text: &str) -> Result<Constraint, ConstraintError> { Constraint::parse(text) }
    fn check(this: &Constraint, version: &Version<'_>) -> bool { Constraint::check(this, version) }
    implements!(Constraint: Clone, Debug, Eq, PartialEq);
}

mod constraint_error_api {
    use super::*;
    fn construct_too_long(bytes: usize) -> ConstraintError { ConstraintError::TooLong { bytes } }
    fn construct_too_many_alternatives(count: usize) -> ConstraintError { ConstraintError::TooManyAlternatives { count } }
    fn construct_empty_alternative(at: usize) -> ConstraintError { ConstraintError::EmptyAlternative { at } }
    fn construct_unexpected(at: usize, found: String) -> ConstraintError { ConstraintError::Unexpected { at, found } }
    fn construct_bad_version(at: usize, version: String) -> ConstraintError { ConstraintError::BadVersion { at, version } }
    shapes!(enum base::model::constraint::ConstraintError { TooLong, TooManyAlternatives, EmptyAlternative, Unexpected, BadVersion });
    fn offset(this: &ConstraintError) -> Option<usize> { ConstraintError::offset(this) }
    implements!(ConstraintError: Clone, Debug, Display, Eq, Error, PartialEq);
}

mod operator_api {
    use super::*;
    discriminants!(Operator: Exact = 0, NotEqual = 1, Greater = 2, Less = 3, GreaterEqual = 4, LessEqual = 5, Tilde = 6, Caret = 7);
    shapes!(enum base::model::constraint::Operator { Exact, NotEqual, Greater, Less, GreaterEqual, LessEqual, Tilde, Caret });
    implements!(Operator: Clone, Copy, Debug, Display, Eq, PartialEq);
}

mod cursor_api {
    use super::*;
    fn new<'t>(tree: &'t Tree<'t>, text: &'t str, node: NodeId) -> Cursor<'t> { Cursor::new(tree, text, node) }
    fn elsewhere<'t>(this: Cursor<'t>) -> Cursor<'t> { Cursor::elsewhere(this) }
    fn at<'t>(this: Cursor<'t>) -> Span { Cursor::at(this) }
    fn is_set<'t>(this: Cursor<'t>) -> bool { Cursor::is_set(this) }
    fn tree<'t>(this: Cursor<'t>) -> &'t Tree<'t> { Cursor::tree(this) }
    fn node<'t>(this: Cursor<'t>) -> Option<NodeId> { Cursor::node(this) }
    fn field<'t>(this: Cursor<'t>, name: &str) -> Cursor<'t> { Cursor::field(this, name) }
    fn beside<'t>(this: Cursor<'t>, usual: &[&str]) -> Cursor<'t> { Cursor::beside(this, usual) }
    fn has_others<'t>(this: Cursor<'t>, names: &[&str]) -> bool { Cursor::has_others(this, names) }
    fn string<'t>(this: Cursor<'t>) -> Spanned<&'t str> { Cursor::string(this) }
    fn optional_string<'t>(this: Cursor<'t>) -> Spanned<Option<&'t str>> { Cursor::optional_string(this) }
    fn boolean<'t>(this: Cursor<'t>) -> Spanned<Option<bool>> { Cursor::boolean(this) }
    fn integer<'t>(this: Cursor<'t>) -> Spanned<Option<i64>> { Cursor::integer(this) }
    fn number<'t>(this: Cursor<'t>) -> Spanned<Option<f64>> { Cursor::number(this) }
    fn int_or_string<'t>(this: Cursor<'t>) -> Spanned<Option<IntOrString<'t>>> { Cursor::int_or_string(this) }
    fn duration<'t>(this: Cursor<'t>) -> Spanned<Option<Duration>> { Cursor::duration(this) }
    fn same_as<'t>(this: Cursor<'t>, other: Cursor<'_>) -> bool { Cursor::same_as(this, other) }
    fn moment<'t>(this: Cursor<'t>) -> Spanned<TimestampField> { Cursor::moment(this) }
    fn quantity<'t>(this: Cursor<'t>) -> Spanned<Option<Quantity>> { Cursor::quantity(this) }
    fn list<'t, T>(this: Cursor<'t>, read: impl FnMut(Cursor<'t>) -> T) -> Spanned<Vec<T>> { Cursor::list(this, read) }
    fn optional_list<'t, T>(this: Cursor<'t>, read: impl FnMut(Cursor<'t>) -> T) -> Spanned<Option<Vec<T>>> { Cursor::optional_list(this, read) }
    fn map<'t, T>(this: Cursor<'t>, read: impl FnMut(Spanned<&'t str>, Cursor<'t>) -> T) -> Spanned<Vec<T>> { Cursor::map(this, read) }
    fn object<'t, T>(this: Cursor<'t>, read: impl FnOnce(Cursor<'t>) -> T) -> Option<T> { Cursor::object(this, read) }
    fn span<'t>(this: Cursor<'t>) -> Span { Cursor::span(this) }
    fn value<'t>(this: Cursor<'t>) -> NodeValue<'t> { Cursor::value(this) }
    implements!(Cursor: Clone, Copy, Debug);
}

mod int_or_string_api {
    use super::*;
    fn construct_int<'t>(field0: i64) -> IntOrString<'t> { IntOrString::Int(field0) }
    fn construct_string<'t>(field0: &'t str) -> IntOrString<'t> { IntOrString::String(field0) }
    shapes!(enum base::model::cursor::IntOrString { Int, String });
    implements!(IntOrString: Clone, Copy, Debug, Display, Eq, PartialEq);
}

mod spanned_api {
    use super::*;
    fn construct<T>(value: T, span: Span) -> Spanned<T> { Spanned { value, span } }
    const fn new<T>(value: T, span: Span) -> Spanned<T> { Spanned::new(value, span) }
}

mod timestamp_field_api {
    use super::*;
    fn construct_unset() -> TimestampField { TimestampField::Unset }
    fn construct_unreadable() -> TimestampField { TimestampField::Unreadable }
    fn construct_at(field0: Time) -> TimestampField { TimestampField::At(field0) }
    shapes!(enum base::model::cursor::TimestampField { Unset, Unreadable, At });
    fn time(this: TimestampField) -> Option<Time> { TimestampField::time(this) }
    fn is_set(this: TimestampField) -> bool { TimestampField::is_set(this) }
    implements!(TimestampField: Clone, Copy, Debug, Default, Eq, PartialEq);
}

mod duration_api {
    use super::*;
    fn parse(text: &str) -> Result<Duration, DurationError> { Duration::parse(text) }
    fn nanoseconds(this: Duration) -> i64 { Duration::nanoseconds(this) }
    implements!(Duration: Clone, Copy, Debug, Display, Eq, Hash, Ord, PartialEq, PartialOrd);
}

mod duration_error_api {
    use super::*;
    fn construct_empty() -> DurationError { DurationError::Empty }
    fn construct_no_number(at: usize) -> DurationError { DurationError::NoNumber { at } }
    fn construct_no_unit(at: usize) -> DurationError { DurationError::NoUnit { at } }
    fn construct_unknown_unit(at: usize, unit: String) -> DurationError { DurationError::UnknownUnit { at, unit } }
    fn construct_too_long() -> DurationError { DurationError::TooLong }
    shapes!(enum base::model::duration::DurationError { Empty, NoNumber, NoUnit, UnknownUnit, TooLong });
    implements!(DurationError: Clone, Debug, Display, Eq, Error, PartialEq);
}

mod classification_api {
    use super::*;
    discriminants!(Classification: Unavailable = 0, Preview = 1, Supported = 2, Deprecated = 3, Expired = 4);
    shapes!(enum base::model::lifecycle::Classification { Unavailable, Preview, Supported, Deprecated, Expired });
    const _: [Classification; 5] = Classification::ALL;
    fn parse(word: &str) -> Option<Classification> { Classification::parse(word) }
    const fn as_str(this: Classification) -> &'static str { Classification::as_str(this) }
    implements!(Classification: Clone, Copy, Debug, Display, Eq, Hash, Ord, PartialEq, PartialOrd);
}

mod current_classification_api {
    use super::*;
    fn construct_known<'a>(field0: Classification) -> CurrentClassification<'a> { CurrentClassification::Known(field0) }
    fn construct_unknown<'a>(field0: &'a str) -> CurrentClassification<'a> { CurrentClassification::Unknown(field0) }
    shapes!(enum base::model::lifecycle::CurrentClassification { Known, Unknown });
    fn from_word<'a>(word: &'a str) -> CurrentClassification<'a> { CurrentClassification::from_word(word) }
    fn as_str<'a>(this: CurrentClassification<'a>) -> &'a str { CurrentClassification::as_str(this) }
    fn is_active<'a>(this: CurrentClassification<'a>) -> bool { CurrentClassification::is_active(this) }
    fn rank<'a>(this: CurrentClassification<'a>) -> Classification { CurrentClassification::rank(this) }
    implements!(CurrentClassification: Clone, Copy, Debug, Display, Eq, PartialEq, Serialize);
}

mod stage_api_2 {
    use super::*;
    fn construct<'a>(classification: &'a str, start: Option<Time>) -> cpcap::base::model::lifecycle::Stage<'a> { cpcap::base::model::lifecycle::Stage { classification, start } }
    implements!(cpcap::base::model::lifecycle::Stage: Clone, Copy, Debug, Eq, PartialEq);
}

mod alphabet_api {
    use super::*;
    discriminants!(Alphabet: Label = 0, Subdomain = 1, Qualified = 2);
    shapes!(enum base::model::name::Alphabet { Label, Subdomain, Qualified });
    implements!(Alphabet: Clone, Copy, Debug, Eq, PartialEq);
}

mod name_fault_api {
    use super::*;
    fn construct_empty(part: NamePart) -> NameFault { NameFault::Empty { part } }
    fn construct_too_long(part: NamePart, bytes: usize, most: usize) -> NameFault { NameFault::TooLong { part, bytes, most } }
    fn construct_bad_character(part: NamePart, found: char, allowed: Alphabet) -> NameFault { NameFault::BadCharacter { part, found, allowed } }
    fn construct_bad_edge(part: NamePart, found: char, allowed: Alphabet) -> NameFault { NameFault::BadEdge { part, found, allowed } }
    fn construct_empty_label(part: NamePart) -> NameFault { NameFault::EmptyLabel { part } }
    fn construct_several_slashes() -> NameFault { NameFault::SeveralSlashes }
    fn construct_prefixed() -> NameFault { NameFault::Prefixed }
    shapes!(enum base::model::name::NameFault { Empty, TooLong, BadCharacter, BadEdge, EmptyLabel, SeveralSlashes, Prefixed });
    implements!(NameFault: Clone, Copy, Debug, Display, Eq, PartialEq);
}

mod name_part_api {
    use super::*;
    discriminants!(NamePart: Whole = 0, Prefix = 1, Name = 2);
    shapes!(enum base::model::name::NamePart { Whole, Prefix, Name });
    implements!(NamePart: Clone, Copy, Debug, Display, Eq, PartialEq);
}

mod namespaced_cloud_profile_api {
    use super::*;
    fn construct<'t>(parent: ParentReference<'t>, spec: CloudProfile<'t>, kubernetes: Option<Span>, limits: Option<Span>, provider_config: Option<Span>) -> NamespacedCloudProfile<'t> { NamespacedCloudProfile { parent, spec, kubernetes, limits, provider_config } }
    fn read<'t>(object: Cursor<'t>) -> NamespacedCloudProfile<'t> { NamespacedCloudProfile::read(object) }
    implements!(NamespacedCloudProfile: Clone, Debug);
}

mod parent_reference_api {
    use super::*;
    fn construct<'t>(at: Span, kind: Spanned<&'t str>, name: Spanned<&'t str>) -> ParentReference<'t> { ParentReference { at, kind, name } }
    implements!(ParentReference: Clone, Debug);
}

mod normalised_comparison_api {
    use super::*;
    fn new(op: Operator, b: &str) -> NormalisedComparison { NormalisedComparison::new(op, b) }
    fn admits(this: &NormalisedComparison, a: &Version<'_>) -> bool { NormalisedComparison::admits(this, a) }
    implements!(NormalisedComparison: Debug);
}

mod document_content_api {
    use super::*;
    fn construct_object<'t>(field0: RecognizedObject<'t>) -> DocumentContent<'t> { DocumentContent::Object(field0) }
    fn construct_unknown<'t>(field0: UnrecognizedObject<'t>) -> DocumentContent<'t> { DocumentContent::Unknown(field0) }
    fn construct_foreign<'t>(field0: ForeignObject<'t>) -> DocumentContent<'t> { DocumentContent::Foreign(field0) }
    fn construct_list<'t>(field0: Span) -> DocumentContent<'t> { DocumentContent::List(field0) }
    shapes!(enum base::model::object::DocumentContent { Object, Unknown, Foreign, List });
    fn is_ours<'x0>(this: &DocumentContent<'x0>) -> bool { DocumentContent::is_ours(this) }
    fn may_be_ours<'x0>(this: &DocumentContent<'x0>) -> bool { DocumentContent::may_be_ours(this) }
    implements!(DocumentContent: Clone, Debug);
}

mod foreign_object_api {
    use super::*;
    fn construct<'t>(api_version: Spanned<Option<&'t str>>, kind: Option<&'t str>, at: Span, no_text: Option<(&'static str, Option<Span>)>, looks_like_ours: bool, list: Option<(ListFault, Span)>, is_fragment: bool, prefix: FieldPath) -> ForeignObject<'t> { ForeignObject { api_version, kind, at, no_text, looks_like_ours, list, is_fragment, prefix } }
    fn may_be_ours<'x0>(this: &ForeignObject<'x0>) -> bool { ForeignObject::may_be_ours(this) }
    fn in_patch<'x0>(this: ForeignObject<'x0>, is_patch: bool) -> ForeignObject<'x0> { ForeignObject::in_patch(this, is_patch) }
    fn unread<'x0>(at: Span) -> ForeignObject<'x0> { ForeignObject::unread(at) }
    implements!(ForeignObject: Clone, Debug);
}

mod list_fault_api {
    use super::*;
    discriminants!(ListFault: NoItems = 0, OtherItems = 1, Nested = 2, NoObject = 3, NoList = 4);
    shapes!(enum base::model::object::ListFault { NoItems, OtherItems, Nested, NoObject, NoList });
    implements!(ListFault: Clone, Copy, Debug, Eq, PartialEq);
}

mod more_meta_api {
    use super::*;
    fn read_generate_name<'this, 't>(this: &'this MoreMeta<'t>) -> &'this Spanned<&'t str> { &this.generate_name }
    fn read_deletion_timestamp<'this, 't>(this: &'this MoreMeta<'t>) -> &'this Spanned<TimestampField> { &this.deletion_timestamp }
    fn read_labels<'this, 't>(this: &'this MoreMeta<'t>) -> &'this Spanned<Vec<(Spanned<&'t str>, Spanned<&'t str>)>> { &this.labels }
    fn read_annotations<'this, 't>(this: &'this MoreMeta<'t>) -> &'this Spanned<Vec<(Spanned<&'t str>, Spanned<&'t str>)>> { &this.annotations }
    fn read_owner_references<'this, 't>(this: &'this MoreMeta<'t>) -> &'this Spanned<Vec<OwnerReference<'t>>> { &this.owner_references }
    fn read_finalizers<'this, 't>(this: &'this MoreMeta<'t>) -> &'this Spanned<Vec<Spanned<&'t str>>> { &this.finalizers }
    implements!(MoreMeta: Clone, Debug);
}

mod object_kind_api {
    use super::*;
    discriminants!(ObjectKind: CloudProfile = 0, NamespacedCloudProfile = 1, Shoot = 2);
    shapes!(enum base::model::object::ObjectKind { CloudProfile, NamespacedCloudProfile, Shoot });
    const _: [ObjectKind; 3] = ObjectKind::ALL;
    fn as_str(this: ObjectKind) -> &'static str { ObjectKind::as_str(this) }
    fn namespaced(this: ObjectKind) -> bool { ObjectKind::namespaced(this) }
    fn from_name(name: &str) -> Option<ObjectKind> { ObjectKind::from_name(name) }
    fn is_meant_by(name: &str) -> bool { ObjectKind::is_meant_by(name) }
    implements!(ObjectKind: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd, Serialize);
}

mod object_meta_api {
    use super::*;
    fn read_name<'this, 't>(this: &'this ObjectMeta<'t>) -> &'this Spanned<&'t str> { &this.name }
    fn read_namespace<'this, 't>(this: &'this ObjectMeta<'t>) -> &'this Spanned<&'t str> { &this.namespace }
    fn read<'t>(object: Cursor<'t>) -> ObjectMeta<'t> { ObjectMeta::read(object) }
    fn more<'this, 't>(this: &'this ObjectMeta<'t>) -> &'this MoreMeta<'t> { ObjectMeta::more(this) }
    fn uid<'t>(this: &ObjectMeta<'t>) -> Spanned<Option<&'t str>> { ObjectMeta::uid(this) }
    fn is_deleted<'t>(this: &ObjectMeta<'t>) -> bool { ObjectMeta::is_deleted(this) }
    implements!(ObjectMeta: Clone, Debug);
}

mod owner_reference_api {
    use super::*;
    fn construct<'t>(api_version: Spanned<&'t str>, kind: Spanned<&'t str>, name: Spanned<&'t str>, uid: Spanned<&'t str>, controller: Spanned<Option<bool>>) -> OwnerReference<'t> { OwnerReference { api_version, kind, name, uid, controller } }
    implements!(OwnerReference: Clone, Debug);
}

mod recognized_object_api {
    use super::*;
    fn construct<'t>(kind: ObjectKind, node: NodeId, prefix: FieldPath, meta: ObjectMeta<'t>) -> RecognizedObject<'t> { RecognizedObject { kind, node, prefix, meta } }
    fn namespace<'t>(this: &RecognizedObject<'t>) -> &'t str { RecognizedObject::namespace(this) }
    fn qualified<'t>(this: &RecognizedObject<'t>) -> String { RecognizedObject::qualified(this) }
    implements!(RecognizedObject: Clone, Debug);
}

mod unrecognized_object_api {
    use super::*;
    fn construct<'t>(api_version: Spanned<&'t str>, kind: Spanned<&'t str>, known_version: bool, name: Option<&'t str>, prefix: FieldPath) -> UnrecognizedObject<'t> { UnrecognizedObject { api_version, kind, known_version, name, prefix } }
    fn may_be_ours<'x0>(this: &UnrecognizedObject<'x0>) -> bool { UnrecognizedObject::may_be_ours(this) }
    implements!(UnrecognizedObject: Clone, Debug);
}

mod overlap_reason_api {
    use super::*;
    fn construct_no_lifecycle() -> OverlapReason { OverlapReason::NoLifecycle }
    fn construct_both_endless() -> OverlapReason { OverlapReason::BothEndless }
    fn construct_always_supported() -> OverlapReason { OverlapReason::AlwaysSupported }
    fn construct_begins_before(begin: Time, end: Time) -> OverlapReason { OverlapReason::BeginsBefore { begin, end } }
    shapes!(enum base::model::overlap::OverlapReason { NoLifecycle, BothEndless, AlwaysSupported, BeginsBefore });
    implements!(OverlapReason: Clone, Copy, Debug, Eq, PartialEq);
}

mod overlaps_api {
    use super::*;
    fn construct(subject: usize, count: usize, peers: Vec<(usize, OverlapReason)>) -> Overlaps { Overlaps { subject, count, peers } }
    implements!(Overlaps: Clone, Debug, Eq, PartialEq);
}

mod field_path_api {
    use super::*;
    const _: FieldPath = FieldPath::ROOT;
    fn is_root(this: &FieldPath) -> bool { FieldPath::is_root(this) }
    fn field(this: FieldPath, name: &str) -> FieldPath { FieldPath::field(this, name) }
    fn index(this: FieldPath, index: usize) -> FieldPath { FieldPath::index(this, index) }
    fn any(this: FieldPath) -> FieldPath { FieldPath::any(this) }
    fn pattern(this: &FieldPath) -> FieldPath { FieldPath::pattern(this) }
    fn join(this: FieldPath, below: &FieldPath) -> FieldPath { FieldPath::join(this, below) }
    fn steps<'this>(this: &'this FieldPath) -> &'this [PathStep] { FieldPath::steps(this) }
    fn of(steps: &[PathStep]) -> FieldPath { FieldPath::of(steps) }
    fn parent(this: &FieldPath) -> Option<FieldPath> { FieldPath::parent(this) }
    fn below<'this>(this: &'this FieldPath, above: &FieldPath) -> Option<&'this [PathStep]> { FieldPath::below(this, above) }
    fn after<'this, const N: usize>(this: &'this FieldPath, names: [&str; N]) -> Option<&'this [PathStep]> { FieldPath::after(this, names) }
    fn last_name<'this>(this: &'this FieldPath) -> &'this str { FieldPath::last_name(this) }
    fn is_element(this: &FieldPath) -> bool { FieldPath::is_element(this) }
    implements!(FieldPath: Clone, Debug, Default, Display, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize);
}

mod path_api {
    use super::*;
    const _: Path<'static> = Path::ROOT;
    const fn new<'p>(name: &'p str) -> Path<'p> { Path::new(name) }
    const fn field<'p>(this: &'p Path<'p>, name: &'p str) -> Path<'p> { Path::field(this, name) }
    const fn index<'p>(this: &'p Path<'p>, index: usize) -> Path<'p> { Path::index(this, index) }
    implements!(Path: Clone, Copy, Debug, Display);
}

mod path_step_api {
    use super::*;
    fn construct_index(field0: usize) -> PathStep { PathStep::Index(field0) }
    fn construct_name(field0: Box<str>) -> PathStep { PathStep::Name(field0) }
    shapes!(enum base::model::path::PathStep { Index, Name });
    fn node(this: &PathStep, tree: &Tree<'_>, from: NodeId) -> Option<NodeId> { PathStep::node(this, tree, from) }
    fn name<'this>(this: &'this PathStep) -> Option<&'this str> { PathStep::name(this) }
    fn position(this: &PathStep) -> Option<usize> { PathStep::position(this) }
    implements!(PathStep: Clone, Debug, Eq, Hash, Ord, PartialEq, PartialOrd);
}

mod certificate_fault_api {
    use super::*;
    fn construct_no_pem_block() -> CertificateFault { CertificateFault::NoPemBlock }
    fn construct_not_certificate(field0: String) -> CertificateFault { CertificateFault::NotCertificate(field0) }
    fn construct_not_x509(field0: String) -> CertificateFault { CertificateFault::NotX509(field0) }
    shapes!(enum base::model::pem::CertificateFault { NoPemBlock, NotCertificate, NotX509 });
    implements!(CertificateFault: Clone, Debug, Display, Eq, Error, PartialEq);
}

mod quantity_api {
    use super::*;
    fn decode(text: &str) -> Result<Quantity, QuantityError> { Quantity::decode(text) }
    fn parse(text: &str) -> Result<Quantity, QuantityError> { Quantity::parse(text) }
    fn sign(this: &Quantity) -> i8 { Quantity::sign(this) }
    fn has_digits(this: &Quantity) -> bool { Quantity::has_digits(this) }
    fn in_memory<'this>(this: &'this Quantity) -> &'this str { Quantity::in_memory(this) }
    fn whole_units(this: &Quantity) -> Option<i128> { Quantity::whole_units(this) }
    implements!(Quantity: Clone, Debug, Display, Eq, Ord, PartialEq, PartialOrd);
}

mod quantity_error_api {
    use super::*;
    fn construct_empty() -> QuantityError { QuantityError::Empty }
    fn construct_unknown_suffix(at: usize, suffix: String) -> QuantityError { QuantityError::UnknownSuffix { at, suffix } }
    fn construct_no_digits() -> QuantityError { QuantityError::NoDigits }
    shapes!(enum base::model::quantity::QuantityError { Empty, UnknownSuffix, NoDigits });
    fn suggestion(this: &QuantityError) -> Option<&'static str> { QuantityError::suggestion(this) }
    implements!(QuantityError: Clone, Debug, Display, Eq, Error, PartialEq);
}

mod field_api {
    use super::*;
    fn construct(name: &'static str, shape: Shape, omit: Omit) -> Field { Field { name, shape, omit } }
    implements!(Field: Debug);
}

mod omit_api {
    use super::*;
    discriminants!(Omit: Never = 0, Unset = 1, Empty = 2);
    shapes!(enum base::model::schema::Omit { Never, Unset, Empty });
    implements!(Omit: Clone, Copy, Debug, Eq, PartialEq);
}

mod shape_api {
    use super::*;
    fn construct_string() -> Shape { Shape::String }
    fn construct_bool() -> Shape { Shape::Bool }
    fn construct_int32() -> Shape { Shape::Int32 }
    fn construct_int64() -> Shape { Shape::Int64 }
    fn construct_float64() -> Shape { Shape::Float64 }
    fn construct_quantity() -> Shape { Shape::Quantity }
    fn construct_time() -> Shape { Shape::Time }
    fn construct_duration() -> Shape { Shape::Duration }
    fn construct_int_or_string() -> Shape { Shape::IntOrString }
    fn construct_raw() -> Shape { Shape::Raw }
    fn construct_list(field0: &'static Shape) -> Shape { Shape::List(field0) }
    fn construct_map(field0: &'static Shape) -> Shape { Shape::Map(field0) }
    fn construct_object(field0: &'static Type) -> Shape { Shape::Object(field0) }
    shapes!(enum base::model::schema::Shape { String, Bool, Int32, Int64, Float64, Quantity, Time, Duration, IntOrString, Raw, List, Map, Object });
    implements!(Shape: Clone, Copy, Debug);
}

mod type_api {
    use super::*;
    fn construct(name: &'static str, fields: &'static [Field]) -> Type { Type { name, fields } }
    fn field(this: &Type, name: &str) -> Option<&'static Field> { Type::field(this, name) }
    fn preview_field(this: &Type, name: &str) -> Option<&'static Field> { Type::preview_field(this, name) }
    fn at(this: &'static Type, path: &[&str]) -> Option<&'static Type> { Type::at(this, path) }
    implements!(Type: Debug);
}

mod actual_value_api {
    use super::*;
    fn construct_bool(field0: bool) -> ActualValue { ActualValue::Bool(field0) }
    fn construct_number() -> ActualValue { ActualValue::Number }
    fn construct_string() -> ActualValue { ActualValue::String }
    fn construct_list() -> ActualValue { ActualValue::List }
    fn construct_map() -> ActualValue { ActualValue::Map }
    shapes!(enum base::model::shape::ActualValue { Bool, Number, String, List, Map });
    implements!(ActualValue: Clone, Copy, Debug, Eq, PartialEq);
}

mod expected_type_api {
    use super::*;
    discriminants!(ExpectedType: String = 0, Bool = 1, Integer = 2, Number = 3, Quantity = 4, Time = 5, Duration = 6, IntOrString = 7, List = 8, Map = 9, Object = 10);
    shapes!(enum base::model::shape::ExpectedType { String, Bool, Integer, Number, Quantity, Time, Duration, IntOrString, List, Map, Object });
    implements!(ExpectedType: Clone, Copy, Debug, Eq, PartialEq);
}

mod shape_kind_api {
    use super::*;
    fn construct_unknown_field(name: String, owner: &'static str, crowd: bool) -> ShapeKind { ShapeKind::UnknownField { name, owner, crowd } }
    fn construct_wrong_type(expected: ExpectedType, found: ActualValue) -> ShapeKind { ShapeKind::WrongType { expected, found } }
    fn construct_out_of_range(range: (i64, i64)) -> ShapeKind { ShapeKind::OutOfRange { range } }
    fn construct_time(field0: TimeError) -> ShapeKind { ShapeKind::Time(field0) }
    fn construct_duration(field0: DurationError) -> ShapeKind { ShapeKind::Duration(field0) }
    fn construct_quantity(field0: QuantityError) -> ShapeKind { ShapeKind::Quantity(field0) }
    shapes!(enum base::model::shape::ShapeKind { UnknownField, WrongType, OutOfRange, Time, Duration, Quantity });
    implements!(ShapeKind: Clone, Debug, PartialEq);
}

mod shape_problem_api {
    use super::*;
    fn construct(kind: ShapeKind, field: FieldPath, node: NodeId, key: Option<NodeId>, span: Span) -> ShapeProblem { ShapeProblem { kind, field, node, key, span } }
    implements!(ShapeProblem: Clone, Debug, PartialEq);
}

mod auto_update_api {
    use super::*;
    fn construct(at: Span, kubernetes_version: Spanned<Option<bool>>, machine_image_version: Spanned<Option<bool>>) -> cpcap::base::model::shoot::AutoUpdate { cpcap::base::model::shoot::AutoUpdate { at, kubernetes_version, machine_image_version } }
    implements!(cpcap::base::model::shoot::AutoUpdate: Clone, Copy, Debug);
}

mod cluster_autoscaler_api {
    use super::*;
    fn construct(utilization_threshold: Spanned<Option<f64>>, gpu_utilization_threshold: Spanned<Option<f64>>, unneeded_time: Spanned<Option<Duration>>, unready_time: Spanned<Option<Duration>>, max_node_provision_time: Spanned<Option<Duration>>) -> ClusterAutoscaler { ClusterAutoscaler { utilization_threshold, gpu_utilization_threshold, unneeded_time, unready_time, max_node_provision_time } }
    implements!(ClusterAutoscaler: Clone, Copy, Debug);
}

mod container_runtime_api {
    use super::*;
    fn construct<'t>(at: Span, runtime_type: Spanned<&'t str>, provider_config: Option<ProviderConfig<'t>>) -> ContainerRuntime<'t> { ContainerRuntime { at, runtime_type, provider_config } }
    implements!(ContainerRuntime: Clone, Copy, Debug);
}

mod kubelet_reservations_api {
    use super::*;
    fn construct(at: Span, reserved_cpu: Spanned<Option<Quantity>>, reserved_memory: Spanned<Option<Quantity>>) -> KubeletReservations { KubeletReservations { at, reserved_cpu, reserved_memory } }
    implements!(KubeletReservations: Clone, Debug);
}

mod machine_controller_manager_api {
    use super::*;
    fn construct(drain_timeout: Spanned<Option<Duration>>, health_timeout: Spanned<Option<Duration>>, creation_timeout: Spanned<Option<Duration>>, max_evict_retries: Spanned<Option<i64>>, in_place_update_timeout: Spanned<Option<Duration>>, disable_health_timeout: Spanned<Option<bool>>, preserve_timeout: Spanned<Option<Duration>>, auto_preserve_failed_machine_max: Spanned<Option<i64>>) -> MachineControllerManager { MachineControllerManager { drain_timeout, health_timeout, creation_timeout, max_evict_retries, in_place_update_timeout, disable_health_timeout, preserve_timeout, auto_preserve_failed_machine_max } }
    implements!(MachineControllerManager: Clone, Copy, Debug);
}

mod profile_reference_api {
    use super::*;
    fn construct<'t>(at: Span, kind: Spanned<&'t str>, name: Spanned<&'t str>) -> ProfileReference<'t> { ProfileReference { at, kind, name } }
    fn for_shoot<'t>(object: Cursor<'t>) -> Option<ProfileReference<'t>> { ProfileReference::for_shoot(object) }
    fn object_kind<'t>(this: &ProfileReference<'t>) -> Option<ObjectKind> { ProfileReference::object_kind(this) }
    fn of_shoot<'t>(object: Cursor<'t>) -> Option<ProfileReference<'t>> { ProfileReference::of_shoot(object) }
    implements!(ProfileReference: Clone, Copy, Debug);
}

mod provider_config_api {
    use super::*;
    fn construct<'t>(at: Span, api_version: Spanned<&'t str>, whole: Cursor<'t>) -> ProviderConfig<'t> { ProviderConfig { at, api_version, whole } }
    implements!(ProviderConfig: Clone, Copy, Debug);
}

mod shoot_api {
    use super::*;
    fn construct<'t>(at: Span, cloud_profile: Option<ProfileReference<'t>>, cloud_profile_name: Spanned<Option<&'t str>>, region: Spanned<&'t str>, kubernetes_version: Spanned<&'t str>, kubelet: Option<Box<KubeletReservations>>, access_restrictions: Spanned<Vec<Spanned<&'t str>>>, control_plane_zones: Spanned<Vec<Spanned<&'t str>>>, networking_config: Option<Box<ProviderConfig<'t>>>, auto_update: Option<cpcap::base::model::shoot::AutoUpdate>, provider: ShootProvider<'t>, workers: Spanned<Vec<Worker<'t>>>) -> Shoot<'t> { Shoot { at, cloud_profile, cloud_profile_name, region, kubernetes_version, kubelet, access_restrictions, control_plane_zones, networking_config, auto_update, provider, workers } }
    fn read<'t>(object: Cursor<'t>) -> Shoot<'t> { Shoot::read(object) }
    fn region_of<'t>(object: Cursor<'t>) -> &'t str { Shoot::region_of(object) }
    fn versions_of<'t>(object: Cursor<'t>) -> Vec<&'t str> { Shoot::versions_of(object) }
    fn profile<'t>(this: &Shoot<'t>) -> Option<ProfileReference<'t>> { Shoot::profile(this) }
    implements!(Shoot: Clone, Debug);
}

mod shoot_provider_api {
    use super::*;
    fn construct<'t>(provider_type: Spanned<&'t str>, infrastructure_config: Option<Box<ProviderConfig<'t>>>, control_plane_config: Option<Box<ProviderConfig<'t>>>, workers_settings: Option<Span>, has_ssh_access: bool) -> ShootProvider<'t> { ShootProvider { provider_type, infrastructure_config, control_plane_config, workers_settings, has_ssh_access } }
    implements!(ShootProvider: Clone, Debug);
}

mod taint_api {
    use super::*;
    fn construct<'t>(at: Span, key: Spanned<&'t str>, value: Spanned<&'t str>, effect: Spanned<&'t str>) -> Taint<'t> { Taint { at, key, value, effect } }
    implements!(Taint: Clone, Copy, Debug);
}

mod update_strategy_api {
    use super::*;
    discriminants!(UpdateStrategy: AutoRolling = 0, AutoInPlace = 1, ManualInPlace = 2);
    shapes!(enum base::model::shoot::UpdateStrategy { AutoRolling, AutoInPlace, ManualInPlace });
    const _: [UpdateStrategy; 3] = UpdateStrategy::ALL;
    const fn as_str(this: UpdateStrategy) -> &'static str { UpdateStrategy::as_str(this) }
    fn parse(word: &str) -> Option<UpdateStrategy> { UpdateStrategy::parse(word) }
    implements!(UpdateStrategy: Clone, Copy, Debug, Eq, PartialEq);
}

mod volume_api {
    use super::*;
    fn construct<'t>(at: Span, name: Spanned<Option<&'t str>>, volume_type: Spanned<Option<&'t str>>, size: Spanned<&'t str>, encrypted: Spanned<Option<bool>>) -> Volume<'t> { Volume { at, name, volume_type, size, encrypted } }
    implements!(Volume: Clone, Debug);
}

mod worker_api {
    use super::*;
    fn construct<'t>(at: Span, name: Spanned<&'t str>, minimum: Spanned<Option<i64>>, maximum: Spanned<Option<i64>>, max_surge: Spanned<Option<IntOrString<'t>>>, max_unavailable: Spanned<Option<IntOrString<'t>>>, update_strategy: Spanned<Option<&'t str>>, machine_type: Spanned<&'t str>, image: Option<WorkerImage<'t>>, image_config: Option<Box<ProviderConfig<'t>>>, architecture: Spanned<Option<&'t str>>, secure_boot: Spanned<Option<bool>>, gpu: Option<Spanned<&'t str>>, volume: Option<Volume<'t>>, data_volumes: Spanned<Vec<Volume<'t>>>, kubelet_data_volume: Spanned<Option<&'t str>>, zones: Spanned<Vec<Spanned<&'t str>>>, kubernetes: Option<Box<WorkerKubernetes<'t>>>, cri: Option<WorkerCri<'t>>, labels: Spanned<StringMapEntries<'t>>, annotations: Spanned<StringMapEntries<'t>>, taints: Spanned<Vec<Taint<'t>>>, sysctls: Spanned<StringMapEntries<'t>>, ca_bundle: Spanned<Option<&'t str>>, priority: Spanned<Option<i64>>, cluster_autoscaler: Option<Box<ClusterAutoscaler>>, machine_controller_manager: Option<Box<MachineControllerManager>>, system_components: Option<Spanned<bool>>, provider_config: Option<Box<ProviderConfig<'t>>>) -> Worker<'t> { Worker { at, name, minimum, maximum, max_surge, max_unavailable, update_strategy, machine_type, image, image_config, architecture, secure_boot, gpu, volume, data_volumes, kubelet_data_volume, zones, kubernetes, cri, labels, annotations, taints, sysctls, ca_bundle, priority, cluster_autoscaler, machine_controller_manager, system_components, provider_config } }
    fn strategy<'t>(this: &Worker<'t>) -> Option<UpdateStrategy> { Worker::strategy(this) }
    fn is_in_place<'t>(this: &Worker<'t>) -> bool { Worker::is_in_place(this) }
    fn kubernetes_version<'t>(this: &Worker<'t>) -> Option<Spanned<&'t str>> { Worker::kubernetes_version(this) }
    fn volume_type<'t>(this: &Worker<'t>) -> Option<Spanned<&'t str>> { Worker::volume_type(this) }
    implements!(Worker: Clone, Debug);
}

mod worker_cri_api {
    use super::*;
    fn construct<'t>(at: Span, name: Spanned<&'t str>, container_runtimes: Spanned<Vec<ContainerRuntime<'t>>>) -> WorkerCri<'t> { WorkerCri { at, name, container_runtimes } }
    implements!(WorkerCri: Clone, Debug);
}

mod worker_image_api {
    use super::*;
    fn construct<'t>(at: Span, name: Spanned<&'t str>, version: Spanned<Option<&'t str>>) -> WorkerImage<'t> { WorkerImage { at, name, version } }
    implements!(WorkerImage: Clone, Copy, Debug);
}

mod worker_kubernetes_api {
    use super::*;
    fn construct<'t>(at: Span, version: Spanned<Option<&'t str>>, kubelet: Option<KubeletReservations>) -> WorkerKubernetes<'t> { WorkerKubernetes { at, version, kubelet } }
    implements!(WorkerKubernetes: Clone, Debug);
}

mod time_api {
    use super::*;
    const _: Time = Time::MIN;
    const _: Time = Time::MAX;
    fn parse(text: &str) -> Result<Time, TimeError> { Time::parse(text) }
    fn parse_now(text: &str) -> Result<Time, TimeError> { Time::parse_now(text) }
    const fn from_unix(seconds: i64) -> Time { Time::from_unix(seconds) }
    const fn day(this: Time) -> i64 { Time::day(this) }
    fn date(this: Time) -> String { Time::date(this) }
    const fn unix(this: Time) -> i64 { Time::unix(this) }
    const fn nanoseconds(this: Time) -> u32 { Time::nanoseconds(this) }
    implements!(Time: Clone, Copy, Debug, Display, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize);
}

mod time_error_api {
    use super::*;
    fn construct(fault: TimeFault, range: std::ops::Range<usize>, suggestion: Option<String>) -> TimeError { TimeError { fault, range, suggestion } }
    implements!(TimeError: Clone, Debug, Display, Eq, Error, PartialEq);
}

mod time_fault_api {
    use super::*;
    fn construct_empty() -> TimeFault { TimeFault::Empty }
    fn construct_surrounding_space() -> TimeFault { TimeFault::SurroundingSpace }
    fn construct_year(found: String) -> TimeFault { TimeFault::Year { found } }
    fn construct_digits(unit: TimeUnit, found: String) -> TimeFault { TimeFault::Digits { unit, found } }
    fn construct_out_of_range(unit: TimeUnit, value: u32) -> TimeFault { TimeFault::OutOfRange { unit, value } }
    fn construct_no_such_day(year: i64, month: u32, day: u32) -> TimeFault { TimeFault::NoSuchDay { year, month, day } }
    fn construct_separator(expected: char, found: Option<char>) -> TimeFault { TimeFault::Separator { expected, found } }
    fn construct_date_only() -> TimeFault { TimeFault::DateOnly }
    fn construct_lower_case_t() -> TimeFault { TimeFault::LowerCaseT }
    fn construct_space_instead_of_t() -> TimeFault { TimeFault::SpaceInsteadOfT }
    fn construct_no_t(found: char) -> TimeFault { TimeFault::NoT { found } }
    fn construct_no_seconds() -> TimeFault { TimeFault::NoSeconds }
    fn construct_no_zone() -> TimeFault { TimeFault::NoZone }
    fn construct_lower_case_z() -> TimeFault { TimeFault::LowerCaseZ }
    fn construct_offset_without_colon() -> TimeFault { TimeFault::OffsetWithoutColon }
    fn construct_bad_zone(found: String) -> TimeFault { TimeFault::BadZone { found } }
    fn construct_trailing(found: String) -> TimeFault { TimeFault::Trailing { found } }
    shapes!(enum base::model::time::TimeFault { Empty, SurroundingSpace, Year, Digits, OutOfRange, NoSuchDay, Separator, DateOnly, LowerCaseT, SpaceInsteadOfT, NoT, NoSeconds, NoZone, LowerCaseZ, OffsetWithoutColon, BadZone, Trailing });
    implements!(TimeFault: Clone, Debug, Display, Eq, PartialEq);
}

mod time_unit_api {
    use super::*;
    discriminants!(TimeUnit: Month = 0, Day = 1, Hour = 2, Minute = 3, Second = 4, OffsetHour = 5, OffsetMinute = 6);
    shapes!(enum base::model::time::TimeUnit { Month, Day, Hour, Minute, Second, OffsetHour, OffsetMinute });
    implements!(TimeUnit: Clone, Copy, Debug, Display, Eq, PartialEq);
}

mod version_api {
    use super::*;
    fn construct<'a>(major: u64, minor: u64, patch: u64, pre: &'a str, build: &'a str) -> Version<'a> { Version { major, minor, patch, pre, build } }
    fn parse<'a>(text: &'a str) -> Option<Version<'a>> { Version::parse(text) }
    fn is_pre_release<'a>(this: &Version<'a>) -> bool { Version::is_pre_release(this) }
    fn cmp_precedence<'a>(this: &Version<'a>, other: &Version<'_>) -> std::cmp::Ordering { Version::cmp_precedence(this, other) }
    implements!(Version: Clone, Copy, Debug, Display, Eq, Hash, Ord, PartialEq, PartialOrd);
}

mod behavior_api {
    use super::*;
    discriminants!(Behavior: InPlaceGate = 0, CapabilitiesGate = 1, MutableOverrideExpiration = 2, LowerableNamespacedLimit = 3, PoolMaximumAboveLimit = 4, ExactShortImageVersion = 5, NoInPlaceImageDowngrade = 6, Kubernetes135Restrictions = 7, LifecycleGate = 8, PairwiseSupportedConflicts = 9, ExpiredClassification = 10, UsableAtExpirationDate = 11, LimitBelowPoolMaximum = 12, RaiseLimitsWithoutVerb = 13, DnsSecretNameRestriction = 14, NginxIngressGate = 15, MachineTypeOverride = 16, CapabilitiesByDefault = 17, RemovableArchitectureCapability = 18, ReservedCapabilityPrefix = 19, ImageConfigUpdate = 20, OverlappingLifecycles = 21, InferredArchitecture = 22);
    const fn since(this: Behavior) -> GardenerRelease { Behavior::since(this) }
    implements!(Behavior: Clone, Copy, Debug, Eq, PartialEq);
}

mod gardener_release_api {
    use super::*;
    const _: GardenerRelease = GardenerRelease::OLDEST;
    const _: GardenerRelease = GardenerRelease::NEWEST;
    const fn new(minor: u64, patch: u64) -> GardenerRelease { GardenerRelease::new(minor, patch) }
    const fn minor(this: GardenerRelease) -> u64 { GardenerRelease::minor(this) }
    fn has(this: GardenerRelease, behavior: Behavior) -> bool { GardenerRelease::has(this, behavior) }
    fn is_newer_than_known(this: GardenerRelease) -> bool { GardenerRelease::is_newer_than_known(this) }
    fn kubernetes_minors(this: GardenerRelease) -> Option<std::ops::RangeInclusive<u64>> { GardenerRelease::kubernetes_minors(this) }
    implements!(GardenerRelease: Clone, Copy, Debug, Default, Display, Eq, Ord, PartialEq, PartialOrd);
}

mod parse_release_error_api {
    use super::*;
    implements!(ParseReleaseError: Clone, Debug, Display, Eq, Error, PartialEq);
}

mod release_change_api {
    use super::*;
    fn read_release<'this>(this: &'this ReleaseChange) -> &'this GardenerRelease { &this.release }
    fn read_backports<'this>(this: &'this ReleaseChange) -> &'this &'static [GardenerRelease] { &this.backports }
    fn read_effect<'this>(this: &'this ReleaseChange) -> &'this ReleaseEffect { &this.effect }
    implements!(ReleaseChange: Debug);
}

mod release_effect_api {
    use super::*;
    fn construct_introduces(field0: Behavior, field1: &'static str) -> ReleaseEffect { ReleaseEffect::Introduces(field0, field1) }
    fn construct_adds_field(field0: &'static [&'static str], field1: &'static str) -> ReleaseEffect { ReleaseEffect::AddsField(field0, field1) }
    fn construct_removes_field(field0: &'static [&'static str], field1: &'static str, field2: Option<u64>) -> ReleaseEffect { ReleaseEffect::RemovesField(field0, field1, field2) }
    fn construct_supports_kubernetes(field0: u64, field1: u64) -> ReleaseEffect { ReleaseEffect::SupportsKubernetes(field0, field1) }
    fn construct_not_simulated(field0: &'static str) -> ReleaseEffect { ReleaseEffect::NotSimulated(field0) }
    implements!(ReleaseEffect: Debug);
}

mod file_id_api {
    use super::*;
    fn read_0<'this>(this: &'this FileId) -> &'this u32 { &this.0 }
    implements!(FileId: Clone, Copy, Debug, Default, Eq, Hash, Ord, PartialEq, PartialOrd);
}

mod line_column_api {
    use super::*;
    fn construct(line: u32, column: u32) -> LineColumn { LineColumn { line, column } }
    implements!(LineColumn: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd);
}

mod place_api {
    use super::*;
    fn construct(file: FileId, span: Span) -> Place { Place { file, span } }
    implements!(Place: Clone, Copy, Debug, Default, Eq, Hash, Ord, PartialEq, PartialOrd);
}

mod source_api {
    use super::*;
    fn place_of(this: &Source, byte: u32) -> String { Source::place_of(this, byte) }
    fn new(name: impl Into<String>, text: impl Into<String>) -> Source { Source::new(name, text) }
    fn at(this: Source, path: impl Into<String>) -> Source { Source::at(this, path) }
    fn below(this: Source, root: Option<String>) -> Source { Source::below(this, root) }
    fn found(this: Source, searched: bool) -> Source { Source::found(this, searched) }
    fn escaped(this: Source, is_escaped: bool) -> Source { Source::escaped(this, is_escaped) }
    fn patch_of(this: Source, by: Option<String>) -> Source { Source::patch_of(this, by) }
    fn rendered(this: Source, inputs: std::sync::Arc<[FileId]>) -> Source { Source::rendered(this, inputs) }
    fn rendered_from<'this>(this: &'this Source) -> Option<&'this [FileId]> { Source::rendered_from(this) }
    fn with_text(this: &Source, text: impl Into<String>) -> Source { Source::with_text(this, text) }
    fn was_searched(this: &Source) -> bool { Source::was_searched(this) }
    fn is_escaped(this: &Source) -> bool { Source::is_escaped(this) }
    fn is_patch_of<'this>(this: &'this Source) -> Option<&'this str> { Source::is_patch_of(this) }
    fn name<'this>(this: &'this Source) -> &'this str { Source::name(this) }
    fn path<'this>(this: &'this Source) -> &'this str { Source::path(this) }
    fn place<'this>(this: &'this Source) -> &'this str { Source::place(this) }
    fn is_searched_with(this: &Source, other: &Source) -> bool { Source::is_searched_with(this, other) }
    fn nearness(this: &Source, other: &Source) -> (usize, usize, std::cmp::Reverse<usize>) { Source::nearness(this, other) }
    fn is_beside(this: &Source, other: &Source) -> bool { Source::is_beside(this, other) }
    fn text<'this>(this: &'this Source) -> &'this str { Source::text(this) }
    fn slice<'this>(this: &'this Source, span: Span) -> &'this str { Source::slice(this, span) }
    fn line_starts<'this>(this: &'this Source) -> &'this [u32] { Source::line_starts(this) }
    fn line_index(this: &Source, offset: u32) -> usize { Source::line_index(this, offset) }
    fn line_span(this: &Source, line: usize) -> Span { Source::line_span(this, line) }
    fn position(this: &Source, offset: u32) -> LineColumn { Source::position(this, offset) }
    implements!(Source: Clone, Debug, Default);
}

mod sources_api {
    use super::*;
    fn for_deployment(deployment: Deployment) -> Sources { Sources::for_deployment(deployment) }
    fn deployment<'this>(this: &'this Sources) -> &'this Deployment { Sources::deployment(this) }
    fn deployment_mut<'this>(this: &'this mut Sources) -> &'this mut Deployment { Sources::deployment_mut(this) }
    fn set_release(this: &mut Sources, release: GardenerRelease) { Sources::set_release(this, release) }
    fn add(this: &mut Sources, source: Source) -> FileId { Sources::add(this, source) }
    fn get<'this>(this: &'this Sources, id: FileId) -> &'this Source { Sources::get(this, id) }
    fn place_of(this: &Sources, place: Place) -> String { Sources::place_of(this, place) }
    fn replace(this: &mut Sources, id: FileId, text: impl Into<String>) { Sources::replace(this, id, text) }
    fn reuse(this: &mut Sources, id: FileId, source: Source) { Sources::reuse(this, id, source) }
    fn iter<'this>(this: &'this Sources) -> impl Iterator<Item = (FileId, &'this Source)> { Sources::iter(this) }
    fn len(this: &Sources) -> usize { Sources::len(this) }
    fn is_empty(this: &Sources) -> bool { Sources::is_empty(this) }
    implements!(Sources: Clone, Debug, Default);
}

mod span_api {
    use super::*;
    fn construct(start: u32, end: u32) -> Span { Span { start, end } }
    fn new(start: usize, end: usize) -> Span { Span::new(start, end) }
    const fn elsewhere(this: Span) -> Span { Span::elsewhere(this) }
    const fn is_elsewhere(this: Span) -> bool { Span::is_elsewhere(this) }
    const fn unmarked(this: Span) -> Span { Span::unmarked(this) }
    fn at(offset: usize) -> Span { Span::at(offset) }
    fn range(this: Span) -> std::ops::Range<usize> { Span::range(this) }
    fn len(this: Span) -> usize { Span::len(this) }
    fn is_empty(this: Span) -> bool { Span::is_empty(this) }
    fn to(this: Span, other: Span) -> Span { Span::to(this, other) }
    implements!(Span: Clone, Copy, Debug, Default, Eq, Hash, Ord, PartialEq, PartialOrd);
}

mod fix_job_api {
    use super::*;
    fn construct<'a>(judged: &'a [InputFile], context: &'a [InputFile], old: &'a [InputFile], files: &'a std::collections::BTreeSet<FileId>, settings: &'a Settings, with_unsafe: bool) -> FixJob<'a> { FixJob { judged, context, old, files, settings, with_unsafe } }
    implements!(FixJob: Clone, Copy, Debug);
}

mod fix_result_api {
    use super::*;
    fn construct(sources: Sources, outcome: LintOutcome, fixed: std::collections::BTreeMap<FileId, Vec<Finding>>) -> FixResult { FixResult { sources, outcome, fixed } }
    fn count(this: &FixResult) -> usize { FixResult::count(this) }
    fn take_back(this: &mut FixResult, files: &std::collections::BTreeSet<FileId>, before: &Sources, job: FixJob<'_>) { FixResult::take_back(this, files, before, job) }
    implements!(FixResult: Debug);
}

mod patch_api {
    use super::*;
    fn new<'e>(edits: impl IntoIterator<Item = &'e Edit>) -> Option<Patch<'e>> { Patch::new(edits) }
    fn apply<'e>(this: &Patch<'e>, text: &str) -> Option<String> { Patch::apply(this, text) }
    fn moved<'e>(this: &Patch<'e>, offset: u32) -> u32 { Patch::moved(this, offset) }
    fn moved_span<'e>(this: &Patch<'e>, span: Span) -> Span { Patch::moved_span(this, span) }
    fn inside<'this, 'e>(this: &'this Patch<'e>, span: Span) -> impl Iterator<Item = &'e Edit> + 'this { Patch::inside(this, span) }
    fn near<'this, 'e>(this: &'this Patch<'e>, span: Span) -> impl Iterator<Item = &'e Edit> + 'this { Patch::near(this, span) }
    fn edits<'this, 'e>(this: &'this Patch<'e>) -> impl Iterator<Item = &'e Edit> + 'this { Patch::edits(this) }
    fn written_for<'e>(this: &Patch<'e>, edit: Span) -> (u32, u32) { Patch::written_for(this, edit) }
    fn written<'e>(this: &Patch<'e>) -> Vec<Span> { Patch::written(this) }
    implements!(Patch: Clone, Debug, Default);
}

mod decoding_check_api {
    use super::*;
    fn construct<'r, 'a>(files: &'r [&'a ParsedFile<'a>], landscapes: &'r [&'a Landscape<'a>], parents: &'r ParentIndex<'a>, settings: &'r Settings) -> DecodingCheck<'r, 'a> { DecodingCheck { files, landscapes, parents, settings } }
    fn faults<'x0, 'a>(this: &DecodingCheck<'x0, 'a>, sources: &Sources, only: impl Fn(FileId) -> bool) -> Vec<Finding> { DecodingCheck::faults(this, sources, only) }
    implements!(DecodingCheck: Clone, Copy, Debug);
}

mod filtered_counts_api {
    use super::*;
    fn construct(silenced: usize, not_shown: usize) -> FilteredCounts { FilteredCounts { silenced, not_shown } }
    implements!(FilteredCounts: Clone, Copy, Debug, Default, Eq, PartialEq);
}

mod fix_counts_api {
    use super::*;
    fn construct(fixed: usize, files: usize, more: usize) -> FixCounts { FixCounts { fixed, files, more } }
    implements!(FixCounts: Clone, Copy, Debug, Default, Eq, PartialEq, Serialize);
}

mod fixable_api {
    use super::*;
    fn construct(safe: usize, doubtful: usize) -> Fixable { Fixable { safe, doubtful } }
    implements!(Fixable: Clone, Copy, Debug, Default, Eq, PartialEq, Serialize);
}

mod lint_outcome_api {
    use super::*;
    fn construct(findings: Vec<Finding>, summary: Summary, files: Vec<FileId>, crowded: std::collections::BTreeSet<FileId>, skipped: Vec<SkippedDocument>, readers: ParserCounts, ambiguous: Vec<AmbiguousPairing>, unread_users: Vec<UnreadableUser>, answers: LintVerdicts) -> LintOutcome { LintOutcome { findings, summary, files, crowded, skipped, readers, ambiguous, unread_users, answers } }
    implements!(LintOutcome: Clone, Debug, Default);
}

mod lint_verdict_api {
    use super::*;
    fn construct(file: FileId, document: usize, path: FieldPath, refused: bool, doubtful: bool, hidden: FilteredCounts, findings: Vec<usize>) -> LintVerdict { LintVerdict { file, document, path, refused, doubtful, hidden, findings } }
    implements!(LintVerdict: Clone, Debug);
}

mod lint_verdicts_api {
    use super::*;
    fn construct(of_objects: Vec<LintVerdict>, hidden: FilteredCounts) -> LintVerdicts { LintVerdicts { of_objects, hidden } }
    fn of<'this>(this: &'this LintVerdicts, item: &DecodedObject<'_>) -> Option<&'this LintVerdict> { LintVerdicts::of(this, item) }
    implements!(LintVerdicts: Clone, Debug, Default);
}

mod not_shown_api {
    use super::*;
    fn construct(warnings: usize, notes: usize) -> NotShown { NotShown { warnings, notes } }
    implements!(NotShown: Clone, Copy, Debug, Default, Eq, PartialEq, Serialize);
}

mod parser_counts_api {
    use super::*;
    fn construct(quick: usize, parser: usize) -> ParserCounts { ParserCounts { quick, parser } }
    implements!(ParserCounts: Clone, Copy, Debug, Default, Eq, PartialEq);
}

mod skipped_document_api {
    use super::*;
    fn construct(file: FileId, document: usize, api_version: Option<String>, kind: Option<String>) -> SkippedDocument { SkippedDocument { file, document, api_version, kind } }
    implements!(SkippedDocument: Clone, Debug, Eq, Ord, PartialEq, PartialOrd);
}

mod summary_api {
    use super::*;
    fn construct(files: usize, documents: usize, skipped: usize, errors: usize, warnings: usize, notes: usize, ignored: usize, not_shown: NotShown, fixable: Fixable, fixes: Option<FixCounts>) -> Summary { Summary { files, documents, skipped, errors, warnings, notes, ignored, not_shown, fixable, fixes } }
    implements!(Summary: Clone, Copy, Debug, Default, Eq, PartialEq, Serialize);
}

mod unreadable_user_api {
    use super::*;
    fn construct(place: Place, what: String, profile: String) -> UnreadableUser { UnreadableUser { place, what, profile } }
    implements!(UnreadableUser: Clone, Debug, Eq, PartialEq);
}

mod child_admission_step_api {
    use super::*;
    discriminants!(ChildAdmissionStep: Parent = 0, Kubernetes = 1, Overrides = 2, Merged = 3);
    shapes!(enum check::lint::namespaced::ChildAdmissionStep { Parent, Kubernetes, Overrides, Merged });
    implements!(ChildAdmissionStep: Clone, Copy, Debug, Eq, PartialEq);
}

mod child_findings_api {
    use super::*;
    fn construct(own: Vec<Finding>, admission: Vec<Finding>, afterwards: Vec<Finding>, stage: Option<ChildAdmissionStep>) -> ChildFindings { ChildFindings { own, admission, afterwards, stage } }
    fn deduplicated(this: ChildFindings, objects: [Option<&DecodedObject<'_>>; 2]) -> Vec<Finding> { ChildFindings::deduplicated(this, objects) }
    fn said_once(this: ChildFindings, texts: [Option<&DecodedObject<'_>>; 2]) -> Vec<Finding> { ChildFindings::said_once(this, texts) }
    implements!(ChildFindings: Debug, Default);
}

mod absence_api {
    use super::*;
    fn construct_unlisted<'t>() -> Absence<'t> { Absence::Unlisted }
    fn construct_other_case<'t>(field0: &'t str) -> Absence<'t> { Absence::OtherCase(field0) }
    fn construct_filtered<'t>(field0: ImageFilter<'t>) -> Absence<'t> { Absence::Filtered(field0) }
    shapes!(enum gardener::maintenance::Absence { Unlisted, OtherCase, Filtered });
    implements!(Absence: Clone, Debug, Eq, PartialEq, Serialize);
}

mod affected_pool_filter_api {
    use super::*;
    fn construct<'t>(machines: Vec<usize>, kubernetes: Vec<&'t str>, in_place: bool) -> AffectedPoolFilter<'t> { AffectedPoolFilter { machines, kubernetes, in_place } }
    implements!(AffectedPoolFilter: Clone, Debug, Default, Eq, PartialEq);
}

mod auto_update_api_2 {
    use super::*;
    fn construct(kubernetes: bool, images: bool) -> cpcap::gardener::maintenance::AutoUpdate { cpcap::gardener::maintenance::AutoUpdate { kubernetes, images } }
    implements!(cpcap::gardener::maintenance::AutoUpdate: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd);
}

mod candidate_exclusion_api {
    use super::*;
    fn construct_by<'t>(field0: ImageFilter<'t>) -> CandidateExclusion<'t> { CandidateExclusion::By(field0) }
    fn construct_aside<'t>(field0: CandidateSkipReason) -> CandidateExclusion<'t> { CandidateExclusion::Aside(field0) }
    shapes!(enum gardener::maintenance::CandidateExclusion { By, Aside });
    implements!(CandidateExclusion: Clone, Debug, Eq, Ord, PartialEq, PartialOrd);
}

mod candidate_skip_reason_api {
    use super::*;
    fn construct_current() -> CandidateSkipReason { CandidateSkipReason::Current }
    fn construct_lower() -> CandidateSkipReason { CandidateSkipReason::Lower }
    fn construct_preview() -> CandidateSkipReason { CandidateSkipReason::Preview }
    fn construct_expired() -> CandidateSkipReason { CandidateSkipReason::Expired }
    fn construct_beyond(field0: UpdateScope) -> CandidateSkipReason { CandidateSkipReason::Beyond(field0) }
    shapes!(enum gardener::maintenance::CandidateSkipReason { Current, Lower, Preview, Expired, Beyond });
    implements!(CandidateSkipReason: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd, Serialize);
}

mod cluster_api {
    use super::*;
    fn construct<'t>(kubernetes: &'t str, auto_update: cpcap::gardener::maintenance::AutoUpdate, pools: Vec<MaintainedPool<'t>>) -> Cluster<'t> { Cluster { kubernetes, auto_update, pools } }
    fn new<'t>(shoot: &Shoot<'t>) -> Cluster<'t> { Cluster::new(shoot) }
    fn after<'t>(this: &Cluster<'t>, plan: &MaintenancePlan<'t>) -> Cluster<'t> { Cluster::after(this, plan) }
    implements!(Cluster: Clone, Debug, Eq, Ord, PartialEq, PartialOrd);
}

mod dead_end_version_api {
    use super::*;
    fn construct<'t>(on: StuckOn<'t>, date: Option<Time>, fault: UpdateFailure) -> DeadEndVersion<'t> { DeadEndVersion { on, date, fault } }
    implements!(DeadEndVersion: Clone, Debug, Eq, PartialEq);
}

mod deprecated_target_api {
    use super::*;
    fn construct<'t>(image: Option<usize>, to: usize, from: Vec<usize>, only: AffectedPoolFilter<'t>) -> DeprecatedTarget<'t> { DeprecatedTarget { image, to, from, only } }
    implements!(DeprecatedTarget: Clone, Debug, Eq, PartialEq);
}

mod forced_update_scope_api {
    use super::*;
    discriminants!(ForcedUpdateScope: Minor = 0, Major = 1);
    shapes!(enum gardener::maintenance::ForcedUpdateScope { Minor, Major });
    implements!(ForcedUpdateScope: Clone, Copy, Debug, Eq, PartialEq);
}

mod image_filter_api {
    use super::*;
    fn construct_architecture<'t>(field0: Vec<&'t str>) -> ImageFilter<'t> { ImageFilter::Architecture(field0) }
    fn construct_capabilities<'t>() -> ImageFilter<'t> { ImageFilter::Capabilities }
    fn construct_cri<'t>() -> ImageFilter<'t> { ImageFilter::Cri }
    fn construct_container_runtimes<'t>(field0: Vec<&'t str>) -> ImageFilter<'t> { ImageFilter::ContainerRuntimes(field0) }
    fn construct_kubelet<'t>(field0: &'t str) -> ImageFilter<'t> { ImageFilter::Kubelet(field0) }
    fn construct_in_place<'t>(field0: InPlaceFault<'t>) -> ImageFilter<'t> { ImageFilter::InPlace(field0) }
    shapes!(enum gardener::maintenance::ImageFilter { Architecture, Capabilities, Cri, ContainerRuntimes, Kubelet, InPlace });
    implements!(ImageFilter: Clone, Debug, Eq, Ord, PartialEq, PartialOrd, Serialize);
}

mod image_step_api {
    use super::*;
    fn construct<'t>(image: Option<usize>, strategy: Strategy, current: Option<usize>, outcome: Outcome<'t>) -> ImageStep<'t> { ImageStep { image, strategy, current, outcome } }
    implements!(ImageStep: Clone, Debug, Eq, PartialEq);
}

mod images_fault_api {
    use super::*;
    fn construct_unknown_machine_type(field0: usize) -> ImagesFault { ImagesFault::UnknownMachineType(field0) }
    fn construct_unknown_image(field0: usize) -> ImagesFault { ImagesFault::UnknownImage(field0) }
    shapes!(enum gardener::maintenance::ImagesFault { UnknownMachineType, UnknownImage });
    implements!(ImagesFault: Clone, Copy, Debug, Eq, PartialEq, Serialize);
}

mod in_place_fault_api {
    use super::*;
    fn construct_unsupported<'t>() -> InPlaceFault<'t> { InPlaceFault::Unsupported }
    fn construct_no_minimum<'t>() -> InPlaceFault<'t> { InPlaceFault::NoMinimum }
    fn construct_below_minimum<'t>(field0: &'t str) -> InPlaceFault<'t> { InPlaceFault::BelowMinimum(field0) }
    shapes!(enum gardener::maintenance::InPlaceFault { Unsupported, NoMinimum, BelowMinimum });
    implements!(InPlaceFault: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd);
}

mod kubernetes_step_api {
    use super::*;
    fn construct<'t>(current: Option<usize>, outcome: Outcome<'t>) -> KubernetesStep<'t> { KubernetesStep { current, outcome } }
    implements!(KubernetesStep: Clone, Debug, Eq, PartialEq);
}

mod maintained_pool_api {
    use super::*;
    fn construct<'t>(name: &'t str, machine_type: &'t str, architecture: &'t str, image: Option<PoolImage<'t>>, cri: &'t str, container_runtimes: Vec<&'t str>, in_place: bool, kubernetes: Option<&'t str>, demand: WorkerRequirements) -> MaintainedPool<'t> { MaintainedPool { name, machine_type, architecture, image, cri, container_runtimes, in_place, kubernetes, demand } }
    implements!(MaintainedPool: Clone, Debug, Eq, Ord, PartialEq, PartialOrd);
}

mod maintenance_api {
    use super::*;
    fn transitions<'x0, 'x1, 't>(this: &Maintenance<'x0, 'x1, 't>, from: Time, until: Time) -> Vec<Transition<'t>> { Maintenance::transitions(this, from, until) }
    fn dead_ends<'x0, 'x1, 't>(this: &Maintenance<'x0, 'x1, 't>, now: Time, until: Time) -> Vec<DeadEndVersion<'t>> { Maintenance::dead_ends(this, now, until) }
    fn withdrawn<'x0, 'x1, 't>(this: &Maintenance<'x0, 'x1, 't>, now: Time) -> Vec<DeprecatedTarget<'t>> { Maintenance::withdrawn(this, now) }
    fn explain<'m, 'a, 't>(this: &Maintenance<'m, 'a, 't>, pool: &MaintainedPool<'t>, cluster: &Cluster<'t>, step: &ImageStep<'t>, now: Time) -> Vec<(usize, Option<CandidateExclusion<'t>>)> { Maintenance::explain(this, pool, cluster, step, now) }
    fn dates<'x0, 'x1, 't>(this: &Maintenance<'x0, 'x1, 't>, cluster: &Cluster<'_>, from: Time, until: Time) -> std::collections::BTreeSet<Time> { Maintenance::dates(this, cluster, from, until) }
    fn timeline<'x0, 'x1, 't>(this: &Maintenance<'x0, 'x1, 't>, cluster: &Cluster<'t>, from: Time, until: Time) -> Vec<SimulatedWindow<'t>> { Maintenance::timeline(this, cluster, from, until) }
    fn settle<'x0, 'x1, 't>(this: &Maintenance<'x0, 'x1, 't>, cluster: &Cluster<'t>, at: Time) -> Vec<SimulatedWindow<'t>> { Maintenance::settle(this, cluster, at) }
    fn settle_over<'x0, 'x1, 't>(this: &Maintenance<'x0, 'x1, 't>, cluster: &Cluster<'t>, from: Time, until: Time) -> Vec<SimulatedWindow<'t>> { Maintenance::settle_over(this, cluster, from, until) }
    fn next_event<'x0, 'x1, 't>(this: &Maintenance<'x0, 'x1, 't>, cluster: &Cluster<'t>, after: Time) -> Option<Time> { Maintenance::next_event(this, cluster, after) }
    fn ways_of_kubernetes<'x0, 'x1, 't>(this: &Maintenance<'x0, 'x1, 't>, now: Time, until: Time) -> Vec<Option<UpgradePath<'t>>> { Maintenance::ways_of_kubernetes(this, now, until) }
    fn ways_of_image<'x0, 'x1, 't>(this: &Maintenance<'x0, 'x1, 't>, image: usize, now: Time, until: Time) -> Vec<Vec<UpgradePath<'t>>> { Maintenance::ways_of_image(this, image, now, until) }
    fn new<'m, 'a, 't>(matcher: &'m Matcher<'a, 't>) -> Maintenance<'m, 'a, 't> { Maintenance::new(matcher) }
    fn matcher<'m, 'a, 't>(this: &Maintenance<'m, 'a, 't>) -> &'m Matcher<'a, 't> { Maintenance::matcher(this) }
    fn machine<'m, 'a, 't>(this: &Maintenance<'m, 'a, 't>, name: &str) -> Option<&'m IndexedMachineType<'a, 't>> { Maintenance::machine(this, name) }
    fn images<'m, 'a, 't>(this: &Maintenance<'m, 'a, 't>, cluster: &Cluster<'t>, now: Time) -> Result<Vec<ImageStep<'t>>, ImagesFault> { Maintenance::images(this, cluster, now) }
    fn plan<'m, 'a, 't>(this: &Maintenance<'m, 'a, 't>, cluster: &Cluster<'t>, now: Time) -> MaintenancePlan<'t> { Maintenance::plan(this, cluster, now) }
    fn stuck<'x0, 'x1, 't>(this: &Maintenance<'x0, 'x1, 't>, now: Time, until: Time) -> Vec<DeadEndVersion<'t>> { Maintenance::stuck(this, now, until) }
    fn next_news<'x0, 'x1, 't>(this: &Maintenance<'x0, 'x1, 't>, cluster: &Cluster<'t>, after: Time) -> Option<Time> { Maintenance::next_news(this, cluster, after) }
    implements!(Maintenance: Debug);
}

mod maintenance_plan_api {
    use super::*;
    fn construct<'t>(images: Result<Vec<ImageStep<'t>>, ImagesFault>, kubernetes: KubernetesStep<'t>, workers_kubernetes: Vec<KubernetesStep<'t>>) -> MaintenancePlan<'t> { MaintenancePlan { images, kubernetes, workers_kubernetes } }
    fn outcomes<'this, 't>(this: &'this MaintenancePlan<'t>) -> impl Iterator<Item = &'this Outcome<'t>> { MaintenancePlan::outcomes(this) }
    fn moves<'t>(this: &MaintenancePlan<'t>) -> bool { MaintenancePlan::moves(this) }
    fn fails<'t>(this: &MaintenancePlan<'t>) -> bool { MaintenancePlan::fails(this) }
    fn is_equivalent<'t>(this: &MaintenancePlan<'t>, other: &MaintenancePlan<'t>) -> bool { MaintenancePlan::is_equivalent(this, other) }
    fn says_the_same<'t>(this: &MaintenancePlan<'t>, other: &MaintenancePlan<'t>) -> bool { MaintenancePlan::says_the_same(this, other) }
    implements!(MaintenancePlan: Clone, Debug, Eq, PartialEq);
}

mod no_update_reason_api {
    use super::*;
    discriminants!(NoUpdateReason: NotAsked = 0, UpToDate = 1, Nothing = 2);
    shapes!(enum gardener::maintenance::NoUpdateReason { NotAsked, UpToDate, Nothing });
    implements!(NoUpdateReason: Clone, Copy, Debug, Eq, PartialEq, Serialize);
}

mod outcome_api {
    use super::*;
    fn construct_stays<'t>(field0: NoUpdateReason) -> Outcome<'t> { Outcome::Stays(field0) }
    fn construct_moves<'t>(field0: VersionUpdate<'t>) -> Outcome<'t> { Outcome::Moves(field0) }
    fn construct_fails<'t>(cause: UpdateCause<'t>, fault: UpdateFailure) -> Outcome<'t> { Outcome::Fails { cause, fault } }
    shapes!(enum gardener::maintenance::Outcome { Stays, Moves, Fails });
    fn moves<'this, 't>(this: &'this Outcome<'t>) -> Option<&'this VersionUpdate<'t>> { Outcome::moves(this) }
    fn cause<'this, 't>(this: &'this Outcome<'t>) -> Option<&'this UpdateCause<'t>> { Outcome::cause(this) }
    fn fails<'t>(this: &Outcome<'t>) -> bool { Outcome::fails(this) }
    implements!(Outcome: Clone, Debug, Eq, PartialEq);
}

mod plan_cache_api {
    use super::*;
    fn new<'t>(maintenance: Maintenance<'t, 't, 't>, now: Time) -> PlanCache<'t> { PlanCache::new(maintenance, now) }
    fn maintenance<'this, 't>(this: &'this PlanCache<'t>) -> &'this Maintenance<'t, 't, 't> { PlanCache::maintenance(this) }
    fn of<'t>(this: &PlanCache<'t>, cluster: &Cluster<'t>) -> std::sync::Arc<MaintenancePlan<'t>> { PlanCache::of(this, cluster) }
    implements!(PlanCache: Debug);
}

mod pool_image_api {
    use super::*;
    fn construct<'t>(name: &'t str, version: &'t str) -> PoolImage<'t> { PoolImage { name, version } }
    implements!(PoolImage: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd);
}

mod simulated_window_api {
    use super::*;
    fn construct<'t>(date: Option<Time>, at: Time, cluster: Cluster<'t>, plan: MaintenancePlan<'t>) -> SimulatedWindow<'t> { SimulatedWindow { date, at, cluster, plan } }
    implements!(SimulatedWindow: Clone, Debug, Eq, PartialEq);
}

mod strategy_api {
    use super::*;
    discriminants!(Strategy: Patch = 0, Minor = 1, Major = 2);
    shapes!(enum gardener::maintenance::Strategy { Patch, Minor, Major });
    fn of(word: Option<&str>) -> Strategy { Strategy::of(word) }
    fn reach(this: Strategy) -> UpdateScope { Strategy::reach(this) }
    fn as_str(this: Strategy) -> &'static str { Strategy::as_str(this) }
    implements!(Strategy: Clone, Copy, Debug, Eq, PartialEq);
}

mod stuck_on_api {
    use super::*;
    fn construct_kubernetes<'t>(field0: usize) -> StuckOn<'t> { StuckOn::Kubernetes(field0) }
    fn construct_image<'t>(version: usize, machines: Vec<usize>, kubernetes: Vec<&'t str>, in_place: bool) -> StuckOn<'t> { StuckOn::Image { version, machines, kubernetes, in_place } }
    shapes!(enum gardener::maintenance::StuckOn { Kubernetes, Image });
    implements!(StuckOn: Clone, Debug, Eq, PartialEq);
}

mod transition_api {
    use super::*;
    fn construct<'t>(date: Time, image: Option<&'t str>, version: &'t str, from: CurrentClassification<'t>, to: CurrentClassification<'t>) -> Transition<'t> { Transition { date, image, version, from, to } }
    implements!(Transition: Clone, Copy, Debug, Eq, PartialEq, Serialize);
}

mod update_cause_api {
    use super::*;
    fn construct_missing<'t>(field0: Absence<'t>) -> UpdateCause<'t> { UpdateCause::Missing(field0) }
    fn construct_expired<'t>() -> UpdateCause<'t> { UpdateCause::Expired }
    fn construct_automatic<'t>() -> UpdateCause<'t> { UpdateCause::Automatic }
    shapes!(enum gardener::maintenance::UpdateCause { Missing, Expired, Automatic });
    fn forces<'x0>(this: &UpdateCause<'x0>) -> bool { UpdateCause::forces(this) }
    implements!(UpdateCause: Clone, Debug, Eq, PartialEq, Serialize);
}

mod update_failure_api {
    use super::*;
    discriminants!(UpdateFailure: NoHigherMinor = 0, NoHigherMajor = 1, CannotForce = 2, NoNextMinor = 3, NotAVersion = 4);
    shapes!(enum gardener::maintenance::UpdateFailure { NoHigherMinor, NoHigherMajor, CannotForce, NoNextMinor, NotAVersion });
    implements!(UpdateFailure: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd, Serialize);
}

mod update_method_api {
    use super::*;
    fn construct_automatic(field0: UpdateScope) -> UpdateMethod { UpdateMethod::Automatic(field0) }
    fn construct_forced(field0: ForcedUpdateScope) -> UpdateMethod { UpdateMethod::Forced(field0) }
    fn construct_capped() -> UpdateMethod { UpdateMethod::Capped }
    shapes!(enum gardener::maintenance::UpdateMethod { Automatic, Forced, Capped });
    implements!(UpdateMethod: Clone, Copy, Debug, Eq, PartialEq, Serialize);
}

mod update_scope_api {
    use super::*;
    discriminants!(UpdateScope: Minor = 0, Major = 1, Everything = 2);
    shapes!(enum gardener::maintenance::UpdateScope { Minor, Major, Everything });
    implements!(UpdateScope: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd);
}

mod upgrade_path_api {
    use super::*;
    fn construct<'t>(date: Option<Time>, to: &'t str, machines: Vec<usize>, kubernetes: Vec<&'t str>) -> UpgradePath<'t> { UpgradePath { date, to, machines, kubernetes } }
    implements!(UpgradePath: Clone, Debug, Eq, PartialEq);
}

mod version_update_api {
    use super::*;
    fn construct<'t>(to: &'t str, state: Option<CurrentClassification<'t>>, index: Option<usize>, cause: UpdateCause<'t>, how: UpdateMethod) -> VersionUpdate<'t> { VersionUpdate { to, state, index, cause, how } }
    implements!(VersionUpdate: Clone, Debug, Eq, PartialEq);
}

mod bastion_choice_api {
    use super::*;
    fn construct(index: usize, by: BastionChoiceReason) -> BastionChoice { BastionChoice { index, by } }
    implements!(BastionChoice: Clone, Copy, Debug, Eq, PartialEq);
}

mod bastion_choice_reason_api {
    use super::*;
    discriminants!(BastionChoiceReason: Name = 0, FirstUsable = 1, FewestCpus = 2, FirstFitting = 3, Highest = 4);
    shapes!(enum gardener::matching::BastionChoiceReason { Name, FirstUsable, FewestCpus, FirstFitting, Highest });
    implements!(BastionChoiceReason: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd, Serialize);
}

mod bastion_selection_api {
    use super::*;
    fn construct<'t>(wanted: std::collections::BTreeSet<&'t str>, machine: Option<BastionChoice>, image: Option<BastionChoice>, version: Option<BastionChoice>, fault: Option<NoBastion<'t>>) -> BastionSelection<'t> { BastionSelection { wanted, machine, image, version, fault } }
    fn version_text<'x0>(this: &BastionSelection<'x0>, matcher: &Matcher<'_, '_>) -> Option<String> { BastionSelection::version_text(this, matcher) }
    implements!(BastionSelection: Clone, Debug, Default, Eq, PartialEq);
}

mod capability_comparison_api {
    use super::*;
    fn construct<'t>(capabilities: Vec<&'t str>, machine: Vec<ComparedValues<'t>>, worker: Option<Vec<Option<&'static str>>>, flavors: Vec<FlavorSide<'t>>, selection: FlavorSelection<'t>, documented: Option<FlavorSelection<'t>>) -> CapabilityComparison<'t> { CapabilityComparison { capabilities, machine, worker, flavors, selection, documented } }
    implements!(CapabilityComparison: Clone, Debug);
}

mod capability_conflict_api {
    use super::*;
    fn construct<'t>(capability: &'t str, machine: CapabilityValues<'t>, flavor: CapabilityValues<'t>, worker: Option<&'static str>) -> CapabilityConflict<'t> { CapabilityConflict { capability, machine, flavor, worker } }
    implements!(CapabilityConflict: Clone, Debug, PartialEq);
}

mod capability_values_api {
    use super::*;
    fn construct<'t>(values: Vec<&'t str>, origin: ValuesOrigin, span: Span) -> CapabilityValues<'t> { CapabilityValues { values, origin, span } }
    implements!(CapabilityValues: Clone, Debug, PartialEq);
}

mod default_fault_api {
    use super::*;
    fn construct_no_images() -> DefaultFault { DefaultFault::NoImages }
    fn construct_no_such_image() -> DefaultFault { DefaultFault::NoSuchImage }
    fn construct_no_image_fits() -> DefaultFault { DefaultFault::NoImageFits }
    fn construct_not_aversion() -> DefaultFault { DefaultFault::NotAVersion }
    fn construct_no_candidate(image: String, preview: usize) -> DefaultFault { DefaultFault::NoCandidate { image, preview } }
    shapes!(enum gardener::matching::DefaultFault { NoImages, NoSuchImage, NoImageFits, NotAVersion, NoCandidate });
    implements!(DefaultFault: Clone, Debug, Eq, PartialEq, Serialize);
}

mod default_image_version_api {
    use super::*;
    fn construct_chosen<'m, 'a, 't>(version: &'m IndexedImageVersion<'a, 't>, only_deprecated: bool, candidates: usize) -> DefaultImageVersion<'m, 'a, 't> { DefaultImageVersion::Chosen { version, only_deprecated, candidates } }
    fn construct_kept<'m, 'a, 't>() -> DefaultImageVersion<'m, 'a, 't> { DefaultImageVersion::Kept }
    shapes!(enum gardener::matching::DefaultImageVersion { Chosen, Kept });
    implements!(DefaultImageVersion: Debug);
}

mod flavor_side_api {
    use super::*;
    fn construct<'t>(values: Vec<ComparedValues<'t>>, clashes: Vec<bool>) -> FlavorSide<'t> { FlavorSide { values, clashes } }
    fn fits<'x0>(this: &FlavorSide<'x0>) -> bool { FlavorSide::fits(this) }
    implements!(FlavorSide: Clone, Debug);
}

mod flavor_use_api {
    use super::*;
    fn construct<'t>(wins: Vec<usize>, loses: Vec<OutrankedFlavor<'t>>, ties: Vec<(Vec<usize>, Vec<usize>)>) -> FlavorUse<'t> { FlavorUse { wins, loses, ties } }
    implements!(FlavorUse: Clone, Debug, Default);
}

mod image_answer_api {
    use super::*;
    fn construct<'m, 'a, 't>(image: usize, groups: Vec<VersionGroup>, fitting: Vec<usize>, default: Result<DefaultImageVersion<'m, 'a, 't>, DefaultFault>) -> ImageAnswer<'m, 'a, 't> { ImageAnswer { image, groups, fitting, default } }
    implements!(ImageAnswer: Debug);
}

mod image_request_api {
    use super::*;
    fn construct<'w>(image: Option<&'w str>, version: Option<&'w str>, architecture: &'w str, in_place: bool, demand: Option<WorkerRequirements>) -> ImageRequest<'w> { ImageRequest { image, version, architecture, in_place, demand } }
    implements!(ImageRequest: Clone, Copy, Debug, Default);
}

mod indexed_image_version_api {
    use super::*;
    fn construct<'a, 't>(image: &'a MachineImage<'t>, image_index: usize, version: &'a MachineImageVersion<'t>, version_index: usize, nth: usize, flavors: Vec<CapabilityRow<'t>>, architectures: Vec<&'t str>, class: usize) -> IndexedImageVersion<'a, 't> { IndexedImageVersion { image, image_index, version, version_index, nth, flavors, architectures, class } }
    implements!(IndexedImageVersion: Debug);
}

mod indexed_machine_type_api {
    use super::*;
    fn construct<'a, 't>(machine_type: &'a cpcap::base::model::cloudprofile::MachineType<'t>, nth: usize, row: CapabilityRow<'t>, architecture: Option<&'t str>, class: usize) -> IndexedMachineType<'a, 't> { IndexedMachineType { machine_type, nth, row, architecture, class } }
    implements!(IndexedMachineType: Debug);
}

mod machine_exclusion_api {
    use super::*;
    discriminants!(MachineExclusion: Unusable = 0, NoArchitecture = 1, NotSmaller = 2, NotWanted = 3, Replaced = 4);
    shapes!(enum gardener::matching::MachineExclusion { Unusable, NoArchitecture, NotSmaller, NotWanted, Replaced });
    implements!(MachineExclusion: Clone, Copy, Debug, Eq, PartialEq, Serialize);
}

mod machine_group_api {
    use super::*;
    fn construct<'m, 'a, 't>(machines: Vec<usize>, usable: bool, images: Vec<ImageAnswer<'m, 'a, 't>>, default: Result<DefaultImageVersion<'m, 'a, 't>, DefaultFault>) -> MachineGroup<'m, 'a, 't> { MachineGroup { machines, usable, images, default } }
    implements!(MachineGroup: Debug);
}

mod match_explanation_api {
    use super::*;
    fn construct<'t>(flavors: Vec<Vec<CapabilityConflict<'t>>>, selection: FlavorSelection<'t>) -> MatchExplanation<'t> { MatchExplanation { flavors, selection } }
    implements!(MatchExplanation: Clone, Debug);
}

mod match_request_api {
    use super::*;
    fn construct<'q>(asked: QueriedSide, machines: Vec<usize>, images: Vec<usize>, versions: Vec<usize>, version: Option<&'q str>, regions: &'q [&'q str], now: Time) -> MatchRequest<'q> { MatchRequest { asked, machines, images, versions, version, regions, now } }
    implements!(MatchRequest: Clone, Debug);
}

mod match_results_api {
    use super::*;
    fn construct<'m, 'a, 't>(asked: QueriedSide, now: Time, machines: Vec<MachineGroup<'m, 'a, 't>>) -> MatchResults<'m, 'a, 't> { MatchResults { asked, now, machines } }
    implements!(MatchResults: Debug);
}

mod matcher_api {
    use super::*;
    fn current<'a, 't>(this: &Matcher<'a, 't>, version: usize, now: Time) -> CurrentClassification<'t> { Matcher::current(this, version, now) }
    fn verdict<'a, 't>(this: &Matcher<'a, 't>, machine: &IndexedMachineType<'_, '_>, version: &IndexedImageVersion<'_, '_>) -> PairVerdict { Matcher::verdict(this, machine, version) }
    fn verdict_for<'a, 't>(this: &Matcher<'a, 't>, machine: &IndexedMachineType<'_, '_>, version: &IndexedImageVersion<'_, '_>, demand: WorkerRequirements) -> PairVerdict { Matcher::verdict_for(this, machine, version, demand) }
    fn compare<'a, 't>(this: &Matcher<'a, 't>, origins: ValueOrigins<'a, 't>, machine: usize, version: usize) -> CapabilityComparison<'t> { Matcher::compare(this, origins, machine, version) }
    fn tie_break<'a, 't>(this: &Matcher<'a, 't>, version: usize, step: &EliminationStep<'t>) -> TieBreak { Matcher::tie_break(this, version, step) }
    fn flavor_use<'a, 't>(this: &Matcher<'a, 't>, version: &IndexedImageVersion<'a, 't>, flavor: usize) -> FlavorUse<'t> { Matcher::flavor_use(this, version, flavor) }
    fn flavor_with<'a, 't>(this: &Matcher<'a, 't>, version: &IndexedImageVersion<'a, 't>, row: &CapabilityRow<'t>, near: usize) -> Option<usize> { Matcher::flavor_with(this, version, row, near) }
    fn names<'x0, 't>(this: &Matcher<'x0, 't>, kind: QueriedKind) -> Vec<&'t str> { Matcher::names(this, kind) }
    fn new<'a, 't>(profile: &'a CloudProfile<'t>) -> Matcher<'a, 't> { Matcher::new(profile) }
    fn with_workers<'a, 't>(profile: &'a CloudProfile<'t>) -> Matcher<'a, 't> { Matcher::with_workers(profile) }
    fn with_requirements<'a, 't>(this: Matcher<'a, 't>, demand: Option<WorkerRequirements>) -> Matcher<'a, 't> { Matcher::with_requirements(this, demand) }
    fn profile<'a, 't>(this: &Matcher<'a, 't>) -> &'a CloudProfile<'t> { Matcher::profile(this) }
    fn vocabulary<'this, 'a, 't>(this: &'this Matcher<'a, 't>) -> &'this Vocabulary<'t> { Matcher::vocabulary(this) }
    fn demand<'a, 't>(this: &Matcher<'a, 't>) -> Option<WorkerRequirements> { Matcher::demand(this) }
    fn layout<'this, 'a, 't>(this: &'this Matcher<'a, 't>) -> &'this BitLayout<'t> { Matcher::layout(this) }
    fn machines<'this, 'a, 't>(this: &'this Matcher<'a, 't>) -> &'this [IndexedMachineType<'a, 't>] { Matcher::machines(this) }
    fn versions<'this, 'a, 't>(this: &'this Matcher<'a, 't>) -> &'this [IndexedImageVersion<'a, 't>] { Matcher::versions(this) }
    fn range_of<'a, 't>(this: &Matcher<'a, 't>, image: usize) -> std::ops::Range<usize> { Matcher::range_of(this, image) }
    fn machine_classes<'a, 't>(this: &Matcher<'a, 't>) -> usize { Matcher::machine_classes(this) }
    fn version_classes<'a, 't>(this: &Matcher<'a, 't>) -> usize { Matcher::version_classes(this) }
    fn answer<'this, 'a, 't>(this: &'this Matcher<'a, 't>, machine: &IndexedMachineType<'_, '_>, version: &IndexedImageVersion<'_, '_>) -> &'this PairCompatibility { Matcher::answer(this, machine, version) }
    fn answer_of_classes<'this, 'a, 't>(this: &'this Matcher<'a, 't>, machine: usize, version: usize) -> &'this PairCompatibility { Matcher::answer_of_classes(this, machine, version) }
    fn answer_for<'this, 'a, 't>(this: &'this Matcher<'a, 't>, machine: &IndexedMachineType<'_, '_>, version: &IndexedImageVersion<'_, '_>, demand: WorkerRequirements) -> &'this PairCompatibility { Matcher::answer_for(this, machine, version, demand) }
    fn reasons<'a, 't>(this: &Matcher<'a, 't>, machine: &IndexedMachineType<'a, 't>, version: &IndexedImageVersion<'a, 't>) -> MatchExplanation<'t> { Matcher::reasons(this, machine, version) }
    fn reasons_for<'a, 't>(this: &Matcher<'a, 't>, machine: &IndexedMachineType<'a, 't>, version: &IndexedImageVersion<'a, 't>, demand: WorkerRequirements) -> MatchExplanation<'t> { Matcher::reasons_for(this, machine, version, demand) }
    fn values<'a, 't>(this: &Matcher<'a, 't>, capabilities: &Capabilities<'t>, capability: &str) -> CapabilityValues<'t> { Matcher::values(this, capabilities, capability) }
    fn flavor_values<'a, 't>(this: &Matcher<'a, 't>, capabilities: &Capabilities<'t>, capability: &str) -> CapabilityValues<'t> { Matcher::flavor_values(this, capabilities, capability) }
    fn by_default<'a, 't>(this: &Matcher<'a, 't>, capability: &str) -> Option<&'static str> { Matcher::by_default(this, capability) }
    fn asked_by<'a, 't>(this: Matcher<'a, 't>, demand: Option<WorkerRequirements>) -> Matcher<'a, 't> { Matcher::asked_by(this, demand) }
    implements!(Matcher: Debug);
}

mod name_pattern_api {
    use super::*;
    fn parse(text: &str) -> Result<NamePattern, String> { NamePattern::parse(text) }
    fn text<'this>(this: &'this NamePattern) -> &'this str { NamePattern::text(this) }
    fn is_glob(this: &NamePattern) -> bool { NamePattern::is_glob(this) }
    fn matches(this: &NamePattern, name: &str) -> bool { NamePattern::matches(this, name) }
    implements!(NamePattern: Clone, Debug, Eq, PartialEq);
}

mod no_bastion_api {
    use super::*;
    fn construct_unknown_machine_type<'t>(field0: &'t str) -> NoBastion<'t> { NoBastion::UnknownMachineType(field0) }
    fn construct_no_architecture<'t>() -> NoBastion<'t> { NoBastion::NoArchitecture }
    fn construct_no_machine_type<'t>() -> NoBastion<'t> { NoBastion::NoMachineType }
    fn construct_unknown_image<'t>(field0: &'t str) -> NoBastion<'t> { NoBastion::UnknownImage(field0) }
    fn construct_no_image<'t>() -> NoBastion<'t> { NoBastion::NoImage }
    fn construct_unknown_version<'t>(field0: &'t str) -> NoBastion<'t> { NoBastion::UnknownVersion(field0) }
    fn construct_unsupported_version<'t>(field0: usize) -> NoBastion<'t> { NoBastion::UnsupportedVersion(field0) }
    fn construct_no_version<'t>() -> NoBastion<'t> { NoBastion::NoVersion }
    shapes!(enum gardener::matching::NoBastion { UnknownMachineType, NoArchitecture, NoMachineType, UnknownImage, NoImage, UnknownVersion, UnsupportedVersion, NoVersion });
    implements!(NoBastion: Clone, Copy, Debug, Eq, PartialEq, Serialize);
}

mod outranked_flavor_api {
    use super::*;
    fn construct<'t>(winner: usize, deciding: Option<Bit<'t>>, machines: Vec<usize>) -> OutrankedFlavor<'t> { OutrankedFlavor { winner, deciding, machines } }
    implements!(OutrankedFlavor: Clone, Debug);
}

mod pair_compatibility_api {
    use super::*;
    fn construct(compatible: bool, selected: SelectionOutcome, documented: SelectionOutcome) -> PairCompatibility { PairCompatibility { compatible, selected, documented } }
    implements!(PairCompatibility: Clone, Debug, Eq, PartialEq);
}

mod pair_verdict_api {
    use super::*;
    discriminants!(PairVerdict: Fits = 0, Incompatible = 1, UnknownArchitecture = 2, OtherArchitecture = 3);
    shapes!(enum gardener::matching::PairVerdict { Fits, Incompatible, UnknownArchitecture, OtherArchitecture });
    implements!(PairVerdict: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd, Serialize);
}

mod queried_kind_api {
    use super::*;
    discriminants!(QueriedKind: MachineType = 0, Image = 1, Version = 2);
    shapes!(enum gardener::matching::QueriedKind { MachineType, Image, Version });
    implements!(QueriedKind: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd);
}

mod queried_side_api {
    use super::*;
    discriminants!(QueriedSide: Pairs = 0, MachineType = 1, Image = 2);
    shapes!(enum gardener::matching::QueriedSide { Pairs, MachineType, Image });
    implements!(QueriedSide: Clone, Copy, Debug, Eq, PartialEq);
}

mod query_api {
    use super::*;
    fn construct(machine_types: Vec<NamePattern>, images: Vec<NamePattern>, versions: Vec<VersionPattern>) -> Query { Query { machine_types, images, versions } }
    fn queried_side(this: &Query) -> QueriedSide { Query::queried_side(this) }
    fn version<'this>(this: &'this Query) -> Option<&'this str> { Query::version(this) }
    fn names_one_machine_type(this: &Query) -> bool { Query::names_one_machine_type(this) }
    fn look_up(this: &Query, matcher: &Matcher<'_, '_>) -> ResolvedQuery { Query::look_up(this, matcher) }
    fn asked(this: &Query) -> QueriedSide { Query::asked(this) }
    implements!(Query: Clone, Debug, Default);
}

mod resolved_query_api {
    use super::*;
    fn construct(machines: Vec<usize>, images: Vec<usize>, versions: Vec<usize>, missing: std::collections::BTreeSet<UnmatchedName>) -> ResolvedQuery { ResolvedQuery { machines, images, versions, missing } }
    implements!(ResolvedQuery: Clone, Debug, Default);
}

mod tie_break_api {
    use super::*;
    discriminants!(TieBreak: Preferred = 0, Breadth = 1);
    shapes!(enum gardener::matching::TieBreak { Preferred, Breadth });
    implements!(TieBreak: Clone, Copy, Debug, Eq, PartialEq, Serialize);
}

mod unmatched_name_api {
    use super::*;
    fn construct(what: QueriedKind, text: String) -> UnmatchedName { UnmatchedName { what, text } }
    implements!(UnmatchedName: Clone, Debug, Eq, Ord, PartialEq, PartialOrd);
}

mod value_origins_api {
    use super::*;
    fn new<'a, 't>(written: &'a CloudProfile<'t>) -> ValueOrigins<'a, 't> { ValueOrigins::new(written) }
    fn machine<'a, 't>(this: ValueOrigins<'a, 't>, matcher: &Matcher<'a, 't>, index: usize) -> Vec<ComparedValues<'t>> { ValueOrigins::machine(this, matcher, index) }
    fn flavors<'a, 't>(this: ValueOrigins<'a, 't>, matcher: &Matcher<'a, 't>, index: usize) -> Vec<Vec<ComparedValues<'t>>> { ValueOrigins::flavors(this, matcher, index) }
    implements!(ValueOrigins: Clone, Copy, Debug);
}

mod values_origin_api {
    use super::*;
    discriminants!(ValuesOrigin: Written = 0, Defaulted = 1, Converted = 2);
    shapes!(enum gardener::matching::ValuesOrigin { Written, Defaulted, Converted });
    implements!(ValuesOrigin: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd, Serialize);
}

mod version_exclusion_api {
    use super::*;
    fn construct_classified<'t>(field0: CurrentClassification<'t>) -> VersionExclusion<'t> { VersionExclusion::Classified(field0) }
    fn construct_verdict<'t>(field0: PairVerdict) -> VersionExclusion<'t> { VersionExclusion::Verdict(field0) }
    fn construct_not_aversion<'t>() -> VersionExclusion<'t> { VersionExclusion::NotAVersion }
    shapes!(enum gardener::matching::VersionExclusion { Classified, Verdict, NotAVersion });
    implements!(VersionExclusion: Clone, Copy, Debug, Eq, PartialEq, Serialize);
}

mod version_group_api {
    use super::*;
    fn construct(versions: Vec<usize>, verdict: PairVerdict) -> VersionGroup { VersionGroup { versions, verdict } }
    implements!(VersionGroup: Clone, Debug);
}

mod version_pattern_api {
    use super::*;
    fn parse(text: &str) -> Result<VersionPattern, String> { VersionPattern::parse(text) }
    fn for_image(this: VersionPattern, image: NamePattern) -> VersionPattern { VersionPattern::for_image(this, image) }
    fn applies_to(this: &VersionPattern, image: &str) -> bool { VersionPattern::applies_to(this, image) }
    fn text<'this>(this: &'this VersionPattern) -> &'this str { VersionPattern::text(this) }
    fn is_glob(this: &VersionPattern) -> bool { VersionPattern::is_glob(this) }
    fn among(this: &VersionPattern, versions: &[&str]) -> Vec<usize> { VersionPattern::among(this, versions) }
    implements!(VersionPattern: Clone, Debug, Eq, PartialEq);
}

mod version_prefix_api {
    use super::*;
    fn construct(major: Option<u64>, minor: Option<u64>) -> VersionPrefix { VersionPrefix { major, minor } }
    fn parse(text: &str) -> Option<VersionPrefix> { VersionPrefix::parse(text) }
    fn drops_parts(text: &str) -> bool { VersionPrefix::drops_parts(text) }
    fn matches(this: VersionPrefix, version: &Version<'_>) -> bool { VersionPrefix::matches(this, version) }
    implements!(VersionPrefix: Clone, Copy, Debug, Default, Eq, PartialEq);
}

mod change_state_api {
    use super::*;
    discriminants!(ChangeState: Added = 0, Removed = 1, Changed = 2, Renamed = 3, Same = 4);
    shapes!(enum ops::diff::ChangeState { Added, Removed, Changed, Renamed, Same });
    implements!(ChangeState: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd, Serialize);
}

mod change_verdict_api {
    use super::*;
    discriminants!(ChangeVerdict: Accepted = 0, Refused = 1, NotKnown = 2);
    shapes!(enum ops::diff::ChangeVerdict { Accepted, Refused, NotKnown });
    implements!(ChangeVerdict: Clone, Copy, Debug, Eq, PartialEq, Serialize);
}

mod changed_object_api {
    use super::*;
    fn construct<'a>(item: &'a DecodedObject<'a>, state: ChangeState, profiles: Option<[&'a EffectiveProfile<'a>; 2]>, has_namesake: bool, other: Option<&'a DecodedObject<'a>>, lost: DanglingReferences<'a>, lacks_flavors: bool, not_judged: Vec<String>, impacts: Vec<Impact<'a>>) -> ChangedObject<'a> { ChangedObject { item, state, profiles, has_namesake, other, lost, lacks_flavors, not_judged, impacts } }
    fn broken<'x0, 'this>(this: &'this ChangedObject<'x0>) -> impl Iterator<Item = (&'this AffectedPool<'this>, bool)> { ChangedObject::broken(this) }
    fn is_removed_in_use<'x0>(this: &ChangedObject<'x0>) -> bool { ChangedObject::is_removed_in_use(this) }
    fn classify_impacts<'this, 'a>(this: &'this ChangedObject<'a>) -> Vec<(&'this Impact<'a>, Option<Risk>)> { ChangedObject::classify_impacts(this) }
    implements!(ChangedObject: Debug);
}

mod dangling_references_api {
    use super::*;
    fn construct<'a>(shoots: Vec<&'a DecodedObject<'a>>, children: Vec<&'a DecodedObject<'a>>) -> DanglingReferences<'a> { DanglingReferences { shoots, children } }
    fn is_empty<'a>(this: &DanglingReferences<'a>) -> bool { DanglingReferences::is_empty(this) }
    fn all<'a>(this: &DanglingReferences<'a>) -> impl Iterator<Item = &'a DecodedObject<'a>> { DanglingReferences::all(this) }
    implements!(DanglingReferences: Clone, Debug, Default);
}

mod diff_api {
    use super::*;
    fn construct<'a>(objects: Vec<ChangedObject<'a>>, has_objects: bool, unreadable: Vec<Finding>, refused: Vec<Finding>, unchecked: Vec<Finding>, open: Vec<OpenQuestion>, notes: Vec<Finding>) -> Diff<'a> { Diff { objects, has_objects, unreadable, refused, unchecked, open, notes } }
    fn verdict<'x0>(this: &Diff<'x0>) -> ChangeVerdict { Diff::verdict(this) }
    implements!(Diff: Debug);
}

mod open_question_api {
    use super::*;
    fn construct(why: OpenReason, subject: Subject, places: Vec<Place>, users: Vec<Place>) -> OpenQuestion { OpenQuestion { why, subject, places, users } }
    fn is_in_one_file(this: &OpenQuestion) -> bool { OpenQuestion::is_in_one_file(this) }
    implements!(OpenQuestion: Clone, Debug);
}

mod open_reason_api {
    use super::*;
    fn construct_pairing(field0: AmbiguousPairing) -> OpenReason { OpenReason::Pairing(field0) }
    fn construct_reference() -> OpenReason { OpenReason::Reference }
    fn construct_missing_profiles(field0: Vec<String>) -> OpenReason { OpenReason::MissingProfiles(field0) }
    fn construct_no_shoots(removed: bool, elsewhere: bool) -> OpenReason { OpenReason::NoShoots { removed, elsewhere } }
    fn construct_removed_users() -> OpenReason { OpenReason::RemovedUsers }
    fn construct_unnamed_versions(versions: Vec<String>, by_pools: bool) -> OpenReason { OpenReason::UnnamedVersions { versions, by_pools } }
    fn construct_unreadable(field0: Vec<String>) -> OpenReason { OpenReason::Unreadable(field0) }
    shapes!(enum ops::diff::OpenReason { Pairing, Reference, MissingProfiles, NoShoots, RemovedUsers, UnnamedVersions, Unreadable });
    implements!(OpenReason: Clone, Debug, Serialize);
}

mod revisions_api {
    use super::*;
    fn construct<'s>(sources: &'s Sources, old: Vec<ParsedFile<'s>>, new: Vec<ParsedFile<'s>>, context: Vec<ParsedFile<'s>>, are_files: bool, asked: Option<std::collections::BTreeSet<FileId>>) -> Revisions<'s> { Revisions { sources, old, new, context, are_files, asked } }
    fn texts<'this, 's>(this: &'this Revisions<'s>) -> Vec<&'this ParsedFile<'s>> { Revisions::texts(this) }
    implements!(Revisions: Debug);
}

mod auto_update_report_api {
    use super::*;
    fn construct(kubernetes_version: bool, machine_image_version: bool) -> AutoUpdateReport { AutoUpdateReport { kubernetes_version, machine_image_version } }
    implements!(AutoUpdateReport: Debug, Serialize);
}

mod document_location_api {
    use super::*;
    fn construct<'v>(file: &'v str, document: usize) -> DocumentLocation<'v> { DocumentLocation { file, document } }
    fn of<'a>(item: &DecodedObject<'_>, sources: &'a Sources) -> DocumentLocation<'a> { DocumentLocation::of(item, sources) }
    implements!(DocumentLocation: Clone, Copy, Debug, Serialize);
}

mod filter_report_api {
    use super::*;
    fn construct<'a>(name: &'a str, values: Vec<&'a str>) -> FilterReport<'a> { FilterReport { name, values } }
    implements!(FilterReport: Debug, Serialize);
}

mod forecast_options_api {
    use super::*;
    fn construct(start: Time, until: Option<Time>, settle: bool, explain: bool) -> ForecastOptions { ForecastOptions { start, until, settle, explain } }
    implements!(ForecastOptions: Clone, Copy, Debug);
}

mod maintain_report_api {
    use super::*;
    fn construct<'a>(schema_version: u32, shoots: Vec<ShootForecast<'a>>, profiles: Vec<ProfileForecast<'a>>) -> MaintainReport<'a> { MaintainReport { schema_version, shoots, profiles } }
    implements!(MaintainReport: Debug, Default, Serialize);
}

mod maintenance_forecast_api {
    use super::*;
    fn construct<'v>(report: MaintainReport<'v>, profiles: Vec<&'v EffectiveProfile<'v>>, shoots: Vec<(&'v DecodedObject<'v>, Vec<ShootError<'v>>)>, unanswered: Vec<UnresolvedShoot<'v>>) -> MaintenanceForecast<'v> { MaintenanceForecast { report, profiles, shoots, unanswered } }
    implements!(MaintenanceForecast: Debug);
}

mod missing_upgrade_path_api_2 {
    use super::*;
    fn construct<'a>(date: Option<Time>, image: Option<&'a str>, version: &'a str, machine_types: Vec<&'a str>, kubernetes: Vec<&'a str>, in_place: bool, fault: UpdateFailure, reason: String, of_every_machine_type: bool) -> cpcap::ops::maintain::MissingUpgradePath<'a> { cpcap::ops::maintain::MissingUpgradePath { date, image, version, machine_types, kubernetes, in_place, fault, reason, of_every_machine_type } }
    implements!(cpcap::ops::maintain::MissingUpgradePath: Debug, Serialize);
}

mod missing_version_report_api {
    use super::*;
    fn construct<'a>(why: &'a str, filter: Option<FilterReport<'a>>) -> MissingVersionReport<'a> { MissingVersionReport { why, filter } }
    implements!(MissingVersionReport: Debug, Serialize);
}

mod profile_forecast_api {
    use super::*;
    fn construct<'a>(name: ProfileName<'a>, place: DocumentLocation<'a>, now: Time, transitions: Vec<Transition<'a>>, stuck: Vec<cpcap::ops::maintain::MissingUpgradePath<'a>>, range: (Time, Time), expires: bool) -> ProfileForecast<'a> { ProfileForecast { name, place, now, transitions, stuck, range, expires } }
    implements!(ProfileForecast: Debug, Serialize);
}

mod shoot_forecast_api {
    use super::*;
    fn construct<'a>(namespace: Option<&'a str>, name: &'a str, place: DocumentLocation<'a>, profile: ProfileName<'a>, auto_update: AutoUpdateReport, windows_are: SimulationMode, windows: Vec<WindowForecast<'a>>, profile_place: DocumentLocation<'a>, has_pools: bool, later: Option<Time>) -> ShootForecast<'a> { ShootForecast { namespace, name, place, profile, auto_update, windows_are, windows, profile_place, has_pools, later } }
    fn fails<'x0>(this: &ShootForecast<'x0>) -> bool { ShootForecast::fails(this) }
    implements!(ShootForecast: Debug, Serialize);
}

mod simulation_mode_api {
    use super::*;
    discriminants!(SimulationMode: Next = 0, Timeline = 1, Settled = 2);
    shapes!(enum ops::maintain::SimulationMode { Next, Timeline, Settled });
    implements!(SimulationMode: Clone, Copy, Debug, Eq, PartialEq, Serialize);
}

mod update_candidate_api {
    use super::*;
    fn construct<'a>(version: &'a str, classification: &'a str, removed_by: &'a str, values: Vec<&'a str>, message: String) -> UpdateCandidate<'a> { UpdateCandidate { version, classification, removed_by, values, message } }
    implements!(UpdateCandidate: Debug, Serialize);
}

mod update_outcome_api {
    use super::*;
    discriminants!(UpdateOutcome: Stays = 0, Automatic = 1, Forced = 2, Fails = 3);
    shapes!(enum ops::maintain::UpdateOutcome { Stays, Automatic, Forced, Fails });
    implements!(UpdateOutcome: Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd, Serialize);
}

mod version_component_api {
    use super::*;
    discriminants!(VersionComponent: Kubernetes = 0, Image = 1);
    shapes!(enum ops::maintain::VersionComponent { Kubernetes, Image });
    implements!(VersionComponent: Clone, Copy, Debug, Eq, PartialEq, Serialize);
}

mod version_details_api {
    use super::*;
    fn construct<'a>(version: &'a str, classification: Option<&'a str>, flavor: Option<usize>, tied_flavors: Vec<usize>, artifact: Option<String>, no_artifact: Option<String>) -> VersionDetails<'a> { VersionDetails { version, classification, flavor, tied_flavors, artifact, no_artifact } }
    implements!(VersionDetails: Debug, Serialize);
}

mod version_forecast_api {
    use super::*;
    fn construct<'a>(what: VersionComponent, pool: Option<&'a str>, image: Option<&'a str>, strategy: Option<&'static str>, before: VersionDetails<'a>, after: Option<VersionDetails<'a>>, outcome: UpdateOutcome, stays: Option<NoUpdateReason>, cause: Option<UpdateCause<'a>>, missing: Option<MissingVersionReport<'a>>, chosen: Option<UpdateMethod>, fault: Option<&'static str>, reason: String, candidates: Vec<UpdateCandidate<'a>>, becomes: Result<Outcome<'a>, ImagesFault>, moves_to_nothing: bool, nth: usize) -> VersionForecast<'a> { VersionForecast { what, pool, image, strategy, before, after, outcome, stays, cause, missing, chosen, fault, reason, candidates, becomes, moves_to_nothing, nth } }
    implements!(VersionForecast: Debug, Serialize);
}

mod window_forecast_api {
    use super::*;
    fn construct<'a>(date: Option<Time>, at: Time, fails: bool, versions: Vec<VersionForecast<'a>>) -> WindowForecast<'a> { WindowForecast { date, at, fails, versions } }
    implements!(WindowForecast: Debug, Serialize);
}

mod admission_result_api {
    use super::*;
    fn construct_yes() -> AdmissionResult { AdmissionResult::Yes }
    fn construct_no() -> AdmissionResult { AdmissionResult::No }
    fn construct_unknown(field0: UnknownAdmission) -> AdmissionResult { AdmissionResult::Unknown(field0) }
    shapes!(enum ops::resolve::AdmissionResult { Yes, No, Unknown });
    implements!(AdmissionResult: Clone, Copy, Debug, Eq, PartialEq, Serialize);
}

mod resolved_pool_api {
    use super::*;
    fn construct<'v>(name: &'v str, kubernetes: ResolvedValue<'v>, own_kubernetes: bool, machine_type: &'v str, architecture: ResolvedValue<'v>, image: ResolvedValue<'v>, version: ResolvedValue<'v>, classification: Option<CurrentClassification<'v>>, flavor: Option<&'v SelectionOutcome>, artifact: Option<Result<String, MissingArtifact>>, admitted: AdmissionResult) -> ResolvedPool<'v> { ResolvedPool { name, kubernetes, own_kubernetes, machine_type, architecture, image, version, classification, flavor, artifact, admitted } }
    implements!(ResolvedPool: Debug);
}

mod resolved_shoot_api {
    use super::*;
    fn read_item<'this, 'v>(this: &'this ResolvedShoot<'v>) -> &'this &'v DecodedObject<'v> { &this.item }
    fn read_unread<'this, 'v>(this: &'this ResolvedShoot<'v>) -> &'this Option<UnresolvedShoot<'v>> { &this.unread }
    fn read_namespace<'this, 'v>(this: &'this ResolvedShoot<'v>) -> &'this &'v str { &this.namespace }
    fn read_name<'this, 'v>(this: &'this ResolvedShoot<'v>) -> &'this &'v str { &this.name }
    fn read_place<'this, 'v>(this: &'this ResolvedShoot<'v>) -> &'this DocumentLocation<'v> { &this.place }
    fn read_profile<'this, 'v>(this: &'this ResolvedShoot<'v>) -> &'this ProfileName<'v> { &this.profile }
    fn read_profile_place<'this, 'v>(this: &'this ResolvedShoot<'v>) -> &'this DocumentLocation<'v> { &this.profile_place }
    fn read_now<'this, 'v>(this: &'this ResolvedShoot<'v>) -> &'this Time { &this.now }
    fn read_kubernetes<'this, 'v>(this: &'this ResolvedShoot<'v>) -> &'this ResolvedValue<'v> { &this.kubernetes }
    fn read_pools<'this, 'v>(this: &'this ResolvedShoot<'v>) -> &'this Vec<ResolvedPool<'v>> { &this.pools }
    fn read_filled<'this, 'v>(this: &'this ResolvedShoot<'v>) -> &'this Vec<DefaultedField<'v>> { &this.filled }
    fn read_admitted<'this, 'v>(this: &'this ResolvedShoot<'v>) -> &'this AdmissionResult { &this.admitted }
    fn read_refusals<'this, 'v>(this: &'this ResolvedShoot<'v>) -> &'this Vec<ShootRejection> { &this.refusals }
    fn written<'x0>(this: &ResolvedShoot<'x0>) -> Result<String, WriteDefaultsError> { ResolvedShoot::written(this) }
    fn used_flavor<'v>(this: &ResolvedShoot<'v>, pool: usize) -> Option<SelectionOutcome> { ResolvedShoot::used_flavor(this, pool) }
    implements!(ResolvedShoot: Debug);
}

mod resolved_shoots_api {
    use super::*;
    fn construct<'v>(profiles: Vec<&'v EffectiveProfile<'v>>, shoots: Vec<ResolvedShoot<'v>>, unanswered: Vec<UnresolvedShoot<'v>>) -> ResolvedShoots<'v> { ResolvedShoots { profiles, shoots, unanswered } }
    implements!(ResolvedShoots: Debug);
}

mod resolved_value_api {
    use super::*;
    fn construct<'v>(value: &'v str, rule: Option<DefaultSource>) -> ResolvedValue<'v> { ResolvedValue { value, rule } }
    implements!(ResolvedValue: Clone, Copy, Debug, Serialize);
}

mod shoot_rejection_api {
    use super::*;
    fn construct(pool: Option<usize>, rule: &'static str, field: FieldPath, error_type: Option<ErrorType>, message: String) -> ShootRejection { ShootRejection { pool, rule, field, error_type, message } }
    implements!(ShootRejection: Clone, Debug);
}

mod unknown_admission_api {
    use super::*;
    fn construct_unjudged(field0: PoolSkipReason) -> UnknownAdmission { UnknownAdmission::Unjudged(field0) }
    fn construct_unsaid() -> UnknownAdmission { UnknownAdmission::Unsaid }
    fn construct_pools() -> UnknownAdmission { UnknownAdmission::Pools }
    fn construct_unread() -> UnknownAdmission { UnknownAdmission::Unread }
    fn construct_copies() -> UnknownAdmission { UnknownAdmission::Copies }
    shapes!(enum ops::resolve::UnknownAdmission { Unjudged, Unsaid, Pools, Unread, Copies });
    implements!(UnknownAdmission: Clone, Copy, Debug, Eq, PartialEq);
}

mod write_defaults_error_api {
    use super::*;
    discriminants!(WriteDefaultsError: InList = 0, Entangled = 1);
    shapes!(enum ops::resolve::WriteDefaultsError { InList, Entangled });
    implements!(WriteDefaultsError: Clone, Copy, Debug, Display, Eq, Error, PartialEq);
}

mod edit_inputs_api {
    use super::*;
    fn construct<'s>(sources: &'s Sources, inputs: &'s [InputFile], asked: usize) -> EditInputs<'s> { EditInputs { sources, inputs, asked } }
    implements!(EditInputs: Clone, Copy, Debug);
}

mod entry_removal_api {
    use super::*;
    fn construct(texts: Option<std::collections::BTreeMap<FileId, String>>, refused: Vec<String>, remaining: usize) -> EntryRemoval { EntryRemoval { texts, refused, remaining } }
    implements!(EntryRemoval: Debug);
}

mod retire_request_api {
    use super::*;
    fn construct<'r>(entry: EntryKey<'r>, profile: Option<&'r str>, notice: Time, replaces: bool) -> RetireRequest<'r> { RetireRequest { entry, profile, notice, replaces } }
    implements!(RetireRequest: Clone, Copy, Debug);
}

mod retirement_api {
    use super::*;
    fn construct<'a>(sources: &'a Sources, profile: &'a DecodedObject<'a>, entry: EntryKey<'a>, place: Place, classification: Option<CurrentClassification<'a>>, expires: Option<Time>, state: RetirementState, date: Option<Time>, text: Option<String>, refused: Vec<String>, children: Vec<&'a DecodedObject<'a>>, shoots: Vec<RetirementShoot<'a>>, unjudged: Vec<&'a DecodedObject<'a>>, dangling: Vec<&'a DecodedObject<'a>>, hides_users: bool, untold: Vec<(&'a DecodedObject<'a>, FieldPath)>, hides_objects: bool, is_open: bool, until: Option<Time>, is_editable: bool, lost: Vec<String>, removal: Option<EntryRemoval>, errors: usize, remaining: usize, is_highest: bool, knows_shoots: bool, are_elsewhere: bool, may_be_used: bool, others: Vec<&'a str>, stuck: Vec<cpcap::ops::maintain::MissingUpgradePath<'a>>, diff: Option<&'a Diff<'a>>) -> Retirement<'a> { Retirement { sources, profile, entry, place, classification, expires, state, date, text, refused, children, shoots, unjudged, dangling, hides_users, untold, hides_objects, is_open, until, is_editable, lost, removal, errors, remaining, is_highest, knows_shoots, are_elsewhere, may_be_used, others, stuck, diff } }
    fn fails<'a>(this: &Retirement<'a>) -> impl Iterator<Item = &'a Impact<'a>> { Retirement::fails(this) }
    implements!(Retirement: Debug);
}

mod retirement_shoot_api {
    use super::*;
    fn construct<'a>(item: &'a DecodedObject<'a>, stored: Shoot<'a>, profile: &'a PreparedProfile<'a>, whole: bool, pools: Vec<&'a str>) -> RetirementShoot<'a> { RetirementShoot { item, stored, profile, whole, pools } }
    implements!(RetirementShoot: Debug);
}

mod retirement_state_api {
    use super::*;
    fn construct_announce() -> RetirementState { RetirementState::Announce }
    fn construct_wait(field0: Time) -> RetirementState { RetirementState::Wait(field0) }
    fn construct_in_use() -> RetirementState { RetirementState::InUse }
    fn construct_removable() -> RetirementState { RetirementState::Removable }
    shapes!(enum ops::retire::RetirementState { Announce, Wait, InUse, Removable });
    implements!(RetirementState: Clone, Copy, Debug, Eq, PartialEq, Serialize);
}

mod risk_kind_api {
    use super::*;
    discriminants!(RiskKind: UpdatesBlocked = 0, Unavailable = 1, NoArtifact = 2, WrongArchitecture = 3, MaintenanceFails = 4, NoUpgradePath = 5, ConsecutiveUpgrades = 6, ForcedUpgrade = 7, VariantChanged = 8, FlavorChanged = 9, ArtifactChanged = 10, ShootRenamed = 11, PoolRenamed = 12, ZoneShrinks = 13, ProfileRollout = 14, NodesReplaced = 15);
    const _: &'static [RiskKind] = RiskKind::ALL;
    implements!(RiskKind: Clone, Copy, Debug, Eq, Hash, Ord, PartialEq, PartialOrd, Serialize);
}

mod analysis_impact_api {
    use super::*;
    fn compare_profiles<'a>(old: &ProfileRevision<'a>, new: &ProfileRevision<'a>, users: &[ReferencingShoot<'a>], now: Time) -> Vec<Impact<'a>> { cpcap::analysis::impact::compare_profiles(old, new, users, now) }
    fn compare_shoots<'a>(old: cpcap::analysis::impact::ShootRevision<'_, 'a>, new: cpcap::analysis::impact::ShootRevision<'_, 'a>, now: Time) -> Vec<Impact<'a>> { cpcap::analysis::impact::compare_shoots(old, new, now) }
}

mod analysis_landscape_duplicate_keys_api {
    use super::*;
    fn overwritten_fields(document: &YamlDocument<'_>, object: NodeId) -> Vec<FieldPath> { cpcap::analysis::landscape::duplicate_keys::overwritten_fields(document, object) }
}

mod analysis_landscape_duplicates_api {
    use super::*;
    fn find_unresolved_duplicates<'t>(files: &[&'t ParsedFile<'t>]) -> Vec<DuplicateObjects> { cpcap::analysis::landscape::duplicates::find_unresolved_duplicates(files) }
}

mod analysis_landscape_kustomize_api {
    use super::*;
    const _: [&str; 3] = cpcap::analysis::landscape::kustomize::KUSTOMIZATION_FILE_NAMES;
    fn listed_patches(path: &str, text: &str, documents: &[YamlDocument<'_>]) -> std::collections::BTreeSet<String> { cpcap::analysis::landscape::kustomize::listed_patches(path, text, documents) }
}

mod analysis_landscape_api {
    use super::*;
    fn parse_files<'s>(sources: &'s Sources, inputs: &[InputFile]) -> Vec<ParsedFile<'s>> { cpcap::analysis::landscape::parse_files(sources, inputs) }
}

mod analysis_landscape_separators_api {
    use super::*;
    fn find_missing_separator(document: &YamlDocument<'_>, text: &str) -> Option<MissingSeparator> { cpcap::analysis::landscape::separators::find_missing_separator(document, text) }
    fn unseparated_manifests(document: &YamlDocument<'_>, text: &str) -> Vec<UnseparatedManifest> { cpcap::analysis::landscape::separators::unseparated_manifests(document, text) }
}

mod analysis_landscape_unreadable_fields_api {
    use super::*;
    const _: fn() -> &'static UnreadableFields = || &cpcap::analysis::landscape::unreadable_fields::ALL_UNREADABLE;
}

mod analysis_resolution_effective_profile_api {
    use super::*;
    const _: &[&str] = cpcap::analysis::resolution::effective_profile::IDENTITY_FIELDS;
    const _: &[&str] = cpcap::analysis::resolution::effective_profile::IMAGE_REFERENCE_FIELDS;
    const _: &[&str] = cpcap::analysis::resolution::effective_profile::PROFILE_DEPENDENT_FIELDS;
    const _: &[&str] = cpcap::analysis::resolution::effective_profile::SHOOT_RELEVANT_FIELDS;
    fn first_incomplete_field(item: &DecodedObject<'_>, unread: &UnreadableFields, paths: &[&'static str]) -> Option<FieldPath> { cpcap::analysis::resolution::effective_profile::first_incomplete_field(item, unread, paths) }
    fn first_unreadable_field(item: &DecodedObject<'_>) -> Option<FieldPath> { cpcap::analysis::resolution::effective_profile::first_unreadable_field(item) }
}

mod analysis_resolution_extension_api {
    use super::*;
    fn may_be_truncated(item: &DecodedObject<'_>, path: &str) -> bool { cpcap::analysis::resolution::extension::may_be_truncated(item, path) }
    fn unreadable_profile_fields(item: &DecodedObject<'_>, extension: Option<&ProfileExtension<'_>>) -> UnreadableFields { cpcap::analysis::resolution::extension::unreadable_profile_fields(item, extension) }
}

mod analysis_resolution_parents_api {
    use super::*;
    fn as_namespaced<'i, 't>(item: &'i DecodedObject<'t>) -> Option<&'i NamespacedCloudProfile<'t>> { cpcap::analysis::resolution::parents::as_namespaced(item) }
}

mod analysis_resolution_references_api {
    use super::*;
    fn has_shoots<'a>(profile: &DecodedObject<'a>, items: &[&'a DecodedObject<'a>], index: &ProfileIndex<'a>, sources: &Sources) -> bool { cpcap::analysis::resolution::references::has_shoots(profile, items, index, sources) }
    fn nearest_file(from: FileId, candidates: &[FileId], sources: &Sources) -> Option<FileId> { cpcap::analysis::resolution::references::nearest_file(from, candidates, sources) }
    fn refers_to_profile(shoot: &DecodedObject<'_>, profile: &DecodedObject<'_>) -> bool { cpcap::analysis::resolution::references::refers_to_profile(shoot, profile) }
    fn shoots_near<'i, 'a>(profile: &'i DecodedObject<'a>, items: &'i [&'a DecodedObject<'a>], sources: &'i Sources) -> impl Iterator<Item = &'a DecodedObject<'a>> + use<'i, 'a> { cpcap::analysis::resolution::references::shoots_near(profile, items, sources) }
}

mod analysis_resolution_rendered_api {
    use super::*;
    fn render<'p, 'a>(item: &'a DecodedObject<'a>, child: &'a NamespacedCloudProfile<'a>, stored: Option<&NamespacedCloudProfile<'a>>, parents: &'p ParentIndex<'a>, sources: &Sources, settings: &Settings) -> Result<RenderedProfile<'p, 'a>, RenderError> { cpcap::analysis::resolution::rendered::render(item, child, stored, parents, sources, settings) }
}

mod analysis_uses_api {
    use super::*;
    const _: &str = cpcap::analysis::uses::CONTROL_PLANE;
    fn collect<'a>(selected: &'a Landscape<'a>, context: &'a Landscape<'a>, sources: &'a Sources) -> UsageIndex<'a> { cpcap::analysis::uses::collect(selected, context, sources) }
    fn collect_in_full<'a>(selected: &'a Landscape<'a>, context: &'a Landscape<'a>, sources: &'a Sources, now: Time) -> UsageIndex<'a> { cpcap::analysis::uses::collect_in_full(selected, context, sources, now) }
    fn entry_title(entry: EntryKey<'_>) -> String { cpcap::analysis::uses::entry_title(entry) }
    fn may_list(item: &DecodedObject<'_>, entry: EntryKey<'_>) -> bool { cpcap::analysis::uses::may_list(item, entry) }
    fn sibling_versions<'p, 't>(spec: &'p CloudProfile<'t>, entry: EntryKey<'_>) -> Box<dyn Iterator<Item = &'p ExpirableVersion<'t>> + 'p> { cpcap::analysis::uses::sibling_versions(spec, entry) }
}

mod analysis_uses_in_use_api {
    use super::*;
    fn cloud_profile_conflicts<'a>(old: &CloudProfile<'a>, new: &CloudProfile<'a>, uses: &ProfileUses<'a>, prefixes: &ResolvedPrefixes<'a>) -> Vec<UsageConflict<'a>> { cpcap::analysis::uses::in_use::cloud_profile_conflicts(old, new, uses, prefixes) }
    fn depends_on_shoots(old: &CloudProfile<'_>, new: &CloudProfile<'_>, has_capabilities: bool) -> bool { cpcap::analysis::uses::in_use::depends_on_shoots(old, new, has_capabilities) }
    fn has_full_versions(shoot: &Shoot<'_>) -> bool { cpcap::analysis::uses::in_use::has_full_versions(shoot) }
    fn may_have_kubernetes(shoot: &Shoot<'_>, version: &str) -> bool { cpcap::analysis::uses::in_use::may_have_kubernetes(shoot, version) }
    fn may_run(shoot: &Shoot<'_>, version: &str) -> bool { cpcap::analysis::uses::in_use::may_run(shoot, version) }
    fn may_run_image(worker: &Worker<'_>, arg1: (&str, &str), lists: impl Fn(&str, &str) -> bool) -> bool { cpcap::analysis::uses::in_use::may_run_image(worker, arg1, lists) }
    fn namespaced_profile_conflicts<'a>(old: &CloudProfile<'a>, new: &CloudProfile<'a>, parent: Option<&CloudProfile<'_>>, uses: &ProfileUses<'a>, prefixes: &ResolvedPrefixes<'a>, now: Time) -> Vec<UsageConflict<'a>> { cpcap::analysis::uses::in_use::namespaced_profile_conflicts(old, new, parent, uses, prefixes, now) }
}

mod analysis_uses_orphaned_shoots_api {
    use super::*;
    fn find_orphaned_shoots<'a>(profile: &DecodedObject<'a>, items: &[&'a DecodedObject<'a>], index: &ProfileIndex<'a>, sources: &Sources) -> Vec<&'a DecodedObject<'a>> { cpcap::analysis::uses::orphaned_shoots::find_orphaned_shoots(profile, items, index, sources) }
}

mod analysis_uses_required_fields_api {
    use super::*;
    fn changed_unreadable_field(item: &DecodedObject<'_>, other: Option<&DecodedObject<'_>>) -> Option<FieldPath> { cpcap::analysis::uses::required_fields::changed_unreadable_field(item, other) }
    fn field_label(item: &DecodedObject<'_>, path: &FieldPath) -> String { cpcap::analysis::uses::required_fields::field_label(item, path) }
    fn field_location(item: &DecodedObject<'_>, path: &FieldPath) -> Place { cpcap::analysis::uses::required_fields::field_location(item, path) }
    fn invalid_reference(item: &DecodedObject<'_>) -> Option<FieldPath> { cpcap::analysis::uses::required_fields::invalid_reference(item) }
    fn is_fully_readable(item: &DecodedObject<'_>) -> bool { cpcap::analysis::uses::required_fields::is_fully_readable(item) }
    fn needs_revalidation(old: &DecodedObject<'_>, new: &DecodedObject<'_>) -> bool { cpcap::analysis::uses::required_fields::needs_revalidation(old, new) }
    fn unreadable_reference(item: &DecodedObject<'_>) -> Option<FieldPath> { cpcap::analysis::uses::required_fields::unreadable_reference(item) }
    fn unreadable_update_field(shoot: &DecodedObject<'_>) -> Option<FieldPath> { cpcap::analysis::uses::required_fields::unreadable_update_field(shoot) }
    fn unreadable_user_field<'a>(user: &DecodedObject<'a>, profile: &DecodedObject<'a>, required: &RequiredFields, profile_of: impl Fn(&DecodedObject<'a>) -> Option<&'a DecodedObject<'a>>) -> Option<FieldPath> { cpcap::analysis::uses::required_fields::unreadable_user_field(user, profile, required, profile_of) }
}

mod base_config_api {
    use super::*;
    const _: fn() -> &'static [Gate; 3] = || &cpcap::base::config::GATES;
    const _: u64 = cpcap::base::config::NEWEST_MINOR;
    fn gardener_minor(text: &str) -> Result<u64, String> { cpcap::base::config::gardener_minor(text) }
    fn known_gate(name: &str) -> Result<(), String> { cpcap::base::config::known_gate(name) }
    fn selector_specificity(selector: &str, rule: &str) -> Option<u8> { cpcap::base::config::selector_specificity(selector, rule) }
}

mod base_config_baseline_api {
    use super::*;
    const _: u32 = cpcap::base::config::baseline::SCHEMA_VERSION;
    fn accept(findings: &[Finding], names: &std::collections::BTreeMap<FileId, String>) -> BaselineFile { cpcap::base::config::baseline::accept(findings, names) }
    fn is_baseline(text: &str) -> bool { cpcap::base::config::baseline::is_baseline(text) }
    fn read(documents: &[YamlDocument<'_>]) -> Result<std::collections::BTreeMap<BaselineEntry, (u64, Span)>, (Span, String)> { cpcap::base::config::baseline::read(documents) }
}

mod base_config_file_api {
    use super::*;
    const _: [&str; 12] = cpcap::base::config::file::KEYS;
    const _: &str = cpcap::base::config::file::NAME;
    const _: &[&str] = cpcap::base::config::file::RISK_NAMES;
    fn read(documents: &[YamlDocument<'_>], text: &str, parsers: ValueParsers) -> (ConfigFile, Vec<ConfigProblem>) { cpcap::base::config::file::read(documents, text, parsers) }
    fn read_configuration(documents: &[YamlDocument<'_>], text: &str, parsers: ValueParsers) -> (Configuration, Vec<ConfigProblem>) { cpcap::base::config::file::read_configuration(documents, text, parsers) }
}

mod base_deployment_api {
    use super::*;
    const _: [&str; 2] = cpcap::base::deployment::SHOOT_GATES;
}

mod base_model_canonical_api {
    use super::*;
    fn capabilities_to_json(capabilities: &Capabilities<'_>) -> serde_json::Value { cpcap::base::model::canonical::capabilities_to_json(capabilities) }
    fn object_to_json(tree: &Tree<'_>, node: NodeId, schema: &Type, purpose: SerializationPurpose) -> serde_json::Map<String, serde_json::Value> { cpcap::base::model::canonical::object_to_json(tree, node, schema, purpose) }
    fn omitted_object_to_json(schema: &Type, purpose: SerializationPurpose) -> serde_json::Map<String, serde_json::Value> { cpcap::base::model::canonical::omitted_object_to_json(schema, purpose) }
    fn set_fields<'a>(tree: &'a Tree<'_>, node: NodeId, schema: &'static Type) -> impl Iterator<Item = &'static str> + use<'a> { cpcap::base::model::canonical::set_fields(tree, node, schema) }
    fn value_to_json(tree: &Tree<'_>, node: NodeId, shape: &Shape, purpose: SerializationPurpose) -> Option<serde_json::Value> { cpcap::base::model::canonical::value_to_json(tree, node, shape, purpose) }
}

mod base_model_constraint_api {
    use super::*;
    const _: usize = cpcap::base::model::constraint::MAX_ALTERNATIVES;
    const _: usize = cpcap::base::model::constraint::MAX_CONSTRAINT_BYTES;
}

mod base_model_lifecycle_api {
    use super::*;
    fn classification_at<'a>(classification: Option<&'a str>, expiration: Option<Time>, lifecycle: &[cpcap::base::model::lifecycle::Stage<'a>], now: Time) -> CurrentClassification<'a> { cpcap::base::model::lifecycle::classification_at(classification, expiration, lifecycle, now) }
    fn classification_rank(word: &str) -> Classification { cpcap::base::model::lifecycle::classification_rank(word) }
    fn transitions<'a>(classification: Option<&'a str>, expiration: Option<Time>, lifecycle: &[cpcap::base::model::lifecycle::Stage<'a>]) -> Vec<(Time, CurrentClassification<'a>)> { cpcap::base::model::lifecycle::transitions(classification, expiration, lifecycle) }
}

mod base_model_name_api {
    use super::*;
    const _: usize = cpcap::base::model::name::MAX_LABEL_BYTES;
    const _: usize = cpcap::base::model::name::MAX_SUBDOMAIN_BYTES;
    fn annotation_key_faults(key: &str) -> Vec<NameFault> { cpcap::base::model::name::annotation_key_faults(key) }
    fn is_unprefixed_qualified_name(name: &str) -> bool { cpcap::base::model::name::is_unprefixed_qualified_name(name) }
    fn label_faults(name: &str) -> Vec<NameFault> { cpcap::base::model::name::label_faults(name) }
    fn label_value_faults(value: &str) -> Vec<NameFault> { cpcap::base::model::name::label_value_faults(value) }
    fn qualified_name_faults(name: &str) -> Vec<NameFault> { cpcap::base::model::name::qualified_name_faults(name) }
    fn subdomain_faults(name: &str) -> Vec<NameFault> { cpcap::base::model::name::subdomain_faults(name) }
    fn unprefixed_fault(name: &str) -> Option<NameFault> { cpcap::base::model::name::unprefixed_fault(name) }
}

mod base_model_natural_api {
    use super::*;
    fn compare_naturally(a: &str, b: &str) -> std::cmp::Ordering { cpcap::base::model::natural::compare_naturally(a, b) }
    fn natural_all<const N: usize>(a: [&str; N], b: [&str; N]) -> std::cmp::Ordering { cpcap::base::model::natural::natural_all(a, b) }
}

mod base_model_normalised_api {
    use super::*;
    fn cmp_normalised(a: &str, op: Operator, b: &str) -> Option<bool> { cpcap::base::model::normalised::cmp_normalised(a, op, b) }
    fn normalised(text: &str) -> std::borrow::Cow<'_, str> { cpcap::base::model::normalised::normalised(text) }
    fn number(text: &str) -> Option<Version<'static>> { cpcap::base::model::normalised::number(text) }
}

mod base_model_object_api {
    use super::*;
    const _: &str = cpcap::base::model::object::API_VERSION;
    const _: &str = cpcap::base::model::object::GROUP;
    const _: &[&str] = cpcap::base::model::object::OTHER_KINDS;
    const _: &str = cpcap::base::model::object::RETIRED_GROUP;
    fn classify_document<'t>(tree: &'t Tree<'t>, text: &'t str) -> Vec<DocumentContent<'t>> { cpcap::base::model::object::classify_document(tree, text) }
    fn group_of(version: &str) -> Option<&str> { cpcap::base::model::object::group_of(version) }
    fn is_map(tree: &Tree<'_>, node: NodeId) -> bool { cpcap::base::model::object::is_map(tree, node) }
    fn is_of_group(version: &str) -> bool { cpcap::base::model::object::is_of_group(version) }
    fn list_item_path(path: &FieldPath) -> FieldPath { cpcap::base::model::object::list_item_path(path) }
    fn qualified_name(namespace: &str, name: &str) -> String { cpcap::base::model::object::qualified_name(namespace, name) }
}

mod base_model_overlap_api {
    use super::*;
    fn supported_overlaps(versions: &[&ExpirableVersion<'_>], now: Time, max_peers: usize) -> Vec<Overlaps> { cpcap::base::model::overlap::supported_overlaps(versions, now, max_peers) }
}

mod base_model_path_api {
    use super::*;
    fn element<'s>(steps: &'s [PathStep], list: &str) -> Option<(usize, &'s [PathStep])> { cpcap::base::model::path::element(steps, list) }
}

mod base_model_pem_api {
    use super::*;
    fn first_certificate(text: &str) -> Result<(), CertificateFault> { cpcap::base::model::pem::first_certificate(text) }
}

mod base_model_quantity_api {
    use super::*;
    fn trimmed(text: &str) -> &str { cpcap::base::model::quantity::trimmed(text) }
}

mod base_model_schema_api {
    use super::*;
    const _: fn() -> &'static &'static [(&'static str, &'static Type)] = || &cpcap::base::model::schema::ROOTS;
    fn root(kind: &str) -> Option<&'static Type> { cpcap::base::model::schema::root(kind) }
}

mod base_model_shape_api {
    use super::*;
    fn check(tree: &Tree<'_>, object: NodeId, root: &'static Type) -> Vec<ShapeProblem> { cpcap::base::model::shape::check(tree, object, root) }
    fn check_at(tree: &Tree<'_>, object: NodeId, root: &'static Type, path: &Path<'_>) -> Vec<ShapeProblem> { cpcap::base::model::shape::check_at(tree, object, root, path) }
    fn check_with_preview(tree: &Tree<'_>, object: NodeId, root: &'static Type) -> Vec<ShapeProblem> { cpcap::base::model::shape::check_with_preview(tree, object, root) }
}

mod base_model_spelling_api {
    use super::*;
    fn differs_by_one_typo(a: &str, b: &str) -> bool { cpcap::base::model::spelling::differs_by_one_typo(a, b) }
    fn is_location_typo(name: &str, region: &str) -> bool { cpcap::base::model::spelling::is_location_typo(name, region) }
    fn near<'a>(text: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> { cpcap::base::model::spelling::near(text, candidates) }
    fn unique_closest_match<'a>(text: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> { cpcap::base::model::spelling::unique_closest_match(text, candidates) }
}

mod base_model_time_api {
    use super::*;
    const _: i64 = cpcap::base::model::time::SECONDS_PER_DAY;
}

mod base_model_version_api {
    use super::*;
    const _: usize = cpcap::base::model::version::MAX_VERSION_BYTES;
    fn is_kubernetes_version(text: &str) -> bool { cpcap::base::model::version::is_kubernetes_version(text) }
}

mod base_release_api {
    use super::*;
    const _: &[ReleaseChange] = cpcap::base::release::CHANGES;
}

mod base_source_api {
    use super::*;
    const _: u32 = cpcap::base::source::LONGEST;
}

mod check_fix_api {
    use super::*;
    fn fix(sources: &Sources, outcome: LintOutcome, job: FixJob<'_>) -> FixResult { cpcap::check::fix::fix(sources, outcome, job) }
    fn is_kept(old_text: &str, old: &[YamlDocument<'_>], patch: &Patch<'_>, new_text: &str) -> bool { cpcap::check::fix::is_kept(old_text, old, patch, new_text) }
}

mod check_lint_api {
    use super::*;
    fn check_syntax<'f>(sources: &Sources, files: impl Iterator<Item = &'f ParsedFile<'f>>) -> Vec<Finding> { cpcap::check::lint::check_syntax(sources, files) }
    fn check_unknown_kinds<'f>(files: impl Iterator<Item = &'f ParsedFile<'f>>) -> Vec<Finding> { cpcap::check::lint::check_unknown_kinds(files) }
    fn describe_uncertainty(uncertainty: &Uncertainty<'_>, sources: &Sources) -> String { cpcap::check::lint::describe_uncertainty(uncertainty, sources) }
    fn lint(sources: &Sources, input: &[InputFile], old: &[InputFile], settings: &Settings) -> LintOutcome { cpcap::check::lint::lint(sources, input, old, settings) }
    fn lint_paired<'a>(sources: &'a Sources, files: [&'a [&'a ParsedFile<'a>]; 3], known: Option<&KnownPairing<'_>>, settings: &'a Settings, progress: &mut dyn FnMut(usize, usize)) -> LintOutcome { cpcap::check::lint::lint_paired(sources, files, known, settings, progress) }
    fn lint_parsed<'a>(sources: &'a Sources, files: [&'a [&'a ParsedFile<'a>]; 3], settings: &'a Settings, progress: &mut dyn FnMut(usize, usize)) -> LintOutcome { cpcap::check::lint::lint_parsed(sources, files, settings, progress) }
    fn lint_with_context(sources: &Sources, input: &[InputFile], context: &[InputFile], old: &[InputFile], settings: &Settings) -> LintOutcome { cpcap::check::lint::lint_with_context(sources, input, context, old, settings) }
    fn lint_with_progress(sources: &Sources, input: &[InputFile], context: &[InputFile], old: &[InputFile], settings: &Settings, progress: &mut dyn FnMut(usize, usize)) -> LintOutcome { cpcap::check::lint::lint_with_progress(sources, input, context, old, settings, progress) }
}

mod check_lint_namespaced_api {
    use super::*;
    fn validate_child<'a>(item: &'a DecodedObject<'a>, child: &'a NamespacedCloudProfile<'a>, extension: Option<&'a ProfileExtension<'a>>, old: Option<&'a DecodedObject<'a>>, parents: (Option<ParentMatch<'a, 'a>>, &'a ParentIndex<'a>), settings: &'a Settings) -> ChildFindings { cpcap::check::lint::namespaced::validate_child(item, child, extension, old, parents, settings) }
}

mod cpcap_api {
    use super::*;
    fn docs_url(rule: &str) -> Option<String> { cpcap::docs_url(rule) }
}

mod gardener_effective_api {
    use super::*;
    fn canonicalise<'t>(profile: &mut CloudProfile<'t>, old_has_vocabulary: bool) { cpcap::gardener::effective::canonicalise(profile, old_has_vocabulary) }
    fn default(profile: &mut CloudProfile<'_>) { cpcap::gardener::effective::default(profile) }
    fn stored<'t>(written: &CloudProfile<'t>) -> CloudProfile<'t> { cpcap::gardener::effective::stored(written) }
}

mod gardener_maintenance_api {
    use super::*;
    const _: &str = cpcap::gardener::maintenance::DEFAULT_CRI;
    fn just_after(date: Time) -> Time { cpcap::gardener::maintenance::just_after(date) }
}

mod gardener_matching_api {
    use super::*;
    fn ask<'m, 'a, 't>(matcher: &'m Matcher<'a, 't>, origins: ValueOrigins<'a, 't>, request: &MatchRequest<'_>) -> MatchResults<'m, 'a, 't> { cpcap::gardener::matching::ask(matcher, origins, request) }
    fn default_image<'m, 'a, 't>(matcher: &'m Matcher<'a, 't>, machine: Option<&IndexedMachineType<'a, 't>>, request: ImageRequest<'_>, now: Time) -> Result<DefaultImageVersion<'m, 'a, 't>, DefaultFault> { cpcap::gardener::matching::default_image(matcher, machine, request, now) }
    fn machine_exclusions(machines: &[IndexedMachineType<'_, '_>], architectures: &std::collections::BTreeSet<&str>) -> Vec<Option<MachineExclusion>> { cpcap::gardener::matching::machine_exclusions(machines, architectures) }
    fn regions_without_machine_type<'p, 't>(profile: &'p CloudProfile<'t>, machine_type: &'p str) -> impl Iterator<Item = &'p Region<'t>> { cpcap::gardener::matching::regions_without_machine_type(profile, machine_type) }
    fn select_bastion<'t>(matcher: &Matcher<'_, 't>, now: Time) -> BastionSelection<'t> { cpcap::gardener::matching::select_bastion(matcher, now) }
    fn version_exclusion<'t>(matcher: &Matcher<'_, 't>, machine: &IndexedMachineType<'_, '_>, version: usize, now: Time) -> Option<VersionExclusion<'t>> { cpcap::gardener::matching::version_exclusion(matcher, machine, version, now) }
}

mod ops_diff_api {
    use super::*;
    fn diff<T>(revisions: Revisions<'_>, settings: &Settings, consume: impl FnOnce(&Diff<'_>) -> T) -> T { cpcap::ops::diff::diff(revisions, settings, consume) }
}

mod ops_maintain_api {
    use super::*;
    const _: u32 = cpcap::ops::maintain::SCHEMA_VERSION;
    fn forecast_profiles<T>(landscape: &Landscape<'_>, context: &Landscape<'_>, sources: &Sources, rules: &ProviderRules, arg4: (Time, (Time, Time)), consume: impl FnOnce(&MaintenanceForecast<'_>) -> T) -> T { cpcap::ops::maintain::forecast_profiles(landscape, context, sources, rules, arg4, consume) }
    fn forecast_shoot<'v>(item: &'v DecodedObject<'v>, stored: &Shoot<'v>, profile: &'v PreparedProfile<'v>, options: ForecastOptions, sources: &'v Sources) -> ShootForecast<'v> { cpcap::ops::maintain::forecast_shoot(item, stored, profile, options, sources) }
    fn forecast_shoots<T>(landscape: &Landscape<'_>, context: &Landscape<'_>, sources: &Sources, rules: &ProviderRules, options: ForecastOptions, consume: impl FnOnce(&MaintenanceForecast<'_>) -> T) -> T { cpcap::ops::maintain::forecast_shoots(landscape, context, sources, rules, options, consume) }
}

mod ops_resolve_api {
    use super::*;
    fn resolve<T>(sources: &Sources, files: [&[ParsedFile<'_>]; 2], settings: &Settings, consume: impl FnOnce(&ResolvedShoots<'_>) -> T) -> T { cpcap::ops::resolve::resolve(sources, files, settings, consume) }
    fn resolve_snapshot<T>(snapshot: &Snapshot<'_>, settings: &Settings, consume: impl FnOnce(&ResolvedShoots<'_>) -> T) -> T { cpcap::ops::resolve::resolve_snapshot(snapshot, settings, consume) }
}

mod ops_retire_api {
    use super::*;
    const _: i64 = cpcap::ops::retire::DEFAULT_NOTICE_SECONDS;
    fn next_midnight(time: Time) -> Time { cpcap::ops::retire::next_midnight(time) }
    fn retire<T>(inputs: EditInputs<'_>, request: RetireRequest<'_>, settings: &Settings, report: impl FnOnce(&Retirement<'_>) -> T) -> Result<T, EditErrorMessage> { cpcap::ops::retire::retire(inputs, request, settings, report) }
    fn with_expiration_date(item: &DecodedObject<'_>, entry: EntryKey<'_>, date: Time, arg3: (&Sources, &[ParsedFile<'_>]), settings: &Settings) -> Option<String> { cpcap::ops::retire::with_expiration_date(item, entry, date, arg3, settings) }
}
