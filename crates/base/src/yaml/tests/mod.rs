//! End-to-end parser tests.

mod comments;
mod equality;
mod hostile;
mod problems;
mod spans;
mod values;
