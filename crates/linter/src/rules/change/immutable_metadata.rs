use cpcap_analysis::landscape::DecodedObject;
use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::Spanned;

use crate::rules::{FindingBuilder, ObjectView, Reporter, messages, paths};

rule! {
    name: "change/immutable-metadata",
    summary: "An update changes `name`, `namespace` or `uid`, or adds `deletionTimestamp` or \
     `deletionGracePeriodSeconds`.",
    since: "0.1.0",
    origin: Admission,
    severity: Error,
    role: Change,
    check: Object(check),
    scope: Part,
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let Some(stored) = view.old else { return };
    let new = &view.item.object.meta;
    let old = &stored.object.meta;
    let mut fields = vec![("name", new.name, old.name)];
    // The API server clears the namespace of a cluster-scoped object.
    if view.item.object.kind.namespaced() {
        fields.push(("namespace", new.namespace, old.namespace));
    }
    // An omitted UID is taken from the stored object.
    let [new_uid, old_uid] =
        [new.uid(), old.uid()].map(|uid| Spanned::new(uid.value.unwrap_or_default(), uid.span));
    if !new_uid.is_empty() {
        fields.push(("uid", new_uid, old_uid));
    }
    let has_same_key = view.item.key() == stored.key();
    let kind = view.item.object.kind.as_str();
    let compared = if has_same_key {
        "the live object".to_owned()
    } else {
        format!("the manifest was compared with the only live {kind}")
    };
    for (name, new, old) in fields {
        if *new == *old {
            continue;
        }
        let from = messages::quoted(*old);
        let to = messages::quoted(*new);
        let help = match name {
            "name" | "namespace" => {
                format!(
                    "keep the current `{name}`. With a different one, `kubectl apply` creates a \
                     second object instead of updating this one"
                )
            }
            _ => format!("remove `{name}`: the API server sets it"),
        };
        reporter.report(
            FindingBuilder::new(
                new.span,
                paths::METADATA.field(name),
                format!("`{name}` changes from {from} to {to}, but an update cannot change it"),
            )
            .error(ErrorType::Invalid)
            .value(*new)
            .also_in_object(stored, old.span, compared.as_str())
            .help(help),
        );
    }
    check_deletion(view, stored, &compared, reporter);
}

/// Reports deletion fields that the update adds. Values that are already stored are kept.
fn check_deletion(
    view: &ObjectView<'_>,
    stored: &DecodedObject<'_>,
    label: &str,
    reporter: &mut Reporter<'_>,
) {
    let new = &view.item.object.meta;
    let old = &stored.object.meta;
    let time = if old.is_deleted() {
        None
    } else {
        new.more().deletion_timestamp.time().map(|time| time.to_string())
    };
    let new_period = grace_period(view.item);
    let old_period = grace_period(stored);
    let period =
        if old_period.is_none() { new_period.map(|seconds| seconds.to_string()) } else { None };
    let deletion_fields = [
        ("deletionTimestamp", time, new.more().deletion_timestamp.span),
        ("deletionGracePeriodSeconds", period, new_period.span),
    ];
    for (name, value, span) in deletion_fields {
        let Some(value) = value else { continue };
        let message = format!(
            "`{name}` is {}, but the live object has none, and an update cannot set it",
            messages::quoted(&value)
        );
        reporter.report(
            FindingBuilder::new(span, paths::METADATA.field(name), message)
                .error(ErrorType::Invalid)
                .value(value)
                .also_in_object(stored, old.name.span, label)
                .help(format!(
                    "remove `{name}`: the API server sets it when the object is deleted"
                )),
        );
    }
}

/// Reads `deletionGracePeriodSeconds`, which is not part of the model.
fn grace_period(item: &DecodedObject<'_>) -> Spanned<Option<i64>> {
    let metadata = item.cursor().field("metadata");
    metadata.field("deletionGracePeriodSeconds").integer()
}
