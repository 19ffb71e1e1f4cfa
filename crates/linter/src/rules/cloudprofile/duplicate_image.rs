use crate::rules::cloudprofile::duplicates;
use crate::rules::{ProfileView, Reporter};

rule! {
    name: "cloudprofile/duplicate-image",
    summary: "Two machine images have the same name.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    if !view.part.has_all_lists() {
        return;
    }
    let spec = view.spec();
    let list = spec.field("machineImages");
    for repeated in
        duplicates::find_duplicates(view.profile.machine_images.iter().map(|image| image.name))
    {
        let message = if repeated.name.is_empty() {
            "two machine images without a name count as the same image".to_owned()
        } else {
            format!("machine image `{}` is listed twice, but names must be unique", *repeated.name)
        };
        reporter.report(repeated.report(list.index(repeated.index), message).help(
            "move all versions into one entry and remove the other, or rename one of the images",
        ));
    }
}
