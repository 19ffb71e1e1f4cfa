//! Shows how a NamespacedCloudProfile differs from its parent, for `cpcap render`.

use cpcap_analysis::messages::{self, pluralize};
use cpcap_analysis::resolution::rendered::{ProviderConfigMerge, RenderedProfile};
use cpcap_base::source::Sources;
use cpcap_gardener::merge::{EntryOverride, FieldChange, OverrideKind, ProfileOverrides};
use serde_json::Value as Json;

use crate::findings::rendered::name;
use crate::{Color, Document, StyledText, TextStyle};

/// Renders the differences as a tree.
pub fn render_overrides(rendered: &RenderedProfile<'_, '_>, sources: &Sources) -> Document {
    let mut writer = OverrideWriter::default();
    let changes = rendered.changes();
    writer.out.line([name(rendered.item, sources)]);
    writer.out.line([format!("compared with {}", name(rendered.parent.item, sources))]);
    writer.changes(&changes);
    match &rendered.provider_part {
        ProviderConfigMerge::Unknown => writer.line(
            1,
            OverrideMarker::Same,
            "providerConfig: not compared; the provider extension merges it",
        ),
        ProviderConfigMerge::Merged { versions } if !versions.is_empty() => {
            writer.out.line(["  providerConfig.machineImages"]);
            for (image, version, replaces) in versions {
                let (marker, text) = if *replaces {
                    (OverrideMarker::Replaced, ", instead of the parent's")
                } else {
                    (OverrideMarker::Added, "")
                };
                writer.line(2, marker, &(messages::image_version(image, version) + text));
            }
        }
        ProviderConfigMerge::Absent
        | ProviderConfigMerge::Parents
        | ProviderConfigMerge::Merged { .. } => {}
    }
    writer.out
}

#[derive(Clone, Copy)]
enum OverrideMarker {
    Added,
    Changed,
    Replaced,
    Dropped,
    Same,
}

#[derive(Default)]
struct OverrideWriter {
    out: Document,
}

impl OverrideWriter {
    fn line(&mut self, depth: usize, marker: OverrideMarker, text: &str) {
        let (symbol, style) = match marker {
            OverrideMarker::Added => ("+", TextStyle::new(Color::Green)),
            OverrideMarker::Changed => ("~", TextStyle::new(Color::Yellow)),
            OverrideMarker::Replaced => ("!", TextStyle::new(Color::Yellow).bold()),
            OverrideMarker::Dropped => ("-", TextStyle::new(Color::Red)),
            OverrideMarker::Same => ("=", TextStyle::DIMMED),
        };
        self.out.line([
            StyledText::from("  ".repeat(depth)),
            StyledText::new(format!("{symbol} {text}"), style),
        ]);
    }

    fn changes(&mut self, changes: &ProfileOverrides) {
        if changes.is_empty() {
            self.line(1, OverrideMarker::Same, "no changes");
        }
        for (list, entries) in &changes.lists {
            self.out.line([format!("  {list}")]);
            entries.iter().for_each(|entry| self.entry(2, entry));
        }
        for version in &changes.ignored {
            self.line(
                1,
                OverrideMarker::Dropped,
                &format!("kubernetes.versions {version}: ignored, the parent has no such version"),
            );
        }
        for change in &changes.limits {
            self.field(1, change, "limits.");
        }
        if let Some(bundle) = changes.bundle {
            let mut text = format!("caBundle: {}", pluralize(bundle.added, "certificate"));
            if bundle.parent > 0 {
                text += &format!(" appended to the parent's {}", bundle.parent);
            }
            self.line(1, OverrideMarker::Added, &text);
            if bundle.torn {
                let no_newline = "caBundle: the parent's bundle has no trailing newline, so concatenating them \
                 corrupts certificates";
                self.line(1, OverrideMarker::Dropped, no_newline);
            }
        }
    }

    fn entry(&mut self, depth: usize, change: &EntryOverride) {
        let name = if change.name.is_empty() { "\"\"" } else { &change.name };
        let is_identical = change.fields.is_empty();
        let (marker, suffix) = match change.how {
            OverrideKind::Added => (OverrideMarker::Added, " added"),
            OverrideKind::Replaced if is_identical => {
                (OverrideMarker::Replaced, " replaced by an identical entry")
            }
            OverrideKind::Replaced => (OverrideMarker::Replaced, " replaced"),
            OverrideKind::Adjusted if is_identical && change.versions.is_empty() => {
                (OverrideMarker::Same, " unchanged")
            }
            OverrideKind::Adjusted => (OverrideMarker::Changed, ""),
        };
        self.line(depth, marker, &format!("{name}:{suffix}"));
        for field in &change.fields {
            self.field(depth + 1, field, "");
        }
        for version in &change.versions {
            self.entry(depth + 1, version);
        }
    }

    fn field(&mut self, depth: usize, change: &FieldChange, prefix: &str) {
        let [from, to] = [&change.from, &change.to].map(|json| json.as_ref().map(format_value));
        let (marker, text) = match (from, to) {
            (Some(from), Some(to)) => (OverrideMarker::Changed, format!("{from} -> {to}")),
            (None, Some(to)) => (OverrideMarker::Added, to),
            (Some(from), None) => (OverrideMarker::Dropped, format!("{from} is lost")),
            (None, None) => return,
        };
        self.line(depth, marker, &format!("{prefix}{}: {text}", change.field));
    }
}

/// Formats a value in YAML flow style.
fn format_value(json: &Json) -> String {
    match json {
        Json::String(text) if text.is_empty() => "\"\"".to_owned(),
        Json::String(text) => text.clone(),
        Json::Array(items) => {
            format!("[{}]", items.iter().map(format_value).collect::<Vec<_>>().join(", "))
        }
        Json::Object(map) => {
            let entries: Vec<String> =
                map.iter().map(|(key, inner)| format!("{key}: {}", format_value(inner))).collect();
            format!("{{{}}}", entries.join(", "))
        }
        other => other.to_string(),
    }
}
