//! Warns about the targets of a plan that a Shoot's machine type cannot boot.

use crate::analysis::messages::answers::describe_conflict;
use crate::analysis::messages::{group_by_key, join_with_and, truncate_list};
use crate::host::Io;
use crate::ops::retire::UserForecast;

const MAX_SHOOTS: usize = 3;

/// The edit is not the cause if maintenance would update the Shoot anyway, so no risk reports that.
pub(super) fn warn_about_unbootable_targets(users: &[UserForecast<'_>], io: &mut Io<'_>) {
    let targets = users.iter().flat_map(|user| {
        user.unbootable.iter().map(|target| (target, user.maintenance.qualified_name()))
    });
    for (target, mut shoots) in group_by_key(targets) {
        shoots.dedup();
        io.complain(&format!(
            "warning: maintenance updates {} to {} {}, which does not boot: {}",
            join_with_and(&truncate_list(&shoots, MAX_SHOOTS, "")),
            target.image,
            target.version,
            describe_conflict(&target.conflict)
        ));
    }
}
