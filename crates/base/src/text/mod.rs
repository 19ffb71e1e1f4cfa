//! What both the YAML parser and a source file know about a text.

mod characters;
mod known_secrets;
mod span;
mod substitution;

pub use characters::{LINE_BREAKS, detect_newline, is_invisible_or_control, next_line};
pub use known_secrets::KnownSecrets;
pub(crate) use known_secrets::MIN_SEARCHED_LENGTH;
pub use span::{LONGEST, Span};
pub use substitution::Substitution;
