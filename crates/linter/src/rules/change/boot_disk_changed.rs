use cpcap_analysis::messages::quoted;
use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::MachineType;
use cpcap_base::model::path::FieldPath;
use cpcap_gardener::node_setup::BootDisk;

use crate::rules::FindingBuilder;

rule! {
    name: "change/boot-disk-changed",
    summary: "An OpenStack machine type gets another or a smaller root disk.",
    since: "1.2.0",
    origin: Change,
    severity: Warning,
    verdict: Mistake(WrongValue),
    role: Change,
    check: Apply,
}

/// `position` is that of `new` in the manifest's `spec.machineTypes`.
pub fn check(
    provider: &str,
    old: &MachineType<'_>,
    new: &MachineType<'_>,
    position: usize,
) -> Option<FindingBuilder> {
    let before = BootDisk::new(provider, old);
    let after = BootDisk::new(provider, new);
    let help = match (before, after) {
        (BootDisk::Local, BootDisk::Local) => return None,
        (
            BootDisk::Volume { volume_type: old_type, gigabytes: old_size },
            BootDisk::Volume { volume_type, gigabytes },
        ) if old_type == volume_type && old_size <= gigabytes => return None,
        (_, BootDisk::Local) => {
            "keep a `storage.type` other than `default`, unless the OpenStack \
             flavor has a disk of its own"
        }
        _ => {
            "check that the volume type exists, and that the size is in Gi and \
             below 1024Gi: the extension ignores the unit"
        }
    };
    // The size of a pool's volume overrides only the size.
    let overriding_field = match (before, after) {
        (BootDisk::Volume { volume_type: old_type, .. }, BootDisk::Volume { volume_type, .. })
            if old_type == volume_type =>
        {
            "volume"
        }
        _ => "volume.type",
    };
    let message = Message::new(format!(
        "the root disk of machine type {} changes from {before} to {after}",
        quoted(*new.name)
    ))
    .summarize(format!("the root disk of machine type {} becomes {after}", quoted(*new.name)))
    .explain(format!("This affects the new nodes of every pool without `{overriding_field}`"));
    let span = new.storage.as_ref().map_or(new.name.span, |storage| storage.at);
    let path = FieldPath::from("spec.machineTypes").index(position).field("storage");
    Some(FindingBuilder::new(span, path, message).value(*new.name).help(help))
}
