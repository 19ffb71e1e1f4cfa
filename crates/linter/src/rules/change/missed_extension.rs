//! `check` names the Shoots that a project's extension of a version does not reach.

rule! {
    name: "change/missed-extension",
    summary: "A project extends a version, but a Shoot that runs it uses another profile.",
    since: "2.0.0",
    origin: Change,
    severity: Warning,
    verdict: Mistake(WrongUpdate),
    role: Change,
    check: Apply,
}
