//! The `verdict` in JSON, which covers only the API server's answer.

use super::{Category, Summary};
use cpcap_base::codes;

/// The result of a change, without regard to its risks and the policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeVerdict {
    /// The API server would accept every object, possibly only in a particular order.
    Accepted,
    /// An object would be rejected, a profile in use is deleted, or later Shoot updates are
    /// blocked.
    Refused,
    /// Nothing is known to be rejected, but the input is insufficient to be sure.
    NotKnown,
}

codes!(ChangeVerdict {
    Self::Accepted => "accepted",
    Self::Refused => "refused",
    Self::NotKnown => "notKnown",
});

impl From<&Summary> for ChangeVerdict {
    fn from(summary: &Summary) -> Self {
        if summary.is_rejected_by_server || summary.blocked_shoots > 0 {
            Self::Refused
        } else if summary.count(Category::Unknown) > 0 || summary.has_unread_input {
            Self::NotKnown
        } else {
            Self::Accepted
        }
    }
}
