//! Decided by [`crate::neighbors`].

rule! {
    name: "shoot/unhashed-reference",
    summary: "A Shoot refers to a generated ConfigMap or Secret without the hash that Kustomize adds to its name.",
    since: "1.8.0",
    origin: Input,
    severity: Warning,
    verdict: Mistake(WrongValue),
    check: Apply,
}
