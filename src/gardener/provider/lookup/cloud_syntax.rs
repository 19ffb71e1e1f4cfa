//! Compares an image reference with the syntax that its cloud documents.

use super::syntax::{AMI_PREFIX, is_complete_ami, is_uuid};
use crate::base::yaml::template;

/// A shorter ID may be a made-up one, which stands out only among real ones.
const MIN_REAL_AMI_LENGTH: usize = 11;
const GCP_IMAGES: &str = "global/images/";
const MAX_GCP_NAME_LENGTH: usize = 63;
/// Examples give an Azure image a version such as `1`.
const MAX_EXAMPLE_LENGTH: usize = 2;

/// Returns why the cloud cannot have such an image, as the predicate of a sentence. `field` holds an
/// ID, a path or a URN.
pub(crate) fn find_syntax_error(provider: &str, field: &str, value: &str) -> Option<&'static str> {
    let error = if let Some(id) = value.strip_prefix(AMI_PREFIX) {
        if is_complete_ami(value) {
            id.bytes()
                .any(|byte| byte.is_ascii_uppercase())
                .then_some("has capitals, which no AMI ID has")
        } else {
            is_damaged_ami(id).then_some("is not an AMI ID with 8 or 17 hexadecimal digits")
        }
    } else if provider == "gcp" && value.starts_with("projects/") && !value.contains(GCP_IMAGES) {
        Some("is not a GCP image path, which has the form projects/PROJECT/global/images/NAME")
    } else if let Some(name) = find_gcp_name(provider, value) {
        (!is_gcp_name(name)).then_some(
            "is not a GCP image name, which starts with a letter and has at most 63 lower-case \
             letters, digits and dashes",
        )
    } else if let Some(version) = find_gallery_version(value) {
        (!is_azure_version(version))
            .then_some("does not end with a gallery version, which consists of three numbers")
    } else if field == "urn" {
        is_damaged_urn(value).then_some(
            "is not a URN with a publisher, an offer, a SKU and a version of three numbers",
        )
    } else {
        (field == "id" && is_damaged_uuid(value)).then_some("is not a complete UUID")
    };
    error.filter(|_| template(value).is_none() && !value.contains(['$', '<', '{']))
}

fn is_damaged_ami(id: &str) -> bool {
    id.len() >= MIN_REAL_AMI_LENGTH
        && id.bytes().all(|byte| byte.is_ascii_alphanumeric())
        && id.bytes().any(|byte| byte.is_ascii_digit())
}

/// Returns the name of the image or image family in a Compute Engine path, or a name without a path.
fn find_gcp_name<'v>(provider: &str, value: &'v str) -> Option<&'v str> {
    if provider == "gcp" && !value.contains('/') {
        return Some(value);
    }
    let (_, name) = value.split_once(GCP_IMAGES)?;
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

/// A word is either `latest` or the placeholder of an example.
fn is_azure_version(version: &str) -> bool {
    version.len() <= MAX_EXAMPLE_LENGTH
        || version.bytes().all(|byte| byte.is_ascii_alphabetic())
        || version.split('.').map(|number| number.parse::<u32>().is_ok()).eq([true; 3])
}

/// The webhook rejects a URN that does not have four parts.
fn is_damaged_urn(value: &str) -> bool {
    let parts: Vec<&str> = value.split(':').collect();
    matches!(parts[..], [_, _, _, version] if parts.contains(&"") || !is_azure_version(version))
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
            ("ami-0123456789ABCDEF0", true),
            ("projects/a/global/images/linux-2-2-0", false),
            ("projects/a/global/images/family/linux", false),
            ("projects/a/global/images/linux-${VERSION}", false),
            ("projects/a/global/images/linux-2.2.0", true),
            ("projects/a/global/images/Linux_2", true),
            ("/CommunityGalleries/a/Images/b/Versions/2.2.0", false),
            ("/CommunityGalleries/a/Images/b/Versions/latest", false),
            ("/CommunityGalleries/a/Images/b/Versions/versionName", false),
            ("/CommunityGalleries/a/Images/b/Versions/2.2", true),
            ("19e5b43d-f519-02ca-f71b-b7c2d14a56ca", false),
            ("19e5b43d-f519-02ca-f71b-b7c2d14a56c", true),
            ("9e5b43d-f519-02ca-f71b-b7c2d14a56ca", true),
            ("m-0123456789", false),
        ] {
            assert_eq!(find_syntax_error("", "id", value).is_some(), is_reported, "{value}");
        }
        for (provider, field, value, is_reported) in [
            ("gcp", "image", "linux-2-2-0", false),
            ("gcp", "image", "linux-2.2.0", true),
            ("local", "image", "linux-2.2.0", false),
            ("gcp", "image", "path/to/gcp/image", false),
            ("gcp", "image", "projects/a/images/linux", true),
            ("azure", "urn", "a:b:c:2.2.0", false),
            ("azure", "urn", "a:b:c:latest", false),
            ("azure", "urn", "a:b:c:2.2", true),
            ("azure", "urn", "a::c:2.2.0", true),
        ] {
            assert_eq!(find_syntax_error(provider, field, value).is_some(), is_reported, "{value}");
        }
    }
}
