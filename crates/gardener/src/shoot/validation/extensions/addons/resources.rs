//! Resolves the names that an add-on's configuration uses for the entries of `spec.resources`.

use std::collections::HashMap;

use super::dns_sync::deletes_resource;
use crate::shoot::validation::context::{ShootSections, ValidationContext};
use crate::shoot::validation::field::{ShootField, ViolationHandle};
use crate::shoot::validation::violation::ViolationKind::{Conflict, Missing};

pub(super) struct ResourceIndex<'c, 'a> {
    shoot: &'c ShootSections<'a>,
    by_name: HashMap<&'a str, ShootField<'a>>,
    /// The name of each entry, by that of the object to which it refers.
    names_by_target: HashMap<&'a str, &'a str>,
    /// Whether a placeholder may stand for any name.
    has_unknown_names: bool,
}

impl<'c, 'a> ResourceIndex<'c, 'a> {
    pub(super) fn new(context: &'c ValidationContext<'a, '_>) -> Self {
        let resources = context.new.spec.get("resources");
        let mut index = Self {
            shoot: &context.new,
            by_name: HashMap::new(),
            names_by_target: HashMap::new(),
            has_unknown_names: resources.is_unknown(),
        };
        context.collector.isolate(|| {
            for resource in resources.items() {
                let name = resource.get("name");
                let target = resource.get("resourceRef.name");
                index.has_unknown_names |= name.is_unknown();
                index.by_name.entry(name.text()).or_insert(resource);
                index.names_by_target.insert(target.text(), name.text());
            }
        });
        index
    }

    /// Returns the `kind` of the entry that `reference` names, or reports that there is none.
    pub(super) fn resolve_kind(&self, reference: ShootField<'_>) -> Option<ShootField<'a>> {
        let name = reference.text();
        match self.by_name.get(name) {
            _ if name.is_empty() => {
                reference.invalid(Missing, "must name an entry of `spec.resources`");
            }
            Some(resource) if deletes_resource(self.shoot, name) => {
                let predicate =
                    format!("is `{name}`, which shoot-dns-service removes from `spec.resources`");
                reference
                    .invalid(Conflict, predicate)
                    .related(resource.get("name"), "this entry")
                    .help("give the entry a name that does not start with `shoot-dns-service-`");
            }
            Some(resource) => return Some(resource.get("resourceRef.kind")),
            None if self.has_unknown_names => {}
            None => {
                let help = match self.names_by_target.get(name) {
                    Some(entry) => format!("use `{entry}`, the entry that refers to this object"),
                    None => "add an entry with this `name`, and a `resourceRef`".to_owned(),
                };
                let predicate =
                    format!("is `{name}`, which is not the name of an entry of `spec.resources`");
                reference.invalid(Conflict, predicate).help(help);
            }
        }
        None
    }

    pub(super) fn report_wrong_kind<'r>(
        reference: ShootField<'r>,
        kind: ShootField<'_>,
        supported: &[&str],
    ) -> ViolationHandle<'r> {
        let predicate = format!(
            "must refer to a {}, but the kind of `{}` is `{}`",
            supported.join(" or a "),
            reference.text(),
            kind.text()
        );
        reference.invalid(Conflict, predicate).related(kind, "the entry's kind")
    }

    pub(super) fn require_secret(&self, reference: ShootField<'_>) {
        reference.collector.isolate(|| {
            if let Some(kind) = self.resolve_kind(reference)
                && kind.text() != "Secret"
            {
                Self::report_wrong_kind(reference, kind, &["Secret"]);
            }
        });
    }

    pub(super) fn require_secret_if_set(&self, reference: ShootField<'_>) {
        if !reference.is_unknown() && reference.is_set() {
            self.require_secret(reference);
        }
    }
}
