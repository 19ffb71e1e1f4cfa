//! Tells from the text alone that a value is no image reference. Only the cloud can confirm one.

use std::ops::RangeInclusive;

use cpcap_base::sanitize::escape_line;
use cpcap_base::yaml::template;

use crate::provider;

pub(super) const AMI_PREFIX: &str = "ami-";
const PATH_SEPARATORS: [char; 2] = ['/', ':'];
/// Invisible characters that follow an emoji, and can stay behind when it is deleted.
const VARIATION_SELECTORS: RangeInclusive<char> = '\u{fe00}'..='\u{fe0f}';

/// The bytes that any kind of reference may have.
const PLAIN_BYTES: [bool; 256] = {
    let mut table = [false; 256];
    let mut byte = 0_u8;
    while byte.is_ascii() {
        table[byte as usize] = byte.is_ascii_alphanumeric()
            || matches!(byte, b'-' | b'_' | b'.' | b'/' | b':' | b'@' | b'+' | b'=' | b'~');
        byte += 1;
    }
    table
};

/// What people write for a value that they do not have yet.
const PLACEHOLDERS: [&str; 8] =
    ["CHANGEME", "FIXME", "N/A", "PENDING", "PLACEHOLDER", "TBD", "TODO", "XXX"];

/// The syntax that a cloud documents for a reference field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReferenceSyntax {
    Ami,
    AlicloudId,
    /// The path of a resource, or of an image in a gallery.
    AzureId,
    AzureUrn,
    GcpImage,
    Url,
    Uuid,
    /// Any text, even with spaces.
    Name,
    /// One word of any form, such as a container image or the slug of an operating system.
    Opaque,
}

impl ReferenceSyntax {
    pub fn new(provider: &str, field: &str) -> Self {
        provider::find(provider).map_or(Self::Opaque, |provider| (provider.reference_syntax)(field))
    }

    /// Whether the cloud generates such a reference, so that it says nothing about the image.
    pub(crate) fn is_generated(self) -> bool {
        matches!(self, Self::Ami | Self::AlicloudId | Self::Uuid)
    }

    /// The forms by which one reference can stand out from the others.
    pub fn shapes(self) -> &'static [Shape] {
        match self {
            Self::Ami => &[AMI, COMPLETE_AMI, NO_WORD],
            Self::Uuid => &[UUID, NO_WORD],
            Self::AzureId | Self::AzureUrn | Self::GcpImage => &[PATH, COMPLETE_PATH, NO_WORD],
            Self::Url => &[PATH],
            Self::AlicloudId => &[NO_WORD],
            Self::Name | Self::Opaque => &[],
        }
    }

    fn is_resource_path(self) -> bool {
        matches!(self, Self::AzureId | Self::AzureUrn | Self::GcpImage)
    }

    fn is_placeholder(self, value: &str) -> bool {
        // An image can have a name such as `FLATCAR`.
        let has_only_capitals = self != Self::Name
            && !value.contains(|c: char| c.is_alphanumeric() && !c.is_ascii_uppercase());
        has_only_capitals
            || PLACEHOLDERS.contains(&value)
            || !value.contains(char::is_alphanumeric)
            || value.starts_with('<') && value.ends_with('>')
    }

    fn is_cut_off(self, value: &str) -> bool {
        let separators: &[char] = match self {
            Self::Name => return false,
            Self::Url => &[],
            Self::Opaque => &PATH_SEPARATORS,
            _ => &['/', ':', '-'],
        };
        value.ends_with(separators) || value.ends_with('…') || value.ends_with("..")
    }

    fn ends_with_placeholder(self, value: &str) -> bool {
        let Some((path, last)) = value.rsplit_once(PATH_SEPARATORS) else {
            return false;
        };
        // A container tag and the name of an Azure image can be in capitals, but no version can.
        let forbids_capitals = match self {
            Self::Name => return false,
            Self::AzureId => path.to_ascii_lowercase().ends_with("/versions"),
            _ => self.is_resource_path(),
        };
        // Azure reads `latest` in any case.
        let is_in_capitals = last.bytes().all(|byte| byte.is_ascii_uppercase()) && last != "LATEST";
        forbids_capitals && is_in_capitals || PLACEHOLDERS.contains(&last)
    }
}

/// Returns why a value cannot refer to an image, as the predicate of a sentence.
pub fn find_defect(value: &str, syntax: ReferenceSyntax) -> Option<&'static str> {
    let is_plain = |byte: u8| PLAIN_BYTES[usize::from(byte)];
    // A large profile has tens of thousands of references, and nearly all are like this.
    if let [b'a'..=b'z', rest @ .., b'a'..=b'z' | b'0'..=b'9'] = value.as_bytes()
        && rest.iter().copied().all(is_plain)
    {
        return None;
    }
    let defect = if value.starts_with(['#', '=']) {
        "is an error or formula from a spreadsheet"
    } else if syntax.is_placeholder(value) {
        "is a placeholder"
    } else if syntax.is_cut_off(value) {
        "is cut off"
    } else if syntax.ends_with_placeholder(value) {
        "ends with a placeholder"
    } else if value.bytes().all(is_plain) {
        return None;
    } else if value.trim() != value
        || escape_line(value) != value
        || value
            .contains(|c: char| c.is_whitespace() && c != ' ' || VARIATION_SELECTORS.contains(&c))
    {
        "has an invisible character"
    } else if value.contains(char::REPLACEMENT_CHARACTER) {
        "has a character in an unknown encoding"
    } else if syntax == ReferenceSyntax::Name {
        return None;
    } else if value.contains(' ') {
        "has more than one word"
    } else if value.contains("://") || value.starts_with('/') {
        // URLs and Azure's resource groups allow more characters.
        return None;
    } else {
        "has a character that no image ID has"
    };
    (template(value).is_none() && !value.contains("${")).then_some(defect)
}

/// Returns why `value` cannot be the next release of the image `previous`.
pub fn find_mismatch(value: &str, previous: &str, syntax: ReferenceSyntax) -> Option<&'static str> {
    if syntax == ReferenceSyntax::Ami && previous.starts_with(AMI_PREFIX) && !has_ami_prefix(value)
    {
        Some("is not an AMI ID")
    } else if syntax.is_resource_path() && is_complete_path(previous) && !is_complete_path(value) {
        Some("is not a complete path or URN")
    } else {
        (is_word_or_number(value) && !is_word_or_number(previous))
            .then_some("is only a word or a number")
    }
}

/// A form that the references of a profile can have in common.
pub struct Shape {
    pub plural: &'static str,
    pub matches: fn(&str) -> bool,
    /// Whether the cloud requires it, so that several references cannot excuse each other.
    pub is_required: bool,
}

impl Shape {
    const fn usual(plural: &'static str, matches: fn(&str) -> bool) -> Self {
        Self { plural, matches, is_required: false }
    }

    const fn required(plural: &'static str, matches: fn(&str) -> bool) -> Self {
        Self { plural, matches, is_required: true }
    }
}

const AMI: Shape = Shape::required("AMI IDs", has_ami_prefix);
const COMPLETE_AMI: Shape =
    Shape::required("AMI IDs with 8 or 17 hexadecimal digits", is_complete_ami);
const UUID: Shape = Shape::required("UUIDs", is_uuid);
const PATH: Shape = Shape::usual("paths or URNs", |value| value.contains(PATH_SEPARATORS));
const COMPLETE_PATH: Shape = Shape::usual("complete paths or URNs", is_complete_path);
const NO_WORD: Shape =
    Shape::usual("more than a word or a number", |value| !is_word_or_number(value));

/// Recognizes an obvious example, such as `ami-1`.
pub fn is_example(value: &str) -> bool {
    value
        .strip_prefix(AMI_PREFIX)
        .is_some_and(|id| (1..=4).contains(&id.len()) && is_hexadecimal(id))
}

fn has_ami_prefix(value: &str) -> bool {
    value
        .strip_prefix(AMI_PREFIX)
        .is_some_and(|id| id.bytes().any(|byte| byte.is_ascii_digit() || byte.is_ascii_lowercase()))
}

pub(super) fn is_complete_ami(value: &str) -> bool {
    value
        .strip_prefix(AMI_PREFIX)
        .is_some_and(|id| matches!(id.len(), 8 | 17) && is_hexadecimal(id))
}

/// A URN and the path of a cloud resource have at least four parts. GCP's may omit the project.
fn is_complete_path(value: &str) -> bool {
    value.split(PATH_SEPARATORS).count() >= 4 || value.starts_with("global/images/")
}

pub(super) fn is_uuid(value: &str) -> bool {
    value.split('-').map(str::len).eq([8, 4, 4, 4, 12]) && value.split('-').all(is_hexadecimal)
}

fn is_hexadecimal(text: &str) -> bool {
    // The digits and letters of an ID alternate at random, so a branch for each would be mispredicted.
    text.bytes().fold(true, |all, byte| all & byte.is_ascii_hexdigit())
}

/// Such as `pending`, `n/a` and `1.2E+11`.
fn is_word_or_number(value: &str) -> bool {
    let is_abbreviation = || {
        value.as_bytes().windows(2).all(|pair| pair.iter().any(|byte| matches!(byte, b'/' | b'.')))
    };
    let is_number = || !value.starts_with(char::is_alphabetic) && value.parse::<f64>().is_ok();
    value.chars().all(char::is_alphabetic) || is_abbreviation() || is_number()
}

#[cfg(test)]
mod tests {
    use super::ReferenceSyntax::{AzureId, GcpImage, Name, Opaque, Url};
    use super::{find_defect, find_mismatch};

    #[test]
    fn a_defect_depends_on_the_syntax_of_the_field() {
        for (syntax, value, is_defect) in [
            (Opaque, "registry.example.com/node:STABLE", false),
            (Opaque, "registry.example.com/node:TODO", true),
            (Opaque, "registry.example.com/node:", true),
            (Url, "https://boot.example.com/", false),
            (Url, "https://boot.example.com/IPXE", false),
            (Url, "https://boot.example.com/li…", true),
            (AzureId, "/CommunityGalleries/a/Images/SLES", false),
            (AzureId, "/CommunityGalleries/a/Images/b/Versions/NEXT", true),
            (Name, "FLATCAR", false),
            (Name, "TODO", true),
            (Name, "-", true),
            (Name, "#N/A", true),
        ] {
            assert_eq!(find_defect(value, syntax).is_some(), is_defect, "{value}");
        }
    }

    #[test]
    fn a_container_image_can_have_any_number_of_segments() {
        assert_eq!(find_mismatch("example.com/node:2", "example.com/os/node:1", Opaque), None);
    }

    #[test]
    fn an_incomplete_path_cannot_follow_a_complete_one() {
        let previous = "projects/a/global/images/linux-1";
        let is_refused = |value| {
            find_defect(value, GcpImage)
                .or_else(|| find_mismatch(value, previous, GcpImage))
                .is_some()
        };
        for value in [
            "projects/a/global/images/",
            "projects/a/global/images/TODO",
            "projects/a/global",
            "/galleries/a/versions/1\u{fe0f}",
            "a:b:c:",
            "Err:502",
        ] {
            assert!(is_refused(value), "{value}");
        }
        for value in ["projects/a/global/images/family/b", "global/images/b", "a:b:c:LATEST"] {
            assert!(!is_refused(value), "{value}");
        }
    }
}
