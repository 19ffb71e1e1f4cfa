//! The check shared by `cloudprofile/in-use` and `namespaced/in-use`.

use cpcap_analysis::landscape::{DecodedObject, ObjectSpec};
use cpcap_base::message::Message;
use cpcap_base::source::Span;

use crate::rules::{FindingBuilder, ProfileUsageView, Reporter, messages};

/// Maximum number of Shoots listed.
const SHOWN: usize = 3;

/// Reports the Shoots that block the deletion of a profile.
pub(super) fn check(view: &ProfileUsageView<'_>, reporter: &mut Reporter<'_>) {
    let shoots = view.shoots;
    if shoots.is_empty() {
        return;
    }
    let meta = &view.item.object.meta;
    let kind = view.item.object.kind.as_str();
    let describe_shoot = |shoot: &&DecodedObject<'_>| {
        let name = shoot.object.qualified();
        let is_ambiguous =
            shoots.iter().any(|other| other.file != shoot.file && other.key() == shoot.key());
        let file =
            if is_ambiguous { format!(" in {}", shoot.source.name()) } else { String::new() };
        messages::quoted(&name) + &file
    };
    let names = messages::truncate_list(shoots.iter().map(describe_shoot), SHOWN, "");
    let (noun, verb) = if shoots.len() == 1 { ("Shoot", "refers") } else { ("Shoots", "refer") };
    let message = Message::new(format!(
        "the {noun} {} {verb} to this {kind}",
        messages::join_with_and(&names)
    ))
    .explain("A finalizer blocks deletion until no Shoot references the profile");
    let mut report = FindingBuilder::new(meta.name.span, "metadata.name", message).help(
        "keep this profile until no Shoot references it. \
         `cpcap uses` lists what the Shoots use",
    );
    for shoot in shoots.iter().take(SHOWN) {
        report = report.also_in_object(shoot, locate_reference(shoot), "used here");
    }
    reporter.report(report);
}

/// The span of a Shoot's profile reference.
fn locate_reference(shoot: &DecodedObject<'_>) -> Span {
    let reference = match &shoot.body {
        ObjectSpec::Shoot(profile) => profile.map(|profile| profile.name.span),
        ObjectSpec::CloudProfile(_) | ObjectSpec::NamespacedCloudProfile(_) => None,
    };
    reference.unwrap_or(shoot.object.meta.name.span)
}
