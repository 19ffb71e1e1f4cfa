//! What publishers state about the images that they publish under fixed names.

use cpcap_base::hardware_words::{GEN1, GEN2};

const COMMUNITY_GALLERIES: &str = "/communitygalleries/";

/// Returns the generation of one of Garden Linux's gallery images whose name has no word for it.
pub(super) fn find_published_generation(reference: &str) -> Option<&'static str> {
    let (prefix, path) = reference.split_at_checked(COMMUNITY_GALLERIES.len())?;
    if !prefix.eq_ignore_ascii_case(COMMUNITY_GALLERIES) {
        return None;
    }
    // The path is GALLERY/Images/NAME/Versions/VERSION.
    let name = path.split('/').nth(2)?.to_ascii_lowercase();
    if name == "gardenlinux-nvme" {
        return Some(GEN1);
    }
    // Since release 2150, the name has the build, and generation 1 has the suffix `-bios`.
    (name.starts_with("gardenlinux-nvme-gardener_") && name.ends_with("-amd64")).then_some(GEN2)
}
