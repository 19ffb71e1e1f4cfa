use cpcap_base::finding::ErrorType;

use crate::rules::{FindingBuilder, ProfileView, Reporter, walk};

rule! {
    name: "cloudprofile/ambiguous-storage",
    summary: "A machine type's `storage` sets both `size` and `minSize`, or neither.",
    since: "0.1.0",
    origin: Static,
    severity: Error,
    check: Spec(check),
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::first_machine_types(view, |path, machine_type| {
        let Some(storage) = machine_type
            .storage
            .as_ref()
            .filter(|storage| storage.has_size == storage.has_min_size)
        else {
            return;
        };
        let name = *machine_type.name;
        let message = if storage.has_size {
            format!(
                "the storage of machine type `{name}` has both `size` and `minSize`, so it is \
                 unclear whether the disk has a fixed size"
            )
        } else {
            format!("the storage of machine type `{name}` has neither `size` nor `minSize`")
        };
        let report = FindingBuilder::new(storage.at, path.field("storage"), message)
            .error(ErrorType::Invalid)
            .help(
                "set only `size` if the disk size is fixed, or only `minSize` if worker pools \
                 choose the size",
            );
        reporter.report(if storage.has_size {
            report
                .also(storage.size.span, "a fixed size")
                .also(storage.min_size.span, "a minimum size")
        } else {
            report
        });
    });
}
