//! Describes a NamespacedCloudProfile by how its answers differ from its parent's. Only the rows and
//! columns of the flavor map that it adds or overrides are computed.

use std::collections::HashMap;

use cpcap_analysis::Snapshot;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::answers::describe_answer;
use cpcap_analysis::messages::image_version;
use cpcap_analysis::messages::kubelets::{describe_restriction, name_restricted_versions};
use cpcap_analysis::messages::losses::describe_regions;
use cpcap_analysis::resolution::effective_profile::{EffectiveProfile, ProfileObjects};
use cpcap_analysis::resolution::indexed_profile::IndexedProfile;
use cpcap_base::grouping::group_by_key;
use cpcap_base::memo::Memo;
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::time::Time;
use cpcap_gardener::flavor_map::comparison::MappedPair;
use cpcap_gardener::flavor_map::kubelets::list_kubelet_restrictions;
use cpcap_gardener::flavor_map::{Answer, FlavorMap};
use cpcap_gardener::matching::{IndexedImageVersion, Matcher, select_bastion};

/// The parents whose own answer is shown, and that have children among the selected profiles.
pub struct ShownParents<'a>(Vec<ShownParent<'a>>);

pub struct ShownParent<'a> {
    pub indexed: IndexedProfile<'a>,
    /// Whether each of its pairs runs in the requested regions. Children reuse these answers for
    /// their equivalent machine types.
    runs: Memo<MappedPair, bool>,
}

/// The requested entries of a child. Indices refer to its matcher.
pub struct RequestedEntries<'r> {
    pub machines: &'r [usize],
    pub versions: &'r [usize],
    pub includes_kubernetes: bool,
    pub now: Time,
}

pub struct ProjectSummary {
    pub name: String,
    pub parent: String,
    /// Problems come first.
    pub differences: Vec<Difference>,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Difference {
    /// A machine type of the project runs none of the requested versions, or only expired ones.
    UnservedType(String),
    /// A version of the project does not run, or an inherited one that runs in the parent.
    Failure {
        version: String,
        reason: String,
        machine_types: MachineTypes,
    },
    /// Versions of the project exclude an offered Kubernetes version.
    Restricted {
        versions: String,
        reason: String,
    },
    /// An inherited version has other provider images than in the parent.
    OtherImage {
        version: String,
        machine_types: MachineTypes,
    },
    /// `None` if the image has no default version in the project.
    Default {
        image: String,
        version: Option<String>,
        machine_types: MachineTypes,
    },
    Bastion {
        version: String,
        machine_type: String,
    },
    AddedType {
        name: String,
        running: usize,
        versions: usize,
    },
    AddedVersion(String, Schedule),
    Rescheduled(String, Schedule),
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum MachineTypes {
    /// All that are requested.
    All,
    One(String),
    Several(usize),
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Schedule {
    pub classification: String,
    pub expires: Option<Time>,
}

/// Worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProjectStatus {
    Fails,
    PartlyFails,
    Runs,
}

impl ProjectStatus {
    pub fn new(differences: &[Difference]) -> Self {
        let statuses = differences.iter().map(|difference| match difference {
            Difference::UnservedType(_) | Difference::Default { version: None, .. } => Self::Fails,
            Difference::Failure { .. } | Difference::Restricted { .. } => Self::PartlyFails,
            _ => Self::Runs,
        });
        statuses.min().unwrap_or(Self::Runs)
    }
}

impl ProjectSummary {
    pub(crate) fn new(
        parent: &IndexedProfile<'_>,
        child: &EffectiveProfile<'_>,
        differences: Vec<Difference>,
    ) -> Self {
        Self {
            name: child.item.object.qualified(),
            parent: parent.profile.item.object.qualified(),
            differences,
        }
    }
}

impl Schedule {
    fn new(version: &ExpirableVersion<'_>, now: Time) -> Self {
        Self {
            classification: version.classification_at(now).as_str().to_owned(),
            expires: version.expiration(),
        }
    }
}

impl<'a> ShownParents<'a> {
    /// `has_answer` says whether the request matches any entries of a parent.
    pub fn new<'t: 'a>(
        selected: &[ProfileObjects<'t>],
        snapshot: &'a Snapshot<'t>,
        has_answer: &dyn Fn(&Matcher<'_, '_>) -> bool,
    ) -> Self {
        let has_child = |item: &DecodedObject<'_>| {
            selected
                .iter()
                .filter_map(|profile| profile.parent)
                .any(|parent| parent.is_same_object(item))
        };
        let parents =
            selected.iter().filter(|profile| profile.parent.is_none() && has_child(profile.item));
        let parents = parents.filter_map(|profile| {
            Some(IndexedProfile::new(snapshot.profile_for(profile.item).ok()?))
        });
        let shown = parents.filter(|parent| has_answer(&parent.matcher));
        Self(shown.map(|indexed| ShownParent { indexed, runs: Memo::unbounded() }).collect())
    }

    /// Returns `None` for a child that redefines a machine type of its parent, and so needs a full answer.
    pub fn find(&self, child: &EffectiveProfile<'_>) -> Option<&ShownParent<'a>> {
        let item = child.parent?;
        let parent =
            self.0.iter().find(|parent| parent.indexed.profile.item.is_same_object(item))?;
        let inherited = &parent.indexed.profile.profile.machine_types;
        let mut own = child.item.body.profile()?.machine_types.iter();
        own.all(|machine_type| inherited.position(*machine_type.name).is_none()).then_some(parent)
    }
}

/// `map` belongs to `child`, and has the requested regions.
pub fn summarize_project(
    shown: &ShownParent<'_>,
    child: &EffectiveProfile<'_>,
    map: &FlavorMap<'_, '_>,
    requested: &RequestedEntries<'_>,
) -> ProjectSummary {
    let parent = &shown.indexed;
    let mut differences = Vec::new();
    if !child.inherits_all_pairs() {
        let mut regions = parent.profile.regions();
        regions.retain(|region| map.regions().iter().any(|requested| requested == region));
        differences = compare_pairs(shown, &parent.build_map(regions), child, map, requested);
    }
    if requested.includes_kubernetes {
        let inherited = &parent.profile.profile.kubernetes_versions;
        for entry in child.profile.kubernetes_versions.iter() {
            let same = inherited.iter().find(|version| *version.version == *entry.version);
            differences.extend(compare_schedules(same, entry, "Kubernetes", requested.now));
        }
    }
    differences.sort_unstable();
    ProjectSummary::new(parent, child, differences)
}

/// Returns `None` if the project has a bastion of its own that does not run everywhere, which needs a full answer.
pub fn summarize_bastion(
    parent: &IndexedProfile<'_>,
    child: &EffectiveProfile<'_>,
    map: &FlavorMap<'_, '_>,
    now: Time,
) -> Option<ProjectSummary> {
    let mut differences = Vec::new();
    if !child.inherits_all_pairs() {
        let select = |matcher: &Matcher<'_, '_>| {
            let bastion = select_bastion(matcher, now);
            let pair =
                MappedPair { machine: bastion.machine?.index, version: bastion.version?.index };
            let (image, version) = name_version(&matcher.versions()[pair.version]);
            let machine_type = (*matcher.machines()[pair.machine].machine_type.name).to_owned();
            Some((
                pair,
                Difference::Bastion { version: image_version(image, version), machine_type },
            ))
        };
        let (pair, own) = select(map.matcher)?;
        let version = name_version(&map.matcher.versions()[pair.version]);
        if child.list_own_versions()?.contains(&version)
            || select(&parent.matcher).is_none_or(|(_, inherited)| inherited != own)
        {
            differences.push(explain_failure(map, pair).is_none().then_some(own)?);
        }
    }
    Some(ProjectSummary::new(parent, child, differences))
}

fn compare_schedules(
    parent: Option<&ExpirableVersion<'_>>,
    child: &ExpirableVersion<'_>,
    component: &str,
    now: Time,
) -> Option<Difference> {
    let schedule = Schedule::new(child, now);
    let name = || image_version(component, *child.version);
    match parent {
        None => Some(Difference::AddedVersion(name(), schedule)),
        Some(parent) => (Schedule::new(parent, now) != schedule)
            .then(|| Difference::Rescheduled(name(), schedule)),
    }
}

fn name_version<'t>(entry: &IndexedImageVersion<'_, 't>) -> (&'t str, &'t str) {
    (*entry.image.name, *entry.version.version())
}

fn compare_pairs(
    shown: &ShownParent<'_>,
    parent: &FlavorMap<'_, '_>,
    child: &EffectiveProfile<'_>,
    map: &FlavorMap<'_, '_>,
    requested: &RequestedEntries<'_>,
) -> Vec<Difference> {
    let now = requested.now;
    let machines = map.matcher.machines();
    let versions = map.matcher.versions();
    let (inherited, own): (Vec<usize>, Vec<usize>) =
        requested.machines.iter().partition(|index| machines[**index].is_inherited());
    let parent_versions: HashMap<_, usize> =
        parent.matcher.versions().iter().map(name_version).zip(0..).collect();
    let find_in_parent =
        |index: usize| parent_versions.get(&name_version(&versions[index])).copied();
    let own_versions = child.list_own_versions();
    let is_edited = |index: &usize| {
        own_versions.as_ref().is_none_or(|names| names.contains(&name_version(&versions[*index])))
    };
    let mut differences = Vec::new();
    for machine in own {
        let equivalent =
            find_inherited_equivalent(map, machine).filter(|_| child.has_decoded_artifacts());
        let runs = |version: usize| {
            let ask =
                || map.answer_if_compatible(&machines[machine], version) == Some(Answer::Runs);
            match equivalent.zip(find_in_parent(version)) {
                Some((machine, inherited)) if !is_edited(&version) => {
                    shown.runs.get_or_compute(MappedPair { machine, version: inherited }, ask)
                }
                _ => ask(),
            }
        };
        differences.push(examine_own_type(map, machine, requested, runs));
    }
    let mut edited = requested.versions.to_vec();
    edited.retain(is_edited);
    if edited.is_empty() {
        return differences;
    }
    for &index in &edited {
        let same = find_in_parent(index)
            .map(|position| &parent.matcher.versions()[position].version.expirable);
        differences.extend(compare_schedules(
            same,
            &versions[index].version.expirable,
            *versions[index].image.name,
            now,
        ));
    }
    let mut images: Vec<&str> = edited.iter().map(|index| *versions[*index].image.name).collect();
    images.dedup();
    edited.retain(|index| map.matcher.current(*index, now).is_active());
    // The parent's answer has the constraints of the versions that are active there.
    let only_in_project = edited.iter().copied().filter(|index| {
        find_in_parent(*index).is_none_or(|same| !parent.matcher.current(same, now).is_active())
    });
    for restriction in list_kubelet_restrictions(map.matcher, only_in_project, now) {
        differences.push(Difference::Restricted {
            versions: name_restricted_versions(&restriction, false),
            reason: describe_restriction(&restriction, false),
        });
    }
    let classes = map.matcher.classify_machine_types(inherited.iter().copied(), |index| {
        map.hardware_group(&machines[index])
    });
    let mut by_class = Vec::new();
    for class in &classes {
        let Some(in_parent) = parent.matcher.find_machine(*class.first.machine_type.name) else {
            continue;
        };
        for &version in &edited {
            let before =
                find_in_parent(version).map(|version| MappedPair { machine: in_parent, version });
            let found = compare_pair(
                parent,
                before,
                map,
                MappedPair { machine: class.indices[0], version },
            );
            by_class.extend(found.map(|difference| (difference, class)));
        }
        for image in &images {
            let version = name_default(map, class.indices[0], image, now);
            if version != name_default(parent, in_parent, image, now) {
                let difference = Difference::Default {
                    image: (*image).to_owned(),
                    version,
                    machine_types: MachineTypes::All,
                };
                by_class.push((difference, class));
            }
        }
    }
    for (mut difference, classes) in group_by_key(by_class) {
        if let Difference::Failure { machine_types, .. }
        | Difference::OtherImage { machine_types, .. }
        | Difference::Default { machine_types, .. } = &mut difference
        {
            *machine_types = match classes.iter().map(|class| class.indices.len()).sum() {
                count if count == requested.machines.len() => MachineTypes::All,
                1 => MachineTypes::One((*classes[0].first.machine_type.name).to_owned()),
                count => MachineTypes::Several(count),
            };
        }
        differences.push(difference);
    }
    differences
}

fn name_default(map: &FlavorMap<'_, '_>, machine: usize, image: &str, now: Time) -> Option<String> {
    let index = map.find_default(&map.matcher.machines()[machine], image, now)?;
    let name = *map.matcher.versions()[index].version.version();
    map.matcher.current(index, now).is_active().then(|| name.to_owned())
}

/// Returns an inherited machine type that has the answers of `machine` in every child of the parent.
fn find_inherited_equivalent(map: &FlavorMap<'_, '_>, machine: usize) -> Option<usize> {
    let machines = map.matcher.machines();
    let entry = &machines[machine];
    // Otherwise the answers depend on the regions in which this child offers the class.
    if !map.regions().iter().all(|region| map.is_offered(entry.class, region)) {
        return None;
    }
    machines.iter().position(|other| {
        other.class == entry.class
            && other.is_inherited()
            && map.hardware_group(other) == map.hardware_group(entry)
    })
}

fn examine_own_type(
    map: &FlavorMap<'_, '_>,
    machine: usize,
    requested: &RequestedEntries<'_>,
    runs: impl Fn(usize) -> bool,
) -> Difference {
    let entry = &map.matcher.machines()[machine];
    let name = (*entry.machine_type.name).to_owned();
    let is_active = |version: &usize| map.matcher.current(*version, requested.now).is_active();
    let mut running = requested.versions.to_vec();
    running.retain(|version| runs(*version));
    let has_only_expired =
        !running.iter().any(is_active) && requested.versions.iter().any(is_active);
    if running.is_empty() || has_only_expired {
        return Difference::UnservedType(name);
    }
    Difference::AddedType { name, running: running.len(), versions: requested.versions.len() }
}

/// `inherited` is the same pair in the parent, if it has the version.
fn compare_pair(
    parent: &FlavorMap<'_, '_>,
    inherited: Option<MappedPair>,
    map: &FlavorMap<'_, '_>,
    pair: MappedPair,
) -> Option<Difference> {
    let (image, version) = name_version(&map.matcher.versions()[pair.version]);
    let machine_types = MachineTypes::All;
    if inherited
        .is_some_and(|inherited| list_references(parent, inherited) == list_references(map, pair))
    {
        return None;
    }
    let version = image_version(image, version);
    match explain_failure(map, pair) {
        Some(reason) => Some(Difference::Failure { version, reason, machine_types }),
        None => inherited.map(|_| Difference::OtherImage { version, machine_types }),
    }
}

/// Returns the names of the provider image in each region, or `None` for an incompatible pair.
fn list_references<'t>(map: &FlavorMap<'_, 't>, pair: MappedPair) -> Option<Vec<Vec<&'t str>>> {
    map.is_admitted(&map.matcher.machines()[pair.machine], pair.version).then(|| {
        let images = map.list_node_images(pair).into_iter();
        images
            .map(|image| {
                image
                    .iter()
                    .flat_map(|found| found.artifact.names())
                    .map(|(_, name)| name)
                    .collect()
            })
            .collect()
    })
}

/// Returns why a pair does not run in every region that offers the machine type.
fn explain_failure(map: &FlavorMap<'_, '_>, pair: MappedPair) -> Option<String> {
    let machine = &map.matcher.machines()[pair.machine];
    let answer = map.answer(machine, pair.version);
    if answer != Answer::Runs {
        return Some(describe_answer(&answer));
    }
    let missing = map.list_regions_without_image(machine, pair.version)?.into_iter();
    let missing: Vec<_> =
        missing.filter(|region| map.is_offered(machine.class, region)).map(str::to_owned).collect();
    (!missing.is_empty()).then(|| format!("no provider image{}", describe_regions(&missing)))
}
