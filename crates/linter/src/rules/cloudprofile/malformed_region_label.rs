use crate::rules::cloudprofile::labels;
use crate::rules::{ProfileView, Reporter, paths};

rule! {
    name: "cloudprofile/malformed-region-label",
    summary: "A region label has an invalid key or value.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: CloudProfile(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    for (index, region) in view.profile.regions.iter().enumerate() {
        let path = paths::REGIONS.index(index);
        let path = path.field("labels");
        for (key, value) in region.labels.iter() {
            labels::validate_key(*key, &path, reporter);
            labels::validate_value(*key, *value, &path, reporter);
        }
    }
}
