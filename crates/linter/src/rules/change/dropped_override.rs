//! `lint` only notes such a version, because it may already be stored. `check` knows that it is new.

rule! {
    name: "change/dropped-override",
    summary: "A change adds an expired or unavailable version to a project, which the API server drops.",
    since: "2.0.0",
    origin: Change,
    severity: Warning,
    verdict: Mistake(NoEffect),
    role: Change,
    check: Apply,
}
