//! Gardener's API types with source spans, and their value formats: versions, quantities, times and
//! names. Decoding collects every type error; validation happens in higher layers.

pub mod canonical;
pub mod cloudprofile;
pub mod constraint;
pub(crate) mod cron;
pub mod cursor;
pub mod duration;
pub(crate) mod edit_path;
pub mod lifecycle;
pub(crate) mod likeness;
pub mod name;
pub mod namespaced;
pub mod natural;
pub mod normalised;
pub mod object;
pub mod overlap;
pub mod path;
pub mod pem;
pub mod quantity;
pub mod schema;
pub mod shape;
pub mod shoot;
pub mod spelling;
pub mod time;
pub(crate) mod url;
pub mod version;
mod x509;

// Names from earlier releases.
#[doc(hidden)]
pub use self::spelling as near;
