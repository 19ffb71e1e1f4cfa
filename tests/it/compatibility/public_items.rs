//! The documented items of 48b4a7ca and the modules of e5947b3. Frozen: if this file stops
//! compiling, a program written against a release does too.
#![allow(unused_imports)]

/// Imports items into an anonymous scope.
macro_rules! paths {
    ($($($module:ident)::+ { $($item:ident),* })*) => {
        $(const _: () = { use $($module)::+::{$($item),*}; };)*
    };
}

/// Matches types exhaustively, which fails if a field or variant is added or removed.
macro_rules! shapes {
    (@struct $($path:ident)::+ { $($field:ident),* }) => {
        const _: fn(&cpcap::$($path)::+) = |cpcap::$($path)::+ { $($field: _),* }| ();
    };
    (@enum $($path:ident)::+ { $($variant:ident),* }) => {
        const _: fn(&cpcap::$($path)::+) = |value| {
            use cpcap::$($path)::+ as Released;
            let ($(Released::$variant { .. })|*) = value;
        };
    };
    ($($kind:ident $($path:ident)::+ { $($member:ident),* })*) => {
        $(shapes! { @$kind $($path)::+ { $($member),* } })*
    };
}

paths! {
    cpcap { threads }
    cpcap::landscape { dependents, effective, in_use, parents, provided, referred, rendered }
    cpcap::landscape { usable, uses }
    cpcap::suppress::baseline { Baseline }
    cpcap { add, capability, cli, docs_url, editor, lsp, merge, migrate, output, page, provider,
        report, rules, shoot, suppress, table, words, yaml }
    cpcap::config { Choice, GATES, Gate, Gates, Layer, NEWEST_MINOR, Operation, Preview,
        ProviderRules, Settings, gardener_minor, known_gate, matches }
    cpcap::config::baseline { Baseline, Entry, SCHEMA_VERSION, Written, accept, is_baseline, read }
    cpcap::config::file { ConfigFile, KEYS, NAME, Override, Problem, RuleChoice, Schema, Words, read
        }
    cpcap::diff { ChangedObject, Diff, Lost, Open, Revisions, State, Verdict, Why, diff }
    cpcap::effective { canonicalise, default, stored }
    cpcap::finding { Edit, ErrorType, Finding, Fix, Follows, Label, Origin, Severity, Stage, Subject
        }
    cpcap::fix { Fixed, Job, Patch, fix, is_kept }
    cpcap::impact { Cause, Entry, Impact, Kind, List, Moved, OfShoot, PoolUse, Refusal, Side, Stuck,
        United, User, What, compare, compare_shoots }
    cpcap::landscape { Body, Input, Item, Landscape, Other, OtherKind, ReadFile, Unrendered, read }
    cpcap::landscape::copies { Copies, unclear }
    cpcap::landscape::homes { Homes }
    cpcap::landscape::kustomize { NAMES, Patch, listed }
    cpcap::landscape::manifests { Lost, Manifest, lost, starts }
    cpcap::landscape::pairing { Ambiguous, Key, Known, Pairing, Rivals, Standing, Stored, Two }
    cpcap::landscape::refused { Refused }
    cpcap::landscape::repeated { replaced }
    cpcap::landscape::unread { EVERYTHING, Unread }
    cpcap::lint { Answer, Answers, FixCounts, Fixable, Hidden, NotShown, Outcome, Readers, Reading,
        Skipped, Summary, UnreadUser, lint, lint_among, lint_known, lint_read, lint_watched, texts,
        unknown }
    cpcap::lint::namespaced { Judged, Stage, judge }
    cpcap::maintain { Asked, Automatic, Candidate, FilterAnswer, Kind, MaintainReport, Maintained,
        Missing, Place, ProfileAnswer, SCHEMA_VERSION, ShootAnswer, Side, Step, StuckAnswer,
        VersionAnswer, VersionOf, WindowAnswer, profiles, shoot, shoots }
    cpcap::maintenance { Absence, Aside, AutoUpdate, Cause, Cluster, DEFAULT_CRI, Fault, Filter,
        How, ImageStep, ImagesFault, InPlaceFault, KubernetesStep, Maintenance, Move, Next, Only,
        Outcome, Plan, Plans, Pool, PoolImage, Reach, Removed, Stay, Strategy, Stuck, StuckOn,
        Transition, Way, Window, Withdrawn, just_after }
    cpcap::matching { Answer, Answers, Asked, Bastion, By, Chosen, Clash, Comparison, Default,
        DefaultFault, FlavorSide, FlavorUse, ImageAnswer, Lost, Machine, MachineGroup, Matcher,
        Missing, NamePattern, Named, NoBastion, Origins, Passed, Prefix, Query, Question, Reasons,
        Side, Thing, TieBreak, Unfit, Values, ValuesOrigin, Verdict, Version, VersionGroup,
        VersionPattern, Wanted, ask, bastion, default_image, passed, unfit, without }
    cpcap::model::canonical { Purpose, capabilities, left_out, object, set_fields, value }
    cpcap::model::cloudprofile { Bastion, Capabilities, Capability, CapabilityDefinition,
        CloudProfile, Cri, ExpirableVersion, Flavor, InPlaceUpdates, LabelRequirement,
        LifecycleStage, MachineImage, MachineImageVersion, MachineType, MachineTypeStorage, Region,
        SeedSelector, VolumeType, Zone }
    cpcap::model::constraint { Constraint, ConstraintError, MAX_ALTERNATIVES, MAX_CONSTRAINT_BYTES,
        Operator }
    cpcap::model::cursor { Cursor, IntOrString, Moment, Spanned }
    cpcap::model::duration { Duration, DurationError }
    cpcap::model::lifecycle { Classification, Current, Stage, current, rank, transitions }
    cpcap::model::name { Alphabet, MAX_LABEL_BYTES, MAX_SUBDOMAIN_BYTES, NameFault, NamePart,
        annotation_key_faults, is_unprefixed_qualified_name, label_faults, label_value_faults,
        qualified_name_faults, subdomain_faults, unprefixed_fault }
    cpcap::model::namespaced { NamespacedCloudProfile, ParentReference }
    cpcap::model::natural { natural, natural_all }
    cpcap::model::near { is_place_slip, near, only, slip }
    cpcap::model::normalised { Comparison, cmp_normalised, normalised, number }
    cpcap::model::object { API_VERSION, Foreign, GROUP, ListFault, MoreMeta, OTHER_KINDS, Object,
        ObjectKind, ObjectMeta, OwnerReference, RETIRED_GROUP, Unit, Unknown, group_of, is_map,
        is_of_group, listed, qualified, units }
    cpcap::model::overlap { Overlaps, Reason, supported_overlaps }
    cpcap::model::path { FieldPath, Path, PathStep, element }
    cpcap::model::pem { CertificateFault, first_certificate }
    cpcap::model::quantity { Quantity, QuantityError, trimmed }
    cpcap::model::schema { Field, Omit, ROOTS, Shape, Type, root }
    cpcap::model::shape { Expected, Found, ShapeKind, ShapeProblem, check, check_at,
        check_with_preview }
    cpcap::model::shoot { AutoUpdate, ClusterAutoscaler, ContainerRuntime, Kubelet,
        MachineControllerManager, Pairs, ProfileReference, Provider, ProviderConfig, Shoot, Taint,
        UpdateStrategy, Volume, Worker, WorkerCri, WorkerImage, WorkerKubernetes }
    cpcap::model::time { SECONDS_PER_DAY, Time, TimeError, TimeFault, TimeUnit }
    cpcap::model::version { MAX_VERSION_BYTES, Version, is_kubernetes_version }
    cpcap::resolution::parents { Found, Parent, Parents, Prepared, Together, namespaced }
    cpcap::resolution::prepared { Prepared, Unanswered }
    cpcap::resolution::provided { Artifacts, Provided, may_go_on, unread }
    cpcap::resolution::references { Profiles, has_shoots, nearest_file, refers, shoots_near }
    cpcap::resolution::referred { Matchers, Referred }
    cpcap::resolution::rendered { Failure, ProviderPart, Rendered, Shape, render }
    cpcap::resolution::tied { Tie, Ties }
    cpcap::resolution::usable { ARTIFACTS, DECISIVE, NAMING, NoParent, OF_SHOOTS, ProfileName,
        Usable, first_unread, unsettled }
    cpcap::resolve { Admitted, NotWritten, PoolView, Refusal, Resolved, ShootView, Unknown, Value,
        resolve }
    cpcap::retire { Mover, NOTICE, Refused, Removal, Request, Retirement, State, Texts, announced,
        next_midnight, retire }
    cpcap::source { FileId, LONGEST, LineColumn, Place, Source, Sources, Span }
    cpcap::uses { CONTROL_PLANE, Dangling, Entry, How, Key, Presence, ProfileUses, Relation,
        ShootOf, User, Uses, What, collect, collect_in_full, may_list, title, versions }
    cpcap::uses::dependents { Dependents }
    cpcap::uses::hidden { Asked, changed, is_clear, is_judged_anew, no_reference, of_update,
        of_user, place, reference, untold }
    cpcap::uses::in_use { Gone, InUse, What, asks_shoots, may_have, may_have_kubernetes, may_run,
        names_all, of_cloud_profile, of_namespaced }
    cpcap::uses::stored { Full, InFull }
    cpcap::uses::strays { near }
}

shapes! {
    struct config::baseline::Entry { at, file, kind, name, namespace, rule }
    struct config::baseline::Baseline { accepted, file, names }
    struct config::file::Words { pattern, provider, selector }
    struct config::file::ConfigFile { baseline, deny, exclude, feature_gates, gardener_minor, level,
        overrides, provider_rules, rules, with }
    struct config::file::RuleChoice { ignore, select, severity }
    struct config::file::Override { paths, rules }
    struct config::file::Problem { field, help, message, span }
    struct config::Choice { layers }
    struct config::Layer { files, ignore, select, severities }
    struct config::Settings { answers, baseline, choice, gates, level, now, operation, preview,
        provider_rules, silences }
    enum config::ProviderRules { ByType, Off, Always }
    struct config::Preview { worker_capabilities }
    enum config::Operation { Create, Update }
    struct config::Gates { capabilities, in_place, lifecycle }
    struct diff::ChangedObject { has_namesake, impacts, item, lacks_flavors, lost, not_judged,
        other, profiles, state }
    struct diff::Lost { children, shoots }
    enum diff::State { Added, Removed, Changed, Renamed, Same }
    struct diff::Open { places, subject, users, why }
    enum diff::Verdict { Accepted, Refused, NotKnown }
    enum diff::Why { Pairing, Reference, MissingProfiles, NoShoots, RemovedUsers, UnnamedVersions,
        Unreadable }
    struct diff::Revisions { are_files, asked, context, new, old, sources }
    struct diff::Diff { has_objects, notes, objects, open, refused, unchecked, unreadable }
    enum finding::Severity { Note, Warning, Error }
    enum finding::Origin { Decode, Static, Admission, Provider, Documented, Selection, Design, Time,
        Size, Change, Input }
    enum finding::Stage { Decoding, Mutation, Validation, Admission, Extension }
    enum finding::ErrorType { Required, Invalid, NotSupported, Duplicate, Forbidden, TooLong,
        NotFound, TypeInvalid }
    struct finding::Label { place, text }
    struct finding::Edit { span, text }
    struct finding::Fix { edits, safe, title }
    struct finding::Subject { document, kind, name, namespace }
    struct finding::Follows { field, place, rule, subject }
    struct finding::Finding { afterwards, anchor, cause, error_type, field, fix, follows, help,
        inherited, meant, message, needs, origin, place, related, rule, severity, stage, subject,
        value }
    struct fix::Job { context, files, judged, old, settings, with_unsafe }
    struct fix::Fixed { fixed, outcome, sources }
    struct landscape::copies::Copies { places, subject }
    enum landscape::kustomize::Patch { Listed, Directive }
    struct landscape::manifests::Lost { is_second, key }
    struct landscape::manifests::Manifest { earlier, key, repeats, start }
    struct landscape::pairing::Ambiguous { beside, new, old }
    struct landscape::pairing::Rivals { beside, new, old, subject }
    struct landscape::pairing::Pairing { ambiguous, pairs }
    struct landscape::pairing::Known { context, stored }
    struct landscape::Unrendered { broken, document, marker, more }
    struct landscape::Input { fault, file }
    struct landscape::ReadFile { documents, file, home, patch_of, source, strangers, template, text
        }
    enum landscape::Body { CloudProfile, NamespacedCloudProfile, Shoot }
    struct landscape::Other { document, file, is_stranger, text, what }
    enum landscape::OtherKind { Unknown, Foreign, List }
    enum lint::namespaced::Stage { Parent, Kubernetes, Overrides, Merged }
    struct lint::namespaced::Judged { admission, afterwards, own, stage }
    struct lint::Answer { document, doubtful, file, findings, hidden, path, refused }
    struct lint::Answers { hidden, of_objects }
    struct lint::Hidden { not_shown, silenced }
    struct lint::FixCounts { files, fixed, more }
    struct lint::Fixable { doubtful, safe }
    struct lint::NotShown { notes, warnings }
    struct lint::Outcome { ambiguous, answers, crowded, files, findings, readers, skipped, summary,
        unread_users }
    struct lint::Readers { parser, quick }
    struct lint::Skipped { api_version, document, file, kind }
    struct lint::Summary { documents, errors, files, fixable, fixes, ignored, not_shown, notes,
        skipped, warnings }
    struct lint::UnreadUser { place, profile, what }
    struct lint::Reading { files, landscapes, parents, settings }
    struct maintain::Maintained { profiles, report, shoots, unanswered }
    struct maintain::Asked { explain, settle, start, until }
    struct maintain::Place { document, file }
    enum maintain::Kind { Next, Timeline, Settled }
    struct maintain::MaintainReport { profiles, schema_version, shoots }
    struct maintain::ShootAnswer { auto_update, has_pools, later, name, namespace, place, profile,
        profile_place, windows, windows_are }
    struct maintain::Automatic { kubernetes_version, machine_image_version }
    struct maintain::WindowAnswer { at, date, fails, versions }
    enum maintain::VersionOf { Kubernetes, Image }
    enum maintain::Step { Stays, Automatic, Forced, Fails }
    struct maintain::VersionAnswer { after, becomes, before, candidates, cause, chosen, fault,
        image, missing, moves_to_nothing, nth, outcome, pool, reason, stays, strategy, what }
    struct maintain::Side { artifact, classification, flavor, no_artifact, tied_flavors, version }
    struct maintain::Missing { filter, why }
    struct maintain::FilterAnswer { name, values }
    struct maintain::Candidate { classification, message, removed_by, values, version }
    struct maintain::ProfileAnswer { expires, name, now, place, range, stuck, transitions }
    struct maintain::StuckAnswer { date, fault, image, in_place, kubernetes, machine_types,
        of_every_machine_type, reason, version }
    struct matching::Answers { asked, machines, now }
    enum matching::Asked { Pairs, MachineType, Image }
    struct matching::ImageAnswer { default, fitting, groups, image }
    struct matching::MachineGroup { default, images, machines, usable }
    struct matching::Question { asked, images, machines, now, regions, version, versions }
    enum matching::Verdict { Fits, Incompatible, UnknownArchitecture, OtherArchitecture }
    struct matching::VersionGroup { verdict, versions }
    struct matching::Bastion { fault, image, machine, version, wanted }
    enum matching::By { Name, FirstUsable, FewestCpus, FirstFitting, Highest }
    struct matching::Chosen { by, index }
    enum matching::NoBastion { UnknownMachineType, NoArchitecture, NoMachineType, UnknownImage,
        NoImage, UnknownVersion, UnsupportedVersion, NoVersion }
    enum matching::Passed { Unusable, NoArchitecture, NotSmaller, NotWanted, Replaced }
    enum matching::Unfit { Classified, Verdict, NotAVersion }
    struct matching::Comparison { capabilities, documented, flavors, machine, selection, worker }
    struct matching::FlavorSide { clashes, values }
    enum matching::TieBreak { Preferred, Breadth }
    enum matching::Default { Chosen, Kept }
    enum matching::DefaultFault { NoImages, NoSuchImage, NoImageFits, NotAVersion, NoCandidate }
    struct matching::Prefix { major, minor }
    struct matching::Wanted { architecture, demand, image, in_place, version }
    struct matching::FlavorUse { loses, ties, wins }
    struct matching::Lost { deciding, machines, winner }
    struct matching::Missing { text, what }
    struct matching::Named { images, machines, missing, versions }
    struct matching::Query { images, machine_types, versions }
    enum matching::Thing { MachineType, Image, Version }
    struct matching::Machine { architecture, class, machine_type, nth, row }
    struct matching::Version { architectures, class, flavors, image, image_index, nth, version,
        version_index }
    struct matching::Answer { compatible, documented, selected }
    struct matching::Reasons { flavors, selection }
    struct matching::Clash { capability, flavor, machine, worker }
    struct matching::Values { origin, span, values }
    enum matching::ValuesOrigin { Written, Defaulted, Converted }
    struct resolution::parents::Parent { item, profile, provided, vocabulary, written }
    struct resolution::parents::Found { candidates, parent, tied }
    struct resolution::parents::Prepared { dropped, profile }
    struct resolution::parents::Together { merged, uniform }
    struct resolution::prepared::Prepared { catalog, maintenance, offer, usable }
    enum resolution::prepared::Unanswered { Unread, NoParent, NoProfile, Tied }
    struct resolution::provided::Provided { in_deletion, part, provider }
    struct resolution::provided::Artifacts { config, is_there, part, provider, undecodable }
    struct resolution::rendered::Rendered { dropped, item, namesakes, parent, provider_part, spec,
        together }
    enum resolution::rendered::Failure { BreaksOff, NoParent }
    enum resolution::rendered::ProviderPart { Absent, Parents, Merged, Unknown }
    enum resolution::rendered::Shape { Object, Status, CloudProfile }
    struct resolution::tied::Tie { profiles, users }
    struct resolution::usable::Usable { artifacts, item, parent, profile }
    struct resolution::usable::NoParent { item, parent }
    struct resolution::usable::ProfileName { kind, name, namespace, parent }
    struct resolve::Resolved { profiles, shoots, unanswered }
    enum resolve::NotWritten { InList, Entangled }
    struct resolve::Value { rule, value }
    struct resolve::PoolView { admitted, architecture, artifact, classification, flavor, image,
        kubernetes, machine_type, name, own_kubernetes, version }
    enum resolve::Admitted { Yes, No, Unknown }
    enum resolve::Unknown { Unjudged, Unsaid, Pools, Unread, Copies }
    struct resolve::Refusal { error_type, field, message, pool, rule }
    struct retire::Removal { refused, remaining, texts }
    struct retire::Texts { asked, inputs, sources }
    struct retire::Request { entry, notice, profile, replaces }
    enum retire::State { Announce, Wait, InUse, Removable }
    struct retire::Retirement { are_elsewhere, children, classification, dangling, date, diff,
        entry, errors, expires, hides_objects, hides_users, is_editable, is_highest, is_open,
        knows_shoots, lost, may_be_used, others, place, profile, refused, remaining, removal,
        shoots, sources, state, stuck, text, unjudged, until, untold }
    struct retire::Mover { item, pools, profile, stored, whole }
    struct source::Span { end, start }
    struct source::Place { file, span }
    struct source::LineColumn { column, line }
    struct uses::in_use::InUse { at, pool, used_at, user, what, written }
    enum uses::in_use::What { KubernetesVersion, Image, ImageAdded, ImageVersion, Capability,
        MachineType, Limit }
    struct uses::in_use::Gone { images, kubernetes }
    struct uses::stored::Full { images, kubernetes }
    struct uses::Uses { children, dangling, in_full, profiles, shoots }
    struct uses::ShootOf { item, through }
    struct uses::Dangling { item, kind, name }
    enum uses::What { KubernetesVersion, MachineImage, ImageVersion, MachineType, VolumeType }
    struct uses::Key { image, name, what }
    enum uses::Presence { Listed, Missing, Prefix }
    struct uses::User { how, item, written }
    enum uses::How { Child, Shoot }
    enum uses::Relation { Adjusts, Extends, Replaces }
    struct impact::OfShoot { item, profile }
    struct impact::PoolUse { at, namespace, pool, region, shoot }
    struct impact::User { changed, new, old }
    enum impact::What { Impossible, NoArtifact, Incompatible, Removed, Flavor, Artifact, Default,
        Changed, Maintenance, Stuck, Classification, Format, Vocabulary, Compatible, Added }
    struct impact::Stuck { fault, in_place, kubernetes }
    enum impact::Kind { Impossible, NoArtifact, Incompatible, Removed, Flavor, Artifact, Default,
        Changed, Maintenance, Stuck, Classification, Format, Vocabulary, Compatible, Added }
    enum impact::Cause { FirstMigration, BackToLegacy, ReorderedVocabulary, RemovedValue,
        AddedValue, ChangedFlavors, ChangedMachineType, ChangedProviderPart, ChangedParent,
        NotUsable, RemovedZone, UnavailableInZone, MinimumVolumeSize, KubeletConstraint,
        ReservedResources, ChangedLists, ChangedEntry, ChangedDates, ChangedStrategy,
        ChangedConditions, ChangedShoot, ChangedProfile }
    enum impact::List { KubernetesVersion, MachineImage, ImageVersion, MachineType, VolumeType,
        Region, Zone, Limit, Capability, WorkerPool, Profile, Architecture, AutoUpdate, Volume,
        AccessRestriction, Setting }
    enum impact::Refusal { NewPools, EveryUpdate, Webhook, Change }
    struct impact::Moved { after, before, image, region }
    struct impact::Entry { list, name, of }
    struct impact::Impact { after, before, causes, entry, images, machine_types, new, old, pools,
        regions, volume_types, what }
    enum maintenance::Filter { Architecture, Capabilities, Cri, ContainerRuntimes, Kubelet, InPlace
        }
    struct maintenance::ImageStep { current, image, outcome, strategy }
    enum maintenance::ImagesFault { UnknownMachineType, UnknownImage }
    enum maintenance::InPlaceFault { Unsupported, NoMinimum, BelowMinimum }
    enum maintenance::Removed { By, Aside }
    struct maintenance::KubernetesStep { current, outcome }
    struct maintenance::Stuck { date, fault, on }
    enum maintenance::StuckOn { Kubernetes, Image }
    struct maintenance::Transition { date, from, image, to, version }
    struct maintenance::Window { at, cluster, date, plan }
    struct maintenance::Way { date, kubernetes, machines, to }
    struct maintenance::Only { in_place, kubernetes, machines }
    struct maintenance::Withdrawn { from, image, only, to }
    struct maintenance::Cluster { auto_update, kubernetes, pools }
    struct maintenance::AutoUpdate { images, kubernetes }
    struct maintenance::Pool { architecture, container_runtimes, cri, demand, image, in_place,
        kubernetes, machine_type, name }
    struct maintenance::PoolImage { name, version }
    enum maintenance::Outcome { Stays, Moves, Fails }
    enum maintenance::Stay { NotAsked, UpToDate, Nothing }
    struct maintenance::Move { cause, how, index, state, to }
    enum maintenance::Cause { Missing, Expired, Automatic }
    enum maintenance::Absence { Unlisted, OtherCase, Filtered }
    enum maintenance::How { Automatic, Forced, Capped }
    enum maintenance::Reach { Minor, Major, Everything }
    enum maintenance::Next { Minor, Major }
    enum maintenance::Strategy { Patch, Minor, Major }
    enum maintenance::Fault { NoHigherMinor, NoHigherMajor, CannotForce, NoNextMinor, NotAVersion }
    enum maintenance::Aside { Current, Lower, Preview, Expired, Beyond }
    struct maintenance::Plan { images, kubernetes, workers_kubernetes }
    enum model::canonical::Purpose { Print, Encode, Compare }
    struct model::cloudprofile::CloudProfile { allow_zone_pinning, at, bastion, ca_bundle,
        has_kubernetes, kubernetes_versions, machine_capabilities, machine_images, machine_types,
        max_nodes_total, provider_type, regions, seed_selector, volume_types }
    struct model::cloudprofile::ExpirableVersion { at, classification, expiration_date, lifecycle,
        node, version }
    struct model::cloudprofile::LifecycleStage { at, classification, start_time }
    struct model::cloudprofile::MachineImage { at, name, update_strategy, versions }
    struct model::cloudprofile::MachineImageVersion { architectures, capability_flavors, cri,
        expirable, in_place_updates, kubelet_version_constraint }
    struct model::cloudprofile::InPlaceUpdates { at, min_version_for_update, supported }
    struct model::cloudprofile::Cri { at, container_runtimes, name, span }
    struct model::cloudprofile::Capability { name, values }
    struct model::cloudprofile::Flavor { at, capabilities, span }
    struct model::cloudprofile::CapabilityDefinition { at, by_default, name, values }
    struct model::cloudprofile::MachineType { architecture, at, capabilities, cpu, gpu, memory,
        name, node, storage, usable }
    struct model::cloudprofile::MachineTypeStorage { at, has_min_size, has_size, min_size, size,
        storage_type }
    struct model::cloudprofile::VolumeType { at, class, min_size, name, node, usable }
    struct model::cloudprofile::Region { access_restrictions, at, labels, name, zones }
    struct model::cloudprofile::Zone { at, name, unavailable_machine_types, unavailable_volume_types
        }
    struct model::cloudprofile::SeedSelector { match_expressions, match_labels }
    struct model::cloudprofile::LabelRequirement { at, key, operator, values }
    struct model::cloudprofile::Bastion { at, machine_image, machine_type }
    enum model::constraint::Operator { Exact, NotEqual, Greater, Less, GreaterEqual, LessEqual,
        Tilde, Caret }
    enum model::constraint::ConstraintError { TooLong, TooManyAlternatives, EmptyAlternative,
        Unexpected, BadVersion }
    enum model::cursor::Moment { Unset, Unreadable, At }
    enum model::cursor::IntOrString { Int, String }
    enum model::duration::DurationError { Empty, NoNumber, NoUnit, UnknownUnit, TooLong }
    enum model::lifecycle::Classification { Unavailable, Preview, Supported, Deprecated, Expired }
    struct model::lifecycle::Stage { classification, start }
    enum model::lifecycle::Current { Known, Unknown }
    enum model::name::NameFault { Empty, TooLong, BadCharacter, BadEdge, EmptyLabel, SeveralSlashes,
        Prefixed }
    enum model::name::NamePart { Whole, Prefix, Name }
    enum model::name::Alphabet { Label, Subdomain, Qualified }
    struct model::namespaced::NamespacedCloudProfile { kubernetes, limits, parent, provider_config,
        spec }
    struct model::namespaced::ParentReference { at, kind, name }
    enum model::object::ObjectKind { CloudProfile, NamespacedCloudProfile, Shoot }
    enum model::object::Unit { Object, Unknown, Foreign, List }
    struct model::object::Object { kind, meta, node, prefix }
    struct model::object::Unknown { api_version, kind, known_version, name, prefix }
    struct model::object::Foreign { api_version, at, is_fragment, kind, list, looks_like_ours,
        no_text, prefix }
    enum model::object::ListFault { NoItems, OtherItems, Nested, NoObject, NoList }
    struct model::object::OwnerReference { api_version, controller, kind, name, uid }
    struct model::overlap::Overlaps { count, peers, subject }
    enum model::overlap::Reason { NoLifecycle, BothEndless, AlwaysSupported, BeginsBefore }
    enum model::path::PathStep { Index, Name }
    enum model::pem::CertificateFault { NoPemBlock, NotCertificate, NotX509 }
    enum model::quantity::QuantityError { Empty, UnknownSuffix, NoDigits }
    struct model::schema::Type { fields, name }
    struct model::schema::Field { name, omit, shape }
    enum model::schema::Omit { Never, Unset, Empty }
    enum model::schema::Shape { String, Bool, Int32, Int64, Float64, Quantity, Time, Duration,
        IntOrString, Raw, List, Map, Object }
    struct model::shape::ShapeProblem { field, key, kind, node, span }
    enum model::shape::ShapeKind { UnknownField, WrongType, OutOfRange, Time, Duration, Quantity }
    enum model::shape::Expected { String, Bool, Integer, Number, Quantity, Time, Duration,
        IntOrString, List, Map, Object }
    enum model::shape::Found { Bool, Number, String, List, Map }
    struct model::shoot::ClusterAutoscaler { gpu_utilization_threshold, max_node_provision_time,
        unneeded_time, unready_time, utilization_threshold }
    struct model::shoot::ContainerRuntime { at, provider_config, runtime_type }
    struct model::shoot::MachineControllerManager { auto_preserve_failed_machine_max,
        creation_timeout, disable_health_timeout, drain_timeout, health_timeout,
        in_place_update_timeout, max_evict_retries, preserve_timeout }
    struct model::shoot::Taint { at, effect, key, value }
    enum model::shoot::UpdateStrategy { AutoRolling, AutoInPlace, ManualInPlace }
    struct model::shoot::Volume { at, encrypted, name, size, volume_type }
    struct model::shoot::Worker { annotations, architecture, at, ca_bundle, cluster_autoscaler, cri,
        data_volumes, gpu, image, image_config, kubelet_data_volume, kubernetes, labels,
        machine_controller_manager, machine_type, max_surge, max_unavailable, maximum, minimum,
        name, priority, provider_config, secure_boot, sysctls, system_components, taints,
        update_strategy, volume, zones }
    struct model::shoot::WorkerCri { at, container_runtimes, name }
    struct model::shoot::WorkerImage { at, name, version }
    struct model::shoot::WorkerKubernetes { at, kubelet, version }
    struct model::shoot::Shoot { access_restrictions, at, auto_update, cloud_profile,
        cloud_profile_name, control_plane_zones, kubelet, kubernetes_version, networking_config,
        provider, region, workers }
    struct model::shoot::Provider { control_plane_config, has_ssh_access, infrastructure_config,
        provider_type, workers_settings }
    struct model::shoot::ProfileReference { at, kind, name }
    struct model::shoot::AutoUpdate { at, kubernetes_version, machine_image_version }
    struct model::shoot::Kubelet { at, reserved_cpu, reserved_memory }
    struct model::shoot::ProviderConfig { api_version, at, whole }
    struct model::time::TimeError { fault, range, suggestion }
    enum model::time::TimeFault { Empty, SurroundingSpace, Year, Digits, OutOfRange, NoSuchDay,
        Separator, DateOnly, LowerCaseT, SpaceInsteadOfT, NoT, NoSeconds, NoZone, LowerCaseZ,
        OffsetWithoutColon, BadZone, Trailing }
    enum model::time::TimeUnit { Month, Day, Hour, Minute, Second, OffsetHour, OffsetMinute }
    struct model::version::Version { build, major, minor, patch, pre }
}
