//! What both the YAML parser and a source file know about a text.

mod characters;
mod known_secrets;
mod span;
mod substitution;

pub(crate) use characters::{LINE_BREAKS, detect_newline, is_invisible_or_control, next_line};
pub(crate) use known_secrets::{KnownSecrets, MIN_SEARCHED_LENGTH};
pub(crate) use span::LONGEST;
pub use span::Span;
pub(crate) use substitution::Substitution;
