//! Writes JUnit XML, with one suite per file and one test per finding. A clean file is one passing
//! test. A finding below the failure threshold passes, with its message as output.

use std::collections::{BTreeMap, HashMap};
use std::io::{self, Write};

use cpcap_base::finding::Finding;
use cpcap_base::sanitize::{escape_line, escape_text};
use cpcap_base::source::{FileId, Sources};
use cpcap_linter::lint::LintOutcome;

use crate::findings::{FindingDisplayOptions, full_message};

pub(super) fn write(
    outcome: &LintOutcome,
    sources: &Sources,
    options: FindingDisplayOptions<'_>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut by_file: BTreeMap<&str, Vec<&Finding>> = BTreeMap::new();
    let name = |file: FileId| sources.get(file).name();
    for file in &outcome.files {
        by_file.entry(name(*file)).or_default();
    }
    for finding in &outcome.findings {
        by_file.entry(name(finding.place.file)).or_default().push(finding);
    }
    // Jenkins rejects a report without tests.
    if by_file.is_empty() {
        by_file.insert("cpcap", Vec::new());
    }
    let fails = |finding: &&&Finding| finding.severity >= options.failing;
    let failures = by_file.values().flatten().filter(fails).count();
    let tests: usize = by_file.values().map(|findings| findings.len().max(1)).sum();
    writeln!(out, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>")?;
    writeln!(
        out,
        "<testsuites name=\"cpcap\" tests=\"{tests}\" failures=\"{failures}\" errors=\"0\">"
    )?;
    for (name, findings) in &by_file {
        let tests = findings.len().max(1);
        let failures = findings.iter().filter(fails).count();
        let name = escape_attribute(name);
        writeln!(
            out,
            "  <testsuite name=\"{name}\" tests=\"{tests}\" failures=\"{failures}\" errors=\"0\" \
             skipped=\"0\">"
        )?;
        if findings.is_empty() {
            writeln!(out, "    <testcase name=\"no findings\" classname=\"{name}\"/>")?;
        }
        let mut titles = HashMap::new();
        for finding in findings {
            let title = unique_title(finding, sources, &mut titles);
            write_test_case(finding, &title, &name, fails(&finding), sources, out)?;
        }
        writeln!(out, "  </testsuite>")?;
    }
    writeln!(out, "</testsuites>")
}

/// Returns an escaped test name. Repeated names are numbered, because GitLab drops duplicates.
fn unique_title(finding: &Finding, sources: &Sources, seen: &mut HashMap<String, usize>) -> String {
    let position = sources.get(finding.place.file).position(finding.place.span.start);
    let title =
        escape_attribute(&format!("{} at {}:{}", finding.rule, position.line, position.column));
    let count = seen.entry(title.clone()).or_default();
    *count += 1;
    if *count == 1 { title } else { format!("{title} ({count})") }
}

/// Writes one test. `title` and `file` must already be escaped.
fn write_test_case(
    finding: &Finding,
    title: &str,
    file: &str,
    fails: bool,
    sources: &Sources,
    out: &mut dyn Write,
) -> io::Result<()> {
    let place = sources.place_of(finding.place);
    let body = escape_content(&format!(
        "{}: {}[{}] {}",
        escape_line(&place),
        finding.severity,
        finding.rule,
        full_message(finding, sources)
    ));
    writeln!(out, "    <testcase name=\"{title}\" classname=\"{file}\">")?;
    if fails {
        let message = escape_attribute(&finding.display_message());
        writeln!(
            out,
            "      <failure type=\"{}\" message=\"{message}\">{body}</failure>",
            finding.severity
        )?;
    } else {
        writeln!(out, "      <system-out>{body}</system-out>")?;
    }
    writeln!(out, "    </testcase>")
}

/// Escapes element content, including `>` because of `]]>`. Characters that XML forbids become
/// visible escapes.
fn escape_content(text: &str) -> String {
    let shown = escape_text(text).replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    shown.replace('\u{fffe}', "\\u{fffe}").replace('\u{ffff}', "\\u{ffff}")
}

/// Escapes an attribute value, including the newlines and tabs that parsers would turn into spaces.
fn escape_attribute(value: &str) -> String {
    escape_content(value).replace('"', "&quot;").replace('\n', "&#10;").replace('\t', "&#9;")
}

#[cfg(test)]
mod tests {
    use super::{escape_attribute, escape_content};

    #[test]
    fn nothing_ends_a_text_or_an_attribute_early() {
        assert_eq!(
            escape_content("<a> ]]> & ü\u{0}\u{ffff}\r\n"),
            "&lt;a&gt; ]]&gt; &amp; ü\\u{0}\\u{ffff}\\u{d}\n"
        );
        assert_eq!(escape_attribute("\"'\n\t"), "&quot;'&#10;&#9;");
    }
}
