//! The interfaces of released versions, which may only grow. `testdata/releases` holds their flags,
//! rule names and JSON Schemas, and `testdata/cases/compat` the files that they stored.

mod interfaces;
#[allow(deprecated, reason = "released programs use the old names")]
mod library;
#[macro_use]
mod public_items;
// Uses the macros above.
mod layered_items;
