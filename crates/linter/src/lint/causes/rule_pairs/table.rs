//! Which errors cause which others, where no repair can show it: the cause is a missing or
//! unusable value, and nothing in the input says what was meant.

use crate::rules::{
    Rule, capability, change, cloudprofile, lifecycle, namespaced, provider, shoot,
};

/// How a cause is related to its consequence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum CauseRelation {
    /// At the same field, an ancestor or a descendant.
    Near,
    /// The consequence is inside the entry that contains the cause's field.
    Beside,
    /// At a path with this suffix.
    At(&'static str),
    /// At the definition of a capability that the consequence mentions.
    Definition,
    /// At a location that the consequence also labels.
    Labelled,
    /// In the same entry of this list, by field path or source location.
    Entry(&'static str),
    /// Like `Entry`, where the cause is a missing name or version.
    Nameless(&'static str),
    /// At the index in this list that the consequence labels in another document.
    Place(&'static str),
    /// Anywhere, with equal values.
    Value,
    /// Anywhere, with values that differ by at most one letter.
    OneTypo,
    /// Anywhere, if the cause is about an empty value.
    Empty,
    /// Anywhere, if the consequence is about an empty name.
    Unnamed,
    /// Anywhere, if both depend on the same field.
    Needs,
    /// In this list of the spec.
    In(&'static str),
    /// At any missing field of this name.
    Lacks(&'static str),
    /// Anywhere, if the consequence's path has this suffix.
    Ending(&'static str),
}

use CauseRelation::{
    At, Beside, Definition, Empty, Ending, Entry, In, Labelled, Lacks, Nameless, Near, Needs,
    OneTypo, Place, Unnamed, Value,
};

/// For each rule, the rules that can cause its errors, most certain first.
pub(super) static CAUSES: &[(&Rule, &[(&Rule, CauseRelation)])] = &[
    (
        &capability::capabilities_without_vocabulary::RULE,
        &[(&capability::flavors_without_vocabulary::RULE, Needs)],
    ),
    (
        &capability::conflicting_architectures::RULE,
        &[
            (&capability::missing_flavor_architecture::RULE, Entry("versions")),
            (&capability::unsupported_legacy_architecture::RULE, Near),
        ],
    ),
    (
        &capability::missing_architecture::RULE,
        &[(&capability::malformed_definition::RULE, At("spec.machineCapabilities"))],
    ),
    (
        &capability::missing_flavors::RULE,
        &[
            (&cloudprofile::missing_name::RULE, Entry("machineImages")),
            (&cloudprofile::malformed_image_version::RULE, Entry("versions")),
        ],
    ),
    (
        &capability::unregistered_name::RULE,
        &[
            (&capability::missing_architecture::RULE, Definition),
            (&capability::malformed_definition::RULE, At("spec.machineCapabilities")),
        ],
    ),
    (
        &capability::unregistered_value::RULE,
        &[(&capability::malformed_definition::RULE, Definition)],
    ),
    (
        &capability::unsupported_legacy_architecture::RULE,
        &[(&capability::malformed_definition::RULE, Labelled)],
    ),
    (&change::immutable_metadata::RULE, &[(&shoot::missing_value::RULE, Labelled)]),
    (
        &change::machine_type_in_use::RULE,
        &[(&cloudprofile::missing_name::RULE, Place("machineTypes"))],
    ),
    (
        &change::removed_in_use::RULE,
        &[
            (&cloudprofile::malformed_kubernetes_version::RULE, Near),
            (&cloudprofile::malformed_image_version::RULE, Near),
            (&cloudprofile::missing_image_versions::RULE, Near),
            (&cloudprofile::missing_name::RULE, Near),
        ],
    ),
    (
        &cloudprofile::undetermined_latest_version::RULE,
        &[
            (&cloudprofile::malformed_kubernetes_version::RULE, Near),
            (&cloudprofile::malformed_image_version::RULE, Near),
        ],
    ),
    (
        &cloudprofile::unknown_bastion_image::RULE,
        &[
            (&cloudprofile::missing_machine_images::RULE, At("spec.machineImages")),
            (&cloudprofile::missing_image_versions::RULE, Entry("machineImages")),
        ],
    ),
    (
        &cloudprofile::unknown_bastion_machine_type::RULE,
        &[(&cloudprofile::missing_machine_types::RULE, At("spec.machineTypes"))],
    ),
    (
        &cloudprofile::unusable_bastion_image::RULE,
        &[(&cloudprofile::missing_image_versions::RULE, Entry("machineImages"))],
    ),
    (&lifecycle::disordered_stages::RULE, &[(&lifecycle::unknown_classification::RULE, Near)]),
    (
        &namespaced::changed_parent::RULE,
        &[
            (&namespaced::missing_parent_name::RULE, Near),
            (&namespaced::unsupported_parent_kind::RULE, Near),
        ],
    ),
    (
        &namespaced::unknown_kubernetes_version::RULE,
        &[(&cloudprofile::malformed_kubernetes_version::RULE, Near)],
    ),
    (&provider::already_in_parent::RULE, &[(&namespaced::overridden_field::RULE, Labelled)]),
    (
        &provider::ambiguous_artifacts::RULE,
        &[
            (&provider::flavors_without_vocabulary::RULE, Near),
            (&capability::missing_architecture::RULE, In("machineCapabilities")),
        ],
    ),
    (
        &provider::flavors_without_vocabulary::RULE,
        &[
            (&capability::flavors_without_vocabulary::RULE, Needs),
            (&capability::capabilities_without_vocabulary::RULE, Needs),
        ],
    ),
    (
        &provider::incomplete_entry::RULE,
        &[
            (&capability::flavors_without_vocabulary::RULE, Needs),
            (&capability::capabilities_without_vocabulary::RULE, Needs),
        ],
    ),
    (
        &provider::missing_artifact::RULE,
        &[
            (&capability::flavors_without_vocabulary::RULE, Needs),
            (&capability::capabilities_without_vocabulary::RULE, Needs),
        ],
    ),
    (&provider::missing_region::RULE, &[(&provider::incomplete_entry::RULE, Near)]),
    (
        &provider::not_in_child::RULE,
        &[
            (&provider::unmapped_version::RULE, Entry("machineImages")),
            (&provider::unmapped_version::RULE, Unnamed),
        ],
    ),
    (
        &provider::not_in_profile::RULE,
        &[
            (&provider::unmapped_version::RULE, Entry("machineImages")),
            (&cloudprofile::missing_image_versions::RULE, Entry("machineImages")),
            (&cloudprofile::missing_machine_images::RULE, At("spec.machineImages")),
        ],
    ),
    (
        &provider::unmapped_flavor::RULE,
        &[
            (&capability::flavors_without_vocabulary::RULE, Entry("versions")),
            (&capability::missing_flavor_architecture::RULE, Entry("capabilityFlavors")),
            (&capability::several_flavor_architectures::RULE, Entry("capabilityFlavors")),
            (&capability::missing_flavors::RULE, Entry("versions")),
            (&capability::unregistered_value::RULE, Entry("capabilityFlavors")),
            (&provider::incomplete_entry::RULE, Entry("versions")),
        ],
    ),
    (
        &provider::unmapped_image::RULE,
        &[
            (&provider::incomplete_entry::RULE, Lacks("machineImages")),
            (&provider::incomplete_entry::RULE, Lacks("name")),
        ],
    ),
    (
        &provider::unmapped_version::RULE,
        &[
            (&cloudprofile::malformed_image_version::RULE, Entry("versions")),
            (&provider::incomplete_entry::RULE, Nameless("machineImages")),
            (&cloudprofile::malformed_image_version::RULE, Value),
            (&cloudprofile::malformed_image_version::RULE, Lacks("version")),
            (&provider::incomplete_entry::RULE, Lacks("machineImages")),
            (&provider::incomplete_entry::RULE, Lacks("name")),
        ],
    ),
    (
        &provider::unregistered_capability::RULE,
        &[
            (&capability::malformed_definition::RULE, Definition),
            (&capability::malformed_definition::RULE, At("spec.machineCapabilities")),
            (&capability::unregistered_name::RULE, Value),
        ],
    ),
    (
        &provider::unusable_zone::RULE,
        &[
            (&cloudprofile::missing_name::RULE, In("regions")),
            (&cloudprofile::missing_regions::RULE, At("spec.regions")),
        ],
    ),
    (
        &shoot::immutable_field::RULE,
        &[
            (&shoot::unknown_region::RULE, Near),
            (&shoot::unknown_machine_type::RULE, Near),
            (&shoot::unsupported_value::RULE, Near),
        ],
    ),
    (
        &shoot::kubernetes_skew::RULE,
        &[
            (&shoot::unknown_kubernetes_version::RULE, At("spec.kubernetes.version")),
            (&shoot::unknown_kubernetes_version::RULE, Near),
        ],
    ),
    (&shoot::lowered_image_version::RULE, &[(&shoot::unknown_image_version::RULE, Near)]),
    (
        &shoot::missing_value::RULE,
        &[
            (&shoot::immutable_field::RULE, Ending("secretBindingName")),
            (&shoot::missing_profile::RULE, Ending("machine.image")),
            (&shoot::missing_profile::RULE, Ending("machine.image.version")),
        ],
    ),
    (&shoot::no_room_for_system_components::RULE, &[(&shoot::bad_node_count::RULE, Near)]),
    (
        &shoot::other_provider_type::RULE,
        &[(&shoot::immutable_field::RULE, At("spec.provider.type"))],
    ),
    (&shoot::unknown_image_version::RULE, &[(&shoot::missing_value::RULE, Beside)]),
    (
        &shoot::unknown_zone::RULE,
        &[
            (&shoot::unknown_region::RULE, At("spec.region")),
            (&shoot::missing_value::RULE, At("spec.region")),
        ],
    ),
    (
        &shoot::unsupported_cri::RULE,
        &[(&shoot::unsupported_value::RULE, Near), (&shoot::missing_value::RULE, Labelled)],
    ),
    (
        &shoot::malformed_kubernetes_version::RULE,
        &[(&shoot::unknown_kubernetes_version::RULE, Labelled)],
    ),
    (
        &shoot::zone_without_subnet::RULE,
        &[
            (&shoot::missing_value::RULE, At("networks.zones")),
            (&shoot::unknown_zone::RULE, OneTypo),
            (&shoot::unknown_zone::RULE, Empty),
        ],
    ),
    (
        &shoot::workerless_setting::RULE,
        &[(&shoot::workers_come_or_go::RULE, At("provider.workers"))],
    ),
    (
        &shoot::unknown_feature::RULE,
        &[(&shoot::malformed_kubernetes_version::RULE, At("admissionPlugins"))],
    ),
];
