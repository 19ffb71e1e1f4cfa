//! Describes which placeholders in a source stand for unknown values.

/// Which placeholders may still be replaced before a text reaches the API server. Each level
/// includes the earlier ones, and the placeholders of later levels are plain text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Substitution {
    /// Only values that SOPS has encrypted.
    Decryption,
    /// `${NAME}`, as Flux replaces it.
    Variables,
    /// `{{ … }}`, `(( … ))` and `$NAME`.
    Expressions,
    /// `<NAME>`, `__NAME__`, `@NAME@`, `%NAME%`, `$(NAME)` and words such as `REPLACE_ME`.
    #[default]
    Markers,
    /// `<name>`, `((name))`, `$name` and `CLUSTER_NAME`, which are also found in examples and in
    /// valid values.
    AmbiguousMarkers,
}
