//! Accounts for Helm and Kustomize in the result of a comparison.

use std::collections::HashSet;

use crate::analysis::impact::ImpactKind;
use crate::analysis::source_map::SourceMap;
use crate::base::finding::{Finding, Origin, Severity};
use crate::base::source::{Place, Sources, Span};
use crate::ops::diff::Diff;

impl Diff<'_> {
    /// Reports the files that were not rendered or read, and traces rendered locations to their
    /// sources. `affects_users` is whether the verdict depends on knowing every Shoot.
    pub(super) fn with_rendering(mut self, sources: &Sources, affects_users: bool) -> Self {
        let mut impacts = self
            .objects
            .iter()
            .filter(|object| object.profiles.is_some())
            .flat_map(|object| &object.impacts);
        let may_harm_users = impacts.any(|impact| {
            matches!(
                impact.kind(),
                ImpactKind::Flavor
                    | ImpactKind::Artifact
                    | ImpactKind::Classification
                    | ImpactKind::Stuck
            )
        });
        for gap in &sources.gaps {
            let place = Place {
                file: gap.file,
                span: Span::at(0),
            };
            let finding = Finding {
                help: Some(gap.help.clone()),
                ..Finding::without_rule(
                    gap.code,
                    Severity::Warning,
                    Origin::Input,
                    place,
                    gap.message.clone(),
                )
            };
            if gap.is_blocking || affects_users || may_harm_users {
                self.unchecked.push(finding);
            } else {
                self.notes.push(Finding {
                    message: format!(
                        "{}. The verdict does not take this file into account",
                        gap.message
                    ),
                    ..finding
                });
            }
        }
        // An unrendered patch may add the very entry that a Shoot was rejected for.
        let unreliable: HashSet<&str> = sources
            .gaps
            .iter()
            .flat_map(|gap| &gap.unreliable_paths)
            .map(String::as_str)
            .collect();
        let doubtful = self.refused.extract_if(.., |finding| {
            finding.origin == Origin::Admission
                && finding.subject.kind() == "Shoot"
                && unreliable.contains(sources.get(finding.place.file).path())
        });
        self.unchecked.extend(doubtful.map(|finding| Finding {
            rule: "input/not-rendered",
            message: format!(
                "{}: {}. This error may disappear once the Kustomize patches are applied",
                sources.place_of(finding.place),
                finding.message
            ),
            help: None,
            error_type: None,
            ..finding
        }));

        let mut map = SourceMap::new(sources);
        for finding in [
            &mut self.refused,
            &mut self.unchecked,
            &mut self.unreadable,
            &mut self.notes,
        ]
        .into_iter()
        .flatten()
        {
            map.relocate(finding);
        }
        for object in &mut self.objects {
            for place in object
                .impacts
                .iter_mut()
                .filter_map(|impact| impact.new.as_mut())
            {
                *place = map.trace(*place).unwrap_or(*place);
            }
            for place in object
                .impacts
                .iter_mut()
                .filter_map(|impact| impact.old.as_mut())
            {
                *place = map.trace(*place).unwrap_or(*place);
            }
        }
        self
    }
}
