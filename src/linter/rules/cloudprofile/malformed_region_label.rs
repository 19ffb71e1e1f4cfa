use crate::linter::rules::cloudprofile::labels;
use crate::linter::rules::{ProfileView, Reporter, paths};

rule!(
    "cloudprofile/malformed-region-label",
    Static,
    Error,
    CloudProfile(check),
    "A region label has an invalid key or value.",
    Part
);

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
