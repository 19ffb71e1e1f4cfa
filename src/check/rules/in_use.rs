//! The check shared by `cloudprofile/in-use` and `namespaced/in-use`.

use crate::analysis::landscape::{Body, Item};
use crate::base::model::path::Path;
use crate::base::source::Place;
use crate::check::rules::{Report, Reporter, UsedView, messages};

/// Maximum number of Shoots listed.
const SHOWN: usize = 3;

/// Reports the Shoots that block the deletion of a profile.
pub(super) fn check(view: &UsedView<'_>, reporter: &mut Reporter<'_>) {
    let shoots = view.shoots;
    if shoots.is_empty() {
        return;
    }
    let meta = &view.item.object.meta;
    let kind = view.item.object.kind.as_str();
    let several = messages::of_several_texts(
        shoots
            .iter()
            .map(|shoot| (shoot.object.qualified(), shoot.file)),
    );
    let one = |shoot: &&Item<'_>| {
        let name = shoot.object.qualified();
        let file = if several.contains(&name) {
            format!(" in {}", shoot.source.name())
        } else {
            String::new()
        };
        messages::quoted(&name) + &file
    };
    let names: Vec<String> = shoots.iter().take(SHOWN).map(one).collect();
    let more = if shoots.len() > SHOWN {
        format!(" and {} more", shoots.len() - SHOWN)
    } else {
        String::new()
    };
    let refer = if shoots.len() == 1 {
        "the Shoot"
    } else {
        "the Shoots"
    };
    let message = format!(
        "{refer} {}{more} {} to this {kind}: its finalizer blocks deletion until no Shoot \
         references it",
        if more.is_empty() {
            messages::and(&names)
        } else {
            names.join(", ")
        },
        if shoots.len() == 1 { "refers" } else { "refer" }
    );
    let metadata = Path::new("metadata");
    let mut report = Report::new(meta.name.span, metadata.field("name"), message).help(
        "switch these Shoots to a related profile before deleting this one; `cpcap uses` lists \
         what they use",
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
fn reference(shoot: &Item<'_>) -> crate::base::source::Span {
    let reference = match &shoot.body {
        Body::Shoot(profile) => profile.map(|profile| profile.name.span),
        Body::CloudProfile(_) | Body::NamespacedCloudProfile(_) => None,
    };
    reference.unwrap_or(shoot.object.meta.name.span)
}
