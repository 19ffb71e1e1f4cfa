//! Corrects lint findings for what the change does to their object. `lint` cannot tell whether a
//! Shoot is created, updated or left alone.

use std::collections::HashSet;

use super::{CheckRequest, LintComparison};
use crate::analysis::landscape::InputFile;
use crate::base::config::{Operation, Settings};
use crate::base::coverage::CoverageGap;
use crate::base::finding::{Finding, Origin, Severity};
use crate::base::model::object::ObjectKind;
use crate::base::source::{FileId, Place};
use crate::check::apply::{Decision, ManifestId};
use crate::check::lint::lint_with_context;
use crate::check::rules::shoot::name_too_long;
use crate::ops::diff::{ChangeState, Comparison};

/// The webhook reports this for a NamespacedCloudProfile only when it is applied again.
const ALREADY_IN_PARENT: &str = "provider/already-in-parent";

/// Replaces a message that claims a rejection. The related locations and the help name the limit.
const CREATE_ONLY: &str = "a new Shoot could no longer use this value. The existing Shoot keeps it, and can still be updated";

/// Identifies an object by its file and qualified name.
type ObjectName = (FileId, String);

impl LintComparison {
    /// `known_projects` are the namespaces whose project has a known name.
    pub(super) fn account_for_operations(
        &mut self,
        request: CheckRequest<'_>,
        comparison: &Comparison<'_>,
        known_projects: &HashSet<String>,
    ) {
        let mut added = HashSet::new();
        let mut sent = HashSet::new();
        for object in
            comparison.diff.objects.iter().filter(|object| object.state != ChangeState::Same)
        {
            let name = (object.item.file, object.item.object.qualified());
            // An added manifest may describe a stored Shoot.
            let decision = comparison.decisions.get(&ManifestId::new(object.item));
            let is_stored = matches!(decision, Some(Decision::Update | Decision::NoRequest));
            if object.state == ChangeState::Added
                && !is_stored
                && object.item.object.kind == ObjectKind::Shoot
                || object.item.is_create_only(request.sources)
            {
                added.insert(name.clone());
            }
            sent.insert(name);
        }
        // An edit that its deployer withholds today is sent once the deployer resumes.
        let withheld = comparison.diagnostics.list_notes(CoverageGap::NotApplied);
        let withheld: HashSet<_> = withheld.map(|note| note.subject.qualified()).collect();
        let names = self.errors.iter().map(object_name);
        sent.extend(names.filter(|(_, name)| withheld.contains(name)));
        let mut warnings = self.take_errors_of_other_requests(request, &sent);
        warnings.extend(find_creation_warnings(request, &added));
        // That warning guesses the name of the project.
        warnings.retain(|warning| {
            let namespace = warning.subject.namespace.as_ref();
            warning.rule != name_too_long::RULE.name
                || namespace.is_none_or(|namespace| !known_projects.contains(namespace))
        });
        self.add_new(warnings, request.deny);
    }

    /// Turns errors into warnings if their object is unchanged, and only a request that the change
    /// does not send would be rejected.
    fn take_errors_of_other_requests(
        &mut self,
        request: CheckRequest<'_>,
        sent: &HashSet<ObjectName>,
    ) -> Vec<Finding> {
        let is_unchanged = |error: &Finding| {
            error.severity == Severity::Error
                && matches!(error.origin, Origin::Admission | Origin::Provider)
                && !sent.contains(&object_name(error))
        };
        let is_unchanged_shoot = |error: &Finding| is_shoot(error) && is_unchanged(error);
        let files = self
            .errors
            .iter()
            .filter(|error| is_unchanged_shoot(error))
            .map(|error| error.place.file);
        let (files, others) = split_files(request, &files.collect());
        let mut on_update = HashSet::new();
        if !files.is_empty() {
            let outcome =
                lint_with_context(request.sources, &files, &others, &files, request.settings);
            let errors = outcome.findings.iter().filter(|error| error.severity == Severity::Error);
            on_update.extend(errors.map(locate_finding));
        }
        let taken = self.errors.extract_if(.., |error| {
            is_unchanged_shoot(error) && !on_update.contains(&locate_finding(error))
                || is_unchanged(error) && error.rule == ALREADY_IN_PARENT
        });
        taken
            .map(|error| Finding {
                severity: Severity::Warning,
                error_type: None,
                message: if is_shoot(&error) {
                    CREATE_ONLY.to_owned()
                } else {
                    format!("{}. This takes effect when the object is next applied", error.message)
                },
                ..error
            })
            .collect()
    }
}

/// Returns the warnings that apply only to new Shoots.
fn find_creation_warnings(request: CheckRequest<'_>, added: &HashSet<ObjectName>) -> Vec<Finding> {
    let (files, _) = split_files(request, &added.iter().map(|(file, _)| *file).collect());
    if files.is_empty() {
        return Vec::new();
    }
    let [mut on_create, on_update] = [Operation::Create, Operation::Update].map(|operation| {
        let settings = Settings { operation, ..request.settings.clone() };
        lint_with_context(request.sources, &files, &[], &[], &settings).findings
    });
    let known: HashSet<_> = on_update.iter().map(locate_finding).collect();
    on_create.retain(|finding| {
        finding.severity == Severity::Warning
            && is_shoot(finding)
            && added.contains(&object_name(finding))
            && !known.contains(&locate_finding(finding))
    });
    on_create
}

/// Returns the `selected` files of the new revision, and all others.
fn split_files(
    request: CheckRequest<'_>,
    selected: &HashSet<FileId>,
) -> (Vec<InputFile>, Vec<InputFile>) {
    let files = request.new.iter().chain(request.context);
    files.partition(|input| selected.contains(&input.file))
}

fn is_shoot(finding: &Finding) -> bool {
    finding.subject.kind() == ObjectKind::Shoot.as_str()
}

fn object_name(finding: &Finding) -> ObjectName {
    (finding.place.file, finding.subject.qualified())
}

fn locate_finding(finding: &Finding) -> (&'static str, Place) {
    (finding.rule, finding.place)
}
