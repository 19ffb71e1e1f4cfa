//! Parses a table of image references from CSV, YAML or JSON, and collects release manifests.

use std::fmt;
use std::rc::Rc;

use cpcap_analysis::messages::quoted;
use cpcap_base::hardware_words::PROCESSOR;
use cpcap_base::model::version::Version;
use cpcap_base::source::Source;
use cpcap_base::spreadsheet::{Row, RowError, Spreadsheet};
use cpcap_base::yaml::{self, NodeId, NodeKind, NodeValue, ProblemKind, Tree};
use cpcap_gardener::capability::ARCHITECTURE;
use cpcap_gardener::provider;

use super::release_manifest::{ManifestReader, ReleaseManifest, is_release_manifest};

/// These limits bound the memory that a list needs. A release has a few thousand rows at most.
const MAX_MEBIBYTES: usize = 8;
const MAX_ROWS: usize = 100_000;

/// The image references of a new version.
#[derive(Debug, Default)]
pub struct ArtifactTable {
    /// Empty if there are several files.
    pub(super) file: Rc<str>,
    pub(super) manifests: Vec<ReleaseManifest>,
    pub(super) rows: Vec<ArtifactRow>,
    /// The lines that were skipped.
    pub(super) notes: Vec<String>,
}

#[derive(Clone, Debug)]
pub(super) struct ArtifactRow {
    pub file: Rc<str>,
    pub line: u32,
    /// The non-empty cells, with their column names.
    pub cells: Vec<(String, String)>,
}

impl ArtifactRow {
    pub(super) fn error(&self, message: String) -> ArtifactError {
        ArtifactError { file: Rc::clone(&self.file), line: Some(self.line), message }
    }

    pub(crate) fn get(&self, column: &str) -> Option<&str> {
        let cell = self.cells.iter().find(|(name, _)| name.eq_ignore_ascii_case(column));
        cell.map(|(_, value)| value.as_str())
    }
}

/// A problem in an artifact table.
#[derive(Debug)]
pub struct ArtifactError {
    file: Rc<str>,
    line: Option<u32>,
    message: String,
}

impl fmt::Display for ArtifactError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            Some(line) => write!(f, "{}:{line}: {}", self.file, self.message),
            None if self.file.is_empty() => f.write_str(&self.message),
            None => write!(f, "{}: {}", self.file, self.message),
        }
    }
}

impl std::error::Error for ArtifactError {}

impl ArtifactTable {
    /// Parses a table. The format is detected from the content, so that pipes work too.
    pub fn parse(source: &Source) -> Result<Self, ArtifactError> {
        let mut table = Self { file: source.name().into(), ..Self::default() };
        if source.text().len() > MAX_MEBIBYTES << 20 {
            return Err(table.report_excess(&format!("{MAX_MEBIBYTES} MiB")));
        }
        let text = source.text().trim_start_matches('\u{feff}');
        let mut lines = text.split(['\n', '\r']).map(str::trim);
        let first =
            lines.find(|line| !line.is_empty() && !line.starts_with('#')).unwrap_or_default();
        let may_be_yaml = first.is_empty()
            || first.starts_with(['-', '[', '{', '%'])
            || first.contains(": ")
            || first.ends_with(':');
        let source = Source::new(source.name(), replace_surrogates(source.text()));
        let spreadsheet = Spreadsheet::open(text, count_known_headings);
        match (may_be_yaml.then(|| table.parse_yaml(&source)), spreadsheet) {
            (Some(Ok(())), _) => {}
            // A title or a heading can look like YAML.
            (as_yaml, Some(spreadsheet)) => {
                table.rows.clear();
                table.parse_csv(&spreadsheet)?;
                if table.rows.is_empty() {
                    as_yaml.transpose()?;
                }
            }
            (Some(Err(error)), None) => return Err(error),
            (None, None) => {
                return Err(table.error(Some(1), "no header found; the first line must name the columns, such as `region,architecture,ami`, or start a YAML or JSON list"));
            }
        }
        if table.rows.is_empty() && !table.has_manifests() {
            return Err(table.error(None, "the file has no rows"));
        }
        Ok(table)
    }

    pub fn has_manifests(&self) -> bool {
        !self.manifests.is_empty()
    }

    /// Fails if no profile could take anything from the file, so that it would be skipped silently.
    pub fn require_images(&self) -> Result<(), ArtifactError> {
        if self.has_manifests()
            || self
                .rows
                .iter()
                .any(|row| list_reference_fields().any(|field| row.get(field).is_some()))
        {
            return Ok(());
        }
        Err(self.error(
            None,
            "the file is no Garden Linux release manifest, and has no column with image \
             references, such as `ami`",
        ))
    }

    /// Adds the contents of another file.
    pub fn join(mut self, other: Self) -> Self {
        self.rows.extend(other.rows);
        self.manifests.extend(other.manifests);
        self.notes.extend(other.notes);
        Self { file: Rc::default(), ..self }
    }

    /// Fails if a manifest belongs to another release. The manifest of `1877.3.0-gen2` says `1877.3`.
    pub fn require_release(&self, version: &str) -> Result<(), ArtifactError> {
        let parse =
            |text| Version::parse(text).map(|parsed| (parsed.major, parsed.minor, parsed.patch));
        let other =
            self.manifests.iter().find(|manifest| parse(&manifest.version) != parse(version));
        other.map_or(Ok(()), |manifest| {
            Err(ArtifactError {
                file: Rc::clone(&manifest.file),
                line: Some(manifest.version_line),
                message: format!(
                    "the manifest is for version {}; pass only the manifests of {}",
                    quoted(&manifest.version),
                    quoted(version)
                ),
            })
        })
    }

    /// Fails if a row's `profile` is not one of `names`.
    pub fn require_known_profiles(&self, names: &[&str]) -> Result<(), ArtifactError> {
        for row in &self.rows {
            if let Some(profile) = row.get("profile")
                && !names.iter().any(|name| name.eq_ignore_ascii_case(profile))
            {
                return Err(row.error(format!("no profile named `{profile}` has this image")));
            }
        }
        Ok(())
    }

    pub(super) fn error(&self, line: Option<u32>, message: impl Into<String>) -> ArtifactError {
        ArtifactError { file: Rc::clone(&self.file), line, message: message.into() }
    }

    fn report_excess(&self, limit: &str) -> ArtifactError {
        let message = format!("the list has more than {limit}; keep only the rows of this release");
        self.error(None, message)
    }

    fn push_row(&mut self, line: u32, mut cells: Vec<(String, String)>) {
        cells.retain(|(_, value)| !value.is_empty());
        // Published image lists usually abbreviate this column.
        if !cells.iter().any(|(name, _)| name.eq_ignore_ascii_case(ARCHITECTURE)) {
            for (name, _) in &mut cells {
                if name.eq_ignore_ascii_case("arch") {
                    ARCHITECTURE.clone_into(name);
                }
            }
        }
        for (_, value) in
            cells.iter_mut().filter(|(name, _)| name.eq_ignore_ascii_case(ARCHITECTURE))
        {
            *value = normalize_architectures(value);
        }
        if !cells.is_empty() {
            self.rows.push(ArtifactRow { file: Rc::clone(&self.file), line, cells });
        }
    }

    fn parse_csv(&mut self, spreadsheet: &Spreadsheet) -> Result<(), ArtifactError> {
        let Row { line, cells: names } = &spreadsheet.headings;
        if spreadsheet.has_title {
            let note = format!("{}: skipped the text above the header on line {line}", self.file);
            self.notes.push(note);
        }
        for (index, row) in spreadsheet.rows().enumerate() {
            if index == MAX_ROWS {
                return Err(self.report_excess(&format!("{MAX_ROWS} rows")));
            }
            let Row { line, cells } = row.map_err(|error| match error {
                RowError::UnclosedQuote { line } => self.error(Some(line), "unclosed quote"),
                RowError::TooManyCells { line, .. } => {
                    self.error(Some(line), "the row has more cells than the header")
                }
            })?;
            self.push_row(line, names.iter().cloned().zip(cells).collect());
        }
        Ok(())
    }

    fn parse_yaml(&mut self, source: &Source) -> Result<(), ArtifactError> {
        let line = |offset| source.position(offset).line;
        for document in yaml::read(source.text()) {
            for problem in &document.problems {
                let message = match &problem.kind {
                    ProblemKind::IgnoredContent => {
                        "more text follows the end of the list; join the rows into one list"
                    }
                    ProblemKind::DuplicateKey { .. } => "the row has a key twice",
                    kind if kind.rejects() => "invalid YAML or JSON",
                    _ => continue,
                };
                return Err(self.error(Some(line(problem.span.start)), message));
            }
            let tree = &document.tree;
            let Some(root) = tree.root().filter(|root| tree.value(*root) != NodeValue::Null) else {
                continue;
            };
            let rows = match tree.node(root).kind {
                NodeKind::Sequence(rows) => rows,
                _ => std::slice::from_ref(&root),
            };
            if self.rows.len() + rows.len() > MAX_ROWS {
                return Err(self.report_excess(&format!("{MAX_ROWS} rows")));
            }
            for row in rows {
                if is_release_manifest(tree, *row) {
                    let manifest = ManifestReader { source, tree, root: *row }.read();
                    self.manifests.push(
                        manifest.map_err(|error| self.error(Some(error.line), error.message))?,
                    );
                    continue;
                }
                let line = line(tree.span(*row).start);
                let cells = yaml_cells(tree, *row).ok_or_else(|| {
                    self.error(
                        Some(line),
                        "expected a list of rows such as `- {region: eu-west-1, ami: ami-123}`",
                    )
                })?;
                self.push_row(line, cells);
            }
        }
        Ok(())
    }
}

fn list_reference_fields() -> impl Iterator<Item = &'static str> + Clone {
    provider::ALL
        .iter()
        .flat_map(|provider| provider.fields.references.iter().chain(&provider.fields.in_region))
        .copied()
}

fn count_known_headings(cells: &[String]) -> usize {
    let names = list_reference_fields().chain(["region", "profile", ARCHITECTURE]);
    cells.iter().filter(|cell| names.clone().any(|name| name.eq_ignore_ascii_case(cell))).count()
}

/// JSON writes an emoji as two escapes that YAML rejects. No reference has one, so it need not survive.
fn replace_surrogates(text: &str) -> String {
    const ESCAPE: &str = "\\u";
    let is_surrogate = |digits: &str| {
        u16::from_str_radix(digits, 16).is_ok_and(|unit| char::from_u32(unit.into()).is_none())
    };
    let mut parts = text.split(ESCAPE);
    let mut replaced = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.split_at_checked(4).filter(|(digits, _)| is_surrogate(digits)) {
            Some((_, rest)) => replaced.extend([ESCAPE, "fffd", rest]),
            None => replaced.extend([ESCAPE, part]),
        }
    }
    replaced
}

/// Flattens a row, including its `capabilities` map. Lists become comma-separated values.
fn yaml_cells(tree: &Tree<'_>, row: NodeId) -> Option<Vec<(String, String)>> {
    let scalar = |node: &NodeId| match tree.node(tree.target(*node)).kind {
        _ if tree.value(*node) == NodeValue::Null => Some(String::new()),
        NodeKind::Scalar { text, .. } => Some(text.trim().to_owned()),
        _ => None,
    };
    if !matches!(tree.node(tree.target(row)).kind, NodeKind::Mapping(_)) {
        return None;
    }
    let mut cells = Vec::new();
    for entry in tree.entries(row) {
        let name = tree.key(entry.key);
        if name == "capabilities" {
            cells.extend(yaml_cells(tree, entry.value)?);
            continue;
        }
        let value = match tree.value(entry.value) {
            NodeValue::Sequence => {
                let values: Option<Vec<_>> = tree.items(entry.value).iter().map(scalar).collect();
                values.map(|values| values.join(","))
            }
            _ => scalar(&entry.value),
        };
        cells.push(match value {
            Some(value) => (name.to_owned(), value),
            // No known column is nested, so this one gets a name that is ignored.
            None => (format!("{name}.*"), "*".to_owned()),
        });
    }
    Some(cells)
}

/// Replaces each of the clouds' spellings in a cell, such as `x86_64`, by Gardener's.
fn normalize_architectures(cell: &str) -> String {
    let is_separator = |c: char| !c.is_ascii_alphanumeric() && !matches!(c, '_' | '-');
    let normalize = |part: &str| {
        let word = part.trim_end_matches(is_separator);
        format!("{}{}", PROCESSOR.normalize(word).unwrap_or(word), &part[word.len()..])
    };
    cell.split_inclusive(is_separator).map(normalize).collect()
}
