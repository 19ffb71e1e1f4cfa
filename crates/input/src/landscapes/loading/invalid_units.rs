//! Decides what becomes of a unit whose deployer's object is invalid, or cannot be deployed.

use crate::landscapes::deployers::{Definition, DeploymentUnit, GapScope, UnitGap};
use crate::landscapes::error::{RenderError, SourceFailure};
use crate::landscapes::loading::loader::ManifestLoader;

/// Keeps a unit from being rendered if the change edits the file of its invalid object, because the
/// cluster would never get that output.
pub(super) fn stop_invalid_unit(
    loader: &ManifestLoader<'_>,
    unit: &mut DeploymentUnit,
    definition: &Definition,
) {
    if definition.is_malformed {
        for gap in unit.gaps.iter_mut().filter(|gap| gap.scope == GapScope::UnknownField) {
            gap.scope = GapScope::Invalid;
        }
    }
    let is_invalid = |gap: &UnitGap| gap.scope == GapScope::Invalid;
    let mut invalid =
        unit.gaps.iter().filter(|gap| is_invalid(gap) && !loader.is_excluded(&gap.file));
    if invalid.any(|gap| definition.is_malformed || loader.has_changed_data(&gap.file)) {
        unit.gaps.retain(is_invalid);
        unit.parts.clear();
        unit.defects.clear();
        unit.undeployed.clear();
        unit.apply.prunes = false;
    }
}

/// Without a change to compare, every mistake that stops the deployer fails the command.
pub(super) fn reject_mistakes(loader: &mut ManifestLoader<'_>, gaps: &[UnitGap]) {
    if loader.base.is_some() {
        return;
    }
    let is_mistake = |gap: &&UnitGap| {
        matches!(
            gap.scope,
            GapScope::Invalid | GapScope::UnknownField | GapScope::Defect { has_rule: false }
        )
    };
    let mut mistakes = gaps.iter().filter(is_mistake);
    let Some(gap) = mistakes.find(|gap| !loader.is_excluded(&gap.file)) else { return };
    let mut location = loader.display_name(&gap.file);
    location.extend(gap.line.map(|line| format!(":{line}")));
    let message = format!("{location} {}; {}", gap.problem, gap.help);
    loader.cache.failures.push(SourceFailure {
        rendering: None,
        fingerprint: gap.cause.to_string(),
        file: gap.file.clone(),
        is_head: true,
        is_changed: true,
        changed_inputs: Vec::new(),
        error: RenderError::InvalidObject { line: gap.line.unwrap_or(1), message },
    });
}
