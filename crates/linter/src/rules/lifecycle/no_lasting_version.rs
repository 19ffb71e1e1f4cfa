use cpcap_base::finding::Severity;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::Time;

use crate::rules::{FindingBuilder, ProfileView, Reporter, messages, walk};

rule! {
    name: "lifecycle/no-lasting-version",
    summary: "Every version of a machine image expires, or has expired.",
    since: "0.1.0",
    origin: Time,
    severity: Warning,
    verdict: Remark,
    check: CloudProfile(check),
}

const SOON: i64 = 365 * 24 * 60 * 60;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::machine_images(view.profile, |path, image| {
        // Find the latest expiration, unless some version never expires.
        let ends: Option<Vec<_>> = image
            .versions
            .iter()
            .map(|version| Some((find_final_expiration(&version.expirable)?, &version.expirable)))
            .collect();
        let Some((end, last)) = ends.and_then(|ends| ends.into_iter().max_by_key(|(end, _)| *end))
        else {
            return;
        };
        let name = messages::quoted(*image.name);
        let now = view.settings.now;
        let when = if end == Time::MIN {
            format!("every version of image {name} is expired")
        } else if end < now {
            format!("every version of image {name} has expired, the last one on {}", end.date())
        } else {
            format!("every version of image {name} will have expired after {end}")
        };
        // Expiration dates are often set years ahead, so a distant one is only a note.
        let is_far = end.unix() > now.unix().saturating_add(SOON);
        let severity = if is_far { Severity::Note } else { Severity::Warning };
        let then = if end < now { "" } else { " after that" };
        reporter.report(
            FindingBuilder::new(
                last.because(),
                path.field("versions"),
                format!(
                    "{when}. New worker pools cannot use the image{then}, and maintenance of \
                     existing pools fails"
                ),
            )
            .severity(severity)
            .value(*last.version)
            .also(last.version.span, "the last version to expire")
            .help(
                "add a version without an expiration date, or remove the image once no worker \
                 pool uses it",
            ),
        );
    });
}

/// When the version expires permanently: `Time::MIN` if it always was expired, `None` if it never
/// does.
fn find_final_expiration(version: &ExpirableVersion<'_>) -> Option<Time> {
    let transitions = version.transitions();
    let (time, finally) = match transitions.last() {
        Some((time, to)) => (*time, *to),
        None => (Time::MIN, version.classification_at(Time::MAX)),
    };
    (finally == Classification::Expired).then_some(time)
}
