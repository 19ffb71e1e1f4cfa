use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::spelling::near;

use crate::rules::{FindingBuilder, ProfileView, Reporter, ValidatedPart, edit, walk};

rule! {
    name: "cloudprofile/unknown-update-strategy",
    summary: "A machine image's `updateStrategy` is not `patch`, `minor` or `major`.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

const STRATEGIES: [&str; 3] = ["patch", "minor", "major"];

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::machine_images(view, |path, image| {
        let Some(strategy) =
            image.update_strategy.value.filter(|strategy| !STRATEGIES.contains(strategy))
        else {
            return;
        };
        let message = format!(
            "unknown update strategy `{}` for image `{}`",
            strategy.escape_debug(),
            *image.name
        );
        let report =
            FindingBuilder::new(image.update_strategy.span, path.field("updateStrategy"), message)
                .error(ErrorType::NotSupported)
                .value(strategy);
        // The default applies only to CloudProfiles.
        let choice = match view.part {
            ValidatedPart::CloudProfile => {
                "use `patch`, `minor` or `major`; the default is `major`"
            }
            _ => "use `patch`, `minor` or `major`",
        };
        let Some(intended) = near(strategy, STRATEGIES) else {
            reporter.report(report.help(choice));
            return;
        };
        let report = report.help(format!("did you mean `{intended}`? {choice}"));
        let old = Spanned::new(strategy, image.update_strategy.span);
        reporter.report(edit::correct_keyword(report, view.item.text, old, intended));
    });
}
