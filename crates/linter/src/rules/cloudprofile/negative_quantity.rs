use std::fmt;

use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_base::model::quantity::Quantity;

use crate::rules::{FindingBuilder, ProfileView, Reporter, walk};

rule! {
    name: "cloudprofile/negative-quantity",
    summary: "A `cpu`, `gpu`, `memory` or size value is negative.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::first_machine_types(view, |path, machine_type| {
        let owner = format_args!("machine type `{}`", *machine_type.name);
        for (field, quantity) in [
            ("cpu", &machine_type.cpu),
            ("gpu", &machine_type.gpu),
            ("memory", &machine_type.memory),
        ] {
            check_quantity(owner, field, quantity, &path.field(field), reporter);
        }
        // With both sizes or neither, only that is reported.
        let Some(storage) = machine_type
            .storage
            .as_ref()
            .filter(|storage| storage.has_size != storage.has_min_size)
        else {
            return;
        };
        let path = path.field("storage");
        for (field, quantity) in [("size", &storage.size), ("minSize", &storage.min_size)] {
            check_quantity(owner, field, quantity, &path.field(field), reporter);
        }
    });
    walk::validated_volume_types(view, |path, volume_type| {
        check_quantity(
            format_args!("volume type `{}`", *volume_type.name),
            "minSize",
            &volume_type.min_size,
            &path.field("minSize"),
            reporter,
        );
    });
}

fn check_quantity(
    owner: fmt::Arguments<'_>,
    field: &str,
    quantity: &Spanned<Option<Quantity>>,
    path: &Path<'_>,
    reporter: &mut Reporter<'_>,
) {
    if let Some(value) = quantity.as_ref().filter(|quantity| quantity.sign() < 0) {
        let message = format!("`{field}` of {owner} is {value}, but it must not be negative");
        reporter.report(
            FindingBuilder::new(quantity.span, path, message)
                .error(ErrorType::Invalid)
                .value(value)
                .help("remove the minus sign, or write 0"),
        );
    }
}
