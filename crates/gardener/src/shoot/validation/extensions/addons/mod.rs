//! The extensions that a Shoot enables in `spec.extensions` (`docs/gardener/addons.md`).

mod acl;
mod cert_service;
mod dns_service;
mod dns_sync;
mod networking_filter;
mod registry_cache;
mod registry_mirror;
mod resources;

use super::Extension;
use super::decoding::{ConfigSection, RECONCILIATION_FAILS};
use crate::shoot::validation::context::{ShootSections, ValidationContext};
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::violation::ValidationPhase;

pub(super) static ADDONS: &[&Extension] = &[
    &acl::EXTENSION,
    &registry_cache::EXTENSION,
    &registry_mirror::EXTENSION,
    &cert_service::EXTENSION,
    &dns_service::EXTENSION,
    &networking_filter::EXTENSION,
];

impl Extension {
    pub fn addons() -> impl Iterator<Item = &'static Self> {
        ADDONS.iter().copied()
    }

    /// Finds an add-on by the `type` of an entry of `spec.extensions`.
    pub fn find_addon(name: &str) -> Option<(&'static Self, ConfigSection)> {
        let addon = Self::addons().find(|addon| addon.name == name)?;
        Some((addon, addon.sections().next()?))
    }
}

pub(in crate::shoot::validation) fn run_addons(context: &ValidationContext<'_, '_>) {
    let collector = context.collector;
    // Without provider rules, no extension is assumed to be installed.
    if context.request.provider.is_none()
        || !collector.isolate(|| context.new.spec.has("extensions"))
    {
        return;
    }
    for addon in ADDONS {
        collector.isolate(|| receives_request(context, addon) && addon.run(context));
    }
}

/// Requests are routed by a label, which the old Shoot still has while an entry is being disabled.
fn receives_request(context: &ValidationContext<'_, '_>, addon: &Extension) -> bool {
    find_entry(&context.new, addon.name).is_some_and(|entry| {
        is_enabled(entry)
            || addon.validates_disabling
                && find_old_entry(context, addon.name).is_some_and(is_enabled)
    })
}

fn find_entry<'a>(shoot: &ShootSections<'a>, name: &str) -> Option<ShootField<'a>> {
    shoot.spec.collector.isolate(|| {
        let mut entries = shoot.spec.get("extensions").items();
        entries.find(|entry| entry.get("type").text() == name)
    })
}

fn find_old_entry<'a>(context: &ValidationContext<'a, '_>, name: &str) -> Option<ShootField<'a>> {
    find_entry(context.old.as_ref()?, name)
}

fn is_enabled(entry: ShootField<'_>) -> bool {
    !entry.get("disabled").is_true()
}

/// The `providerConfig` of an entry, which may be unset. `None` if it is a placeholder.
fn find_config<'a>(shoot: &ShootSections<'a>, name: &str) -> Option<ShootField<'a>> {
    Some(find_entry(shoot, name)?.get("providerConfig")).filter(|config| !config.is_unknown())
}

/// Runs checks that only the extension's controller makes.
fn warn_about_reconciliation(context: &ValidationContext<'_, '_>, check: impl FnOnce()) {
    let collector = context.collector;
    collector.report_in(ValidationPhase::Warning, || {
        collector.report_amended(check, |violation| violation.message += RECONCILIATION_FAILS);
    });
}
