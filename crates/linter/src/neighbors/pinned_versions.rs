//! The versions of an extension's components that a Shoot pins must be in its ExtensionProfile.

use std::collections::BTreeSet;

use cpcap_analysis::messages::{join_truncated, quoted, suggest_alternatives};
use cpcap_analysis::neighbors::Neighbors;
use cpcap_analysis::neighbors::object::{EXTENSION_PROFILE, InputObject, literal};
use cpcap_base::config::Operation;
use cpcap_base::finding::{ErrorType, Finding};
use cpcap_base::model::cloudprofile::ExpirableVersion;
use cpcap_base::model::constraint::Constraint;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::time::Time;
use cpcap_base::model::version::Version;
use cpcap_base::source::Span;

use super::{NeighborCheck, report_in};
use crate::rules::FindingBuilder;
use crate::rules::shoot::unavailable_component_version::RULE;

const MAX_SHOOTS: usize = 3;

/// An entry of `spec.extensions[].components` with a version, which may be a range.
struct Pin<'a> {
    extension: &'a str,
    component: &'a str,
    version: &'a str,
    path: FieldPath,
    span: Span,
}

impl Pin<'_> {
    fn has_component_of(&self, other: &Pin<'_>) -> bool {
        (self.extension, self.component) == (other.extension, other.component)
    }
}

/// The components of an ExtensionProfile, with their versions.
struct ComponentVersions<'a>(Vec<(&'a str, Vec<ExpirableVersion<'a>>)>);

impl<'a> ComponentVersions<'a> {
    /// Returns `None` if a placeholder or a syntax error hides a part.
    fn read(profile: InputObject<'a>) -> Option<Self> {
        let read_version = |entry: Cursor<'a>| {
            literal(entry.field("version")).map(|_| ExpirableVersion::read(entry))
        };
        let read_component = |component: Cursor<'a>| {
            Some((
                literal(component.field("name"))?,
                read_all(component.field("versions"), read_version)?,
            ))
        };
        read_all(profile.get("spec.components"), read_component)
            .filter(|_| profile.is_readable)
            .map(Self)
    }

    fn list_versions(&self, pin: &Pin<'_>) -> Option<&[ExpirableVersion<'a>]> {
        self.0.iter().find(|(name, _)| *name == pin.component).map(|(_, versions)| &versions[..])
    }

    fn find(&self, pin: &Pin<'_>) -> Option<&ExpirableVersion<'a>> {
        self.list_versions(pin)?.iter().find(|entry| *entry.version == pin.version)
    }
}

pub(super) fn check_pins(check: NeighborCheck<'_, '_>, out: &mut Vec<Finding>) {
    let neighbors = check.neighbors;
    if [&neighbors.manifests, &neighbors.stored]
        .iter()
        .all(|index| index.of_kind(EXTENSION_PROFILE).is_empty())
    {
        return;
    }
    for item in check.shoots {
        let shoot = InputObject::from(*item);
        let previous = neighbors.previous(shoot).map(list_pins);
        // A lone manifest may be that of a Shoot that has had its pins for a long time.
        let knows_history = previous.is_some()
            || neighbors.base.is_some()
            || check.settings.operation == Operation::Create;
        let previous = previous.unwrap_or_default();
        for pin in list_pins(shoot) {
            let is_new = !previous
                .iter()
                .any(|old| old.has_component_of(&pin) && old.version == pin.version);
            // The removal of a pinned version is rejected, and not the Shoot.
            let was_offered = |profile: InputObject<'_>| {
                let old = neighbors.previous(profile).and_then(ComponentVersions::read);
                !is_new
                    && check.is_editable(profile)
                    && old.is_some_and(|old| old.find(&pin).is_some())
            };
            if check.covers(is_new)
                && let Some(profile) = find_profile(neighbors, shoot, pin.extension)
                && !was_offered(profile)
                && let Some(components) = ComponentVersions::read(profile)
                && let Some(report) =
                    report_pin(&pin, &components, is_new && knows_history, check.settings.now)
            {
                RULE.object_reporter(item, out).report(report.value(pin.version));
            }
        }
    }
}

/// An ExtensionProfile cannot lose a version that a Shoot still pins.
pub(super) fn check_removed_versions(check: NeighborCheck<'_, '_>, out: &mut Vec<Finding>) {
    let neighbors = check.neighbors;
    for profile in neighbors.manifests.of_kind(EXTENSION_PROFILE).iter().copied() {
        let revisions = neighbors
            .previous(profile)
            .and_then(ComponentVersions::read)
            .zip(ComponentVersions::read(profile));
        let Some((old, new)) = revisions.filter(|_| check.is_editable(profile)) else { continue };
        let mut versions = BTreeSet::new();
        let mut users = BTreeSet::new();
        for shoot in neighbors.shoots() {
            for pin in list_resolved_pins(shoot, neighbors) {
                if pin.extension == profile.name
                    && old.find(&pin).is_some()
                    && new.find(&pin).is_none()
                {
                    versions.insert(format!("{} {}", pin.component, pin.version));
                    users.insert(shoot.qualified());
                }
            }
        }
        if !users.is_empty() {
            let message = format!(
                "{} cannot be removed while it is pinned by {}",
                join_truncated(&versions, MAX_SHOOTS, MAX_SHOOTS),
                join_truncated(&users, MAX_SHOOTS, MAX_SHOOTS)
            );
            let report = FindingBuilder::new(
                profile.get("spec.components").at(),
                "spec.components",
                message,
            )
            .help("move the Shoots to another version first");
            report_in(profile, &RULE, report, out);
        }
    }
}

fn report_pin(
    pin: &Pin<'_>,
    components: &ComponentVersions<'_>,
    is_new: bool,
    now: Time,
) -> Option<FindingBuilder> {
    let report = |message: String| FindingBuilder::new(pin.span, &pin.path, message);
    let profile = quoted(pin.extension);
    let component = quoted(pin.component);
    let Some(versions) = components.list_versions(pin) else {
        let known = components.0.iter().map(|(name, _)| *name).collect();
        let alternatives = suggest_alternatives(pin.component, "components", &known);
        let message =
            format!("the ExtensionProfile {profile} has no component {component}{alternatives}");
        return Some(report(message).error(ErrorType::Invalid));
    };
    if let Some(entry) = components.find(pin) {
        let state = entry.classification_at(now);
        let message = format!(
            "version {} of {component} is {}, and cannot be pinned",
            quoted(pin.version),
            state.as_str()
        );
        return (is_new && !state.is_active()).then(|| {
            report(message)
                .help(format!("pin a supported version from the ExtensionProfile {profile}"))
        });
    }
    let range = Constraint::parse(pin.version).ok();
    let supported =
        versions.iter().filter(|entry| entry.classification_at(now) == Classification::Supported);
    let supported: Vec<&str> = supported.map(|entry| *entry.version).collect();
    let mut parsed = supported.iter().filter_map(|version| Version::parse(version));
    if parsed.any(|version| range.as_ref().is_some_and(|range| range.check(&version))) {
        return None;
    }
    let message = format!(
        "the ExtensionProfile {profile} has no supported version of {component} that matches {}",
        quoted(pin.version)
    );
    let help = match supported[..] {
        [] => "pin a version that it lists, exactly as it is written there".to_owned(),
        _ => format!("supported versions: {}", supported.join(", ")),
    };
    Some(report(message).error(ErrorType::Invalid).help(help))
}

/// The ExtensionProfile of an extension has the name of its type.
fn find_profile<'a>(
    neighbors: &Neighbors<'a>,
    shoot: InputObject<'_>,
    name: &str,
) -> Option<InputObject<'a>> {
    let manifests = neighbors.manifests.find(EXTENSION_PROFILE, "", name).iter();
    let nearest = manifests.max_by_key(|profile| profile.source.nearness(shoot.source));
    nearest.or_else(|| neighbors.stored.find(EXTENSION_PROFILE, "", name).first()).copied()
}

/// The API server has replaced each range with a version, which only an export shows.
fn list_resolved_pins<'a>(shoot: InputObject<'a>, neighbors: &Neighbors<'a>) -> Vec<Pin<'a>> {
    let mut pins = list_pins(shoot);
    let before = neighbors.in_base(shoot).map(list_pins);
    for stored in neighbors.in_store(shoot).map(list_pins).unwrap_or_default() {
        let is_kept = |pin: &&mut Pin<'a>| {
            pin.has_component_of(&stored)
                && before
                    .iter()
                    .flatten()
                    .all(|old| !old.has_component_of(pin) || old.version == pin.version)
        };
        if let Some(pin) = pins.iter_mut().find(is_kept) {
            pin.version = stored.version;
        }
    }
    pins
}

fn list_pins(shoot: InputObject<'_>) -> Vec<Pin<'_>> {
    let mut pins = Vec::new();
    for (index, extension) in shoot.get("spec.extensions").list(|item| item).iter().enumerate() {
        for (position, component) in
            extension.field("components").list(|item| item).iter().enumerate()
        {
            let version = component.field("version");
            let names = [extension.field("type"), component.field("name"), version].map(literal);
            if let [Some(extension), Some(component), Some(text)] = names {
                let path = FieldPath::from("spec.extensions").index(index).field("components");
                let path = path.index(position).field("version");
                pins.push(Pin { extension, component, version: text, path, span: version.span() });
            }
        }
    }
    pins
}

/// Returns `None` if the list, or one of its items, is unknown.
fn read_all<'a, T>(list: Cursor<'a>, read: impl FnMut(Cursor<'a>) -> Option<T>) -> Option<Vec<T>> {
    list.optional_string().is_none().then(|| list.list(read).value.into_iter().collect())?
}
