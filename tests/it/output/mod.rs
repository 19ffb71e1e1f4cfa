//! Terminal and HTML output, across commands.

pub(crate) mod browser;
pub(crate) mod control_characters;
pub(crate) mod distinct_rows;
pub(crate) mod html;
pub(crate) mod html_metadata;
mod matrix;
mod pages;
mod patches;
mod sarif;
pub(crate) mod widths;
