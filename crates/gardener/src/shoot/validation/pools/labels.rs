//! The labels, annotations and taints of a pool's nodes.

use std::collections::HashMap;

use cpcap_base::finding::ErrorType::{Duplicate, Forbidden, Invalid, TooLong};
use cpcap_base::model::name::{
    NameFault, annotation_key_faults, label_value_faults, qualified_name_faults,
};
use cpcap_base::yaml;

use super::{Pool, quote};
use crate::shoot::validation::field::{ShootField, ViolationHandle};
use crate::shoot::validation::table::FieldRequirement::{Custom, EmptyOrOneOf, NotEmpty};
use crate::shoot::validation::table::{CheckRow, check_rows, row};
use crate::shoot::validation::violation::Remedy;
use crate::shoot::validation::violation::ViolationKind::{DuplicateName, Label};

/// The limit for the total size of annotation keys and values, in bytes.
const MAX_ANNOTATIONS_SIZE: usize = 256 << 10;
/// The taint that Gardener sets while critical components are not ready.
const RESERVED_TAINT: &str = "node.gardener.cloud/critical-components-not-ready";

const TAINT: &[CheckRow] = &[
    row(&["key"], Custom(validate_taint_key)).even_if_unset(),
    row(&["value"], Custom(validate_taint_value)),
    row(&["effect"], NotEmpty).help("write `NoSchedule`, `PreferNoSchedule` or `NoExecute`"),
    row(&["effect"], EmptyOrOneOf(&["NoSchedule", "PreferNoSchedule", "NoExecute"])),
];

pub(super) fn validate_labels(pool: Pool<'_>) {
    let labels = pool.get("labels");
    validate_keys(labels, "a label", qualified_name_faults);
    for (_, value) in labels.entries() {
        labels.collector.isolate(|| {
            for fault in label_value_faults(value.text()) {
                reject_value(value, &fault).reported_as(labels);
            }
        });
    }
}

pub(super) fn validate_annotations(pool: Pool<'_>) {
    let annotations = pool.get("annotations");
    validate_keys(annotations, "an annotation", annotation_key_faults);
    let bytes: usize =
        annotations.entries().map(|(key, value)| key.len() + value.text().len()).sum();
    if bytes > MAX_ANNOTATIONS_SIZE {
        let message = format!(
            "the annotations of {} total {bytes} bytes, which exceeds the limit of \
             {MAX_ANNOTATIONS_SIZE}",
            pool.describe()
        );
        annotations
            .reject(Label, TooLong, message)
            .help("keep large data in a ConfigMap or outside of the cluster");
    }
}

pub(super) fn validate_taints(pool: Pool<'_>) {
    let mut seen = HashMap::new();
    for taint in pool.get("taints").items() {
        check_rows(taint, TAINT);
        taint.collector.isolate(|| {
            let key = taint.get("key").text();
            let identity = (key, taint.get("effect").text());
            if let Some(first) = seen.get(&identity) {
                let message =
                    format!("the pool has the taint {} twice with the same effect", quote(key));
                taint
                    .reject(DuplicateName, Duplicate, message)
                    .value(key)
                    .help("remove one of the two")
                    .related(*first, "first used here");
            }
            seen.entry(identity).or_insert(taint);
        });
    }
}

fn validate_keys(map: ShootField<'_>, noun: &str, list_faults: fn(&str) -> Vec<NameFault>) {
    for (key, value) in map.entries().filter(|(key, _)| yaml::template(key).is_none()) {
        for fault in list_faults(key) {
            reject_key(map, key, noun, &fault).at_key(value);
        }
    }
}

fn validate_taint_key(key: ShootField<'_>) {
    for fault in qualified_name_faults(key.text()) {
        reject_key(key, key.text(), "a taint", &fault);
    }
    if key.text() == RESERVED_TAINT {
        let message = format!(
            "Gardener sets the taint `{RESERVED_TAINT}` itself while a node is not ready yet"
        );
        key.reject(Label, Forbidden, message)
            .help("remove it; to keep pods away from the pool, choose another key")
            .remedy(Some(Remedy::RemoveItem));
    }
}

fn validate_taint_value(value: ShootField<'_>) {
    if let Some(fault) = label_value_faults(value.text()).first() {
        reject_value(value, fault);
    }
}

fn reject_key<'a>(
    field: ShootField<'a>,
    key: &str,
    noun: &str,
    fault: &NameFault,
) -> ViolationHandle<'a> {
    let message = format!("{} is not valid as {noun} key: it {fault}", quote(key));
    field.reject(Label, Invalid, message).value(key).help(
        "use up to 63 letters, digits, `-`, `_` and `.`, starting and ending with a letter or \
         digit, optionally prefixed with a domain and `/`",
    )
}

fn reject_value<'a>(value: ShootField<'a>, fault: &NameFault) -> ViolationHandle<'a> {
    let message = format!("the value {} is invalid: it {fault}", quote(value.text()));
    value.reject(Label, Invalid, message).help(
        "use up to 63 letters, digits, `-`, `_` and `.`, starting and ending with a letter or \
         digit. An empty value is also valid",
    )
}
