//! Runs the rules for YAML syntax and strict decoding.

use std::collections::BTreeSet;
use std::sync::Arc;

use cpcap_analysis::landscape::{DecodedObject, Landscape, OtherDocument, OtherKind, ParsedFile};
use cpcap_analysis::resolution::parents::ParentIndex;
use cpcap_base::config::{Preview, Settings};
use cpcap_base::finding::{Finding, Origin, Severity, Subject};
use cpcap_base::model::path::FieldPath;
use cpcap_base::source::{FileId, Sources};
use cpcap_base::yaml::YamlDocument;

use crate::rules::{self, ObjectView, RuleCheck};

use super::document_rules::run_document_rules;
use super::indentation::explain_indentation;
use super::{SearchBudget, postprocess, relative_path};

/// Checks the YAML syntax of files.
pub fn find_syntax_errors<'f>(
    sources: &Sources,
    files: impl Iterator<Item = &'f ParsedFile<'f>>,
) -> Vec<Finding> {
    let mut findings = Vec::new();
    let files: Vec<&ParsedFile<'_>> = files.collect();
    for file in &files {
        run_document_rules(file, &mut findings);
    }
    explain_indentation(&mut findings, files.into_iter(), &SearchBudget::default());
    postprocess::sort_findings(&mut findings, sources);
    findings
}

/// Checks documents whose `apiVersion` or `kind` is not recognised.
pub fn find_unknown_kinds<'f>(files: impl Iterator<Item = &'f ParsedFile<'f>>) -> Vec<Finding> {
    let mut findings = Vec::new();
    let files: Vec<&ParsedFile<'_>> = files.collect();
    let templates = find_broken_templates(files.iter().copied());
    let landscape = Landscape::with_preview(files, Preview::default());
    for other in &landscape.others {
        if !templates.contains(&(other.file, other.document.index)) {
            run_other_kind_rules(other, &mut findings);
        }
    }
    findings
}

/// Checks only syntax and decoding, for commands other than `lint`.
#[derive(Clone, Copy, Debug)]
pub struct DecodingCheck<'r, 'a> {
    /// The parsed files, without duplicates.
    pub files: &'r [&'a ParsedFile<'a>],
    /// The objects decoded from them.
    pub landscapes: &'r [&'a Landscape<'a>],
    /// The parents of the NamespacedCloudProfiles.
    pub parents: &'r ParentIndex<'a>,
    /// The settings of the run.
    pub settings: &'r Settings,
}

impl<'a> DecodingCheck<'_, 'a> {
    /// The syntax and decoding errors in the files that `only` selects.
    #[must_use]
    pub fn faults(&self, sources: &Sources, only: impl Fn(FileId) -> bool) -> Vec<Finding> {
        let files = || self.files.iter().copied().filter(|file| only(file.file));
        let mut findings = Vec::new();
        for file in files() {
            run_document_rules(file, &mut findings);
        }
        let templates = find_broken_templates(files());
        let is_checked = |file: FileId, document: &YamlDocument<'_>| {
            only(file) && !templates.contains(&(file, document.index))
        };
        for landscape in self.landscapes {
            for other in landscape.others.iter().chain(&landscape.lists) {
                if is_checked(other.file, other.document) {
                    run_other_kind_rules(other, &mut findings);
                }
            }
            for item in &landscape.items {
                if is_checked(item.file, item.document) {
                    self.check_object(item, sources, &mut findings);
                }
            }
        }
        findings.retain(|finding| {
            matches!(finding.origin, Origin::Decode | Origin::Input)
                && finding.severity == Severity::Error
        });
        explain_indentation(&mut findings, files(), &SearchBudget::default());
        postprocess::sort_findings(&mut findings, sources);
        findings
    }

    fn check_object(&self, item: &'a DecodedObject<'a>, sources: &Sources, out: &mut Vec<Finding>) {
        let mut findings = Vec::new();
        // The provider determines how `providerConfig` is decoded and what its type is called.
        let extension =
            if item.shape.is_empty() { None } else { self.parents.provided(item, sources) };
        let part = extension.as_ref().and_then(|extension| extension.decoded(item));
        let view = ObjectView {
            item,
            old: None,
            part,
            apply_mode: item.apply_mode(sources),
            settings: self.settings,
        };
        for rule in rules::all()
            .filter(|rule| rule.origin == Origin::Decode && rule.applies(item.document.incomplete))
        {
            if let RuleCheck::Object(check) = rule.check {
                check(&view, &mut rule.object_reporter(item, &mut findings));
            }
        }
        findings.retain(|finding| !is_in_provider_config(finding, item));
        out.append(&mut findings);
    }
}

/// Whether a decoding error is inside `providerConfig`. The API server passes that field through,
/// so the extension reports the error.
pub(super) fn is_in_provider_config(finding: &Finding, item: &DecodedObject<'_>) -> bool {
    finding.origin == Origin::Decode
        && relative_path(&finding.field, item)
            .after(["spec", "providerConfig"])
            .is_some_and(|below| !below.is_empty())
}

pub(super) fn run_other_kind_rules(other: &OtherDocument<'_>, out: &mut Vec<Finding>) {
    let (kind, name, prefix) = match &other.what {
        OtherKind::Unknown(unknown) => (Some(*unknown.kind), unknown.name, &unknown.prefix),
        OtherKind::Foreign(foreign) => (foreign.kind, None, &foreign.prefix),
        OtherKind::List(_) => (None, None, &FieldPath::ROOT),
    };
    let named = |text: &str| (!text.is_empty()).then(|| text.to_owned());
    let subject = Arc::new(Subject {
        document: other.document.index,
        kind: kind.and_then(named),
        namespace: None,
        name: name.and_then(named),
        ..Subject::default()
    });
    for rule in rules::all() {
        if let RuleCheck::Other(check) = rule.check {
            check(other, &mut rule.text_reporter(other.file, &subject, prefix, out));
        }
    }
}

/// The file and document index of each unrendered template that cannot be parsed.
pub(super) fn find_broken_templates<'f>(
    files: impl Iterator<Item = &'f ParsedFile<'f>>,
) -> BTreeSet<(FileId, usize)> {
    let templates = files.flat_map(|file| {
        file.documents
            .iter()
            .filter(|document| file.is_broken_template(document))
            .map(|document| (file.file, document.index))
    });
    templates.collect()
}
