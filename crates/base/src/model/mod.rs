//! Gardener's API types with source spans, and their value formats: versions, quantities, times and
//! names. Decoding collects every type error; validation happens in higher layers.

pub mod canonical;
pub mod cloudprofile;
pub mod constraint;
pub mod cron;
pub mod cursor;
pub mod duration;
pub mod edit_path;
pub mod lifecycle;
pub mod likeness;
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
pub mod shared_list;
pub mod shoot;
pub mod spelling;
pub mod time;
pub mod url;
pub mod version;
mod x509;
