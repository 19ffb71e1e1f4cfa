//! Names a slip at the start of a line: `-name: a`, `- name a`, `- name:a`, or a dash in a map.
//!
//! Most of these are still valid YAML, so the parser stops only at a later line, or not at all.

use cpcap_base::finding::{Edit, Finding, Repair};
use cpcap_base::source::Span;

use super::lines::{DASH, Line, Lines};
use super::search::NEAR_LINES;
use super::structure::Structure;
use super::{MAX_SEARCHES, Symptom, move_to_line};
use crate::lint::SearchBudget;
use crate::rules::schema::misplaced_field;
use crate::rules::shoot::invalid_provider_config;

struct Slip {
    span: Span,
    message: String,
    help: String,
    edit: Edit,
}

/// A line that may cause the finding in the line `symptom`.
struct Suspect<'s, 't> {
    lines: &'s Lines<'t>,
    index: usize,
    line: Line<'t>,
    symptom: usize,
    budget: &'s SearchBudget,
}

/// Rewords the syntax error if a slip explains it, and returns whether one does.
pub(super) fn explain_syntax_error(
    findings: &mut [&mut Finding],
    lines: &Lines<'_>,
    budget: &SearchBudget,
) -> bool {
    let is_syntax_error = |finding: &Finding| Symptom::of(finding) == Some(Symptom::Syntax);
    let Some(finding) =
        findings.iter_mut().find(|finding| is_syntax_error(finding) && finding.repair.is_none())
    else {
        return false;
    };
    let symptom = lines.index_at(finding.place.span.range().start);
    let mut indices = vec![symptom];
    if let Some(above) = symptom.checked_sub(1) {
        indices.push(above);
        // A dash before the first key of a map makes a list, which the entries of its value continue.
        indices
            .extend(lines.list_enclosing(above).into_iter().flat_map(|outer| [outer + 1, outer]));
        indices.dedup();
    }
    for index in indices {
        let Some(&line) = lines.get(index) else { continue };
        let suspect = Suspect { lines, index, line, symptom, budget };
        if let Some(slip) = suspect.find_slip() {
            move_to_line(finding, &line);
            finding.place.span = slip.span;
            slip.describe(finding);
            return true;
        }
    }
    false
}

/// Rewords the unknown fields and values of the wrong type that a slip in their own line explains.
pub(super) fn explain_decoding_errors(
    findings: &mut [&mut Finding],
    lines: &Lines<'_>,
    budget: &SearchBudget,
) {
    let mut failures = 0;
    for finding in findings.iter_mut().filter(|finding| finding.repair.is_none()) {
        let index = lines.index_at(finding.place.span.range().start);
        let Some(&line) = lines.get(index) else { continue };
        let suspect = Suspect { lines, index, line, symptom: index, budget };
        let is_searched = failures < MAX_SEARCHES
            && (line.has_dash() || line.key().is_none())
            && (Symptom::of(finding) == Some(Symptom::Other)
                || finding.rule == misplaced_field::RULE.name);
        let slip = if is_searched {
            suspect.find_slip()
        } else if line.key().is_some() {
            suspect.find_joined_dash()
        } else {
            None
        };
        match slip {
            Some(slip) => slip.describe(finding),
            None => failures += usize::from(is_searched),
        }
    }
}

impl Slip {
    fn describe(self, finding: &mut Finding) {
        let edits = vec![self.edit];
        // The message of a provider config says which one is rejected.
        if finding.rule == invalid_provider_config::RULE.name {
            finding.set_message(format!("{} ({})", finding.message, self.message));
        } else {
            finding.set_message(self.message);
        }
        finding.help = Some(self.help);
        finding.fix.take_if(|fix| fix.edits != edits);
        finding.repair = Some(Repair { file: finding.place.file, edits });
    }
}

impl Suspect<'_, '_> {
    fn find_slip(&self) -> Option<Slip> {
        self.find_joined_dash()
            .or_else(|| self.find_broken_key())
            .or_else(|| self.find_extra_dash())
    }

    /// `-name: small`, or `-amd64`.
    fn find_joined_dash(&self) -> Option<Slip> {
        let entry = self.line.content.strip_prefix('-')?;
        let (key, rest) = split_word(entry);
        if key.is_empty() {
            return None;
        }
        let is_key = self.line.key().is_some() && rest.starts_with(':');
        if !is_key && !self.is_corrected_by(self.line.indent, &format!("{DASH}{entry}")) {
            return None;
        }
        let start = self.line.range().end - entry.len();
        Some(Slip {
            span: Span::new(start - 1, start + key.len()),
            message: "a space is missing after `-`".to_owned(),
            help: if is_key {
                format!("write `- {key}:`")
            } else {
                "write `- ` before the value".to_owned()
            },
            edit: Edit::new(Span::at(start), " "),
        })
    }

    /// `- name small`, or `- name:small`.
    fn find_broken_key(&self) -> Option<Slip> {
        let line = &self.line;
        let (key, rest) = split_word(line.entry());
        let starts_map = line.has_dash() || self.lines.is_first_entry(self.index);
        if !starts_map || key.is_empty() || line.key().is_some() {
            return None;
        }
        // The parser's own message names a character that only looks like a space.
        if !rest.chars().take(2).all(|character| character == ' ' || character.is_ascii_graphic()) {
            return None;
        }
        let end = line.range().end - rest.len();
        let (message, edit) = match rest.chars().next() {
            Some(':') => {
                (format!("a space is missing after `{key}:`"), Edit::new(Span::at(end + 1), " "))
            }
            Some(' ') | None => {
                (format!("a colon is missing after `{key}`"), Edit::new(Span::at(end), ":"))
            }
            Some(_) => return None,
        };
        // A line that was meant as a text could be a secret, so its first word must be a known key.
        let is_common_key = matches!(key, "name" | "version") || self.lines.has_key(key);
        let is_continued = self
            .lines
            .get(self.symptom)
            .is_some_and(|below| below.key().is_some() && below.column() >= line.column());
        let corrected =
            format!("{}: {}", line.content.strip_suffix(rest)?, rest.trim_start_matches(':'));
        if !(is_common_key && is_continued || self.is_corrected_by(line.indent, &corrected)) {
            return None;
        }
        let help = if rest.is_empty() {
            format!("write `{key}:`")
        } else {
            format!("write `{key}: ` before the value")
        };
        Some(Slip { span: Span::new(end - key.len(), end), message, help, edit })
    }

    /// `- cpu: 4` among the fields of a map. The dash is in their column, or to the left of it.
    fn find_extra_dash(&self) -> Option<Slip> {
        let line = &self.line;
        let key = line.key()?;
        let entry = line.content.strip_prefix(DASH)?;
        let start = line.range().end - line.content.len();
        let is_near = self.lines.get(self.symptom)?.indent <= line.column();
        if !is_near {
            return None;
        }
        let (help, edit) = if self.is_corrected_by(line.indent, entry) {
            (
                "remove the dash and the space after it",
                Edit::deletion(Span::new(start, start + DASH.len())),
            )
        } else if self.is_corrected_by(line.column(), entry) {
            ("replace the dash with a space", Edit::new(Span::new(start, start + 1), " "))
        } else {
            return None;
        };
        let message = format!("`{key}` has an extra dash: it is a field, not a list entry");
        Some(Slip { span: line.span(), message, help: help.to_owned(), edit })
    }

    /// Whether the schema has a place for the line with this content, and the symptom is then gone.
    fn is_corrected_by(&self, indent: usize, content: &str) -> bool {
        // Even the excerpt takes a pass over all lines.
        if !self.budget.charge_parse(0) {
            return false;
        }
        let (mut lines, indices) = self.lines.excerpt(&[self.index, self.symptom]);
        let [index, symptom] =
            [self.index, self.symptom].map(|line| indices.partition_point(|kept| *kept < line));
        lines.replace(index, indent, content);
        if !self.budget.charge_parse(lines.count_bytes()) {
            return false;
        }
        let after = Structure::read(&lines, index);
        // A line that already has a key may be shifted instead, which the lines below it show.
        let below = if self.line.key().is_some() { NEAR_LINES } else { 0 };
        let near = index..=symptom + below;
        after.known_path.is_some()
            && !after.problems.iter().chain(&after.syntax_error).any(|line| near.contains(line))
    }
}

fn split_word(text: &str) -> (&str, &str) {
    text.split_at(
        text.find(|character: char| !character.is_ascii_alphanumeric()).unwrap_or(text.len()),
    )
}
