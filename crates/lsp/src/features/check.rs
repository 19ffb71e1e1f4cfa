//! The report of `cpcap lsp --check`.

use cpcap_analysis::messages;
use cpcap_base::model::object::ObjectKind;
use cpcap_output::{ColumnWidths, DefinitionEntry, Document, DocumentTable};

use super::PositionEncoding;

/// The maximum number of file names to list.
const MAX_FILE_NAMES: usize = 8;

/// A number of successes out of a total.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct SuccessCount {
    /// The successes.
    pub with: usize,
    /// The total.
    pub all: usize,
}

/// What the language server found in a folder.
#[derive(Debug)]
pub(crate) struct FolderReport {
    /// The folder.
    pub folder: String,
    /// The configuration file, if there is one.
    pub configuration: Option<String>,
    /// Whether an invalid configuration file is being ignored.
    pub faulty: bool,
    /// The number of files in the folder.
    pub files: usize,
    /// The number of files that are at least partly unreadable.
    pub unreadable: usize,
    /// The files with an unparsable document that does not look like a Gardener manifest.
    pub passed: Vec<String>,
    /// The number of unrendered templates.
    pub templates: usize,
    /// The number of context files.
    pub context: usize,
    /// The number of objects of each kind in the folder.
    pub objects: Vec<(ObjectKind, usize)>,
    /// The Shoots whose profile was found.
    pub shoots: SuccessCount,
    /// The NamespacedCloudProfiles whose parent was found.
    pub children: SuccessCount,
    /// The sample files for which diagnostics were published.
    pub opened: SuccessCount,
    /// Whether any problem was reported on stderr.
    pub misses: bool,
}

impl FolderReport {
    /// The report.
    pub(crate) fn document(&self) -> Document {
        let mut document = Document::default();
        document.list(self.facts());
        document.blank();
        document.push(cpcap_output::DocumentBlock::Table(self.feature_table()));
        document.remark(|document| {
            document.blank();
            document.paragraph(0, self.verdict());
        });
        document
    }

    fn facts(&self) -> Vec<DefinitionEntry> {
        let configuration = match &self.configuration {
            Some(name) => name.as_str(),
            None if self.faulty => "invalid and ignored (see the errors on stderr)",
            None => "none (create one with `cpcap init`)",
        };
        let mut files = self.files.to_string();
        for (number, what) in [
            (self.unreadable, "partly unreadable"),
            (self.templates, "templated and only partly checked"),
        ] {
            if number > 0 {
                files += &format!(", {number} of them {what}");
            }
        }
        let context = match self.context {
            0 => "none (add files with `with` or --with)".to_owned(),
            number => format!("{} from `with` and --with", messages::pluralize(number, "file")),
        };
        let passed = (!self.passed.is_empty()).then(|| {
            let names = messages::join_truncated(&self.passed, MAX_FILE_NAMES, MAX_FILE_NAMES);
            let why = "unparsable documents that are not Gardener manifests";
            DefinitionEntry::name("skipped", format!("{why}, in {names}"))
        });
        [
            DefinitionEntry::name("folder", &self.folder),
            DefinitionEntry::name("configuration", configuration),
            DefinitionEntry::name("files", files),
            DefinitionEntry::name("context", context),
        ]
        .into_iter()
        .chain(passed)
        .chain([
            DefinitionEntry::name(
                "positions",
                PositionEncoding::ALL
                    .map(|encoding| encoding.kind().as_str().to_owned())
                    .join(" or "),
            ),
            DefinitionEntry::name("schemas", "built in; `cpcap schema NAME` prints them"),
        ])
        .collect()
    }

    fn feature_table(&self) -> DocumentTable {
        let by_kind = |kind: ObjectKind| {
            let found = self.objects.iter().find(|(counted, _)| *counted == kind);
            messages::pluralize(found.map_or(0, |(_, number)| *number), kind.as_str())
        };
        let share = |share: SuccessCount| format!("{} of {}", share.with, share.all);
        let answered = format!(
            "{} of {}",
            self.opened.with,
            messages::pluralize(self.opened.all, "sample file")
        );
        let mut table = DocumentTable::new(["Feature", "Requires", "Found"], ColumnWidths::Within);
        for [feature, needs, here] in [
            ["diagnostics and quick fixes", "a Gardener manifest", &answered],
            [
                "CloudProfile hover and completion",
                "a CloudProfile",
                &by_kind(ObjectKind::CloudProfile),
            ],
            ["NamespacedCloudProfile hover and completion", "its parent", &share(self.children)],
            ["worker pool hover and completion", "the Shoot's profile", &share(self.shoots)],
            ["references, rename and usage counts", "Shoots", &by_kind(ObjectKind::Shoot)],
        ] {
            table.row([feature, needs, here]);
        }
        table
    }

    fn verdict(&self) -> String {
        if self.objects.is_empty() && self.unreadable > 0 {
            "No manifest is readable, so the editor will only show syntax errors."
        } else if self.objects.is_empty() {
            "This folder has no Gardener manifests."
        } else if self.misses {
            "Some editor features are limited; see the errors on stderr."
        } else if !self.passed.is_empty() {
            "All editor features are available, except in the skipped documents."
        } else {
            "All editor features are available."
        }
        .to_owned()
    }
}
