//! Splits a migration into stages that can be rolled out separately.

use super::{MigrationChanges, MigrationFailure, MigrationStep, MigrationSteps};

/// A migration stage, which is a valid update of the previous one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MigrationStage {
    pub step: MigrationStep,
    /// The later steps that must be included for it to pass verification.
    pub brought_forward: Vec<MigrationStep>,
}

/// Computes the stages up to `last`, including later steps wherever a stage fails verification
/// without them. Returns the last stage, its changes, and the revision that it updates.
pub(super) fn plan_stages(
    last: MigrationStep,
    current: &str,
    migrate: impl Fn(&MigrationSteps) -> Result<MigrationChanges, MigrationFailure>,
    is_accepted: impl Fn(&str, &str) -> bool,
) -> Result<(MigrationStage, MigrationChanges, String), MigrationFailure> {
    let text = |migrated: &MigrationChanges| migrated.text.as_deref().unwrap_or(current).to_owned();
    let mut steps = MigrationSteps::new();
    let mut migrated = migrate(&steps)?;
    let mut stored = current.to_owned();
    for step in MigrationStep::ALL.into_iter().take_while(|step| *step <= last) {
        stored = text(&migrated);
        steps.insert(step);
        migrated = migrate(&steps)?;
        let mut tried = steps.clone();
        let mut next = MigrationStep::ALL.into_iter();
        let applied = loop {
            let candidate = migrate(&tried)?;
            let after = text(&candidate);
            if is_accepted(&stored, &after) {
                break Some(candidate);
            }
            if !next.by_ref().any(|step| tried.insert(step)) {
                break None;
            }
        };
        // If no combination passes, the final verification reports why.
        if let Some(candidate) = applied {
            steps = tried;
            migrated = candidate;
        }
    }
    let stage = MigrationStage {
        step: last,
        brought_forward: steps.into_iter().filter(|step| *step > last).collect(),
    };
    Ok((stage, migrated, stored))
}
