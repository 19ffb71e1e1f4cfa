//! The documented items of 099c63f2, by their layered paths. Frozen: if this file stops compiling,
//! a program written against that release does too.
#![allow(unused_imports)]

paths! {
    cpcap { analysis, base, check, config, diff, effective, finding, fix, gardener, impact, lint,
        maintain, maintenance, matching, model, ops, resolution, resolve, retire, source, uses }
    cpcap::check::rules::provider::no_artifact { RULE }
    cpcap::analysis { Manifests, Snapshot, Uncertainty }
    cpcap::analysis::impact { AffectedPool, ArtifactReplacement, Impact, ImpactCause, ImpactDetail,
        ImpactEntry, ImpactEntryKind, ImpactKind, ImpactMerger, MissingUpgradePath, ProfileRevision,
        ReferencingShoot, RejectionScope, ShootRevision, compare_profiles, compare_shoots }
    cpcap::analysis::landscape { DecodedObject, InputFile, Landscape, ObjectSpec, OtherDocument,
        OtherKind, ParsedFile, UnrenderedTemplate, parse_files }
    cpcap::analysis::landscape::context_overlap { HomeFiles }
    cpcap::analysis::landscape::duplicate_keys { overwritten_fields }
    cpcap::analysis::landscape::duplicates { DuplicateObjects, find_unresolved_duplicates }
    cpcap::analysis::landscape::kustomize { KUSTOMIZATION_FILE_NAMES, PatchEvidence,
        listed_patches }
    cpcap::analysis::landscape::pairing { AmbiguousGroup, AmbiguousPairing, KnownPairing, ObjectId,
        ObjectKey, ObjectRevisions, RevisionPairing, StoredObjects }
    cpcap::analysis::landscape::rejected_fields { RejectedFields }
    cpcap::analysis::landscape::separators { MissingSeparator, UnseparatedManifest,
        find_missing_separator, unseparated_manifests }
    cpcap::analysis::landscape::unreadable_fields { ALL_UNREADABLE, UnreadableFields }
    cpcap::analysis::resolution::ambiguity { ProfileAmbiguities, Tie }
    cpcap::analysis::resolution::effective_profile { EffectiveProfile, IDENTITY_FIELDS,
        IMAGE_REFERENCE_FIELDS, MissingParent, PROFILE_DEPENDENT_FIELDS, ProfileName,
        SHOOT_RELEVANT_FIELDS, first_incomplete_field, first_unreadable_field }
    cpcap::analysis::resolution::extension { ProfileExtension, ProfileImageReferences,
        may_be_truncated, unreadable_profile_fields }
    cpcap::analysis::resolution::parents { DefaultedChild, MergedChild, ParentIndex, ParentMatch,
        ParentProfile, as_namespaced }
    cpcap::analysis::resolution::prepared { PreparedProfile, UnresolvedShoot }
    cpcap::analysis::resolution::references { ProfileIndex, has_shoots, nearest_file,
        refers_to_profile, shoots_near }
    cpcap::analysis::resolution::rendered { ProviderConfigMerge, RenderError, RenderShape,
        RenderedProfile, render }
    cpcap::analysis::resolution::shoot_profiles { ProfileMatchers, ShootProfiles }
    cpcap::analysis::uses { CONTROL_PLANE, DanglingReference, EntryKey, EntryKind, EntryPresence,
        EntryUsage, EntryUser, EntryUsers, OverrideKind, ProfileShoot, ProfileUses, UsageIndex,
        UsageKind, collect, collect_in_full, entry_title, may_list, sibling_versions }
    cpcap::analysis::uses::dependents { ShootsByProfile }
    cpcap::analysis::uses::in_use { ConflictingChange, RemovedVersions, UsageConflict,
        cloud_profile_conflicts, depends_on_shoots, has_full_versions, may_have_kubernetes, may_run,
        may_run_image, namespaced_profile_conflicts }
    cpcap::analysis::uses::orphaned_shoots { find_orphaned_shoots }
    cpcap::analysis::uses::required_fields { RequiredFields, changed_unreadable_field, field_label,
        field_location, invalid_reference, is_fully_readable, needs_revalidation,
        unreadable_reference, unreadable_update_field, unreadable_user_field }
    cpcap::analysis::uses::version_prefixes { FullVersions, ResolvedPrefixes }
    cpcap::base::config { Deployment, GATES, Gate, Gates, NEWEST_MINOR, Operation, Preview,
        ProviderRules, RuleSelection, SelectionLayer, Settings, gardener_minor, known_gate, release,
        selector_specificity }
    cpcap::base::config::baseline { Baseline, BaselineEntry, BaselineFile, SCHEMA_VERSION, accept,
        is_baseline, read }
    cpcap::base::config::file { AcceptedRisk, CheckPolicy, ConfigFile, ConfigProblem, Configuration,
        HelmRelease, KEYS, LandscapeConfig, ManifestSource, NAME, PathOverride, RISK_NAMES,
        RuleChoice, Schema, ValueParsers, read, read_configuration }
    cpcap::base::deployment { ApplyMode, Deployment, SHOOT_GATES }
    cpcap::base::finding { Edit, ErrorType, Finding, FindingCause, Fix, Label, Origin, Severity,
        Stage, Subject }
    cpcap::base::model::canonical { SerializationPurpose, capabilities_to_json, left_out,
        object_to_json, set_fields, value_to_json }
    cpcap::base::model::cloudprofile { Bastion, Capabilities, Capability, CapabilityDefinition,
        CloudProfile, Cri, ExpirableVersion, Flavor, InPlaceUpdates, LabelRequirement,
        LifecycleStage, MachineImage, MachineImageVersion, MachineType, MachineTypeStorage, Region,
        SeedSelector, VolumeType, Zone }
    cpcap::base::model::constraint { Constraint, ConstraintError, MAX_ALTERNATIVES,
        MAX_CONSTRAINT_BYTES, Operator }
    cpcap::base::model::cursor { Cursor, IntOrString, Spanned, TimestampField }
    cpcap::base::model::duration { Duration, DurationError }
    cpcap::base::model::lifecycle { Classification, CurrentClassification, Stage, classification_at,
        classification_rank, transitions }
    cpcap::base::model::name { Alphabet, MAX_LABEL_BYTES, MAX_SUBDOMAIN_BYTES, NameFault, NamePart,
        annotation_key_faults, is_unprefixed_qualified_name, label_faults, label_value_faults,
        qualified_name_faults, subdomain_faults, unprefixed_fault }
    cpcap::base::model::namespaced { NamespacedCloudProfile, ParentReference }
    cpcap::base::model::natural { compare_naturally, natural_all }
    cpcap::base::model::normalised { NormalisedComparison, cmp_normalised, normalised, number }
    cpcap::base::model::object { API_VERSION, DocumentContent, ForeignObject, GROUP, ListFault,
        MoreMeta, OTHER_KINDS, ObjectKind, ObjectMeta, OwnerReference, RETIRED_GROUP,
        RecognizedObject, UnrecognizedObject, classify_document, group_of, is_map, is_of_group,
        listed, qualified_name }
    cpcap::base::model::overlap { OverlapReason, Overlaps, supported_overlaps }
    cpcap::base::model::path { FieldPath, Path, PathStep, element }
    cpcap::base::model::pem { CertificateFault, first_certificate }
    cpcap::base::model::quantity { Quantity, QuantityError, trimmed }
    cpcap::base::model::schema { Field, Omit, ROOTS, Shape, Type, root }
    cpcap::base::model::shape { ActualValue, ExpectedType, ShapeKind, ShapeProblem, check, check_at,
        check_with_preview }
    cpcap::base::model::shoot { AutoUpdate, ClusterAutoscaler, ContainerRuntime,
        KubeletReservations, MachineControllerManager, ProfileReference, ProviderConfig, Shoot,
        ShootProvider, StringMapEntries, Taint, UpdateStrategy, Volume, Worker, WorkerCri,
        WorkerImage, WorkerKubernetes }
    cpcap::base::model::spelling { differs_by_one_typo, is_place_slip, near, unique_closest_match }
    cpcap::base::model::time { SECONDS_PER_DAY, Time, TimeError, TimeFault, TimeUnit }
    cpcap::base::model::version { MAX_VERSION_BYTES, Version, is_kubernetes_version }
    cpcap::base::release { Behavior, CHANGES, GardenerRelease, ParseReleaseError, ReleaseChange,
        ReleaseEffect }
    cpcap::base::source { FileId, LONGEST, LineColumn, Place, Source, Sources, Span }
    cpcap::check::fix { FixJob, FixResult, Patch, fix, is_kept }
    cpcap::check::lint { DecodingCheck, FilteredCounts, FixCounts, Fixable, LintOutcome,
        LintVerdict, LintVerdicts, NotShown, ParserCounts, SkippedDocument, Summary, UnreadableUser,
        check_syntax, check_unknown_kinds, describe_uncertainty, lint, lint_paired, lint_parsed,
        lint_with_context, lint_with_progress }
    cpcap::check::lint::namespaced { ChildAdmissionStep, ChildFindings, validate_child }
    cpcap::gardener::effective { canonicalise, default, stored }
    cpcap::gardener::maintenance { Absence, AffectedPoolFilter, AutoUpdate, CandidateExclusion,
        CandidateSkipReason, Cluster, DEFAULT_CRI, DeadEndVersion, DeprecatedTarget,
        ForcedUpdateScope, ImageFilter, ImageStep, ImagesFault, InPlaceFault, KubernetesStep,
        MaintainedPool, Maintenance, MaintenancePlan, NoUpdateReason, Outcome, PlanCache, PoolImage,
        SimulatedWindow, Strategy, StuckOn, Transition, UpdateCause, UpdateFailure, UpdateMethod,
        UpdateScope, UpgradePath, VersionUpdate, just_after }
    cpcap::gardener::matching { BastionChoice, BastionChoiceReason, BastionSelection,
        CapabilityComparison, CapabilityConflict, CapabilityValues, ComparedValues, DefaultFault,
        DefaultImageVersion, FlavorSide, FlavorUse, ImageAnswer, ImageRequest, IndexedImageVersion,
        IndexedMachineType, MachineExclusion, MachineGroup, MatchExplanation, MatchRequest,
        MatchResults, Matcher, NamePattern, NoBastion, OutrankedFlavor, PairCompatibility,
        PairVerdict, QueriedKind, QueriedSide, Query, ResolvedQuery, TieBreak, UnmatchedName,
        ValueOrigins, ValuesOrigin, VersionExclusion, VersionGroup, VersionPattern, VersionPrefix,
        ask, default_image, machine_exclusions, regions_without_machine_type, select_bastion,
        version_exclusion }
    cpcap::ops::diff { ChangeState, ChangeVerdict, ChangedObject, DanglingReferences, Diff,
        OpenQuestion, OpenReason, Revisions, diff }
    cpcap::ops::maintain { AutoUpdateReport, DocumentLocation, FilterReport, ForecastOptions,
        MaintainReport, MaintenanceForecast, MissingUpgradePath, MissingVersionReport,
        ProfileForecast, SCHEMA_VERSION, ShootForecast, SimulationMode, UpdateCandidate,
        UpdateOutcome, VersionComponent, VersionDetails, VersionForecast, WindowForecast,
        forecast_profiles, forecast_shoot, forecast_shoots }
    cpcap::ops::resolve { AdmissionResult, ResolvedPool, ResolvedShoot, ResolvedShoots,
        ResolvedValue, ShootRejection, UnknownAdmission, WriteDefaultsError, resolve,
        resolve_snapshot }
    cpcap::ops::retire { DEFAULT_NOTICE_SECONDS, EditErrorMessage, EditInputs, EntryRemoval,
        RetireRequest, Retirement, RetirementShoot, RetirementState, next_midnight, retire,
        with_expiration_date }
    cpcap::ops::risk { Risk, RiskKind }
}

shapes! {
    struct analysis::impact::ShootRevision { item, profile }
    struct analysis::impact::AffectedPool { at, namespace, pool, region, shoot }
    struct analysis::impact::ReferencingShoot { changed, new, old }
    enum analysis::impact::ImpactDetail { Added, Artifact, Changed, Classification, Compatible,
        Default, Flavor, Format, Impossible, Incompatible, Maintenance, NoArtifact, Removed, Stuck,
        Vocabulary }
    struct analysis::impact::MissingUpgradePath { fault, in_place, kubernetes }
    enum analysis::impact::ImpactKind { Added, Artifact, Changed, Classification, Compatible,
        Default, Flavor, Format, Impossible, Incompatible, Maintenance, NoArtifact, Removed, Stuck,
        Vocabulary }
    enum analysis::impact::ImpactCause { AddedValue, BackToLegacy, ChangedConditions, ChangedDates,
        ChangedEntry, ChangedFlavors, ChangedLists, ChangedMachineType, ChangedParent,
        ChangedProfile, ChangedProviderPart, ChangedShoot, ChangedStrategy, FirstMigration,
        KubeletConstraint, MinimumVolumeSize, NotUsable, RemovedValue, RemovedZone,
        ReorderedVocabulary, ReservedResources, UnavailableInZone }
    enum analysis::impact::ImpactEntryKind { AccessRestriction, Architecture, AutoUpdate,
        Capability, ImageVersion, KubernetesVersion, Limit, MachineImage, MachineType, Profile,
        Region, Setting, Volume, VolumeType, WorkerPool, Zone }
    enum analysis::impact::RejectionScope { Change, EveryUpdate, NewPools, Webhook }
    struct analysis::impact::ArtifactReplacement { after, before, image, region }
    struct analysis::impact::ImpactEntry { list, name, of }
    struct analysis::impact::Impact { after, before, causes, entry, images, machine_types, new, old,
        pools, regions, volume_types, what }
    struct analysis::landscape::UnrenderedTemplate { broken, document, marker, more }
    struct analysis::landscape::InputFile { fault, file }
    struct analysis::landscape::ParsedFile { documents, file, home, patch_of, source, strangers,
        template, text }
    enum analysis::landscape::ObjectSpec { CloudProfile, NamespacedCloudProfile, Shoot }
    struct analysis::landscape::OtherDocument { document, file, is_stranger, text, what }
    enum analysis::landscape::OtherKind { Foreign, List, Unknown }
    struct analysis::landscape::duplicates::DuplicateObjects { places, subject }
    enum analysis::landscape::kustomize::PatchEvidence { Directive, Listed }
    struct analysis::landscape::pairing::AmbiguousGroup { beside, new, old }
    struct analysis::landscape::pairing::AmbiguousPairing { beside, new, old, subject }
    struct analysis::landscape::pairing::RevisionPairing { ambiguous, pairs }
    struct analysis::landscape::pairing::KnownPairing { context, stored }
    struct analysis::landscape::separators::MissingSeparator { is_second, key }
    struct analysis::landscape::separators::UnseparatedManifest { earlier, key, repeats, start }
    struct analysis::resolution::ambiguity::Tie { profiles, users }
    struct analysis::resolution::effective_profile::EffectiveProfile { artifacts, item, parent,
        profile }
    struct analysis::resolution::effective_profile::MissingParent { item, parent }
    struct analysis::resolution::effective_profile::ProfileName { kind, name, namespace, parent }
    struct analysis::resolution::extension::ProfileExtension { in_deletion, part, provider }
    struct analysis::resolution::extension::ProfileImageReferences { config, is_there, part,
        provider, undecodable }
    struct analysis::resolution::parents::ParentProfile { item, profile, provided, vocabulary,
        written }
    struct analysis::resolution::parents::ParentMatch { candidates, parent, tied }
    struct analysis::resolution::parents::DefaultedChild { dropped, profile }
    struct analysis::resolution::parents::MergedChild { merged, uniform }
    struct analysis::resolution::prepared::PreparedProfile { catalog, maintenance, offer, usable }
    enum analysis::resolution::prepared::UnresolvedShoot { NoParent, NoProfile, Tied, Unread }
    struct analysis::resolution::rendered::RenderedProfile { dropped, item, namesakes, parent,
        provider_part, spec, together }
    enum analysis::resolution::rendered::RenderError { BreaksOff, NoParent }
    enum analysis::resolution::rendered::ProviderConfigMerge { Absent, Merged, Parents, Unknown }
    enum analysis::resolution::rendered::RenderShape { CloudProfile, Object, Status }
    struct analysis::uses::EntryUsers { definite, possible }
    struct analysis::uses::UsageIndex { children, dangling, in_full, profiles, shoots }
    struct analysis::uses::ProfileShoot { item, through }
    struct analysis::uses::DanglingReference { item, kind, name }
    enum analysis::uses::EntryKind { ImageVersion, KubernetesVersion, MachineImage, MachineType,
        VolumeType }
    struct analysis::uses::EntryKey { image, name, what }
    enum analysis::uses::EntryPresence { Listed, Missing, Prefix }
    struct analysis::uses::EntryUser { how, item, written }
    enum analysis::uses::UsageKind { Child, Shoot }
    enum analysis::uses::OverrideKind { Adjusts, Extends, Replaces }
    struct analysis::uses::in_use::UsageConflict { at, pool, used_at, user, what, written }
    enum analysis::uses::in_use::ConflictingChange { Capability, Image, ImageAdded, ImageVersion,
        KubernetesVersion, Limit, MachineType }
    struct analysis::uses::in_use::RemovedVersions { images, kubernetes }
    struct analysis::uses::version_prefixes::FullVersions { images, kubernetes }
    struct base::config::RuleSelection { layers }
    struct base::config::SelectionLayer { files, ignore, select, severities }
    struct base::config::Settings { answers, baseline, choice, gates, level, now, operation,
        preview, provider_rules, silences }
    enum base::config::ProviderRules { Always, ByType, Off }
    struct base::config::Preview { worker_capabilities }
    enum base::config::Operation { Create, Update }
    struct base::config::Gates { capabilities, in_place, lifecycle }
    struct base::config::baseline::BaselineEntry { at, file, kind, name, namespace, rule }
    struct base::config::baseline::Baseline { accepted, file, names }
    struct base::config::file::ValueParsers { pattern, provider, selector }
    struct base::config::file::ConfigFile { baseline, deny, exclude, feature_gates, gardener_minor,
        level, overrides, provider_rules, rules, with }
    struct base::config::file::RuleChoice { ignore, select, severity }
    struct base::config::file::PathOverride { paths, rules }
    struct base::config::file::ConfigProblem { field, help, message, span }
    enum base::finding::Severity { Error, Note, Warning }
    enum base::finding::Origin { Admission, Change, Decode, Design, Documented, Input, Provider,
        Selection, Size, Static, Time }
    enum base::finding::Stage { Admission, Decoding, Extension, Mutation, Validation }
    enum base::finding::ErrorType { Duplicate, Forbidden, Invalid, NotFound, NotSupported, Required,
        TooLong, TypeInvalid }
    struct base::finding::Label { place, text }
    struct base::finding::Edit { span, text }
    struct base::finding::Fix { edits, safe, title }
    struct base::finding::Subject { document, kind, name, namespace }
    struct base::finding::FindingCause { field, place, rule, subject }
    struct base::finding::Finding { afterwards, anchor, cause, error_type, field, fix, follows,
        help, inherited, meant, message, needs, origin, place, related, rule, severity, stage,
        subject, value }
    enum base::model::canonical::SerializationPurpose { Compare, Encode, Print }
    struct base::model::cloudprofile::CloudProfile { allow_zone_pinning, at, bastion, ca_bundle,
        has_kubernetes, kubernetes_versions, machine_capabilities, machine_images, machine_types,
        max_nodes_total, provider_type, regions, seed_selector, volume_types }
    struct base::model::cloudprofile::ExpirableVersion { at, classification, expiration_date,
        lifecycle, node, version }
    struct base::model::cloudprofile::LifecycleStage { at, classification, start_time }
    struct base::model::cloudprofile::MachineImage { at, name, update_strategy, versions }
    struct base::model::cloudprofile::MachineImageVersion { architectures, capability_flavors, cri,
        expirable, in_place_updates, kubelet_version_constraint }
    struct base::model::cloudprofile::InPlaceUpdates { at, min_version_for_update, supported }
    struct base::model::cloudprofile::Cri { at, container_runtimes, name, span }
    struct base::model::cloudprofile::Capability { name, values }
    struct base::model::cloudprofile::Flavor { at, capabilities, span }
    struct base::model::cloudprofile::CapabilityDefinition { at, by_default, name, values }
    struct base::model::cloudprofile::MachineType { architecture, at, capabilities, cpu, gpu,
        memory, name, node, storage, usable }
    struct base::model::cloudprofile::MachineTypeStorage { at, has_min_size, has_size, min_size,
        size, storage_type }
    struct base::model::cloudprofile::VolumeType { at, class, min_size, name, node, usable }
    struct base::model::cloudprofile::Region { access_restrictions, at, labels, name, zones }
    struct base::model::cloudprofile::Zone { at, name, unavailable_machine_types,
        unavailable_volume_types }
    struct base::model::cloudprofile::SeedSelector { match_expressions, match_labels }
    struct base::model::cloudprofile::LabelRequirement { at, key, operator, values }
    struct base::model::cloudprofile::Bastion { at, machine_image, machine_type }
    enum base::model::constraint::Operator { Caret, Exact, Greater, GreaterEqual, Less, LessEqual,
        NotEqual, Tilde }
    enum base::model::constraint::ConstraintError { BadVersion, EmptyAlternative, TooLong,
        TooManyAlternatives, Unexpected }
    enum base::model::cursor::TimestampField { At, Unreadable, Unset }
    enum base::model::cursor::IntOrString { Int, String }
    enum base::model::duration::DurationError { Empty, NoNumber, NoUnit, TooLong, UnknownUnit }
    enum base::model::lifecycle::Classification { Deprecated, Expired, Preview, Supported,
        Unavailable }
    struct base::model::lifecycle::Stage { classification, start }
    enum base::model::lifecycle::CurrentClassification { Known, Unknown }
    enum base::model::name::NameFault { BadCharacter, BadEdge, Empty, EmptyLabel, Prefixed,
        SeveralSlashes, TooLong }
    enum base::model::name::NamePart { Name, Prefix, Whole }
    enum base::model::name::Alphabet { Label, Qualified, Subdomain }
    struct base::model::namespaced::NamespacedCloudProfile { kubernetes, limits, parent,
        provider_config, spec }
    struct base::model::namespaced::ParentReference { at, kind, name }
    enum base::model::object::ObjectKind { CloudProfile, NamespacedCloudProfile, Shoot }
    enum base::model::object::DocumentContent { Foreign, List, Object, Unknown }
    struct base::model::object::RecognizedObject { kind, meta, node, prefix }
    struct base::model::object::UnrecognizedObject { api_version, kind, known_version, name,
        prefix }
    struct base::model::object::ForeignObject { api_version, at, is_fragment, kind, list,
        looks_like_ours, no_text, prefix }
    enum base::model::object::ListFault { Nested, NoItems, NoList, NoObject, OtherItems }
    struct base::model::object::OwnerReference { api_version, controller, kind, name, uid }
    struct base::model::overlap::Overlaps { count, peers, subject }
    enum base::model::overlap::OverlapReason { AlwaysSupported, BeginsBefore, BothEndless,
        NoLifecycle }
    enum base::model::path::PathStep { Index, Name }
    enum base::model::pem::CertificateFault { NoPemBlock, NotCertificate, NotX509 }
    enum base::model::quantity::QuantityError { Empty, NoDigits, UnknownSuffix }
    struct base::model::schema::Type { fields, name }
    struct base::model::schema::Field { name, omit, shape }
    enum base::model::schema::Omit { Empty, Never, Unset }
    enum base::model::schema::Shape { Bool, Duration, Float64, Int32, Int64, IntOrString, List, Map,
        Object, Quantity, Raw, String, Time }
    struct base::model::shape::ShapeProblem { field, key, kind, node, span }
    enum base::model::shape::ShapeKind { Duration, OutOfRange, Quantity, Time, UnknownField,
        WrongType }
    enum base::model::shape::ExpectedType { Bool, Duration, IntOrString, Integer, List, Map, Number,
        Object, Quantity, String, Time }
    enum base::model::shape::ActualValue { Bool, List, Map, Number, String }
    struct base::model::shoot::ClusterAutoscaler { gpu_utilization_threshold,
        max_node_provision_time, unneeded_time, unready_time, utilization_threshold }
    struct base::model::shoot::ContainerRuntime { at, provider_config, runtime_type }
    struct base::model::shoot::MachineControllerManager { auto_preserve_failed_machine_max,
        creation_timeout, disable_health_timeout, drain_timeout, health_timeout,
        in_place_update_timeout, max_evict_retries, preserve_timeout }
    struct base::model::shoot::Taint { at, effect, key, value }
    enum base::model::shoot::UpdateStrategy { AutoInPlace, AutoRolling, ManualInPlace }
    struct base::model::shoot::Volume { at, encrypted, name, size, volume_type }
    struct base::model::shoot::Worker { annotations, architecture, at, ca_bundle,
        cluster_autoscaler, cri, data_volumes, gpu, image, image_config, kubelet_data_volume,
        kubernetes, labels, machine_controller_manager, machine_type, max_surge, max_unavailable,
        maximum, minimum, name, priority, provider_config, secure_boot, sysctls, system_components,
        taints, update_strategy, volume, zones }
    struct base::model::shoot::WorkerCri { at, container_runtimes, name }
    struct base::model::shoot::WorkerImage { at, name, version }
    struct base::model::shoot::WorkerKubernetes { at, kubelet, version }
    struct base::model::shoot::Shoot { access_restrictions, at, auto_update, cloud_profile,
        cloud_profile_name, control_plane_zones, kubelet, kubernetes_version, networking_config,
        provider, region, workers }
    struct base::model::shoot::ShootProvider { control_plane_config, has_ssh_access,
        infrastructure_config, provider_type, workers_settings }
    struct base::model::shoot::ProfileReference { at, kind, name }
    struct base::model::shoot::AutoUpdate { at, kubernetes_version, machine_image_version }
    struct base::model::shoot::KubeletReservations { at, reserved_cpu, reserved_memory }
    struct base::model::shoot::ProviderConfig { api_version, at, whole }
    struct base::model::time::TimeError { fault, range, suggestion }
    enum base::model::time::TimeFault { BadZone, DateOnly, Digits, Empty, LowerCaseT, LowerCaseZ,
        NoSeconds, NoSuchDay, NoT, NoZone, OffsetWithoutColon, OutOfRange, Separator,
        SpaceInsteadOfT, SurroundingSpace, Trailing, Year }
    enum base::model::time::TimeUnit { Day, Hour, Minute, Month, OffsetHour, OffsetMinute, Second }
    struct base::model::version::Version { build, major, minor, patch, pre }
    struct base::source::Span { end, start }
    struct base::source::Place { file, span }
    struct base::source::LineColumn { column, line }
    struct check::fix::FixJob { context, files, judged, old, settings, with_unsafe }
    struct check::fix::FixResult { fixed, outcome, sources }
    struct check::lint::DecodingCheck { files, landscapes, parents, settings }
    struct check::lint::FixCounts { files, fixed, more }
    struct check::lint::Fixable { doubtful, safe }
    struct check::lint::LintOutcome { ambiguous, answers, crowded, files, findings, readers,
        skipped, summary, unread_users }
    struct check::lint::NotShown { notes, warnings }
    struct check::lint::ParserCounts { parser, quick }
    struct check::lint::SkippedDocument { api_version, document, file, kind }
    struct check::lint::Summary { documents, errors, files, fixable, fixes, ignored, not_shown,
        notes, skipped, warnings }
    struct check::lint::UnreadableUser { place, profile, what }
    struct check::lint::FilteredCounts { not_shown, silenced }
    struct check::lint::LintVerdict { document, doubtful, file, findings, hidden, path, refused }
    struct check::lint::LintVerdicts { hidden, of_objects }
    enum check::lint::namespaced::ChildAdmissionStep { Kubernetes, Merged, Overrides, Parent }
    struct check::lint::namespaced::ChildFindings { admission, afterwards, own, stage }
    struct gardener::maintenance::DeadEndVersion { date, fault, on }
    enum gardener::maintenance::StuckOn { Image, Kubernetes }
    struct gardener::maintenance::Transition { date, from, image, to, version }
    struct gardener::maintenance::AffectedPoolFilter { in_place, kubernetes, machines }
    struct gardener::maintenance::DeprecatedTarget { from, image, only, to }
    enum gardener::maintenance::CandidateExclusion { Aside, By }
    enum gardener::maintenance::ImageFilter { Architecture, Capabilities, ContainerRuntimes, Cri,
        InPlace, Kubelet }
    struct gardener::maintenance::ImageStep { current, image, outcome, strategy }
    enum gardener::maintenance::ImagesFault { UnknownImage, UnknownMachineType }
    enum gardener::maintenance::InPlaceFault { BelowMinimum, NoMinimum, Unsupported }
    struct gardener::maintenance::KubernetesStep { current, outcome }
    struct gardener::maintenance::SimulatedWindow { at, cluster, date, plan }
    struct gardener::maintenance::UpgradePath { date, kubernetes, machines, to }
    struct gardener::maintenance::Cluster { auto_update, kubernetes, pools }
    struct gardener::maintenance::AutoUpdate { images, kubernetes }
    struct gardener::maintenance::MaintainedPool { architecture, container_runtimes, cri, demand,
        image, in_place, kubernetes, machine_type, name }
    struct gardener::maintenance::PoolImage { name, version }
    enum gardener::maintenance::Outcome { Fails, Moves, Stays }
    enum gardener::maintenance::NoUpdateReason { NotAsked, Nothing, UpToDate }
    struct gardener::maintenance::VersionUpdate { cause, how, index, state, to }
    enum gardener::maintenance::UpdateCause { Automatic, Expired, Missing }
    enum gardener::maintenance::Absence { Filtered, OtherCase, Unlisted }
    enum gardener::maintenance::UpdateMethod { Automatic, Capped, Forced }
    enum gardener::maintenance::UpdateScope { Everything, Major, Minor }
    enum gardener::maintenance::ForcedUpdateScope { Major, Minor }
    enum gardener::maintenance::Strategy { Major, Minor, Patch }
    enum gardener::maintenance::UpdateFailure { CannotForce, NoHigherMajor, NoHigherMinor,
        NoNextMinor, NotAVersion }
    enum gardener::maintenance::CandidateSkipReason { Beyond, Current, Expired, Lower, Preview }
    struct gardener::maintenance::MaintenancePlan { images, kubernetes, workers_kubernetes }
    struct gardener::matching::ImageAnswer { default, fitting, groups, image }
    struct gardener::matching::MachineGroup { default, images, machines, usable }
    struct gardener::matching::MatchRequest { asked, images, machines, now, regions, version,
        versions }
    struct gardener::matching::MatchResults { asked, machines, now }
    enum gardener::matching::PairVerdict { Fits, Incompatible, OtherArchitecture,
        UnknownArchitecture }
    enum gardener::matching::QueriedSide { Image, MachineType, Pairs }
    struct gardener::matching::VersionGroup { verdict, versions }
    struct gardener::matching::BastionChoice { by, index }
    enum gardener::matching::BastionChoiceReason { FewestCpus, FirstFitting, FirstUsable, Highest,
        Name }
    struct gardener::matching::BastionSelection { fault, image, machine, version, wanted }
    enum gardener::matching::MachineExclusion { NoArchitecture, NotSmaller, NotWanted, Replaced,
        Unusable }
    enum gardener::matching::NoBastion { NoArchitecture, NoImage, NoMachineType, NoVersion,
        UnknownImage, UnknownMachineType, UnknownVersion, UnsupportedVersion }
    enum gardener::matching::VersionExclusion { Classified, NotAVersion, Verdict }
    struct gardener::matching::CapabilityComparison { capabilities, documented, flavors, machine,
        selection, worker }
    struct gardener::matching::FlavorSide { clashes, values }
    enum gardener::matching::TieBreak { Breadth, Preferred }
    enum gardener::matching::DefaultFault { NoCandidate, NoImageFits, NoImages, NoSuchImage,
        NotAVersion }
    enum gardener::matching::DefaultImageVersion { Chosen, Kept }
    struct gardener::matching::ImageRequest { architecture, demand, image, in_place, version }
    struct gardener::matching::VersionPrefix { major, minor }
    struct gardener::matching::FlavorUse { loses, ties, wins }
    struct gardener::matching::OutrankedFlavor { deciding, machines, winner }
    enum gardener::matching::QueriedKind { Image, MachineType, Version }
    struct gardener::matching::Query { images, machine_types, versions }
    struct gardener::matching::ResolvedQuery { images, machines, missing, versions }
    struct gardener::matching::UnmatchedName { text, what }
    struct gardener::matching::IndexedMachineType { architecture, class, machine_type, nth, row }
    struct gardener::matching::IndexedImageVersion { architectures, class, flavors, image,
        image_index, nth, version, version_index }
    struct gardener::matching::PairCompatibility { compatible, documented, selected }
    struct gardener::matching::MatchExplanation { flavors, selection }
    struct gardener::matching::CapabilityConflict { capability, flavor, machine, worker }
    struct gardener::matching::CapabilityValues { origin, span, values }
    enum gardener::matching::ValuesOrigin { Converted, Defaulted, Written }
    enum ops::diff::ChangeState { Added, Changed, Removed, Renamed, Same }
    struct ops::diff::ChangedObject { has_namesake, impacts, item, lacks_flavors, lost, not_judged,
        other, profiles, state }
    struct ops::diff::DanglingReferences { children, shoots }
    struct ops::diff::OpenQuestion { places, subject, users, why }
    enum ops::diff::OpenReason { MissingProfiles, NoShoots, Pairing, Reference, RemovedUsers,
        UnnamedVersions, Unreadable }
    enum ops::diff::ChangeVerdict { Accepted, NotKnown, Refused }
    struct ops::diff::Revisions { are_files, asked, context, new, old, sources }
    struct ops::diff::Diff { has_objects, notes, objects, open, refused, unchecked, unreadable }
    struct ops::maintain::ForecastOptions { explain, settle, start, until }
    struct ops::maintain::MaintenanceForecast { profiles, report, shoots, unanswered }
    struct ops::maintain::DocumentLocation { document, file }
    enum ops::maintain::SimulationMode { Next, Settled, Timeline }
    struct ops::maintain::MaintainReport { profiles, schema_version, shoots }
    struct ops::maintain::ShootForecast { auto_update, has_pools, later, name, namespace, place,
        profile, profile_place, windows, windows_are }
    struct ops::maintain::AutoUpdateReport { kubernetes_version, machine_image_version }
    struct ops::maintain::WindowForecast { at, date, fails, versions }
    enum ops::maintain::VersionComponent { Image, Kubernetes }
    enum ops::maintain::UpdateOutcome { Automatic, Fails, Forced, Stays }
    struct ops::maintain::VersionForecast { after, becomes, before, candidates, cause, chosen,
        fault, image, missing, moves_to_nothing, nth, outcome, pool, reason, stays, strategy, what }
    struct ops::maintain::VersionDetails { artifact, classification, flavor, no_artifact,
        tied_flavors, version }
    struct ops::maintain::MissingVersionReport { filter, why }
    struct ops::maintain::FilterReport { name, values }
    struct ops::maintain::UpdateCandidate { classification, message, removed_by, values, version }
    struct ops::maintain::ProfileForecast { expires, name, now, place, range, stuck, transitions }
    struct ops::maintain::MissingUpgradePath { date, fault, image, in_place, kubernetes,
        machine_types, of_every_machine_type, reason, version }
    struct ops::resolve::ResolvedShoots { profiles, shoots, unanswered }
    enum ops::resolve::WriteDefaultsError { Entangled, InList }
    struct ops::resolve::ResolvedValue { rule, value }
    struct ops::resolve::ResolvedPool { admitted, architecture, artifact, classification, flavor,
        image, kubernetes, machine_type, name, own_kubernetes, version }
    enum ops::resolve::AdmissionResult { No, Unknown, Yes }
    enum ops::resolve::UnknownAdmission { Copies, Pools, Unjudged, Unread, Unsaid }
    struct ops::resolve::ShootRejection { error_type, field, message, pool, rule }
    struct ops::retire::EntryRemoval { refused, remaining, texts }
    struct ops::retire::EditInputs { asked, inputs, sources }
    struct ops::retire::RetireRequest { entry, notice, profile, replaces }
    enum ops::retire::RetirementState { Announce, InUse, Removable, Wait }
    struct ops::retire::Retirement { are_elsewhere, children, classification, dangling, date, diff,
        entry, errors, expires, hides_objects, hides_users, is_editable, is_highest, is_open,
        knows_shoots, lost, may_be_used, others, place, profile, refused, remaining, removal,
        shoots, sources, state, stuck, text, unjudged, until, untold }
    struct ops::retire::RetirementShoot { item, pools, profile, stored, whole }
}
