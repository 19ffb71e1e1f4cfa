use crate::base::finding::Severity;
use crate::base::model::path::Path;
use crate::base::source::Place;
use crate::check::rules::{AdmissionView, FindingBuilder, Reporter, messages};

rule!(
    "namespaced/ambiguous-parent",
    Input,
    Note,
    Admission(check),
    "A NamespacedCloudProfile's parent is ambiguous, because several CloudProfiles in the input \
     have the same name.",
    Part
);

/// Maximum number of other candidates shown.
const SHOWN: usize = 3;

fn check(view: &AdmissionView<'_>, reporter: &mut Reporter<'_>) {
    let Some(found) = view.parent.filter(|found| found.candidates.len() > 1) else {
        return;
    };
    let name = view.own.child.parent.name;
    let spec = Path::new("spec");
    let parent = spec.field("parent");
    let used = found.parent.item;
    let place = |item: &crate::analysis::landscape::DecodedObject<'_>| Place {
        file: item.file,
        span: item.object.meta.name.span,
    };
    let others = || {
        let candidates = found.candidates.iter();
        candidates.filter(|candidate| !candidate.item.is_same_object(used))
    };
    let is_open = found.tied && others().any(|other| !other.item.has_the_spec_of(used));
    let mut report = FindingBuilder::new(
        name.span,
        parent.field("name"),
        format!(
            "{} CloudProfiles in the input are named {}. cpcap {}",
            found.candidates.len(),
            messages::quoted(*name),
            if is_open {
                "skipped the checks that need the parent, because several different profiles are \
                 equally close in the directory tree"
            } else if found.tied {
                "used the first of the closest profiles as the parent"
            } else {
                "used the profile in the nearest directory as the parent"
            }
        ),
    )
    .severity(if found.tied {
        Severity::Warning
    } else {
        Severity::Note
    })
    .value(*name)
    .also_in(
        place(used),
        if is_open {
            "a possible parent"
        } else {
            "cpcap used this profile"
        },
    )
    .help(if others().any(|other| other.item.file == used.file) {
        "remove the duplicate profiles from the file"
    } else {
        "check each landscape in its own run, or pass only the right CloudProfile"
    });
    for other in others().take(SHOWN) {
        let description = if is_open {
            "another possible parent"
        } else {
            "cpcap did not use this profile"
        };
        report = report.also_in(place(other.item), description);
    }
    reporter.report(report);
}
