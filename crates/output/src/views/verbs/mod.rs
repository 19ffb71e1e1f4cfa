//! Renders the custom RBAC verbs that NamespacedCloudProfiles require, as a table, JSON or RBAC
//! manifests.

mod json;
mod rbac;
mod text;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_gardener::merge::Verb;

pub use json::{VerbsReport, json};
pub use rbac::{RbacSubject, rbac};
pub use text::render_table;

/// The verbs that are required to apply a NamespacedCloudProfile.
#[derive(Debug)]
pub struct RequiredVerbs<'a> {
    pub item: &'a DecodedObject<'a>,
    pub file: &'a str,
    /// Whether it is updated, not created.
    pub update: bool,
    pub verbs: Vec<Verb>,
}

/// Returns a warning about the spelling of the machine images verb, if it is required.
fn spelling_note(requirements: &[RequiredVerbs<'_>]) -> Option<&'static str> {
    let is_for_images = |verb: &Verb| verb.field == "machineImages";
    let matters = requirements.iter().any(|required| required.verbs.iter().any(is_for_images));
    matters.then_some(
        "GEP-25 spells it modify-spec-machineImages; the API server checks \
         modify-spec-machineimages.",
    )
}
