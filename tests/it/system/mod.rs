//! The repository, its packages and integrations, and operating system failures.

pub(crate) mod ci;
mod codes;
mod command_line_page;
pub(crate) mod declarations;
#[cfg(unix)]
pub(crate) mod environment;
pub(crate) mod generated;
mod layers;
pub(crate) mod links;
pub(crate) mod supply;
mod terminal_picture;
#[cfg(unix)]
pub(crate) mod tools;
