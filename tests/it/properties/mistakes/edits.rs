//! Makes one mistake in a manifest that is written in block style.

use std::ops::Range;

use fastrand::Rng;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    MisspelledKey,
    MisspelledValue,
    MissingField,
    ScalarForList,
    Indentation,
    Syntax,
    Duplicate,
    UnquotedVersion,
    OtherWord,
    ExtraDash,
    Punctuation,
    EmptyList,
    MissingProviderImage,
    RepeatedValue,
    RenamedCapability,
}

#[derive(Clone, Debug)]
pub(super) struct Mistake {
    pub kind: Kind,
    /// The zero-based lines that it replaces.
    pub replaced: Range<usize>,
    /// Has as many lines as it replaces, so that two mistakes do not move each other.
    pub replacement: Vec<String>,
    /// The lines at which a finding counts as marking it.
    pub marked: Range<usize>,
    /// The innermost list entry or section that contains it.
    pub entry: Range<usize>,
}

impl Mistake {
    pub(super) fn apply(&self, text: &str) -> String {
        let mut lines: Vec<&str> = text.lines().collect();
        lines.splice(self.replaced.clone(), self.replacement.iter().map(String::as_str));
        lines.join("\n") + "\n"
    }
}

/// A line of the form `key: value` or `- key: value`.
pub(super) struct Line<'t> {
    pub(super) text: &'t str,
    /// The column of the key.
    pub(super) column: usize,
    pub(super) key: &'t str,
    pub(super) value: &'t str,
}

impl<'t> Line<'t> {
    fn parse(text: &'t str) -> Self {
        let entry = text.trim_start_matches([' ', '-']);
        let (key, value) = entry.split_once(':').unwrap();
        Self { text, column: text.len() - entry.len(), key, value: value.trim_start() }
    }

    pub(super) fn prefix(&self) -> &'t str {
        &self.text[..self.column]
    }

    pub(super) fn has_dash(&self) -> bool {
        self.prefix().contains('-')
    }

    pub(super) fn with_value(&self, value: &str) -> String {
        format!("{}{}: {value}", self.prefix(), self.key)
    }
}

pub(super) struct Manifest<'t> {
    pub(super) lines: Vec<Line<'t>>,
}

impl<'t> Manifest<'t> {
    pub(super) fn parse(text: &'t str) -> Self {
        Self { lines: text.lines().map(Line::parse).collect() }
    }

    /// The line of a key, and the lines of its value.
    pub(super) fn field(&self, index: usize) -> Range<usize> {
        let column = self.lines[index].column;
        let nested = self.lines[index + 1..].iter().take_while(|line| line.column > column);
        index..index + 1 + nested.count()
    }

    /// The list entry that has the key, or else the map with the key above it.
    pub(super) fn entry(&self, index: usize) -> Range<usize> {
        let column = self.lines[index].column;
        let starts_entry =
            |line: &Line<'_>| line.column < column || line.column == column && line.has_dash();
        let start = self.lines[..=index].iter().rposition(starts_entry).unwrap_or(0);
        let rest = self.lines[index + 1..].iter().take_while(|line| !starts_entry(line));
        start..index + 1 + rest.count()
    }

    pub(super) fn replace(&self, kind: Kind, index: usize, replacement: Vec<String>) -> Mistake {
        let replaced = index..index + replacement.len();
        Mistake { kind, marked: replaced.clone(), replaced, replacement, entry: self.entry(index) }
    }

    fn misspell_key(&self, index: usize, random: &mut Rng) -> Option<Mistake> {
        let line = &self.lines[index];
        let rest = &line.text[line.column + line.key.len()..];
        let text = format!("{}{}{rest}", line.prefix(), misspell(line.key, random)?);
        Some(self.replace(Kind::MisspelledKey, index, vec![text]))
    }

    fn misspell_value(&self, index: usize, random: &mut Rng) -> Option<Mistake> {
        let line = &self.lines[index];
        let words: Vec<&str> = line.value.trim_matches(['[', ']', '"']).split(", ").collect();
        let word = words[random.usize(..words.len())];
        let value = line.value.replacen(word, &misspell(word, random)?, 1);
        Some(self.replace(Kind::MisspelledValue, index, vec![line.with_value(&value)]))
    }

    fn drop_field(&self, index: usize) -> Option<Mistake> {
        let line = &self.lines[index];
        let mut replacement = vec![String::new(); self.field(index).len()];
        if line.has_dash() {
            let next = self.lines.get(self.field(index).end)?;
            if next.column != line.column || next.has_dash() {
                return None;
            }
            replacement.push(format!("{}{}", line.prefix(), &next.text[next.column..]));
        }
        let mistake = self.replace(Kind::MissingField, index, replacement);
        Some(Mistake { marked: mistake.entry.clone(), ..mistake })
    }

    fn drop_brackets(&self, index: usize) -> Option<Mistake> {
        let line = &self.lines[index];
        let value = line.value.strip_prefix('[')?.strip_suffix(']')?;
        Some(self.replace(Kind::ScalarForList, index, vec![line.with_value(value)]))
    }

    /// Drops a colon, a closing quote or bracket, or one space of the indentation.
    fn break_syntax(&self, index: usize, random: &mut Rng) -> Mistake {
        let text = self.lines[index].text;
        let broken = match text.strip_suffix(['"', ']']) {
            Some(unclosed) => unclosed.to_owned(),
            None if random.bool() => text.replacen(':', "", 1),
            None => text.replacen(' ', "", 1),
        };
        self.replace(Kind::Syntax, index, vec![broken])
    }

    /// Drops the dash of a later list entry, or gives it the name of the previous one.
    fn repeat_entry(&self, index: usize) -> Vec<Mistake> {
        let line = &self.lines[index];
        let mut above =
            self.lines[..index].iter().rev().take_while(|other| other.column >= line.column);
        let Some(previous) = above.find(|other| line.has_dash() && other.prefix() == line.prefix())
        else {
            return Vec::new();
        };
        let texts = [line.text.replacen('-', " ", 1), line.with_value(previous.value)];
        texts.map(|text| self.replace(Kind::Duplicate, index, vec![text])).into()
    }

    fn unquote_version(&self, index: usize) -> Option<Mistake> {
        let line = &self.lines[index];
        let version = line.value.strip_prefix('"')?.strip_suffix('"')?;
        (line.key == "version")
            .then(|| self.replace(Kind::UnquotedVersion, index, vec![line.with_value(version)]))
    }

    /// Shifts the line alone and with its value, in both directions.
    fn shift(&self, index: usize) -> Vec<Mistake> {
        let mut ranges = vec![index..index + 1, self.field(index)];
        ranges.dedup();
        let mut mistakes = Vec::new();
        for range in ranges {
            let lines = || self.lines[range.clone()].iter().map(|line| line.text);
            let indented = Some(lines().map(|line| format!("  {line}")).collect());
            let outdented = lines().map(|line| Some(line.strip_prefix("  ")?.to_owned())).collect();
            for replacement in [indented, outdented].into_iter().flatten() {
                mistakes.push(self.replace(Kind::Indentation, index, replacement));
            }
        }
        mistakes
    }
}

/// Drops, doubles or swaps a character after the first one.
fn misspell(word: &str, random: &mut Rng) -> Option<String> {
    if word.len() < 3 {
        return None;
    }
    let mut letters = word.as_bytes().to_vec();
    let position = random.usize(1..letters.len() - 1);
    match random.u8(..5) {
        0 | 1 if letters[position] != letters[position + 1] => letters.swap(position, position + 1),
        2 => letters.insert(position, letters[position]),
        _ => drop(letters.remove(position)),
    }
    String::from_utf8(letters).ok()
}

/// Lists the mistakes of each kind on each line.
pub(super) fn list_mistakes(text: &str, random: &mut Rng) -> Vec<Mistake> {
    let manifest = Manifest::parse(text);
    let mut mistakes = Vec::new();
    for index in 0..manifest.lines.len() {
        mistakes.extend(manifest.misspell_key(index, random));
        mistakes.extend(manifest.misspell_value(index, random));
        mistakes.extend(manifest.drop_field(index));
        mistakes.extend(manifest.drop_brackets(index));
        mistakes.extend(manifest.shift(index));
    }
    mistakes
}

/// Lists the mistakes that a renderer rejects or hides.
pub(super) fn list_yaml_mistakes(text: &str, random: &mut Rng) -> Vec<Mistake> {
    let manifest = Manifest::parse(text);
    let mut mistakes = Vec::new();
    for index in 0..manifest.lines.len() {
        mistakes.push(manifest.break_syntax(index, random));
        mistakes.extend(manifest.repeat_entry(index));
        mistakes.extend(manifest.unquote_version(index));
    }
    mistakes
}
