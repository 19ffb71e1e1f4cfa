//! End-to-end parser tests.

mod comments;
mod hostile;
mod problems;
mod spans;
mod values;
