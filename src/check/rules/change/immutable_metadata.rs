use crate::analysis::landscape::DecodedObject;
use crate::base::finding::ErrorType;
use crate::base::model::cursor::{Cursor, Spanned};
use crate::base::model::object::ObjectMeta;
use crate::base::model::path::Path;
use crate::base::source::{Place, Span};
use crate::check::rules::{FindingBuilder, ObjectView, Reporter, messages};

rule!(
    "change/immutable-metadata",
    Admission,
    Error,
    Object(check),
    "An update changes `name`, `namespace` or `uid`, or adds `deletionTimestamp` or \
     `deletionGracePeriodSeconds`.",
    Part
);

/// A field of the metadata in the new and in the stored object.
struct MetadataField {
    name: &'static str,
    new: String,
    old: String,
    at: Span,
    old_at: Span,
}

fn check(view: &ObjectView<'_>, reporter: &mut Reporter<'_>) {
    let Some(stored) = view.old else { return };
    let (new, old) = (&view.item.object.meta, &stored.object.meta);
    let text = |name, new: Spanned<&str>, old: Spanned<&str>| MetadataField {
        name,
        new: (*new).to_owned(),
        old: (*old).to_owned(),
        at: new.span,
        old_at: old.span,
    };
    let mut changed = vec![text("name", new.name, old.name)];
    // The API server clears the namespace of a cluster-scoped object.
    if view.item.object.kind.namespaced() {
        changed.push(text("namespace", new.namespace, old.namespace));
    }
    // An omitted UID is taken from the stored object.
    let uid = |meta: &ObjectMeta<'_>| meta.uid().value.unwrap_or_default().to_owned();
    if !uid(new).is_empty() {
        changed.push(MetadataField {
            name: "uid",
            new: uid(new),
            old: uid(old),
            at: new.uid().span,
            old_at: old.uid().span,
        });
    }
    let metadata = Path::new("metadata");
    let same = view.item.key() == stored.key();
    let kind = view.item.object.kind.as_str();
    let compared = if same {
        "the stored object".to_owned()
    } else {
        format!("the manifest was compared with the only stored {kind}")
    };
    for field in changed.into_iter().filter(|field| field.new != field.old) {
        let name = field.name;
        let (from, to) = (messages::quoted(&field.old), messages::quoted(&field.new));
        let help = match name {
            "name" | "namespace" => {
                format!(
                    "keep the stored `{name}`. With a different one, `kubectl apply` creates a second object instead of updating this one"
                )
            }
            _ => format!("remove `{name}`: the API server sets it"),
        };
        reporter.report(
            FindingBuilder::new(
                field.at,
                metadata.field(name),
                format!("`{name}` changes from {from} to {to}, but an update cannot change it"),
            )
            .error(ErrorType::Invalid)
            .value(field.new)
            .also_in(
                Place {
                    file: stored.file,
                    span: field.old_at,
                },
                compared.as_str(),
            )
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
    let (new, old) = (&view.item.object.meta, &stored.object.meta);
    let metadata = Path::new("metadata");
    let time = new
        .more()
        .deletion_timestamp
        .time()
        .filter(|_| !old.is_deleted())
        .map(|time| time.to_string());
    let (new_period, old_period) = (grace_period(view.item), grace_period(stored));
    let period = new_period
        .filter(|_| old_period.is_none())
        .map(|seconds| seconds.to_string());
    let deletion_fields = [
        (
            "deletionTimestamp",
            time,
            new.more().deletion_timestamp.span,
        ),
        ("deletionGracePeriodSeconds", period, new_period.span),
    ];
    for (name, value, at) in deletion_fields {
        let Some(value) = value else { continue };
        let message = format!(
            "`{name}` is {}, but the stored object has none, and an update cannot set it",
            messages::quoted(&value)
        );
        reporter.report(
            FindingBuilder::new(at, metadata.field(name), message)
                .error(ErrorType::Invalid)
                .value(value)
                .also_in(
                    Place {
                        file: stored.file,
                        span: old.name.span,
                    },
                    label,
                )
                .help(format!(
                    "remove `{name}`: the API server sets it when the object is deleted"
                )),
        );
    }
}

/// Reads `deletionGracePeriodSeconds`, which is not part of the model.
fn grace_period(item: &DecodedObject<'_>) -> Spanned<Option<i64>> {
    let object = Cursor::new(&item.document.tree, item.text, item.object.node);
    object
        .field("metadata")
        .field("deletionGracePeriodSeconds")
        .integer()
}
