//! Fingerprints let CI services recognize a finding after lines have moved. They never depend on
//! positions.

use std::collections::HashMap;

use cpcap_base::finding::Finding;
use cpcap_base::source::Sources;
use cpcap_linter::lint::LintOutcome;

use crate::findings::FindingDisplayOptions;

/// Returns a unique fingerprint per finding. Duplicates get a sequence number.
pub(super) fn compute_fingerprints(
    outcome: &LintOutcome,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
) -> Vec<String> {
    let mut seen: HashMap<u128, usize> = HashMap::new();
    let fingerprint = |finding: &Finding| {
        let file = options.relative_path(sources.get(finding.place.file).name());
        let hash = hash_identity(finding, &file);
        let count = seen.entry(hash).or_default();
        *count += 1;
        if *count == 1 { format!("{hash:032x}") } else { format!("{hash:032x}:{count}") }
    };
    outcome.findings.iter().map(fingerprint).collect()
}

/// Computes the FNV-1a hash of a finding's identity. It must stay stable, or every known finding
/// would be reported as new.
fn hash_identity(finding: &Finding, file: &str) -> u128 {
    let subject = &finding.subject;
    let [kind, namespace, name] = [&subject.kind, &subject.namespace, &subject.name]
        .map(|text| text.as_deref().unwrap_or_default());
    let parts =
        [finding.rule, file, kind, namespace, name, finding.anchor.as_str()].map(str::as_bytes);
    // 0xFF is a safe separator because it never occurs in UTF-8.
    parts.join(&0xFF).into_iter().fold(0x6c62_272e_07bb_0142_62b8_2175_6295_c58d, |hash, byte| {
        (hash ^ u128::from(byte)).wrapping_mul(0x0000_0000_0100_0000_0000_0000_0000_013B)
    })
}
