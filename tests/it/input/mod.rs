//! File discovery and YAML parsing.

pub(crate) mod arguments;
pub(crate) mod context_settings;
pub(crate) mod discovery;
mod dry_run;
pub(crate) mod encodings;
mod exports;
pub(crate) mod fast_parser;
pub(crate) mod hostile;
mod live;
pub(crate) mod markers;
mod path_roles;
#[cfg(target_os = "linux")]
mod renderer_processes;
pub(crate) mod robustness;
mod shared_pools;
pub(crate) mod truncated;
