use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::Severity;

use crate::rules::shoot::view::ProfileLookup;
use crate::rules::{FindingBuilder, Reporter, ShootView, messages};

rule! {
    name: "shoot/ambiguous-profile",
    summary: "Several profiles in the input match a Shoot's profile reference.",
    since: "0.1.0",
    origin: Input,
    severity: Note,
    verdict: Remark,
    implication: GapIfWarning,
    check: Shoot(check),
}

/// Maximum number of other candidates shown.
const MAX_LISTED: usize = 3;

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    let tied = view.referred.is_tied(view.item);
    let is_checked = matches!(view.profile, ProfileLookup::Known(..));
    let Some((_, Ok(profile))) = view.referred.of(view.item) else {
        return;
    };
    if view.namesakes.is_empty() || !is_checked && !tied {
        return;
    }
    let name = profile.name();
    let Some(reference) = view.written.profile() else {
        return;
    };
    let message = format!(
        "{} {}s in the input are named {}: cpcap checked this Shoot against {}",
        view.namesakes.len(),
        name.kind.as_str(),
        messages::quoted(name.name),
        if !is_checked {
            "none of them, because the closest ones have different specs"
        } else if tied {
            "the first one found, because they are equally close to the Shoot's file"
        } else {
            "the one in the nearest directory"
        }
    );
    let is_other = |other: &&&DecodedObject<'_>| !other.is_same_object(profile.item);
    let mut others = view.namesakes.iter().filter(is_other);
    let is_in_file = others.any(|other| other.file == profile.item.file);
    let (used, ignored) = if is_checked {
        ("cpcap used this profile", "cpcap ignored this profile")
    } else {
        ("candidate", "also a candidate")
    };
    let mut report = FindingBuilder::new(reference.name.span, view.reference_path(), message)
        .severity(if tied { Severity::Warning } else { Severity::Note })
        .value(name.name)
        .also_in(profile.item.name_at(), used)
        .help(if is_in_file {
            "remove the duplicate profiles from the file"
        } else {
            "check each landscape in its own run, or pass only the right profile"
        });
    for other in view.namesakes.iter().filter(is_other).take(MAX_LISTED) {
        report = report.also_in(other.name_at(), ignored);
    }
    reporter.report(report);
}
