//! The statements of which the first line of a check shows the most important one.

use super::wording::Wordings;

/// What a clause is about. Of the clauses with one [`Reach`], the most important comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Topic {
    /// Harm to a Shoot.
    Hazard,
    RemovedShoot,
    /// An existing error that blocks the deployment.
    Blocker,
    /// Machine types are left without any image.
    LastImage,
    AcceptedRisk,
    /// Machine types get another build of an existing version.
    Move,
    Mistake,
    /// A new image version differs from the one that it follows.
    Release,
    /// The deployer does something else than the manifests say.
    Deployment,
    /// What the change does to Shoots, apart from the next three topics.
    Effect,
    /// Shoots whose own edits drain nodes.
    Draining,
    /// Maintenance drains nodes, or forces an upgrade.
    Maintenance,
    /// A side effect of applying a manifest.
    Drift,
    /// An edit to the check itself.
    Policy,
    /// An edit that reached no object, and so was not checked at all.
    UnseenEdit,
    /// An edit that somebody has to read.
    Review,
    /// Something else that was not checked.
    Gap,
    /// An edit or an update that harms nothing.
    Routine,
    /// What is left to say if there is no other clause.
    AllClear,
}

/// Whom a clause concerns. What happens to running Shoots precedes everything else.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Reach {
    RunningShoots,
    Manifests,
}

impl Reach {
    pub(super) fn of_shoots(count: usize) -> Self {
        if count > 0 { Self::RunningShoots } else { Self::Manifests }
    }
}

/// How a clause is counted if the line shows another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ClauseKind {
    Finding,
    Gap,
    Routine,
}

impl Topic {
    pub(super) fn kind(self) -> ClauseKind {
        match self {
            Self::UnseenEdit | Self::Review | Self::Gap => ClauseKind::Gap,
            Self::Routine | Self::AllClear => ClauseKind::Routine,
            _ => ClauseKind::Finding,
        }
    }

    /// The reach of a clause that does not state its own. A blocker holds back every effect.
    pub(super) fn reach(self) -> Reach {
        match self {
            Self::Hazard
            | Self::RemovedShoot
            | Self::Blocker
            | Self::Effect
            | Self::Draining
            | Self::Maintenance => Reach::RunningShoots,
            _ => Reach::Manifests,
        }
    }

    /// The text between the first word of the line and the clause.
    pub(super) fn link(self, lead: Lead) -> &'static str {
        match self {
            Self::Hazard => ", with a risk: ",
            Self::AcceptedRisk => ", with an accepted risk: ",
            Self::Review => ", review by hand: ",
            _ if lead == Lead::Risky => ": ",
            Self::RemovedShoot
            | Self::Effect
            | Self::Draining
            | Self::Maintenance
            | Self::Routine
            | Self::AllClear => ": ",
            _ => ", but ",
        }
    }
}

/// What the first word of the line says about a change that does not fail.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Lead {
    /// `Passed` or `Accepted`, with which a likely mistake is in contrast.
    Passed,
    Risky,
}

pub(super) struct Clause {
    pub reach: Reach,
    pub topic: Topic,
    pub wordings: Wordings,
    /// Whether it is a gap that also names one of the routine edits.
    pub names_edit: bool,
}

/// Clauses, ordered by reach and topic.
#[derive(Default)]
pub(super) struct Clauses(Vec<Clause>);

impl Clauses {
    pub(super) fn add<W: Into<Wordings>>(
        &mut self,
        topic: Topic,
        clauses: impl IntoIterator<Item = W>,
    ) {
        for wordings in clauses {
            self.add_with_reach(topic.reach(), topic, wordings.into());
        }
    }

    pub(super) fn add_with_reach(&mut self, reach: Reach, topic: Topic, wordings: Wordings) {
        self.insert(Clause { reach, topic, wordings, names_edit: false });
    }

    pub(super) fn insert(&mut self, clause: Clause) {
        let position = self
            .0
            .partition_point(|other| (other.reach, other.topic) <= (clause.reach, clause.topic));
        self.0.insert(position, clause);
    }

    /// Returns the most important clause, and the others.
    pub(super) fn split_first(&self) -> Option<(&Clause, &[Clause])> {
        self.0.split_first()
    }
}
