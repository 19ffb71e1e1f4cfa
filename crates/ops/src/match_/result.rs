//! The whole answer of `match` for one profile, with its verdict.

use cpcap_analysis::profile_errors::{AnswerKind, ProfileErrors, UnknownAnswer};
use cpcap_gardener::hardware::BootIndex;

use super::grouping::HardwareSplit;
use super::invalid_entries::withhold_answers;
use super::mapped::MappedResult;
use super::query::QueryResult;

/// Whether a new worker pool can use a requested combination, or the bastion can start. The verdict
/// for several profiles is their maximum.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum MatchVerdict {
    #[default]
    Incompatible,
    /// Only an entry with an error could be compatible.
    Unknown,
    Compatible,
}

/// A [`QueryResult`] that takes the profile's errors and the real hardware into account.
pub struct MatchResult<'m> {
    pub verdict: MatchVerdict,
    /// The answers that depend on an error.
    pub unknown: Vec<UnknownAnswer>,
    known: QueryResult<'m, 'm, 'm>,
    errors: ProfileErrors,
    boot_index: BootIndex,
}

impl<'m> MatchResult<'m> {
    pub fn new(
        mut known: QueryResult<'m, 'm, 'm>,
        errors: ProfileErrors,
        boot_index: BootIndex,
        split: HardwareSplit,
    ) -> Self {
        let unknown = withhold_answers(&mut known.answers, known.matcher, known.version, &errors);
        known.split_by_hardware(&boot_index, split);
        let verdict = if known.any_compatible() {
            MatchVerdict::Compatible
        } else if unknown.iter().all(is_default) {
            MatchVerdict::Incompatible
        } else {
            MatchVerdict::Unknown
        };
        Self { verdict, unknown, known, errors, boot_index }
    }

    /// Adds a flavor map, which answers for each pair when it is first asked.
    pub fn to_mapped(&self) -> MappedResult<'_> {
        MappedResult::new(&self.known, Some(&self.boot_index))
            .with_unknown(&self.unknown, &self.errors)
    }
}

fn is_default(answer: &UnknownAnswer) -> bool {
    matches!(answer.kind, AnswerKind::DefaultImage | AnswerKind::DefaultVersion)
}
