//! Checks for Shoots in a subnet that their owner created. These rules come from the extensions'
//! documentation and source, so the types of their errors are unknown.

use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::violation::ViolationKind::{Conflict, Immutable, Missing};

/// Requires the fields at `paths` below `section`, because `trigger` is set.
pub(super) fn require_with(
    trigger: ShootField<'_>,
    section: ShootField<'_>,
    paths: &[&'static str],
) {
    for field in paths.iter().map(|path| section.get(path)) {
        section.collector.isolate(|| {
            if field.is_empty() {
                field.flag(Missing, format!("is required with {}", trigger.label()));
            }
        });
    }
}

/// Forbids the fields at `paths` below `section`, because `trigger` is set. A zero value is allowed.
pub(super) fn forbid_with(
    trigger: ShootField<'_>,
    section: ShootField<'_>,
    paths: &[&'static str],
) {
    for field in paths.iter().map(|path| section.get(path)) {
        section.collector.isolate(|| {
            if !field.is_empty() && !field.is_false() {
                let predicate = format!("must not be set together with {}", trigger.label());
                field.flag(Conflict, predicate);
            }
        });
    }
}

/// Reports a field that an update adds or removes, and returns whether it does.
pub(super) fn reject_switch(new: ShootField<'_>, old: ShootField<'_>) -> bool {
    let predicate = match (old.is_set(), new.is_set()) {
        (false, true) => "cannot be added after creation",
        (true, false) => "cannot be removed",
        _ => return false,
    };
    new.flag(Immutable, predicate)
        .related(old, "previous value")
        .help("revert the change, or create a new Shoot");
    true
}

/// Requires that the fields at `paths` keep their values.
pub(super) fn require_unchanged(new: ShootField<'_>, old: ShootField<'_>, paths: &[&'static str]) {
    new.collector.report_untyped(|| new.require_unchanged(old, paths));
}
