//! The only way out for the findings of rules. It masks their value, message and help, because the
//! library and the editor pass findings on as they are.

use std::borrow::Cow;

use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::{Finding, Origin};
use cpcap_base::message::Message;
use cpcap_base::secrets::{
    FileKind, HIDDEN, LocatedValue, Secrecy, ValueContext, find_unknown_values, hide_logins,
};
use cpcap_base::source::Span;

/// A list of findings that accepts none without masking it.
#[derive(Debug)]
pub(super) struct FindingSink<'a>(&'a mut Vec<Finding>);

impl<'a> FindingSink<'a> {
    pub(super) fn new(findings: &'a mut Vec<Finding>) -> Self {
        Self(findings)
    }

    /// `item` is the object of the finding, if it could be decoded. `summary` describes its rule.
    pub(super) fn push(
        &mut self,
        mut finding: Finding,
        item: Option<&DecodedObject<'_>>,
        summary: &str,
    ) {
        hide_finding_logins(&mut finding);
        let item = item.filter(|item| item.file == finding.place.file);
        hide_secret_value(&mut finding, item, summary);
        if let Some(item) = item {
            // A message can quote other values than the one that it marks.
            let secrets = item.document.tree.known_secrets.keep_distinctive();
            finding.edit_texts(&|text| secrets.hide_in(text));
        }
        self.0.push(finding);
    }
}

fn hide_finding_logins(finding: &mut Finding) {
    let hide = |text: &mut String| {
        if let Cow::Owned(hidden) = hide_logins(text) {
            *text = hidden;
        }
    };
    if finding.message.contains('@') || finding.summary().contains('@') {
        let mut message = finding.to_message();
        message.summary.iter_mut().chain([&mut message.text]).for_each(hide);
        finding.set_message(message);
    }
    finding.help.iter_mut().for_each(hide);
    finding.related.iter_mut().for_each(|label| hide(&mut label.text));
}

/// Whether the value of a finding quotes a map with a value that an excerpt would hide.
fn quotes_unknown_value(quoted: &str, item: &DecodedObject<'_>, span: Span) -> bool {
    let source = item.source;
    let first = source.line_index(span.start);
    quoted.contains(':')
        && (first..=source.line_index(span.end)).take(quoted.lines().count()).any(|line| {
            let line = source.line_span(line).range();
            let mut values = find_unknown_values(item.text, line, FileKind::Manifest).into_iter();
            values.any(|value| item.text.get(value).is_some_and(|value| quoted.contains(value)))
        })
}

/// Words a finding about a secret without its value.
fn hide_secret_value(finding: &mut Finding, item: Option<&DecodedObject<'_>>, summary: &str) {
    let located = item.and_then(|item| LocatedValue::at(&item.document.tree, finding.place.span));
    // A value of the parent, or one that an apply keeps from the stored object, has only its path.
    if (located.is_none() || finding.place.span.is_empty())
        && let Some(text) = &finding.value
        && ValueContext::for_path(&finding.field).classify(text) == Secrecy::Secret
    {
        finding.value = Some(HIDDEN.to_owned());
        return reword_without_value(finding, summary);
    }
    let Some((value, item)) = located.zip(item) else {
        return;
    };
    let is_secret = value.is_secret();
    // A map or list can be most of the file. The value of a finding about size is only measured.
    let contains_secret = || {
        finding.origin != Origin::Size
            && value.is_collection()
            && (item.source.may_hold_secrets() && !value.list_secrets().is_empty()
                || finding
                    .value
                    .as_ref()
                    .is_some_and(|quoted| quotes_unknown_value(quoted, item, finding.place.span)))
    };
    if finding.value.is_some() && (is_secret || contains_secret()) {
        finding.value = Some(HIDDEN.to_owned());
    }
    let is_about_key = finding.place.span.end <= item.document.tree.span(value.node).start;
    if is_secret && !is_about_key {
        reword_without_value(finding, summary);
    }
}

fn reword_without_value(finding: &mut Finding, summary: &str) {
    let mut letters = summary.trim_end_matches('.').chars();
    let clause: String =
        letters.next().into_iter().flat_map(char::to_lowercase).chain(letters).collect();
    finding.set_message(
        Message::new(clause).explain("The value is not shown, because it may be a secret"),
    );
    // The rule's own help may quote the value.
    if finding.help.is_some() {
        finding.help =
            Some(format!("run `cpcap explain {}` to see what is expected", finding.rule));
    }
    finding.related.clear();
    if let Some(fix) = &mut finding.fix {
        "correct the value".clone_into(&mut fix.title);
    }
}
