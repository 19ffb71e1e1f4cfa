//! Runs the rules for YAML syntax on one file.

use std::sync::{Arc, LazyLock};

use cpcap_analysis::landscape::ParsedFile;
use cpcap_base::finding::{Finding, Subject};
use cpcap_base::model::path::FieldPath;

use crate::rules::yaml::hide_secret_values;
use crate::rules::{self, DocumentView, Rule, RuleCheck};

static DOCUMENT_RULES: LazyLock<Vec<&'static Rule>> =
    LazyLock::new(|| rules::by_check(|check| matches!(check, RuleCheck::Document(_))));

pub(super) fn run_document_rules(file: &ParsedFile<'_>, out: &mut Vec<Finding>) {
    let start = out.len();
    for document in
        file.documents.iter().filter(|document| !file.strangers.contains(&document.index))
    {
        let template = file.template.filter(|template| template.document == document.index);
        let view = DocumentView {
            document,
            text: file.text,
            template,
            templated: file.is_broken_template(document),
        };
        let subject = Arc::new(Subject { document: document.index, ..Subject::default() });
        for rule in DOCUMENT_RULES.iter() {
            if let RuleCheck::Document(check) = rule.check {
                check(&view, &mut rule.text_reporter(file.file, &subject, &FieldPath::ROOT, out));
            }
        }
    }
    hide_secret_values(&mut out[start..], file.source);
}
