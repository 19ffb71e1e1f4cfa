use cpcap_analysis::embedded::{SYNCHRONIZED_IMAGES, SYNCHRONIZED_VERSIONS, WITHHELD};
use cpcap_analysis::landscape::placeholders::PLACEHOLDER_HELP;
use cpcap_analysis::messages::pluralize;
use cpcap_base::finding::{Finding, MissingInput, Severity};
use cpcap_base::message::Message;
use cpcap_base::source::Sources;

use crate::rules::{DocumentView, FindingBuilder, Reporter};

rule! {
    name: "yaml/unrendered-template",
    summary: "The file is an unrendered Helm, Go, Jinja, shell, Mako or ERB template.",
    since: "0.1.0",
    origin: Input,
    severity: Error,
    verdict: Gap(Placeholder),
    check: Document(check),
    scope: Part,
}

/// The step that works for a chart that the settings do not have.
pub const CHART_HELP: &str = "run `cpcap init` to set up its rendering";

/// Replaces the advice in the templates of a chart, whose values would bypass it.
pub(crate) fn advise_on_charts(findings: &mut [Finding], sources: &Sources) {
    for finding in findings.iter_mut().filter(|finding| finding.missing_input.is_some()) {
        if finding.rule == RULE.name && sources.get(finding.place.file).is_chart_template {
            finding.help = Some(format!("this file belongs to a Helm chart; {CHART_HELP}"));
        }
    }
}

fn check(view: &DocumentView<'_>, reporter: &mut Reporter<'_>) {
    let Some(template) = view.template else {
        return;
    };
    let engine = template.marker.engine;
    let marker = view.text.get(template.marker.span.range()).unwrap_or_default();
    if !template.broken
        && let Some((message, help)) = explain_generated_value(marker)
    {
        return reporter.report(
            FindingBuilder::new(template.marker.span, "", message)
                .severity(Severity::Warning)
                .help(help),
        );
    }
    let (severity, message, help, missing) = if template.broken {
        let message =
            Message::new(format!("this is {engine}, which is not YAML until you render it"))
                .append(format!(
                    ": cpcap did not check this document{}",
                    describe_other_markers(template.more, "document")
                ));
        let help = "render it with your own tool, and pass the result to `cpcap check --rendered OLD NEW` or \
                    `cpcap lint -`. To skip it, add it to `exclude` in .cpcap.yaml";
        (Severity::Error, message, help, MissingInput::Rendering)
    } else {
        let message =
            Message::new("kubectl sends this placeholder as text unless something replaces it")
                .explain(format!(
                    "cpcap did not check this value{}",
                    describe_other_markers(template.more, "line")
                ));
        (Severity::Warning, message, PLACEHOLDER_HELP, MissingInput::Variables)
    };
    reporter.report(
        FindingBuilder::new(template.marker.span, "", message)
            .severity(severity)
            .missing_input(missing)
            .value(marker.lines().next().unwrap_or_default())
            .help(help),
    );
}

/// Counts the remaining markers, since each file gets only one finding.
fn describe_other_markers(number: usize, noun: &str) -> String {
    match number {
        0 => String::new(),
        number => format!(
            ". Template markers also appear in {}",
            pluralize(number, format!("more {noun}"))
        ),
    }
}

/// The message and help for unknown values that do not come from a template engine.
fn explain_generated_value(marker: &str) -> Option<(&'static str, &'static str)> {
    if marker == SYNCHRONIZED_IMAGES {
        return Some((
            "the images from `machineImageUpdates` are unknown, so checks that need them were \
             skipped",
            "to check them, lint the CloudProfile from the cluster",
        ));
    }
    if marker == SYNCHRONIZED_VERSIONS {
        return Some((
            "the synchronized Kubernetes versions are unknown, so checks that need \
             them were skipped",
            "to check them, lint the CloudProfile from the cluster",
        ));
    }
    if marker == WITHHELD {
        return Some((
            "this embedded manifest was not checked, because it may be mixed with secret data",
            "separate the embedded manifests with `---`",
        ));
    }
    marker.starts_with("ENC[").then_some((
        "values encrypted with SOPS were not checked",
        "to check them, run `sops decrypt FILE | cpcap lint -`",
    ))
}
