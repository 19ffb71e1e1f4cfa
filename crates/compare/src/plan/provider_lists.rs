//! Decides what the edits to the lists in a profile's `providerConfig` do to its Shoots.
//!
//! An added or removed entry is routine, unless a Shoot loses it or gets other settings through it.
//! An added entry also has to be valid. Any other edit to such a list stays unanalyzed.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::landscape::fleet::{describe_partial_fleet, has_whole_fleet};
use cpcap_base::config::risk::RiskKind;
use cpcap_base::finding::Finding;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::revisions::Revisions;
use cpcap_base::source::{GapEffect, Place};
use cpcap_gardener::apply::field_at;
use cpcap_gardener::provider::added_entries::is_harmless_addition;
use cpcap_gardener::provider::setting_lists::{
    EntryRole, SettingList, SettingQuery, list_settings, to_json,
};
use serde_json::Value;

use crate::impact::{ImpactEntry, ImpactEntryKind, ShootRisk, UnseenHarm};
use crate::plan::gaps::unseen_shoots::{list_users, report_partial_fleet};
use crate::plan::pairs::objects::ComparedRevisions;
use crate::plan::results::diagnostics::Diagnostic;
use crate::plan::{ChangeState, ChangedObject, FieldEdit, Harm, NeighborHazard, read_purpose};

const PROVIDER_CONFIG: &str = "spec.providerConfig";
const CONSTRAINTS: &str = "spec.providerConfig.constraints";

/// How far the edits to a list go.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Extent {
    Nothing,
    Additions,
    Removals,
    /// An entry that stays has other values, or an added one is not known to be harmless.
    Values,
}

/// One list in the two revisions of a profile.
struct EditedList<'a> {
    list: &'static SettingList,
    configs: Revisions<Cursor<'a>>,
    has_capabilities: bool,
}

/// What the edits to a list do to one Shoot.
struct ShootEffect {
    lost: Vec<EntryRole>,
    changes_settings: bool,
}

/// Moves the edits that it understands out of the unanalyzed ones, and returns the entries that
/// Shoots lose. Adds a note for each removal whose users are not known.
pub(crate) fn examine_provider_lists<'a>(
    objects: &mut [ChangedObject<'a>],
    revisions: &ComparedRevisions<'a>,
    rejections: &[Finding],
    notes: &mut Vec<Diagnostic>,
) -> Vec<NeighborHazard> {
    let at_risk = list_shoots_at_risk(objects);
    let rejected: HashSet<_> =
        rejections.iter().map(cpcap_base::finding::Finding::subject_id).collect();
    let mut hazards = Vec::new();
    for object in objects {
        let lists = find_edited_lists(object);
        if lists.is_empty() {
            continue;
        }
        let users: Vec<_> = list_users(object.item, revisions).collect();
        let known_hazards = hazards.len();
        let mut removes_entries = false;
        for (list, extent) in lists {
            let place = list.locate(object).unwrap_or(object.item.name_at());
            let mut is_understood = extent != Extent::Values;
            for shoot in &users {
                let effect = list.compare_for(shoot);
                is_understood &= !effect.changes_settings;
                // A risk or an error says more about such a Shoot.
                if !at_risk.contains(&shoot.name_at()) && !rejected.contains(&shoot.subject_id()) {
                    hazards.extend(
                        effect.lost.into_iter().map(|role| build_hazard(shoot, role, place)),
                    );
                }
            }
            if users.is_empty() {
                object.risks.extend(list.list_removal_risks(object));
            }
            if is_understood {
                let is_listed =
                    |edit: &mut FieldEdit| !edit.is_unknown_field && list.contains(edit);
                object.other_edits.extend(object.unanalyzed.extract_if(.., is_listed));
                removes_entries |= extent == Extent::Removals;
            }
        }
        if removes_entries && !knows_users(object.item, &users, revisions) {
            let message = "Shoots that are not in the input may need an entry that the change \
                           removes from `providerConfig`";
            let help = "to see which Shoots, use `--stored FILE` or `--live`";
            notes.push(report_partial_fleet(object.item, message.to_owned(), help));
        } else if hazards.len() == known_hazards {
            // In JSON, a section with a hazard or a gap stays in `notJudged`.
            let sections: HashSet<_> = object.unanalyzed.iter().map(|edit| &edit.section).collect();
            object.not_judged.retain(|section| sections.contains(section));
        }
    }
    hazards
}

/// The Shoots that the provider's webhook or the API server no longer accepts.
fn list_shoots_at_risk(objects: &[ChangedObject<'_>]) -> HashSet<Place> {
    let risks = objects.iter().flat_map(|object| &object.risks);
    risks
        .filter(|risk| matches!(risk.kind, RiskKind::Unavailable | RiskKind::UpdatesBlocked))
        .flat_map(|risk| risk.pools.iter().map(|pool| pool.at))
        .collect()
}

fn find_edited_lists<'a>(object: &ChangedObject<'a>) -> Vec<(EditedList<'a>, Extent)> {
    if object.state != ChangeState::Changed {
        return Vec::new();
    }
    let Some(old) = object.previous else {
        return Vec::new();
    };
    let read = object.with_profiles(|profiles| {
        let profiles = profiles.transpose()?;
        let providers = profiles.map(|profile| {
            let artifacts = profile.artifacts.as_ref()?;
            if !profile.has_readable_provider_config() {
                return None;
            }
            Some(artifacts.provider.name)
        });
        if providers.is_changed() {
            return None;
        }
        let provider = providers.new?;
        Some((provider, !profiles.new.profile.machine_capabilities.is_empty()))
    });
    let Some((provider, has_capabilities)) = read else {
        return Vec::new();
    };
    let configs =
        Revisions::new(old, object.item).map(|item| field_at(item.cursor(), PROVIDER_CONFIG));
    list_settings(provider)
        .map(|list| EditedList { list, configs, has_capabilities })
        .map(|list| {
            let extent = list.measure();
            (list, extent)
        })
        .filter(|(_, extent)| *extent != Extent::Nothing)
        .collect()
}

/// Whether `users` can stand for all Shoots of a profile.
fn knows_users<'a>(
    profile: &'a DecodedObject<'a>,
    users: &[&DecodedObject<'a>],
    revisions: &ComparedRevisions<'a>,
) -> bool {
    let sources = revisions.sources;
    let is_read = has_whole_fleet(sources)
        || !users.is_empty()
            && describe_partial_fleet(profile, sources).is_none()
            && sources.gaps.iter().all(|gap| gap.effect == GapEffect::Note);
    is_read && revisions.snapshots.new.orphaned_shoots(profile).is_empty()
}

fn build_hazard(shoot: &DecodedObject<'_>, role: EntryRole, place: Place) -> NeighborHazard {
    NeighborHazard {
        harm: Harm::EntryLost(role),
        place,
        shoot: shoot.subject().clone(),
        shoot_place: shoot.name_at(),
        purpose: read_purpose(shoot).to_owned(),
    }
}

impl EditedList<'_> {
    fn contains(&self, edit: &FieldEdit) -> bool {
        let below = edit.path.below(PROVIDER_CONFIG);
        below.is_some_and(|below| self.list.paths.iter().any(|path| below.is_within(path)))
    }

    /// Returns a risk for each removed value that Shoots choose from.
    fn list_removal_risks<'r>(&self, object: &ChangedObject<'_>) -> Vec<ShootRisk<'r>> {
        let edits = object.unanalyzed.iter().filter(|edit| self.contains(edit));
        let risks = edits.filter(|edit| edit.values.new.is_none()).filter_map(|edit| {
            let path = edit.path.below(CONSTRAINTS)?;
            let name = edit.values.old.as_ref()?["name"].as_str()?.to_owned();
            let list = *path.list_fields().last()?;
            let entry = ImpactEntry::new(ImpactEntryKind::Setting, format!("{list}/{name}"));
            let effect = format!("{name} is removed from `{list}`");
            let risk =
                ShootRisk::for_entry(RiskKind::Unavailable, UnseenHarm::Possible, entry, effect);
            Some(ShootRisk { place: Some(edit.place), ..risk })
        });
        risks.collect()
    }

    /// The place of the first removal, or else of any edit.
    fn locate(&self, object: &ChangedObject<'_>) -> Option<Place> {
        let edits = object.unanalyzed.iter().chain(&object.other_edits);
        let edit =
            edits.filter(|edit| self.contains(edit)).min_by_key(|edit| edit.values.new.is_some());
        edit.map(|edit| edit.place)
    }

    fn measure(&self) -> Extent {
        let extents = self.list.paths.iter().map(|path| {
            let values = self.configs.map(|config| to_json(field_at(config, path)));
            let name = path.rsplit('.').next().unwrap_or(path);
            self.measure_field(name, values.as_ref())
        });
        extents.max().unwrap_or(Extent::Nothing)
    }

    fn measure_field(&self, name: &str, values: Revisions<&Value>) -> Extent {
        if !values.is_changed() {
            return Extent::Nothing;
        }
        let collection = self.list.collections.iter().find(|(field, _)| *field == name);
        let Some((_, keys)) = collection else {
            return self.measure_entry(values);
        };
        let Some(Revisions { old, new }) =
            values.map(|value| index_entries(value, keys)).transpose()
        else {
            return Extent::Values;
        };
        let mut added = new.iter().filter(|(key, _)| !old.contains_key(*key));
        if added.any(|(_, entry)| !is_harmless_addition(name, entry)) {
            return Extent::Values;
        }
        let extents = old.iter().map(|(key, entry)| match new.get(key) {
            Some(other) => self.measure_entry(Revisions::new(*entry, *other)),
            None => Extent::Removals,
        });
        extents.fold(Extent::Additions, Extent::max)
    }

    fn measure_entry(&self, entries: Revisions<&Value>) -> Extent {
        match (entries.old, entries.new) {
            _ if !entries.is_changed() => Extent::Nothing,
            (Value::Object(old), Value::Object(new)) => {
                let names: BTreeSet<_> = old.keys().chain(new.keys()).collect();
                let extents = names
                    .into_iter()
                    .map(|name| self.measure_field(name, entries.map(|entry| &entry[name])));
                extents.max().unwrap_or(Extent::Nothing)
            }
            _ => Extent::Values,
        }
    }

    fn compare_for(&self, shoot: &DecodedObject<'_>) -> ShootEffect {
        let spec = shoot.cursor().field("spec");
        // The provider does nothing for a Shoot without workers.
        let has_workers = !field_at(spec, "provider.workers").list(|_| ()).is_empty();
        let Revisions { old, new } = self.configs.map(|config| {
            let query = SettingQuery { config, spec, has_capabilities: self.has_capabilities };
            let used = if has_workers { (self.list.find_used)(query) } else { Vec::new() };
            used.into_iter().map(|entry| (entry.role.clone(), entry)).collect::<BTreeMap<_, _>>()
        });
        let changes_settings = new.iter().any(|(role, entry)| {
            old.get(role).map_or(entry.is_optional, |previous| previous.settings != entry.settings)
        });
        let lost = old.into_keys().filter(|role| !new.contains_key(role)).collect();
        ShootEffect { lost, changes_settings }
    }
}

/// Returns the entries of a collection by their keys, unless two have the same.
fn index_entries<'v>(collection: &'v Value, keys: &[&str]) -> Option<BTreeMap<String, &'v Value>> {
    let identify = |item: &Value| {
        if keys.is_empty() {
            item.to_string()
        } else {
            Value::from_iter(keys.iter().map(|key| item[key].clone())).to_string()
        }
    };
    let entries: Vec<_> = match collection {
        Value::Null => Vec::new(),
        Value::Array(items) => items.iter().map(|item| (identify(item), item)).collect(),
        Value::Object(map) => map.iter().map(|(name, entry)| (name.clone(), entry)).collect(),
        scalar => vec![(String::new(), scalar)],
    };
    let count = entries.len();
    Some(BTreeMap::from_iter(entries)).filter(|entries| entries.len() == count)
}
