//! Compares an image reference with the syntax that its cloud documents.

use super::syntax::{AMI_PREFIX, is_complete_ami, is_uuid};
use crate::base::yaml::template;

/// A shorter ID may be a made-up one, which stands out only among real ones.
const MIN_REAL_AMI_LENGTH: usize = 11;
const MAX_GCP_NAME_LENGTH: usize = 63;
/// Examples give a gallery image a version such as `1`.
const MAX_EXAMPLE_LENGTH: usize = 2;

/// Returns why the cloud cannot have such an image, as the predicate of a sentence. `field` holds an
/// ID, a path or a URN.
pub(crate) fn find_syntax_error(field: &str, value: &str) -> Option<&'static str> {
    let error = if let Some(id) = value.strip_prefix(AMI_PREFIX) {
        is_damaged_ami(id, value).then_some("is not an AMI ID with 8 or 17 hexadecimal digits")
    } else if let Some(name) = find_gcp_name(value) {
        (!is_gcp_name(name)).then_some(
            "is not a GCP image name, which starts with a letter and has at most 63 lower-case \
             letters, digits and dashes",
        )
    } else if let Some(version) = find_gallery_version(value) {
        (!is_gallery_version(version))
            .then_some("does not end with a gallery version, which consists of three numbers")
    } else {
        (field == "id" && is_damaged_uuid(value)).then_some("is not a complete UUID")
    };
    error.filter(|_| template(value).is_none() && !value.contains(['$', '<', '{']))
}

fn is_damaged_ami(id: &str, value: &str) -> bool {
    id.len() >= MIN_REAL_AMI_LENGTH
        && !is_complete_ami(value)
        && id.bytes().all(|byte| byte.is_ascii_alphanumeric())
        && id.bytes().any(|byte| byte.is_ascii_digit())
}

/// Returns the name of the image or image family in a Compute Engine path.
fn find_gcp_name(value: &str) -> Option<&str> {
    let (_, name) = value.split_once("global/images/")?;
    Some(name.strip_prefix("family/").unwrap_or(name))
}

fn is_gcp_name(name: &str) -> bool {
    name.len() <= MAX_GCP_NAME_LENGTH
        && name.starts_with(|first: char| first.is_ascii_lowercase())
        && name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
}

/// Returns the version in the ID of an image in an Azure Compute Gallery.
fn find_gallery_version(value: &str) -> Option<&str> {
    let (path, version) = value.strip_prefix('/')?.rsplit_once('/')?;
    let path = path.to_ascii_lowercase();
    (path.ends_with("/versions") && path.contains("galleries/")).then_some(version)
}

fn is_gallery_version(version: &str) -> bool {
    version.len() <= MAX_EXAMPLE_LENGTH
        || version.eq_ignore_ascii_case("latest")
        || version.split('.').map(|number| number.parse::<u32>().is_ok()).eq([true; 3])
}

/// Whether a value has most of the form of a UUID, but is none.
fn is_damaged_uuid(value: &str) -> bool {
    let mut groups = value.split('-');
    let expected = [8, 4, 4, 4, 12].into_iter().zip(&mut groups);
    let intact = expected.filter(|(length, group)| {
        group.len() == *length && group.bytes().all(|byte| byte.is_ascii_hexdigit())
    });
    intact.count() >= 3 && !is_uuid(value)
}

#[cfg(test)]
mod tests {
    use super::find_syntax_error;

    #[test]
    fn only_a_violation_of_the_documented_syntax_is_reported() {
        for (value, is_reported) in [
            ("ami-0123456789abcdef0", false),
            ("ami-0123abcd", false),
            ("ami-1", false),
            ("ami-0123456789abcdef", true),
            ("ami-O123456789abcdef0", true),
            ("projects/a/global/images/linux-2-2-0", false),
            ("projects/a/global/images/family/linux", false),
            ("projects/a/global/images/linux-${VERSION}", false),
            ("projects/a/global/images/linux-2.2.0", true),
            ("projects/a/global/images/Linux_2", true),
            ("/CommunityGalleries/a/Images/b/Versions/2.2.0", false),
            ("/CommunityGalleries/a/Images/b/Versions/latest", false),
            ("/CommunityGalleries/a/Images/b/Versions/2.2", true),
            ("19e5b43d-f519-02ca-f71b-b7c2d14a56ca", false),
            ("19e5b43d-f519-02ca-f71b-b7c2d14a56c", true),
            ("9e5b43d-f519-02ca-f71b-b7c2d14a56ca", true),
            ("m-0123456789", false),
        ] {
            assert_eq!(find_syntax_error("id", value).is_some(), is_reported, "{value}");
        }
    }
}
