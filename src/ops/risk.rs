//! The harm that the impacts of a comparison do to existing Shoots.

use crate::analysis::impact::Impact;
use crate::ops::diff::{ChangedObject, ObjectDetails};

pub use crate::analysis::impact::Risk;
pub use crate::base::config::risk::RiskKind;

impl<'a> ChangedObject<'a> {
    /// Pairs each impact with its risk. An impact that harms no Shoot in the input has none.
    #[must_use]
    pub fn classify_impacts(&self) -> Vec<(&Impact<'a>, Option<Risk>)> {
        let changes = ObjectDetails::from_released(self).changes;
        let risks = changes.into_iter().map(|change| change.risk);
        self.impacts.iter().zip(risks).collect()
    }
}
