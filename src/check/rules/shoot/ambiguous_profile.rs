use crate::analysis::landscape::DecodedObject;
use crate::base::finding::Severity;
use crate::base::model::path::{FieldPath, Path};
use crate::base::source::Place;
use crate::check::rules::shoot::view::ProfileLookup;
use crate::check::rules::{FindingBuilder, Reporter, ShootView, messages};

rule!(
    "shoot/ambiguous-profile",
    Input,
    Note,
    Shoot(check),
    "Several profiles in the input match a Shoot's profile reference."
);

/// Maximum number of other candidates shown.
const SHOWN: usize = 3;

fn check(view: &ShootView<'_>, reporter: &mut Reporter<'_>) {
    let tied = view.referred.is_tied(view.item);
    let is_checked = matches!(view.profile, ProfileLookup::Known(..));
    let Some((_, Ok(usable))) = view.referred.of(view.item) else {
        return;
    };
    if view.namesakes.is_empty() || !is_checked && !tied {
        return;
    }
    let name = usable.name();
    let Some(reference) = view.written.profile() else {
        return;
    };
    let spec = Path::new("spec");
    let by_name = view.written.cloud_profile.is_none();
    let path = if by_name {
        FieldPath::from(spec.field("cloudProfileName"))
    } else {
        spec.field("cloudProfile").field("name").into()
    };
    let place = |item: &DecodedObject<'_>| Place {
        file: item.file,
        span: item.object.meta.name.span,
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
    let is_other = |other: &&&DecodedObject<'_>| !other.is_same_object(usable.item);
    let mut others = view.namesakes.iter().filter(is_other);
    let is_in_file = others.any(|other| other.file == usable.item.file);
    let mut report = FindingBuilder::new(reference.name.span, path, message)
        .severity(if tied {
            Severity::Warning
        } else {
            Severity::Note
        })
        .value(name.name)
        .also_in(
            place(usable.item),
            if is_checked {
                "cpcap used this profile"
            } else {
                "candidate"
            },
        )
        .help(if is_in_file {
            "remove the duplicate profiles from the file"
        } else {
            "check each landscape in its own run, or pass only the right profile"
        });
    for other in view.namesakes.iter().filter(is_other).take(SHOWN) {
        report = report.also_in(
            place(other),
            if is_checked {
                "cpcap ignored this profile"
            } else {
                "also a candidate"
            },
        );
    }
    reporter.report(report);
}
