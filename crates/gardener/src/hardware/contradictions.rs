//! Decides what a machine type claims, but its hardware does not have.

use cpcap_base::model::cloudprofile::MachineType;

use super::size_verdicts::SizeVerdict;
use super::{Authority, Hardware, Size};
use crate::capability::{ARCHITECTURE, ARCHITECTURES, Vocabulary};

pub enum Contradiction<'c> {
    Architecture { claimed: &'c str, actual: &'c str },
    Size(Size, SizeVerdict),
    Capability(WrongValues<'c>),
}

/// A capability of which a machine type claims too much, explicitly or by omitting it.
pub struct WrongValues<'c> {
    pub capability: &'c str,
    /// The claimed values that the hardware lacks. Never empty.
    pub wrong: Vec<&'c str>,
    /// The other claimed values.
    pub remaining: Vec<&'c str>,
    /// The defined values that the hardware has.
    pub supported: Vec<&'c str>,
}

impl Hardware<'_> {
    /// Lists what `authority` contradicts. `architecture` is that of the machine type after defaulting.
    pub fn list_contradictions<'c>(
        &'c self,
        machine_type: &'c MachineType<'c>,
        architecture: Option<&'c str>,
        vocabulary: &'c Vocabulary<'c>,
        authority: Authority,
    ) -> Vec<Contradiction<'c>> {
        // Other rules report an invalid architecture.
        let claimed = architecture
            .filter(|claimed| authority == Authority::Catalog && ARCHITECTURES.contains(claimed));
        let architecture = claimed.and_then(|claimed| {
            let listed = self.listed_values(ARCHITECTURE)?;
            let actual = listed.first()?;
            let is_unlisted = listed.iter().all(|value| value != claimed);
            is_unlisted.then_some(Contradiction::Architecture { claimed, actual })
        });
        let sizes = Size::ALL.into_iter().filter_map(|size| {
            let verdict = self.verify_size(size, machine_type)?;
            (verdict.authority == authority && !verdict.is_right)
                .then_some(Contradiction::Size(size, verdict))
        });
        let capabilities = self.list_wrong_values(machine_type, vocabulary, authority);
        let capabilities = capabilities.into_iter().map(Contradiction::Capability);
        architecture.into_iter().chain(sizes).chain(capabilities).collect()
    }

    /// Like [`Self::list_contradictions`], for the capabilities besides the architecture.
    pub(crate) fn list_wrong_values<'c>(
        &'c self,
        machine_type: &'c MachineType<'c>,
        vocabulary: &'c Vocabulary<'c>,
        authority: Authority,
    ) -> Vec<WrongValues<'c>> {
        let capabilities = self.mappings.iter().filter_map(|mapping| {
            let capability = mapping.capability.as_str();
            let actual =
                self.capability(capability).filter(|actual| actual.authority == authority)?;
            let claimed = vocabulary.defaulted(&machine_type.capabilities, capability)?;
            let (wrong, remaining): (Vec<&str>, Vec<&str>) = claimed
                .iter()
                .map(|value| value.value)
                .partition(|value| actual.lacking.contains(value));
            let values = WrongValues { capability, wrong, remaining, supported: actual.supported };
            (!values.wrong.is_empty()).then_some(values)
        });
        capabilities.collect()
    }
}
