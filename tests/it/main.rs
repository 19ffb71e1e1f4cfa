//! The integration test binary. Run one module with `cargo test --locked --test it MODULE::`.
#![allow(unreachable_pub, reason = "a binary exports nothing")]
#![allow(clippy::unwrap_used, clippy::disallowed_methods, clippy::print_stdout)]

mod analysis;
mod commands;
mod common;
mod conformance;
mod gardener_server;
mod input;
mod library;
mod lsp;
mod output;
mod properties;
mod rules;
#[path = "../support/mod.rs"]
mod support;
mod system;
mod upstream;
