//! Computes `primaryLocationLineHash`, the only SARIF fingerprint that GitHub uses.
//!
//! The `upload-sarif` action warns about values that differ from its own, so this uses the same
//! hash: a polynomial over the next 100 UTF-16 code units, ignoring spaces and tabs.

use std::collections::HashMap;

const WINDOW: usize = 100;
const BASE: u64 = 37;
const END_OF_FILE: u16 = u16::MAX;

/// The hash of every line of a file, with a one-based counter that distinguishes equal hashes.
pub(super) struct LineHashes(Vec<(u64, usize)>);

impl LineHashes {
    pub(crate) fn new(text: &str) -> Self {
        let text = text.replace("\r\n", "\n").replace('\r', "\n").replace([' ', '\t'], "");
        let mut units: Vec<u16> = text.encode_utf16().chain([END_OF_FILE]).collect();
        units.resize(units.len() + WINDOW, 0);
        let starts =
            (0..units.len()).filter(|&index| index == 0 || units[index - 1] == u16::from(b'\n'));
        let mut occurrences: HashMap<u64, usize> = HashMap::new();
        let hashes = starts.map(|start| {
            let hash = units[start..start + WINDOW]
                .iter()
                .fold(0_u64, |hash, unit| hash.wrapping_mul(BASE).wrapping_add(u64::from(*unit)));
            let count = occurrences.entry(hash).or_default();
            *count += 1;
            (hash, *count)
        });
        Self(hashes.collect())
    }

    /// Returns the fingerprint for a zero-based line index.
    pub(crate) fn fingerprint(&self, line: usize) -> Option<String> {
        self.0.get(line).map(|(hash, count)| format!("{hash:x}:{count}"))
    }
}
