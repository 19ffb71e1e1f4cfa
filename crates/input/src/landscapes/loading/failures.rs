//! Decides what a source that does not render means for a comparison.

use std::collections::HashSet;

use cpcap_base::coverage::UNRENDERED_EDIT;
use cpcap_linter::lint::explain_render_failure;

use crate::landscapes::error::{FailureCauses, RenderError, SourceError, SourceFailure};
use crate::landscapes::loading::kustomization_errors::report_kustomization_line;
use crate::landscapes::loading::loader::{ManifestLoader, UNRENDERED};
use crate::landscapes::loading::patch_errors::report_patch_line;
use crate::landscapes::loading::template_errors::report_template_line;

/// Turns the recorded failures into gaps. Fails if the change breaks or touches a failing source.
/// `is_new` is whether the base lacks the definition of `landscape`.
pub(crate) fn resolve_failures(
    loader: &mut ManifestLoader<'_>,
    landscape: Option<&str>,
    is_new: bool,
) -> Result<(), SourceError> {
    let (head, base): (Vec<_>, Vec<_>) =
        std::mem::take(&mut loader.cache.failures).into_iter().partition(|failure| failure.is_head);
    let fingerprints = |failures: &[SourceFailure]| -> HashSet<String> {
        failures.iter().map(|failure| failure.fingerprint.clone()).collect()
    };
    let in_head = fingerprints(&head);
    let in_base = fingerprints(&base);

    let mut noted = HashSet::new();
    for failure in head {
        if matches!(failure.error, RenderError::Undeployable(_))
            && in_base.contains(&failure.fingerprint)
        {
            if failure.is_changed && noted.insert(failure.file.clone()) {
                let message = format!("this change may not be deployed: {}", failure.error);
                loader.add_note(&failure.file, UNRENDERED_EDIT, message, "");
            }
            continue;
        }
        // A new landscape can also name a source that exists in neither revision.
        let is_misspelled = is_new && matches!(failure.error, RenderError::Missing(_));
        let is_fatal =
            failure.is_changed || is_misspelled || !in_base.contains(&failure.fingerprint);
        if is_fatal && !loader.cache.selection.is_only_user(&failure) {
            return Err(describe_fatal(loader, failure, landscape, loader.head.label.as_ref()));
        }
        let problem = format!("is unchanged and was not rendered: {}", failure.error);
        let help = "make it render from the files in git";
        loader.add_gap(&failure.file, &problem, help, false);
    }
    let label = loader.base.and_then(|base| base.label.as_ref());
    let revision = label.map_or("the base", String::as_str);
    loader.cache.is_repair = false;
    for failure in base {
        let SourceFailure { file, error, .. } = &failure;
        if in_head.contains(&failure.fingerprint)
            || matches!(error, RenderError::Undeployable(_))
            || is_new && matches!(error, RenderError::Missing(_))
        {
            continue;
        }
        if error.is_defect() {
            loader.cache.is_repair = true;
            let message = format!(
                "{} does not render at {revision}, so its objects were validated as new: {error}",
                loader.display_name(file)
            );
            loader.add_note(file, UNRENDERED, message, "");
        } else if matches!(error, RenderError::MissingDependency(_)) {
            let problem = format!("was not rendered at {revision}: {error}");
            let help = "put the archives of both versions into `charts/`";
            loader.add_gap(file, &problem, help, true);
        } else if matches!(error, RenderError::ComparedCiphertext) {
            let message = format!(
                "{} was encrypted at {revision}, so its objects were validated as new",
                loader.display_name(file)
            );
            loader.add_note(file, UNRENDERED_EDIT, message, "");
        } else {
            return Err(describe_fatal(loader, failure, landscape, label));
        }
    }
    Ok(())
}

pub(in crate::landscapes) fn describe_fatal(
    loader: &ManifestLoader<'_>,
    failure: SourceFailure,
    landscape: Option<&str>,
    revision: Option<&String>,
) -> SourceError {
    let sources = &*loader.sources;
    let mut findings = Vec::new();
    if let Some(rendering) = &failure.rendering {
        findings.extend(report_kustomization_line(&failure.error, rendering, sources));
        if findings.is_empty() && !matches!(failure.error, RenderError::Missing(_)) {
            findings = explain_render_failure(rendering, sources);
        }
        if findings.is_empty() {
            findings.extend(report_template_line(&failure.error, rendering, sources));
            findings.extend(report_patch_line(&failure.error, rendering, sources));
        }
    }
    let (file, line) = if let Some(first) = findings.first() {
        let source = sources.get(first.place.file);
        (source.name().to_owned(), source.line_index(first.place.span.start) + 1)
    } else {
        let (path, line) = failure.locate();
        (loader.display_name(path), line.min(loader.head.read_lossy(path).lines().count()).max(1))
    };
    let causes = (!findings.is_empty())
        .then(|| Box::new(FailureCauses { findings, sources: sources.clone() }));
    let mut source = landscape.map_or(failure.file, |name| format!("landscape `{name}`"));
    source.extend(revision.map(|revision| format!(" at {revision}")));
    SourceError { source, file, line, error: Box::new(failure.error), causes }
}
