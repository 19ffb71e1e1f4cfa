//! Checks Shoots against the bindings, ConfigMaps, ControllerRegistrations and other Shoots that are
//! in the input. An object that is not in the input is not checked.

mod binding_updates;
mod bindings;
mod config_maps;
mod credentials_refs;
mod domains;
mod extensions;
mod generated_names;
mod pinned_versions;
mod subnets;
mod unreadable_bindings;

use std::collections::HashSet;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::neighbors::Neighbors;
use cpcap_analysis::neighbors::object::InputObject;
use cpcap_base::config::Settings;
use cpcap_base::finding::Finding;
use cpcap_base::source::FileId;

use crate::rules::{FindingBuilder, Rule};

/// Which problems to report.
#[derive(Clone, Copy)]
pub enum NeighborScope<'a> {
    /// All problems of the objects in these files.
    Files(&'a HashSet<FileId>),
    /// Those that the API server reports when the change is applied.
    Change,
}

/// Checks the `objects`, and the manifests that any Shoot refers to.
pub fn check_neighbors<'a>(
    objects: impl Iterator<Item = &'a DecodedObject<'a>>,
    neighbors: &Neighbors<'a>,
    scope: NeighborScope<'_>,
    settings: &Settings,
) -> Vec<Finding> {
    let is_checked = |item: &&DecodedObject<'_>| {
        item.document.readable()
            && !item.document.incomplete
            && !item.object.meta.is_deleted()
            && !item.source.is_stored()
    };
    let (shoots, profiles): (Vec<_>, Vec<_>) =
        objects.filter(is_checked).partition(|item| item.is_shoot());
    let check = NeighborCheck { shoots: &shoots, neighbors, scope, settings };
    let mut findings = Vec::new();
    domains::check_domains(check, &mut findings);
    domains::check_primary_providers(check, &mut findings);
    subnets::check_shared_networks(check, &mut findings);
    bindings::check_bindings(check, &mut findings);
    binding_updates::check_binding_edits(check, &mut findings);
    binding_updates::check_binding_moves(check, &mut findings);
    credentials_refs::check_credentials_refs(check, &mut findings);
    unreadable_bindings::check_unreadable_bindings(check, &mut findings);
    extensions::check_extension_types(check, &mut findings);
    extensions::check_image_names(check, &profiles, &mut findings);
    pinned_versions::check_pins(check, &mut findings);
    pinned_versions::check_removed_versions(check, &mut findings);
    config_maps::check_config_maps(check, &mut findings);
    generated_names::check_generated_names(check, &mut findings);
    findings
}

#[derive(Clone, Copy)]
struct NeighborCheck<'c, 'a> {
    shoots: &'c [&'a DecodedObject<'a>],
    neighbors: &'c Neighbors<'a>,
    scope: NeighborScope<'c>,
    settings: &'c Settings,
}

impl NeighborCheck<'_, '_> {
    /// Whether to report a problem that the change may or may not have caused.
    fn covers(self, is_caused: bool) -> bool {
        is_caused || matches!(self.scope, NeighborScope::Files(_))
    }

    /// Whether a finding can be located in an object.
    fn is_editable(self, object: InputObject<'_>) -> bool {
        match self.scope {
            _ if self.is_stored(object) => false,
            NeighborScope::Files(files) => files.contains(&object.file),
            NeighborScope::Change => true,
        }
    }

    fn is_stored(self, object: InputObject<'_>) -> bool {
        let exports = &self.neighbors.sources.deployment().stored_files;
        object.source.is_stored() || exports.contains(&object.file.0)
    }
}

/// Reports a finding about an object of another kind.
fn report_in(
    object: InputObject<'_>,
    rule: &'static Rule,
    report: FindingBuilder,
    out: &mut Vec<Finding>,
) {
    rule.text_reporter(object.file, &object.subject(), &object.prefix(), out).report(report);
}
