//! The interfaces of released versions, which may only grow. `testdata/releases` holds their flags,
//! rule names, JSON Schemas and library items, and `testdata/cases/compat` the files that they stored.

/// Asserts the results of casting variants with `as`.
macro_rules! discriminants {
    ($type:path: $($variant:ident = $value:literal),*) => {
        const _: () = {
            use $type as Released;
            $(assert!(Released::$variant as isize == $value);)*
        };
    };
}

/// Asserts that a type implements traits.
macro_rules! implements {
    ($type:path: $($trait:ident),*) => {
        const _: fn() = || {
            fn require<T: $($trait +)*>() {}
            require::<$type>();
        };
    };
}

mod interfaces;
#[allow(deprecated, reason = "released programs use the old names")]
mod library;
#[macro_use]
mod public_items;
// These use the macros of `public_items`.
mod layered_items;
#[allow(dead_code, deprecated, unused_imports, clippy::all, clippy::pedantic)]
#[path = "../../../testdata/releases/de64ea63/library.rs"]
#[rustfmt::skip]
mod signatures;
#[path = "../../../testdata/releases/5f55fd69/library.rs"]
#[rustfmt::skip]
mod added_signatures;
#[path = "../../../testdata/releases/7fc3f477/library.rs"]
#[rustfmt::skip]
mod added_risk_kinds;
#[path = "../../../testdata/releases/abcc3ea6/library.rs"]
#[rustfmt::skip]
mod added_manifest_set;
#[path = "../../../testdata/releases/bd1ca595/library.rs"]
#[rustfmt::skip]
mod added_unbootable_risk;
