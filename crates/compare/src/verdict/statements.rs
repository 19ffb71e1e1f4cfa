//! What there is to say about a change that does not fail. The mark and the first line both come from
//! this list, so they cannot disagree.

use super::{Category, Summary, TimelineEvent};

/// A kind of thing that was found or not checked. Every finding precedes every gap.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Statement {
    Hazards,
    RemovedShoots,
    /// An existing error blocks the deployment.
    Blocker,
    /// A risk, accepted or not, is known to exist.
    Risks,
    /// Machine types get another build of an existing version.
    Moves,
    Mistakes,
    Releases,
    /// The deployer does something else than the manifests say, or the check itself is edited.
    Deployment,
    /// Nodes are drained, or their pods are evicted.
    Nodes,
    /// The timeline has an event that disturbs a Shoot.
    Events,
    SideEffect,
    /// It is unknown whether nodes are replaced.
    UnknownNodes,
    Gaps,
}

impl Statement {
    /// Whether it gives `!` rather than `?`.
    pub fn is_finding(self) -> bool {
        !matches!(self, Self::UnknownNodes | Self::Gaps)
    }
}

impl Summary {
    /// Only a change without statements can get `✓`.
    pub fn list_statements(&self) -> Vec<Statement> {
        let has_gap =
            |is_finding| self.gaps().iter().any(|gap| gap.kind.is_finding() == is_finding);
        let may_disturb = self.timeline.events().into_iter().any(TimelineEvent::is_disturbing);
        let statements = [
            (Statement::Hazards, !self.hazards.0.is_empty()),
            (Statement::RemovedShoots, !self.shoots.removed.is_empty()),
            (Statement::Blocker, self.count(Category::Blocker) > 0),
            (Statement::Risks, self.has_known_risk),
            (Statement::Moves, !self.profiles.moves.is_empty()),
            (Statement::Mistakes, !self.mistakes.is_empty()),
            (Statement::Releases, !self.timeline.releases.0.is_empty()),
            (Statement::Deployment, has_gap(true)),
            (Statement::Nodes, self.nodes.is_disruptive()),
            (Statement::Events, self.timeline.has_disturbing_event()),
            (Statement::SideEffect, self.side_effect.is_some()),
            (Statement::UnknownNodes, self.nodes.unknown_pools > 0 || may_disturb),
            (Statement::Gaps, has_gap(false)),
        ];
        statements.into_iter().filter_map(|(statement, holds)| holds.then_some(statement)).collect()
    }
}
