//! Names the landscapes that are found without a configuration.

/// Derives a landscape name from the name of a file, directory or cluster.
pub(crate) fn landscape_name(text: &str) -> String {
    let name =
        text.replace(|character: char| !character.is_ascii_alphanumeric() && character != '_', "-");
    match name.trim_matches(['-', '_']) {
        "" => "default".to_owned(),
        name => name.to_owned(),
    }
}
