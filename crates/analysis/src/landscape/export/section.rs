//! Cuts the text of each object from an export, and joins the texts into a stream of documents.

use std::ops::Range;

use cpcap_base::source::{FilePosition, LineOrigins, Source};
use serde_json::Value;

/// One object as a document of its own.
pub(super) struct ObjectText {
    text: String,
    origins: LineOrigins,
    is_json: bool,
}

impl ObjectText {
    /// Copies a document as it is written, except for the `omitted` ranges, which are in order.
    pub(super) fn verbatim(
        text: &str,
        origins: &LineOrigins,
        omitted: &[Range<usize>],
        is_json: bool,
    ) -> Self {
        let mut copy = Self { text: String::new(), origins: LineOrigins::default(), is_json };
        let mut from = 0;
        for range in omitted.iter().chain([&(text.len()..text.len())]) {
            let kept = from..range.start.max(from);
            // An omitted last member leaves a comma before the closing brace.
            if is_json && text[kept.clone()].trim_start().starts_with('}') {
                let end = copy.text.trim_end().len();
                if copy.text[..end].ends_with(',') {
                    copy.text.replace_range(end - 1..end, " ");
                }
            }
            copy.origins.copy_run(copy.text.len(), origins, text, kept.clone());
            copy.text.push_str(&text[kept]);
            from = range.end;
        }
        copy.text.shrink_to_fit();
        copy
    }

    /// Writes an object that cannot be cut out of its document. All of it maps to `start`.
    pub(super) fn reformatted(object: &Value, start: FilePosition) -> Self {
        let mut origins = LineOrigins::default();
        origins.start_reformatted_run(0, start);
        Self { text: object.to_string(), origins, is_json: true }
    }

    pub(super) fn as_str(&self) -> &str {
        &self.text
    }

    /// Inserts a first field. The text must start with the brace or the first key of the object.
    pub(super) fn prepend_field(&mut self, key: &str, value: &str) {
        let value = Value::from(value);
        let mut text = if self.text.starts_with('{') {
            self.text.replace_range(..1, " ");
            format!("{{\"{key}\":{value},")
        } else {
            format!("{key}: {value}\n")
        };
        let mut origins = LineOrigins::default();
        origins.start_reformatted_run(0, self.origins.position(&self.text, 0));
        origins.append(text.len(), &self.origins);
        text.push_str(&self.text);
        self.text = text;
        self.origins = origins;
    }

    /// Rewrites JSON with the escape sequences that YAML lacks.
    fn make_valid_yaml(&mut self) {
        let has_escape = |escape: &&str| self.text.contains(escape);
        if self.is_json
            && ["\\/", "\\ud", "\\uD"].iter().any(has_escape)
            && let Ok(object) = serde_json::from_str(&self.text)
        {
            *self = Self::reformatted(&object, self.origins.position(&self.text, 0));
        }
    }
}

/// A stream of documents, one for each object.
pub struct ExportSection {
    text: String,
    origins: LineOrigins,
}

impl ExportSection {
    pub(super) fn new(objects: Vec<ObjectText>) -> Self {
        let is_json = objects.iter().all(|object| object.is_json);
        let mut text = String::new();
        let mut origins = LineOrigins::default();
        for mut object in objects {
            if !text.is_empty() && !text.ends_with('\n') {
                text.push('\n');
            }
            if !is_json {
                object.make_valid_yaml();
                text.push_str("---\n");
            }
            origins.append(text.len(), &object.origins);
            text.push_str(&object.text);
        }
        text.shrink_to_fit();
        Self { text, origins }
    }

    /// Returns the text as a source whose positions refer to the export called `name`.
    pub fn into_source(self, name: &str, has_shoots: bool) -> Source {
        Source::new(name, self.text).stored(self.origins, has_shoots)
    }
}
