//! Separates the advice of `lint` from its predictions of what the API server rejects.
//!
//! `lint` sees neither the stored object nor the request, so its predictions count only for the
//! objects that the simulation does not decide.

use std::cell::RefCell;
use std::collections::HashMap;
use std::sync::Arc;

use crate::base::finding::{ErrorType, Finding, Origin, Subject, SubjectId};
use crate::base::source::Place;
use crate::check::apply::{Decision, Decisions, ManifestId, is_rejection};
use crate::check::lint::{LintOutcome, LintRequest};

/// The manifest of each predicted rejection. The subject is kept so that its ID stays valid.
pub(super) struct Predictions(HashMap<PredictionKey, (ManifestId, Arc<Subject>)>);

type PredictionKey = (SubjectId, &'static str, Place);

fn identify(finding: &Finding) -> PredictionKey {
    (finding.subject_id(), finding.rule, finding.place)
}

/// Runs `request`, and notes its predictions before the settings change their severity.
pub(super) fn lint_with_predictions(request: LintRequest<'_>) -> (LintOutcome, Predictions) {
    let predictions = RefCell::new(HashMap::new());
    let outcome = request.run_with(&mut |_, _| {}, &|update, findings| {
        let manifests: HashMap<_, _> =
            update.input.items.iter().map(|item| (item.subject_id(), item)).collect();
        // Whether a manifest can be decoded does not depend on the request.
        for finding in findings
            .iter()
            .filter(|finding| is_rejection(finding) && finding.origin != Origin::Decode)
        {
            if let Some(manifest) = manifests.get(&finding.subject_id()) {
                let owner = (ManifestId::new(manifest), Arc::clone(&finding.subject));
                predictions.borrow_mut().insert(identify(finding), owner);
            }
        }
    });
    (outcome, Predictions(predictions.into_inner()))
}

impl Predictions {
    /// Whether the simulation has answered what `finding` predicts. `is_new` is whether the base
    /// lacks the finding.
    pub(super) fn is_superseded(
        &self,
        finding: &Finding,
        is_new: bool,
        decisions: &Decisions,
    ) -> bool {
        match self.0.get(&identify(finding)).and_then(|(manifest, _)| decisions.get(manifest)) {
            Some(Decision::Create) => true,
            // The stored object can supply a missing field. A mistake that the merge only hides,
            // such as a duplicate list item, remains one.
            Some(Decision::Update) => {
                finding.origin != Origin::Static || finding.error_type == Some(ErrorType::Required)
            }
            // A malformed value is a mistake even in a field that the deployer does not send.
            Some(Decision::NoRequest) => finding.origin == Origin::Admission,
            Some(Decision::ParentKept) => is_new,
            None => false,
        }
    }
}
