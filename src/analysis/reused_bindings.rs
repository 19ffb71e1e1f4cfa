//! Finds the existing CredentialsBinding with which maintenance replaces a Shoot's SecretBinding.

use std::cell::LazyCell;
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

use crate::analysis::Snapshot;
use crate::analysis::neighbors::Neighbors;
use crate::analysis::neighbors::bindings::BoundObject;
use crate::analysis::neighbors::object::{CREDENTIALS_BINDING, InputObject};
use crate::analysis::neighbors::references::ShootReference;
use crate::gardener::shoot::validation::name_migrated_binding;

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

/// Sets `reused_binding` for each Shoot whose SecretBinding has an equivalent in the snapshot.
pub(crate) fn link_reused_bindings(snapshot: &Snapshot<'_>) {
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
            && let Some(key) = BindingKey::read(binding)
            && let Some(names) = equivalents.get(&key)
            && let Some(name) =
                names.get(name_migrated_binding(binding.name).as_str()).or_else(|| names.first())
        {
            item.reused_binding.get_or_init(|| Arc::new((*name).to_owned()));
        }
    }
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
