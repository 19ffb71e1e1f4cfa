//! Predicts which objects the API server rejects.

pub(super) mod findings;
pub(super) mod project_users;
pub(super) mod repeated_errors;
