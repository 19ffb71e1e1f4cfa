//! Compares an image reference with the syntax that its cloud documents.

use cpcap_base::yaml::template;

use super::syntax::{AMI_PREFIX, ReferenceSyntax, is_complete_ami, is_uuid};

/// A shorter ID may be a made-up one, which stands out only among real ones.
const MIN_REAL_AMI_LENGTH: usize = 11;
const GCP_IMAGES: &str = "global/images/";
const MAX_GCP_NAME_LENGTH: usize = 63;
/// Examples give an Azure image a version such as `1`.
const MAX_EXAMPLE_LENGTH: usize = 2;

/// Returns why the cloud cannot have such an image, as the predicate of a sentence.
pub fn find_syntax_error(syntax: ReferenceSyntax, value: &str) -> Option<&'static str> {
    let error = match syntax {
        ReferenceSyntax::Ami => find_ami_error(value),
        ReferenceSyntax::GcpImage => find_gcp_error(value),
        ReferenceSyntax::AzureId => (!is_azure_version(find_gallery_version(value)?))
            .then_some("does not end with a gallery version, which consists of three numbers"),
        ReferenceSyntax::AzureUrn => is_damaged_urn(value).then_some(
            "is not a URN with a publisher, an offer, a SKU and a version of three numbers",
        ),
        ReferenceSyntax::Uuid => is_damaged_uuid(value).then_some("is not a complete UUID"),
        ReferenceSyntax::AlicloudId
        | ReferenceSyntax::Url
        | ReferenceSyntax::Name
        | ReferenceSyntax::Opaque => None,
    }?;
    let has_placeholder = template(value).is_some() || value.contains(['$', '<', '{']);
    if has_placeholder { None } else { Some(error) }
}

fn find_ami_error(value: &str) -> Option<&'static str> {
    let id = value.strip_prefix(AMI_PREFIX)?;
    if is_complete_ami(value) {
        id.bytes()
            .any(|byte| byte.is_ascii_uppercase())
            .then_some("has capitals, which no AMI ID has")
    } else {
        is_damaged_ami(id).then_some("is not an AMI ID with 8 or 17 hexadecimal digits")
    }
}

fn find_gcp_error(value: &str) -> Option<&'static str> {
    if value.starts_with("projects/") && !value.contains(GCP_IMAGES) {
        return Some(
            "is not a GCP image path, which has the form projects/PROJECT/global/images/NAME",
        );
    }
    (!is_gcp_name(find_gcp_name(value)?)).then_some(
        "is not a GCP image name, which starts with a letter and has at most 63 lower-case \
         letters, digits and dashes",
    )
}

fn is_damaged_ami(id: &str) -> bool {
    id.len() >= MIN_REAL_AMI_LENGTH
        && id.bytes().all(|byte| byte.is_ascii_alphanumeric())
        && id.bytes().any(|byte| byte.is_ascii_digit())
}

/// Returns the name of the image or image family in a Compute Engine path, or a name without a path.
fn find_gcp_name(value: &str) -> Option<&str> {
    if !value.contains('/') {
        return Some(value);
    }
    let (_, name) = value.split_once(GCP_IMAGES)?;
    Some(name.trim_prefix("family/"))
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
    use super::{ReferenceSyntax, find_syntax_error};

    #[test]
    fn only_a_violation_of_the_documented_syntax_is_reported() {
        for (provider, field, value, is_reported) in [
            ("aws", "ami", "ami-0123456789abcdef0", false),
            ("aws", "ami", "ami-0123abcd", false),
            ("aws", "ami", "ami-1", false),
            ("aws", "ami", "ami-0123456789abcdef", true),
            ("aws", "ami", "ami-O123456789abcdef0", true),
            ("aws", "ami", "ami-0123456789ABCDEF0", true),
            ("gcp", "image", "projects/a/global/images/linux-2-2-0", false),
            ("gcp", "image", "projects/a/global/images/family/linux", false),
            ("gcp", "image", "projects/a/global/images/linux-${VERSION}", false),
            ("gcp", "image", "projects/a/global/images/linux-2.2.0", true),
            ("gcp", "image", "projects/a/global/images/Linux_2", true),
            (
                "azure",
                "communityGalleryImageID",
                "/CommunityGalleries/a/Images/b/Versions/2.2.0",
                false,
            ),
            (
                "azure",
                "communityGalleryImageID",
                "/CommunityGalleries/a/Images/b/Versions/latest",
                false,
            ),
            (
                "azure",
                "communityGalleryImageID",
                "/CommunityGalleries/a/Images/b/Versions/versionName",
                false,
            ),
            (
                "azure",
                "communityGalleryImageID",
                "/CommunityGalleries/a/Images/b/Versions/2.2",
                true,
            ),
            ("openstack", "id", "19e5b43d-f519-02ca-f71b-b7c2d14a56ca", false),
            ("openstack", "id", "19e5b43d-f519-02ca-f71b-b7c2d14a56c", true),
            ("openstack", "id", "9e5b43d-f519-02ca-f71b-b7c2d14a56ca", true),
            ("alicloud", "id", "m-0123456789", false),
            ("azure", "id", "/subscriptions/3f2b8c1e-7a44-4d09-9b6e-52c1d0a7e913/images/a", false),
            ("equinixmetal", "id", "19e5b43d-f519-02ca-f71b-custom", false),
            ("local", "image", "example.com/global/images/linux:2.2.0", false),
            ("local", "image", "ami-builder2000x", false),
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
            let syntax = ReferenceSyntax::new(provider, field);
            assert_eq!(find_syntax_error(syntax, value).is_some(), is_reported, "{value}");
        }
    }
}
