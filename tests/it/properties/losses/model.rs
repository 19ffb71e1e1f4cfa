//! Decides which machine types an edit harms, with plain loops over every project, type, region and date.

use std::collections::BTreeSet;

pub const REGIONS: [&str; 3] = ["east", "north", "west"];
/// The tests run in this year, and versions expire on the first day of a year.
pub const NOW: u32 = 2026;
const LAST_YEAR: u32 = 2033;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Format {
    LegacyAws,
    /// Generation 2 is a variant version.
    LegacyAzure,
    MigratedAws,
}

#[derive(Clone, Debug)]
pub struct Machine {
    pub name: String,
    pub architecture: &'static str,
    /// The generations or boot modes that it supports: 1 is the older one, and 2 the newer one.
    pub modes: Vec<u8>,
    pub is_usable: bool,
}

#[derive(Clone, Debug)]
pub struct Build {
    pub architecture: &'static str,
    pub mode: u8,
    pub regions: Vec<&'static str>,
    /// Identifies its provider images.
    pub serial: u32,
}

#[derive(Clone, Debug)]
pub struct Version {
    pub release: u32,
    pub is_variant: bool,
    pub expires: Option<u32>,
    pub builds: Vec<Build>,
    pub constraint: Option<Constraint>,
}

/// Kubernetes 1.35 is always offered, and 1.36 never.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Constraint {
    Below135,
    From135,
    From136,
}

/// The entry for Kubernetes 1.34.
#[derive(Clone, Copy, Debug)]
pub struct OldKubernetes {
    pub expires: Option<u32>,
}

/// The entries of the parent, or those that a project adds.
#[derive(Clone, Debug, Default)]
pub struct Entries {
    pub machines: Vec<Machine>,
    /// A project's version without builds overrides the date of the parent's.
    pub versions: Vec<Version>,
    /// A project overrides the parent's date.
    pub old_kubernetes: Option<OldKubernetes>,
}

#[derive(Clone, Debug)]
pub struct Garden {
    pub format: Format,
    /// Whether a Shoot runs a second image, which boots on every amd64 type and is never edited.
    pub has_shoot: bool,
    /// The parent comes first.
    pub profiles: Vec<Entries>,
}

impl Version {
    pub fn is_same(&self, other: &Self) -> bool {
        self.release == other.release && self.is_variant == other.is_variant
    }

    fn is_offered(&self, year: u32) -> bool {
        self.expires.is_none_or(|expires| year < expires)
    }
}

impl Entries {
    fn has_kubelet(&self, version: &Version, year: u32) -> bool {
        match version.constraint {
            None | Some(Constraint::From135) => true,
            Some(Constraint::From136) => false,
            Some(Constraint::Below135) => self
                .old_kubernetes
                .is_some_and(|entry| entry.expires.is_none_or(|expires| year < expires)),
        }
    }

    /// In the year 0, nothing has expired and no constraint counts.
    fn is_usable(&self, version: &Version, year: u32) -> bool {
        year == 0 || version.is_offered(year) && self.has_kubelet(version, year)
    }
}

impl Garden {
    fn merge(&self, profile: usize) -> Entries {
        let mut merged = self.profiles[0].clone();
        if profile > 0 {
            if merged.old_kubernetes.is_some() {
                merged.old_kubernetes =
                    self.profiles[profile].old_kubernetes.or(merged.old_kubernetes);
            }
            merged.machines.extend(self.profiles[profile].machines.clone());
            for own in &self.profiles[profile].versions {
                match merged.versions.iter_mut().find(|version| version.is_same(own)) {
                    Some(inherited) => inherited.expires = own.expires,
                    None => merged.versions.push(own.clone()),
                }
            }
        }
        merged
    }

    fn admits(&self, machine: &Machine, build: &Build) -> bool {
        machine.architecture == build.architecture
            && (self.format != Format::MigratedAws || machine.modes.contains(&build.mode))
    }
}

/// One machine type in one region of one revision.
struct Cell<'c> {
    garden: &'c Garden,
    profile: &'c Entries,
    machine: &'c Machine,
    region: &'static str,
}

impl Cell<'_> {
    fn runs(&self, version: &Version) -> bool {
        version.builds.iter().any(|build| {
            build.architecture == self.machine.architecture
                && self.machine.modes.contains(&build.mode)
                && build.regions.contains(&self.region)
        })
    }

    fn list_releases(&self, year: u32) -> Vec<u32> {
        let versions = self.profile.versions.iter();
        versions
            .filter(|own| self.profile.is_usable(own, year) && self.runs(own))
            .map(|own| own.release)
            .collect()
    }

    fn has_second_image(&self) -> bool {
        self.garden.has_shoot && self.machine.architecture == "amd64"
    }

    /// Whether Gardener admits some image, whether or not it boots.
    fn is_admitted(&self, year: u32) -> bool {
        let active =
            self.profile.versions.iter().filter(|version| self.profile.is_usable(version, year));
        let mut builds = active.flat_map(|version| &version.builds);
        self.has_second_image() || builds.any(|build| self.garden.admits(self.machine, build))
    }

    /// Whether any usable machine type is admitted on `release` or a later one.
    fn is_continued(&self, release: u32, year: u32) -> bool {
        let versions = self.profile.versions.iter();
        let later =
            versions.filter(|own| own.release >= release && self.profile.is_usable(own, year));
        later.flat_map(|version| &version.builds).any(|build| {
            self.profile.machines.iter().any(|own| own.is_usable && self.garden.admits(own, build))
        })
    }
}

fn loses_pair(old: &Cell<'_>, new: &Cell<'_>) -> bool {
    old.profile.versions.iter().any(|before| {
        let after = new.profile.versions.iter().find(|after| after.is_same(before));
        old.profile.is_usable(before, NOW)
            && old.runs(before)
            && after.is_some_and(|after| new.profile.is_usable(after, NOW) && !new.runs(after))
    })
}

fn misses_new_release(old: &Cell<'_>, new: &Cell<'_>) -> bool {
    new.profile.versions.iter().filter(|added| added.is_offered(NOW)).any(|added| {
        let earlier = old.profile.versions.iter().filter(|own| own.is_offered(NOW));
        let previous = earlier.map(|own| own.release).filter(|own| *own < added.release).max();
        old.profile.versions.iter().all(|own| own.release != added.release)
            && previous.is_some_and(|previous| old.list_releases(NOW).contains(&previous))
            && !new.list_releases(NOW).contains(&added.release)
    })
}

fn loses_newest_version(old: &Cell<'_>, new: &Cell<'_>, year: u32) -> bool {
    let Some(before) = old.list_releases(year).into_iter().max() else {
        return false;
    };
    match new.list_releases(year).into_iter().max() {
        Some(after) => after < before && new.is_continued(before, year),
        None => {
            new.is_continued(0, year)
                || !new.has_second_image() && (year == NOW || new.garden.has_shoot)
        }
    }
}

/// Gardener still selects a version that no Kubernetes version can use, so that is never a withdrawal.
fn loses_kubelet(old: &Cell<'_>, new: &Cell<'_>, year: u32) -> bool {
    old.profile.versions.iter().any(|before| {
        let after = new.profile.versions.iter().find(|after| after.is_same(before));
        old.profile.is_usable(before, year)
            && old.runs(before)
            && after.is_some_and(|after| {
                after.is_offered(year) && !new.profile.has_kubelet(after, year)
            })
            && new.list_releases(year).iter().all(|release| *release < before.release)
    })
}

fn loses_every_image(old: &Cell<'_>, new: &Cell<'_>) -> bool {
    [NOW, 0].into_iter().any(|year| old.is_admitted(year) && !new.is_admitted(year))
}

pub fn list_harmed_types(old: &Garden, new: &Garden) -> BTreeSet<String> {
    let mut harmed = BTreeSet::new();
    for profile in 0..old.profiles.len() {
        let before = old.merge(profile);
        let after = new.merge(profile);
        for (was, is) in before.machines.iter().zip(&after.machines) {
            for region in REGIONS {
                let old = Cell { garden: old, profile: &before, machine: was, region };
                let new = Cell { garden: new, profile: &after, machine: is, region };
                let is_harmed = loses_pair(&old, &new)
                    || misses_new_release(&old, &new)
                    || loses_every_image(&old, &new)
                    || (NOW..=LAST_YEAR).any(|year| {
                        loses_newest_version(&old, &new, year) || loses_kubelet(&old, &new, year)
                    });
                if is_harmed && was.is_usable && is.is_usable {
                    harmed.insert(is.name.clone());
                }
            }
        }
    }
    harmed
}

/// Lists the rules for which `check` may fail a change that leads to this garden.
pub fn list_failing_rules(garden: &Garden) -> Vec<&'static str> {
    let mut rules = Vec::new();
    if garden.profiles[0].versions.iter().all(|version| !version.is_offered(NOW)) {
        rules.push("lifecycle/dropped-on-create");
    }
    // The AWS extension requires a project's builds of one version to cover the same regions.
    let mut project_versions = garden.profiles[1..].iter().flat_map(|project| &project.versions);
    if project_versions
        .any(|version| version.builds.windows(2).any(|pair| pair[0].regions != pair[1].regions))
    {
        rules.push("provider/missing-region");
    }
    rules
}

/// Whether Gardener admits a machine type on a build that it cannot boot.
pub fn has_unbootable_pair(garden: &Garden) -> bool {
    (0..garden.profiles.len()).map(|profile| garden.merge(profile)).any(|merged| {
        let mut builds = merged.versions.iter().flat_map(|version| &version.builds);
        builds.any(|build| {
            let mut admitted = merged.machines.iter().filter(|own| garden.admits(own, build));
            admitted.any(|machine| !machine.modes.contains(&build.mode))
        })
    })
}
