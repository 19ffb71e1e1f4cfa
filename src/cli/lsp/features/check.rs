//! The report of `cpcap lsp --check`.

use super::Encoding;
use crate::analysis::messages;
use crate::base::model::object::ObjectKind;
use crate::output::{Document, Entry, Table, Widths};

/// The maximum number of file names to list.
const SHOWN: usize = 8;

/// A number of successes out of a total.
#[derive(Clone, Copy, Debug, Default)]
pub struct Share {
    /// The successes.
    pub with: usize,
    /// The total.
    pub all: usize,
}

/// What the language server found in a folder.
#[derive(Debug)]
pub struct Checked {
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
    pub shoots: Share,
    /// The NamespacedCloudProfiles whose parent was found.
    pub children: Share,
    /// The sample files for which diagnostics were published.
    pub opened: Share,
    /// Whether any problem was reported on stderr.
    pub misses: bool,
}

impl Checked {
    /// The report.
    pub(crate) fn document(&self) -> Document {
        let mut document = Document::default();
        document.list(self.facts());
        document.blank();
        document.push(crate::output::Block::Table(self.needs()));
        document.remark(|document| {
            document.blank();
            document.paragraph(0, self.verdict());
        });
        document
    }

    fn facts(&self) -> Vec<Entry> {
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
            number => format!("{} from `with` and --with", messages::count(number, "file")),
        };
        let passed = (!self.passed.is_empty()).then(|| {
            let names = messages::first(&self.passed, SHOWN, SHOWN);
            let why = "unparsable documents that are not Gardener manifests";
            Entry::name("skipped", format!("{why}, in {names}"))
        });
        [
            Entry::name("folder", &self.folder),
            Entry::name("configuration", configuration),
            Entry::name("files", files),
            Entry::name("context", context),
        ]
        .into_iter()
        .chain(passed)
        .chain([
            Entry::name(
                "positions",
                Encoding::ALL
                    .map(|encoding| encoding.kind().as_str().to_owned())
                    .join(" or "),
            ),
            Entry::name("schemas", "built in; `cpcap schema` prints them"),
        ])
        .collect()
    }

    fn needs(&self) -> Table {
        let of_kind = |kind: ObjectKind| {
            let found = self.objects.iter().find(|(counted, _)| *counted == kind);
            messages::count(found.map_or(0, |(_, number)| *number), kind.as_str())
        };
        let share = |share: Share| format!("{} of {}", share.with, share.all);
        let answered = format!(
            "{} of {}",
            self.opened.with,
            messages::count(self.opened.all, "sample file")
        );
        let mut table = Table::new(["Feature", "Requires", "Found"], Widths::Within);
        for [feature, needs, here] in [
            [
                "diagnostics and quick fixes",
                "a Gardener manifest",
                &answered,
            ],
            [
                "CloudProfile hover and completion",
                "a CloudProfile",
                &of_kind(ObjectKind::CloudProfile),
            ],
            [
                "NamespacedCloudProfile hover and completion",
                "its parent",
                &share(self.children),
            ],
            [
                "worker pool hover and completion",
                "the Shoot's profile",
                &share(self.shoots),
            ],
            [
                "references, rename and usage counts",
                "Shoots",
                &of_kind(ObjectKind::Shoot),
            ],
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
