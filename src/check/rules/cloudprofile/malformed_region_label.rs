use crate::base::model::path::Path;
use crate::check::rules::cloudprofile::labels;
use crate::check::rules::{ProfileView, Reporter};

rule!(
    "cloudprofile/malformed-region-label",
    Static,
    Error,
    CloudProfile(check),
    "A region label has an invalid key or value.",
    Part
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let spec = Path::new("spec");
    let list = spec.field("regions");
    for (index, region) in view.profile.regions.iter().enumerate() {
        let path = list.index(index);
        let path = path.field("labels");
        for (key, value) in region.labels.iter() {
            labels::validate_key(*key, &path, reporter);
            labels::validate_value(*key, *value, &path, reporter);
        }
    }
}
