//! Finds the CredentialsBinding with which maintenance replaces a Shoot's SecretBinding.

use std::cell::LazyCell;
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

use cpcap_gardener::shoot::validation::{BindingSuccessor, name_migrated_binding};

use crate::Snapshot;
use crate::landscape::DecodedObject;
use crate::neighbors::Neighbors;
use crate::neighbors::bindings::BoundObject;
use crate::neighbors::object::{CREDENTIALS_BINDING, InputObject, literal};
use crate::neighbors::references::ShootReference;

/// What two bindings must have in common to be interchangeable.
#[derive(PartialEq, Eq, Hash)]
struct BindingKey<'a> {
    namespace: &'a str,
    secret: BoundObject<'a>,
    quotas: BTreeSet<BoundObject<'a>>,
}

impl<'a> BindingKey<'a> {
    /// Returns `None` if a placeholder hides a name.
    fn read(binding: InputObject<'a>) -> Option<Self> {
        Some(Self {
            namespace: binding.namespace,
            secret: binding.read_credentials()?,
            quotas: binding.read_quotas()?.into_iter().collect(),
        })
    }
}

/// Sets `binding_successor` for each Shoot whose SecretBinding has an equivalent in the snapshot, or
/// cannot get one.
pub fn link_binding_successors(snapshot: &Snapshot<'_>) {
    let neighbors = LazyCell::new(|| {
        let files = [snapshot.input.files(), snapshot.context.files()].concat();
        Neighbors::new(snapshot.sources, &files, None)
    });
    let equivalents = LazyCell::new(|| group_credentials_bindings(&neighbors));
    let reference = ShootReference::SECRET_BINDING;
    for item in snapshot.objects().iter().copied().chain(snapshot.other_forms()) {
        let shoot = InputObject::from(item);
        if shoot.get(reference.path).is_set()
            && let Some(binding) = neighbors.resolve(shoot, reference)
            && let Some(successor) = find_successor(binding, &equivalents, &neighbors)
        {
            item.binding_successor.get_or_init(|| Arc::new(successor));
        }
    }
}

impl DecodedObject<'_> {
    #[doc(hidden)]
    pub fn find_binding_successor(&self) -> &BindingSuccessor {
        self.binding_successor.get().map_or(&BindingSuccessor::Created, |successor| successor)
    }
}

fn find_successor<'a>(
    binding: InputObject<'a>,
    equivalents: &HashMap<BindingKey<'a>, BTreeSet<&'a str>>,
    neighbors: &Neighbors<'a>,
) -> Option<BindingSuccessor> {
    let key = BindingKey::read(binding)?;
    let migrated = name_migrated_binding(binding.name);
    let namesake = [&neighbors.manifests, &neighbors.stored]
        .into_iter()
        .find_map(|index| index.find(CREDENTIALS_BINDING, binding.namespace, &migrated).first());
    if let Some(namesake) = namesake {
        let is_equivalent = BindingKey::read(*namesake)? == key;
        let existing = BindingSuccessor::Existing(migrated);
        return Some(if is_equivalent { existing } else { BindingSuccessor::Impossible });
    }
    if let Some(name) = equivalents.get(&key).and_then(BTreeSet::first) {
        return Some(BindingSuccessor::Existing((*name).to_owned()));
    }
    // A CredentialsBinding has only one provider type.
    literal(binding.get("provider.type"))?.contains(',').then_some(BindingSuccessor::Impossible)
}

fn group_credentials_bindings<'a>(
    neighbors: &Neighbors<'a>,
) -> HashMap<BindingKey<'a>, BTreeSet<&'a str>> {
    let mut groups: HashMap<_, BTreeSet<_>> = HashMap::new();
    for index in [&neighbors.manifests, &neighbors.stored] {
        for binding in index.of_kind(CREDENTIALS_BINDING) {
            if let Some(key) = BindingKey::read(*binding) {
                groups.entry(key).or_default().insert(binding.name);
            }
        }
    }
    groups
}
