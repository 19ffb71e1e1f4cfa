//! The OpenStack `WorkerConfig`.

use std::collections::HashMap;

use cpcap_base::finding::ErrorType::Invalid;

use super::NAME;
use crate::shoot::validation::extensions::shared::NODE_TEMPLATE;
use crate::shoot::validation::field::{SeenValues, ShootField};
use crate::shoot::validation::table::FieldRequirement::Filled;
use crate::shoot::validation::table::{CheckRow, check_rows, row};
use crate::shoot::validation::violation::ViolationKind::Conflict;

const WORKER_CONFIG: &[CheckRow] = &[
    NODE_TEMPLATE,
    row(&["machineLabels[].name", "machineLabels[].value"], Filled(NAME)).even_if_unset(),
];

pub(super) fn validate_worker_config(pool: ShootField<'_>, config: ShootField<'_>) {
    check_rows(config, WORKER_CONFIG);
    config.collector.isolate(|| validate_machine_labels(pool, config));
    let mut groups = SeenValues::default();
    for group in config.get("additionalSecurityGroups").items() {
        if group.is_empty() {
            group.required("must not be empty");
        } else {
            groups.require_unique(group.text(), group).error_type(Invalid);
        }
    }
}

fn validate_machine_labels(pool: ShootField<'_>, config: ShootField<'_>) {
    let labels: HashMap<_, _> = pool.get("labels").entries().collect();
    let mut names = SeenValues::default();
    for name in config.get("machineLabels").items().map(|label| label.get("name")) {
        match labels.get(name.text()).copied() {
            Some(label) => name
                .invalid(Conflict, "must not be a key of the pool's `labels`")
                .related(label, "the pool's label"),
            None => names.require_unique(name.text(), name),
        };
    }
}
