//! Shows how a NamespacedCloudProfile differs from its parent, for `cpcap render`.

use serde_json::Value as Json;

use crate::analysis::messages::{self, pluralize};
use crate::analysis::resolution::rendered::{ProviderConfigMerge, RenderedProfile};
use crate::base::source::Sources;
use crate::gardener::merge::{EntryOverride, FieldChange, OverrideKind, ProfileOverrides};
use crate::output::findings::rendered::name;
use crate::output::{Color, Document, StyledText, TextStyle};

/// Renders the differences as a tree.
pub(crate) fn document(rendered: &RenderedProfile<'_, '_>, sources: &Sources) -> Document {
    let mut printer = OverrideWriter::default();
    let changes = rendered.changes();
    printer.out.line([name(rendered.item, sources)]);
    printer.out.line([format!(
        "compared with {}",
        name(rendered.parent.item, sources)
    )]);
    printer.changes(&changes);
    match &rendered.provider_part {
        ProviderConfigMerge::Unknown => printer.line(
            1,
            OverrideMarker::Same,
            "providerConfig: not compared; the provider extension merges it",
        ),
        ProviderConfigMerge::Merged { versions } if !versions.is_empty() => {
            printer.out.line(["  providerConfig.machineImages"]);
            for (image, version, replaces) in versions {
                let (mark, text) = if *replaces {
                    (OverrideMarker::Replaced, ", instead of the parent's")
                } else {
                    (OverrideMarker::Added, "")
                };
                printer.line(
                    2,
                    mark,
                    &format!("{}{text}", messages::image_version(image, version)),
                );
            }
        }
        ProviderConfigMerge::Absent
        | ProviderConfigMerge::Parents
        | ProviderConfigMerge::Merged { .. } => {}
    }
    printer.out
}

#[derive(Clone, Copy)]
enum OverrideMarker {
    Added,
    Changed,
    Replaced,
    Lost,
    Same,
}

#[derive(Default)]
struct OverrideWriter {
    out: Document,
}

impl OverrideWriter {
    fn line(&mut self, depth: usize, mark: OverrideMarker, text: &str) {
        let (symbol, style) = match mark {
            OverrideMarker::Added => ("+", TextStyle::new(Color::Green)),
            OverrideMarker::Changed => ("~", TextStyle::new(Color::Yellow)),
            OverrideMarker::Replaced => ("!", TextStyle::new(Color::Yellow).bold()),
            OverrideMarker::Lost => ("-", TextStyle::new(Color::Red)),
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
                OverrideMarker::Lost,
                &format!("kubernetes.versions {version}: ignored, the parent has no such version"),
            );
        }
        for change in &changes.limits {
            self.field(1, change, "limits.");
        }
        if let Some(bundle) = changes.bundle {
            let behind = if bundle.parent > 0 {
                format!(" appended to the parent's {}", bundle.parent)
            } else {
                String::new()
            };
            self.line(
                1,
                OverrideMarker::Added,
                &format!(
                    "caBundle: {}{behind}",
                    pluralize(bundle.added, "certificate")
                ),
            );
            if bundle.torn {
                let no_newline = "caBundle: the parent's bundle has no trailing newline, so concatenating them \
                 corrupts certificates";
                self.line(1, OverrideMarker::Lost, no_newline);
            }
        }
    }

    fn entry(&mut self, depth: usize, change: &EntryOverride) {
        let name = if change.name.is_empty() {
            "\"\""
        } else {
            &change.name
        };
        match change.how {
            OverrideKind::Added => {
                self.line(depth, OverrideMarker::Added, &format!("{name}: added"));
            }
            OverrideKind::Replaced if change.fields.is_empty() => {
                self.line(
                    depth,
                    OverrideMarker::Replaced,
                    &format!("{name}: replaced by an identical entry"),
                );
            }
            OverrideKind::Replaced => self.line(
                depth,
                OverrideMarker::Replaced,
                &format!("{name}: replaced"),
            ),
            OverrideKind::Adjusted if change.fields.is_empty() && change.versions.is_empty() => {
                self.line(depth, OverrideMarker::Same, &format!("{name}: unchanged"));
            }
            OverrideKind::Adjusted => {
                self.line(depth, OverrideMarker::Changed, &format!("{name}:"));
            }
        }
        change
            .fields
            .iter()
            .for_each(|field| self.field(depth + 1, field, ""));
        change
            .versions
            .iter()
            .for_each(|version| self.entry(depth + 1, version));
    }

    fn field(&mut self, depth: usize, change: &FieldChange, prefix: &str) {
        let field = format!("{prefix}{}", change.field);
        match (&change.from, &change.to) {
            (Some(from), Some(to)) => self.line(
                depth,
                OverrideMarker::Changed,
                &format!("{field}: {} -> {}", value(from), value(to)),
            ),
            (None, Some(to)) => self.line(
                depth,
                OverrideMarker::Added,
                &format!("{field}: {}", value(to)),
            ),
            (Some(from), None) => self.line(
                depth,
                OverrideMarker::Lost,
                &format!("{field}: {} is lost", value(from)),
            ),
            (None, None) => {}
        }
    }
}

/// Formats a value in YAML flow style.
fn value(json: &Json) -> String {
    match json {
        Json::String(text) if text.is_empty() => "\"\"".to_owned(),
        Json::String(text) => text.clone(),
        Json::Array(items) => format!(
            "[{}]",
            items.iter().map(value).collect::<Vec<_>>().join(", ")
        ),
        Json::Object(map) => {
            let entries: Vec<String> = map
                .iter()
                .map(|(key, inner)| format!("{key}: {}", value(inner)))
                .collect();
            format!("{{{}}}", entries.join(", "))
        }
        other => other.to_string(),
    }
}
