//! Quotes the arguments of a suggested command, so that it can be pasted into a POSIX shell.

use std::borrow::Cow;

pub fn quote_argument(word: &str) -> Cow<'_, str> {
    let is_plain = !word.is_empty()
        && !word.starts_with(['#', '~', '='])
        && word.chars().all(|c| c.is_alphanumeric() || "_-./:@%+,#~=".contains(c));
    if is_plain { word.into() } else { format!("'{}'", word.replace('\'', r"'\''")).into() }
}

/// Also keeps the path from being read as an option. `-` is standard input.
pub fn quote_path_argument(path: &str) -> Cow<'_, str> {
    if path.starts_with('-') && path != "-" {
        quote_argument(&format!("./{path}")).into_owned().into()
    } else {
        quote_argument(path)
    }
}
