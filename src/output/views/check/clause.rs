//! One statement in the first line of a check that passes.

/// What a clause is about, in the order of the line. Decisions about the line read only this.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Topic {
    /// Harm to a Shoot.
    Hazard,
    /// An existing error that blocks the deployment.
    Blocker,
    AcceptedRisk,
    /// Machine types get another build of an existing version.
    Move,
    Mistake,
    /// An edit that somebody has to read.
    Review,
    /// An edit that harms nothing. It is named only if nothing but drift is.
    Routine,
    /// What the change does to Shoots, apart from the next two topics.
    Effect,
    /// A side effect of applying a manifest, which does not say which Shoot is edited.
    Drift,
    /// Shoots whose own edits drain nodes.
    Draining,
    Maintenance,
    /// Something that was not checked.
    Gap,
    /// What is left to say if there is no other clause.
    AllClear,
}

pub(super) struct Clause {
    pub topic: Topic,
    pub text: String,
}

/// The clauses of a line, ordered by topic.
#[derive(Default)]
pub(super) struct Clauses(Vec<Clause>);

impl Clauses {
    pub(super) fn add(&mut self, topic: Topic, texts: impl IntoIterator<Item = String>) {
        let position = self.0.partition_point(|clause| clause.topic <= topic);
        self.0.splice(position..position, texts.into_iter().map(|text| Clause { topic, text }));
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn has(&self, topic: Topic) -> bool {
        self.0.iter().any(|clause| clause.topic == topic)
    }

    /// Whether there is no clause about another topic.
    pub(super) fn has_only(&self, topic: Topic) -> bool {
        self.0.iter().all(|clause| clause.topic == topic)
    }

    pub(super) fn join(&self) -> String {
        self.0.iter().map(|clause| clause.text.as_str()).collect::<Vec<_>>().join("; ")
    }
}
