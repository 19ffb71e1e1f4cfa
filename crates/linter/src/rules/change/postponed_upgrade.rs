//! `check` says which forced upgrades a project's extension of a version moves.

rule! {
    name: "change/postponed-upgrade",
    summary: "A project extends a version, which moves the forced upgrade of its Shoots.",
    since: "2.0.0",
    origin: Change,
    severity: Note,
    role: Change,
    check: Apply,
}
