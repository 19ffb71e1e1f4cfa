//! Hover text for flavors, in `spec.machineImages` or `providerConfig`.

use cpcap_analysis::embedded::string_field;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::profile_errors::AnswerKind;
use cpcap_base::model::cloudprofile::read_capabilities;
use cpcap_base::model::cursor::Cursor;
use cpcap_gardener::flavor_map::{FlavorMap, list_regions};
use cpcap_gardener::matching::Matcher;
use cpcap_output::markdown::escape_paragraph;
use cpcap_output::views::match_ as table;
use cpcap_output::views::unknown::describe_unknown;

use super::DocumentAnalysis;
use super::blocks::{HOVER_OPTIONS, format_code_block};
use super::fields::EnclosingNode;
use crate::features::blocks::format_error;

/// Maximum number of flavors described at once.
const MAX_FLAVORS: usize = 4;

/// Shows which machine types select the flavor under the cursor, or each flavor if it is on the
/// list's key.
pub(super) fn describe_flavors<'v>(
    analysis: &DocumentAnalysis<'v>,
    item: &'v DecodedObject<'v>,
    levels: &[EnclosingNode],
) -> Option<String> {
    let tree = &item.document.tree;
    let list = levels.iter().rposition(|level| level.is_field("capabilityFlavors"))?;
    let map_in = |name: &str| {
        let index = levels[..list].iter().rposition(|level| level.is_field(name))?;
        Some(levels.get(index + 1)?.node)
    };
    let image = string_field(tree, map_in("machineImages")?, "name")?;
    let version = string_field(tree, map_in("versions")?, "version")?;
    let in_config = levels[..list].iter().any(|level| level.is_field("providerConfig"));
    let flavors = tree.items(levels[list].node);
    let selected = levels.get(list + 1).map(|level| level.node);
    analysis.with_profile(item, |profile| {
        let errors = analysis.errors(profile);
        if let Some(error) = errors.for_profile().or_else(|| errors.for_version(image, version)) {
            return Some(format_error(error));
        }
        let mut valid = profile.profile.clone();
        let unknown = errors.remove_invalid(AnswerKind::MachineType, &mut valid);
        let matcher = Matcher::new(&valid);
        let index = matcher
            .versions()
            .iter()
            .position(|entry| *entry.image.name == image && *entry.version.version() == version)?;
        let entry = &matcher.versions()[index];
        let catalog = profile.decoded_catalog();
        let boot_index = profile.index_hardware(&matcher);
        let evidence = profile.evidence(catalog.as_ref(), &boot_index);
        let map = FlavorMap::new(&matcher, evidence, list_regions(&matcher));
        let requested = flavors
            .iter()
            .enumerate()
            .filter(|(_, node)| selected.is_none_or(|selected| selected == **node));
        let descriptions: Vec<String> = requested
            .filter_map(|(position, node)| {
                let cursor = Cursor::new(tree, item.text, *node);
                let cursor = if in_config { cursor.field("capabilities") } else { cursor };
                let row = matcher.layout().row(&read_capabilities(cursor));
                let flavor = matcher.flavor_with(entry, &row, position)?;
                Some(format_code_block(&table::render_flavor(&map, index, flavor, HOVER_OPTIONS)))
            })
            .take(MAX_FLAVORS)
            .chain(describe_unknown(&unknown).iter().map(|text| escape_paragraph(text)))
            .collect();
        (!descriptions.is_empty()).then(|| descriptions.join("\n\n"))
    })?
}
