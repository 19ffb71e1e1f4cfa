//! Gardener's API types with source spans, and their value formats: versions, quantities, times and
//! names. Decoding collects every type error; validation happens in higher layers.

pub(crate) mod canonical;
pub(crate) mod cloudprofile;
pub(crate) mod constraint;
pub(crate) mod cron;
pub(crate) mod cursor;
pub(crate) mod duration;
pub(crate) mod edit_path;
pub(crate) mod lifecycle;
pub(crate) mod likeness;
pub(crate) mod name;
pub(crate) mod namespaced;
pub(crate) mod natural;
pub(crate) mod normalised;
pub(crate) mod object;
pub(crate) mod overlap;
pub(crate) mod path;
pub(crate) mod pem;
pub(crate) mod quantity;
pub(crate) mod schema;
pub(crate) mod shape;
pub(crate) mod shared_list;
pub(crate) mod shoot;
pub(crate) mod spelling;
pub(crate) mod time;
pub(crate) mod url;
pub(crate) mod version;
mod x509;
