//! The fields that a rule reads in addition to the one it reports. If one of them is templated or
//! undecodable, the finding is unreliable and `lint` drops it.

use cpcap_base::model::path::FieldPath;

/// The fields that select a Shoot's profile.
const PROFILE_REFERENCE: &[&str] =
    &["spec.cloudProfile", "spec.cloudProfileName", "spec.provider.type"];

/// The lists in which the entries of `spec.bastion` are looked up.
const BASTION_LOOKUPS: &[&str] =
    &["spec.machineCapabilities", "spec.machineImages", "spec.machineTypes"];

/// The fields that a rule depends on. Each group has a default, `READS`, which a rule overrides
/// with `reads:`. A narrow declaration keeps one unreadable field from hiding unrelated errors.
#[derive(Clone, Copy, Debug)]
pub enum FieldDependencies {
    /// The section that contains the finding, and these paths.
    Section(&'static [&'static str]),
    /// The section of a Shoot that contains the finding, its profile reference, and these paths.
    ShootSection(&'static [&'static str]),
    /// Only these fields of the worker pool that contains the finding.
    Pool(&'static [&'static str]),
    /// A Shoot's profile reference, the `spec` paths, and the `pool` fields of the worker pool that
    /// contains the finding.
    Lookup { spec: &'static [&'static str], pool: &'static [&'static str] },
}

impl FieldDependencies {
    /// Returns the paths on which a finding at `reported` depends.
    pub(crate) fn paths(self, reported: &FieldPath) -> Vec<FieldPath> {
        let section = enclosing_section(reported);
        let pool_fields = |fields: &[&str]| -> Vec<FieldPath> {
            if !is_in_pool(reported) {
                return Vec::new();
            }
            fields
                .iter()
                .map(|field| field.split('.').fold(section.clone(), FieldPath::field))
                .collect()
        };
        let (absolute, mut paths) = match self {
            Self::Section(spec) => {
                let in_bastion =
                    reported.after(["spec", "bastion"]).is_some_and(|below| !below.is_empty());
                let lookups = if in_bastion { BASTION_LOOKUPS } else { &[] };
                ([spec, lookups].concat(), vec![section])
            }
            Self::ShootSection(spec) => {
                // Whether a Shoot can switch profiles depends on all of its pools.
                let is_reference = ["cloudProfile", "cloudProfileName"]
                    .iter()
                    .any(|name| reported.after(["spec", name]).is_some());
                let pools: &[&str] = if is_reference { &["spec.provider"] } else { &[] };
                ([PROFILE_REFERENCE, spec, pools].concat(), vec![section])
            }
            Self::Pool(fields) => (Vec::new(), pool_fields(fields)),
            Self::Lookup { spec, pool } => ([PROFILE_REFERENCE, spec].concat(), pool_fields(pool)),
        };
        paths.extend(absolute.into_iter().map(FieldPath::from));
        paths
    }
}

fn is_in_pool(path: &FieldPath) -> bool {
    path.after(["spec", "provider", "workers"]).is_some()
}

/// The worker pool, field of `spec.provider` or field of `spec` that contains a path.
fn enclosing_section(path: &FieldPath) -> FieldPath {
    let depth = if is_in_pool(path) {
        4
    } else if path.after(["spec", "provider"]).is_some() {
        3
    } else {
        2
    };
    let steps = path.steps();
    FieldPath::of(&steps[..depth.min(steps.len())])
}
