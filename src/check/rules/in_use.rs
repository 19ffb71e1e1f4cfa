//! The check shared by `cloudprofile/in-use` and `namespaced/in-use`.

use crate::analysis::landscape::{DecodedObject, ObjectSpec};
use crate::base::model::path::Path;
use crate::base::source::Place;
use crate::check::rules::{FindingBuilder, ProfileUsageView, Reporter, messages};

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
    let one = |shoot: &&DecodedObject<'_>| {
        let name = shoot.object.qualified();
        let is_ambiguous = shoots
            .iter()
            .any(|other| other.file != shoot.file && other.key() == shoot.key());
        let file = if is_ambiguous {
            format!(" in {}", shoot.source.name())
        } else {
            String::new()
        };
        messages::quoted(&name) + &file
    };
    let names = messages::truncate_list(shoots.iter().map(one), SHOWN, "");
    let refer = if shoots.len() == 1 {
        "the Shoot"
    } else {
        "the Shoots"
    };
    let message = format!(
        "{refer} {} {} to this {kind}. A finalizer blocks deletion until no Shoot \
         references the profile",
        messages::join_with_and(&names),
        if shoots.len() == 1 { "refers" } else { "refer" }
    );
    let metadata = Path::new("metadata");
    let mut report = FindingBuilder::new(meta.name.span, metadata.field("name"), message).help(
        "keep this profile until no Shoot references it. \
         `cpcap uses` lists what the Shoots use",
    );
    for shoot in shoots.iter().take(SHOWN) {
        report = report.also_in(
            Place {
                file: shoot.file,
                span: reference(shoot),
            },
            "used here",
        );
    }
    reporter.report(report);
}

/// The span of a Shoot's profile reference.
fn reference(shoot: &DecodedObject<'_>) -> crate::base::source::Span {
    let reference = match &shoot.body {
        ObjectSpec::Shoot(profile) => profile.map(|profile| profile.name.span),
        ObjectSpec::CloudProfile(_) | ObjectSpec::NamespacedCloudProfile(_) => None,
    };
    reference.unwrap_or(shoot.object.meta.name.span)
}
