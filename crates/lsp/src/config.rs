//! Diagnostics for an open `.cpcap.yaml`.

use std::path::Path;

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::file::{ConfigProblem, Configuration, NAME};
use cpcap_base::config::{Gates, known_gate};
use cpcap_base::source::{Source, Sources, Span};
use cpcap_input::repository::Confinement;
use cpcap_input::settings::validate_config;
use lsp_types::{Diagnostic, DiagnosticSeverity};

use crate::features::{self, PositionEncoding};

/// Whether a file is a configuration file.
pub(super) fn is_config(path: &Path) -> bool {
    path.file_name().is_some_and(|name| name == NAME)
}

/// Validates the buffer of a configuration file.
pub(super) fn diagnose_config(
    path: &Path,
    source: &Source,
    encoding: PositionEncoding,
) -> Vec<Diagnostic> {
    // Use a fresh source: syntax errors are ignored in non-manifests that a directory search found.
    let mut sources = Sources::default();
    let file = sources.add(Source::new(source.name(), source.text()));
    let (config, mut problems) = validate_config(InputFile { file, fault: None }, &sources);
    if let (Some(config), Some(dir)) = (&config, path.parent()) {
        problems.extend(check_consistency(config, dir));
    }
    let convert = |problem: ConfigProblem| {
        let message = match problem.field.as_str() {
            "" => problem.message,
            field => format!("{field}: {}", problem.message),
        };
        features::ConfigDiagnostic { message, help: problem.help, span: problem.span }
    };
    let mut diagnostics =
        features::config_diagnostics(problems.into_iter().map(convert), source, encoding);
    let unknown_gates = config.iter().flat_map(|config| &config.feature_gates).filter_map(|gate| {
        Some(features::ConfigDiagnostic {
            message: known_gate(&gate.value.0).err()?,
            help: None,
            span: gate.span,
        })
    });
    for mut warning in features::config_diagnostics(unknown_gates, source, encoding) {
        warning.severity = Some(DiagnosticSeverity::WARNING);
        diagnostics.push(warning);
    }
    diagnostics
}

/// Checks for conflicting feature gates and missing paths.
fn check_consistency(config: &Configuration, dir: &Path) -> Vec<ConfigProblem> {
    let problem = |field: &str, span: Span, message: String| ConfigProblem {
        field: field.to_owned(),
        message,
        help: None,
        span,
    };
    let mut problems = Vec::new();
    let gates = config.feature_gates.iter().map(|gate| &gate.value);
    let minor = config.gardener_release.map(|release| release.minor());
    if let Err(reason) =
        Gates::chosen(minor, gates.map(|(name, enabled)| (name.as_str(), *enabled)))
        && let Some(first) = config.feature_gates.first()
    {
        problems.push(problem("feature-gates", first.span, reason));
    }
    for path in &config.with {
        let is_pattern = path.value.contains(['*', '?', '[', '{']);
        if let Err(error) = Confinement::new(dir).require_inside(&dir.join(&path.value)) {
            let message = format!("cannot read {}: {error}", path.value);
            problems.push(problem("with", path.span, message));
        } else if !is_pattern && !dir.join(&path.value).exists() {
            let message = format!("cannot read {}: no such file or directory", path.value);
            problems.push(problem("with", path.span, message));
        }
    }
    problems
}
