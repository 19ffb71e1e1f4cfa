use crate::base::finding::ErrorType;
use crate::base::model::path::Path;
use crate::base::model::spelling::near;
use crate::check::rules::{FindingBuilder, ProfileView, Reporter, edit, messages};

rule!(
    "cloudprofile/unknown-bastion-machine-type",
    Static,
    Error,
    CloudProfile(check),
    "The bastion's machine type is not in `spec.machineTypes`."
);

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    let Some(name) = view
        .profile
        .bastion
        .as_ref()
        .and_then(|bastion| bastion.machine_type)
    else {
        return;
    };
    let machine_types = &view.profile.machine_types;
    if machine_types
        .iter()
        .any(|machine_type| *machine_type.name == *name)
    {
        return;
    }
    let spec = Path::new("spec");
    let bastion = spec.field("bastion");
    let path = bastion.field("machineType");
    let message = if name.is_empty() {
        "the bastion's machine type has no name, so no bastion can start".to_owned()
    } else {
        format!(
            "machine type `{}` of the bastion is not in `spec.machineTypes`, so no bastion can \
             start",
            *name
        )
    };
    let help = match near(
        *name,
        machine_types.iter().map(|machine_type| *machine_type.name),
    ) {
        Some(intended) => format!("did you mean `{intended}`?"),
        None => "use a machine type listed in this CloudProfile, or add this one".to_owned(),
    };
    let report = FindingBuilder::new(name.span, path.field("name"), message)
        .error(ErrorType::Invalid)
        .value(*name)
        .also(machine_types.span, "the machine types are listed here")
        .help(help)
        .needs(spec.field("machineTypes"));
    let names = machine_types.iter().map(|machine_type| *machine_type.name);
    let intended = messages::unique_closest_match(*name, names);
    reporter.report(edit::write_instead(report, view.item.text, name, intended));
}
