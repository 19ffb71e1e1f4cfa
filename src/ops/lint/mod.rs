//! The computation behind `cpcap lint`.

pub mod fix;
