//! Tests HTML pages in a real browser: content, keyboard use and network isolation.

mod answers;
mod axe;
mod calendar;
mod chromium;
mod diff;
mod harness;
mod kinds;
mod page;
mod pictures;
mod tables;

use chromium::{Tab, in_tab};
