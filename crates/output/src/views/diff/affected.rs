//! Lists the Shoots that an entry affects.

use cpcap_analysis::messages::{join_truncated, join_with_and, pluralize};
use cpcap_base::grouping::group_by_key;
use cpcap_base::source::Sources;
use cpcap_compare::impact::AffectedPool;

use super::messages::{MAX_NAMES, list_shoots};

/// The number of Shoots that are named as examples of a long list.
const EXAMPLES: usize = 2;

#[derive(Clone, Debug)]
pub struct AffectedShoot {
    /// Set only in an entry that spans several landscapes.
    pub landscape: Option<String>,
    pub name: String,
    /// Empty if the whole Shoot is affected.
    pub pools: Vec<String>,
}

impl AffectedShoot {
    pub(super) fn list(pools: &[AffectedPool<'_>], sources: &Sources) -> Vec<Self> {
        list_shoots(pools, sources)
            .into_iter()
            .map(|(name, pools)| Self {
                landscape: None,
                name,
                pools: pools.into_iter().map(str::to_owned).collect(),
            })
            .collect()
    }

    /// Returns `garden-shop/web (pools a, b) in live`.
    pub(crate) fn describe(&self, expand: bool) -> String {
        let shown = if expand { self.pools.len() } else { MAX_NAMES - 1 };
        let name = &self.name;
        let text = match self.pools.as_slice() {
            [] => name.clone(),
            [pool] => format!("{name} (pool {pool})"),
            pools => format!("{name} (pools {})", join_truncated(pools, shown, shown + 1)),
        };
        match &self.landscape {
            Some(landscape) => format!("{text} in {landscape}"),
            None => text,
        }
    }
}

/// Names few Shoots. Many are counted by landscape.
pub(super) fn describe_shoots(
    shoots: &[AffectedShoot],
    has_examples: bool,
    expand: bool,
) -> Option<String> {
    if expand || shoots.len() <= MAX_NAMES {
        let names: Vec<_> = shoots.iter().map(|shoot| shoot.describe(expand)).collect();
        return (!names.is_empty()).then(|| names.join(", "));
    }
    let landscapes = group_by_key(shoots.iter().map(|shoot| (&shoot.landscape, ())));
    let counts = landscapes.iter().enumerate().map(|(index, (name, shoots))| {
        let count = match index {
            0 => pluralize(shoots.len(), "Shoot"),
            _ => shoots.len().to_string(),
        };
        match name {
            Some(name) => format!("{count} in {name}"),
            None => count,
        }
    });
    let mut text = join_with_and(&counts.collect::<Vec<_>>());
    let pools: usize = shoots.iter().map(|shoot| shoot.pools.len()).sum();
    if landscapes.len() == 1
        && pools > shoots.len()
        && shoots.iter().all(|shoot| !shoot.pools.is_empty())
    {
        text = format!("{} in {text}", pluralize(pools, "worker pool"));
    }
    if has_examples {
        let examples = shoots.iter().take(EXAMPLES).map(|shoot| shoot.name.as_str());
        text += &format!(" ({}, …)", examples.collect::<Vec<_>>().join(", "));
    }
    Some(text)
}
