//! `check` reports the finding of `design/not-in-catalog` under this rule if the type is new.

rule! {
    name: "change/unverified-machine-type",
    summary: "The cloud's catalog lacks a new machine type.",
    since: "1.2.0",
    origin: Change,
    severity: Warning,
    verdict: Mistake(Unusable),
    role: Change,
    check: Apply,
}
