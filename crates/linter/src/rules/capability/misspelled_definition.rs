use std::cell::OnceCell;
use std::collections::BTreeMap;

use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::spelling::near_miss;
use cpcap_edit::replace_name;
use cpcap_gardener::capability::{ARCHITECTURE, ARCHITECTURES};

use crate::rules::{FindingBuilder, ProfileView, Reporter, edit, messages};

rule! {
    name: "capability/misspelled-definition",
    summary: "`machineCapabilities` spells a name or value differently than every machine type and flavor.",
    since: "1.0.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongValue),
    check: CloudProfile(check),
}

/// With fewer uses, the definition is as likely to be right as they are.
const MIN_USES: usize = 3;

/// A name or value in `machineCapabilities` that nothing uses, although a similar one is in use.
pub(crate) struct Misspelling<'t> {
    /// The capability whose value is misspelled, or `None` for a misspelled name.
    capability: Option<&'t str>,
    defined: Spanned<&'t str>,
    path: FieldPath,
    used: &'t str,
    uses: usize,
    /// Whether the names are not similar, so that only the values show what is meant.
    pub is_renamed: bool,
}

/// The misspelled definitions of a profile, which are found on first use.
pub(crate) struct Misspellings<'a> {
    profile: &'a CloudProfile<'a>,
    found: OnceCell<Vec<Misspelling<'a>>>,
}

/// The number of uses of each capability name (under `None`), and of each capability's values.
type UseCounts<'t> = BTreeMap<Option<&'t str>, BTreeMap<&'t str, usize>>;

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    for misspelling in find_misspellings(view.profile) {
        let Misspelling { defined, path, used, uses, is_renamed, .. } = misspelling;
        let relation = if is_renamed { "another name for" } else { "a misspelling of" };
        let message = Message::new(format!(
            "{} is probably {relation} {}, which {uses} machine types and flavors use",
            messages::quoted(*defined),
            messages::quoted(used)
        ))
        .explain("The API server rejects each of them");
        let alternative = if used == ARCHITECTURE { "" } else { ", or rename it everywhere" };
        let report = FindingBuilder::new(defined.span, path, message)
            .value(*defined)
            .help(format!("write {} here{alternative}", messages::quoted(used)));
        // A new name may be intended, so undoing it is no fix.
        reporter.report(if is_renamed && used != ARCHITECTURE {
            report.repair(replace_name(view.item.text, defined.span, *defined, used))
        } else {
            edit::add_name_fix(report, view.item.text, defined, Some(used))
        });
    }
}

impl<'a> Misspellings<'a> {
    pub(crate) fn new(profile: &'a CloudProfile<'a>) -> Self {
        Self { profile, found: OnceCell::new() }
    }

    /// Finds the definition that was meant for an undefined value of `capability` or, without one,
    /// for an undefined capability name.
    pub(crate) fn find(&self, capability: Option<&str>, used: &str) -> Option<&Misspelling<'a>> {
        self.found
            .get_or_init(|| find_misspellings(self.profile))
            .iter()
            .find(|misspelling| misspelling.capability == capability && misspelling.used == used)
    }
}

impl Misspelling<'_> {
    /// Points an error about one of the uses to the definition.
    pub(crate) fn explain(&self, report: FindingBuilder) -> FindingBuilder {
        let mistake = if self.is_renamed { "renamed" } else { "misspelled" };
        report
            .also(self.defined.span, format!("the definition is probably {mistake}"))
            .help(self.advise())
    }

    pub(crate) fn advise(&self) -> String {
        format!(
            "change {} to {} in `spec.machineCapabilities`",
            messages::quoted(*self.defined),
            messages::quoted(self.used)
        )
    }
}

fn find_misspellings<'t>(profile: &CloudProfile<'t>) -> Vec<Misspelling<'t>> {
    let counts = count_uses(profile);
    let definitions = &profile.machine_capabilities;
    let mut misspellings = Vec::new();
    let names: Vec<_> = definitions.iter().map(|definition| definition.name).collect();
    let name_path = |index| definition_path(index).field("name");
    collect_misspellings(&counts, None, &names, &name_path, &mut misspellings);
    collect_renamed(&counts, profile, &mut misspellings);
    for (position, definition) in definitions.iter().enumerate() {
        let value_path = |index| definition_path(position).field("values").index(index);
        let capability = Some(*definition.name);
        collect_misspellings(
            &counts,
            capability,
            &definition.values,
            &value_path,
            &mut misspellings,
        );
    }
    misspellings
}

fn definition_path(index: usize) -> FieldPath {
    FieldPath::from("spec.machineCapabilities").index(index)
}

/// Adds the misspelled entries of `list`, which has the defined values of `capability` or, without
/// one, the defined capability names.
fn collect_misspellings<'t>(
    counts: &UseCounts<'t>,
    capability: Option<&'t str>,
    list: &[Spanned<&'t str>],
    entry_path: &dyn Fn(usize) -> FieldPath,
    misspellings: &mut Vec<Misspelling<'t>>,
) {
    let Some(counts) = counts.get(&capability) else {
        return;
    };
    let mut undefined = counts.clone();
    undefined.retain(|_, uses| *uses >= MIN_USES);
    for defined in list {
        undefined.remove(defined.value);
    }
    for (index, &defined) in list.iter().enumerate() {
        let is_correct = counts.contains_key(*defined)
            || *defined == ARCHITECTURE
            || ARCHITECTURES.contains(&*defined);
        if !is_correct && let Some(used) = near_miss(*defined, undefined.keys().copied()) {
            let path = entry_path(index);
            let uses = counts[used];
            misspellings.push(Misspelling {
                capability,
                defined,
                path,
                used,
                uses,
                is_renamed: false,
            });
        }
    }
}

/// Adds each unused definition that alone has all the values of an undefined capability.
fn collect_renamed<'t>(
    counts: &UseCounts<'t>,
    profile: &CloudProfile<'t>,
    misspellings: &mut Vec<Misspelling<'t>>,
) {
    let Some(names) = counts.get(&None) else {
        return;
    };
    let definitions = &profile.machine_capabilities;
    let mut unused = Vec::from_iter(definitions.iter().enumerate());
    unused.retain(|(_, definition)| {
        let name = *definition.name;
        !name.is_empty() && name != ARCHITECTURE && !names.contains_key(name)
    });
    for (&used, &uses) in names {
        let values = &counts[&Some(used)];
        let mut matching = unused.iter().filter(|(_, definition)| {
            values.keys().all(|used| definition.values.iter().any(|value| value.value == *used))
        });
        if uses >= MIN_USES
            && !values.is_empty()
            && let (Some((index, definition)), None) = (matching.next(), matching.next())
            && definitions.iter().all(|definition| *definition.name != used)
            && misspellings
                .iter()
                .all(|known| known.used != used && *known.defined != *definition.name)
        {
            let path = definition_path(*index).field("name");
            let defined = definition.name;
            misspellings.push(Misspelling {
                capability: None,
                defined,
                path,
                used,
                uses,
                is_renamed: true,
            });
        }
    }
}

fn count_uses<'t>(profile: &CloudProfile<'t>) -> UseCounts<'t> {
    let machine_types = profile.machine_types.iter().map(|machine| &machine.capabilities.value);
    let flavors = profile
        .machine_images
        .iter()
        .flat_map(|image| image.versions.iter())
        .flat_map(|version| version.capability_flavors.iter())
        .map(|flavor| &flavor.capabilities);
    let mut counts = UseCounts::new();
    for capability in machine_types.chain(flavors).flatten() {
        *counts.entry(None).or_default().entry(*capability.name).or_default() += 1;
        let values = counts.entry(Some(*capability.name)).or_default();
        for value in capability.values.iter() {
            *values.entry(value.value).or_default() += 1;
        }
    }
    counts
}
