//! The objects in the input and the references between them.

#[allow(missing_docs)]
pub mod impact;
pub mod landscape;
#[doc(hidden)]
pub mod messages;
pub mod resolution;
pub mod uses;
