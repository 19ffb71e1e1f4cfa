//! Decided by [`crate::neighbors::extensions::check_image_names`].

rule! {
    name: "design/unregistered-image",
    summary: "A profile offers a machine image for which the garden has no extension.",
    since: "2.0.0",
    origin: Documented,
    severity: Warning,
    verdict: Mistake(WrongValue),
    check: Neighbors,
}
