//! The custom verbs that a user needs to apply a NamespacedCloudProfile
//! (`docs/gardener/namespacedcloudprofile.md#custom-verbs`).

use cpcap_base::model::canonical::{self, SerializationPurpose};
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::schema;
use cpcap_base::release::{Behavior, GardenerRelease};
use serde_json::{Map, Value as Json};

use crate::merge::RawObject;

/// A field that requires a custom RBAC verb.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Verb {
    /// The field of `spec`.
    pub field: &'static str,
    /// The verb on `namespacedcloudprofiles`, in lowercase as the API server checks it.
    pub name: &'static str,
}

impl Verb {
    #[doc(hidden)]
    pub const ALL: [Self; 3] = [
        Self { field: "kubernetes", name: "modify-spec-kubernetes" },
        Self { field: "machineImages", name: "modify-spec-machineimages" },
        Self { field: "providerConfig", name: "modify-spec-providerconfig" },
    ];

    /// Returns the verb that older releases require for a node limit above the parent's. Without a
    /// `parent`, any new limit may require it.
    pub fn for_limits(
        release: GardenerRelease,
        new: &CloudProfile<'_>,
        old: Option<&CloudProfile<'_>>,
        parent: Option<&CloudProfile<'_>>,
    ) -> Option<Self> {
        let limit = new.max_nodes_total.value?;
        let is_required = !release.has(Behavior::RaiseLimitsWithoutVerb)
            && old.is_none_or(|old| *old.max_nodes_total != Some(limit))
            && parent.is_none_or(|parent| {
                parent.max_nodes_total.is_some_and(|inherited| limit > inherited)
            });
        is_required.then_some(Self { field: "limits", name: "raise-spec-limits" })
    }
}

/// Returns the verbs required to create or update an object.
#[must_use]
pub fn verbs(new: RawObject<'_>, old: Option<RawObject<'_>>) -> Vec<Verb> {
    let new = decode_spec(new);
    let old = old.map(decode_spec);
    let needs = |verb: &Verb| match &old {
        // An empty list is treated as unset.
        None => new
            .get(verb.field)
            .is_some_and(|value| value.as_array().is_none_or(|items| !items.is_empty())),
        Some(old) => new.get(verb.field) != old.get(verb.field),
    };
    Verb::ALL.into_iter().filter(needs).collect()
}

/// Returns the spec as decoded by the API server.
fn decode_spec(object: RawObject<'_>) -> Map<String, Json> {
    let schema_type = schema::root("NamespacedCloudProfile").and_then(|root| root.at(&["spec"]));
    object.spec().zip(schema_type).map_or_else(Map::new, |(node, schema_type)| {
        canonical::object_to_json(object.tree, node, schema_type, SerializationPurpose::Compare)
    })
}
