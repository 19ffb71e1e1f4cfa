//! Estimates how much the API server adds to a manifest before it writes the object to etcd.

use cpcap_base::model::cloudprofile::CloudProfile;
use cpcap_base::model::cursor::Cursor;

use crate::apply::merge::{is_opaque, merge_key};

/// The JSON size of a profile's defaults. A NamespacedCloudProfile only gets `usable`.
#[must_use]
pub fn defaults_size(profile: &CloudProfile<'_>, is_namespaced: bool) -> u64 {
    const USABLE: &str = r#","usable":true"#;
    let mut size = 0;
    let mut add =
        |is_defaulted: bool, json: &str| size += u64::from(is_defaulted) * json.len() as u64;
    for volume_type in profile.volume_types.iter() {
        add(volume_type.usable.is_none(), USABLE);
    }
    for machine_type in profile.machine_types.iter() {
        add(machine_type.usable.is_none(), USABLE);
        add(!is_namespaced && machine_type.architecture.is_none(), r#","architecture":"amd64""#);
    }
    if !is_namespaced {
        for image in profile.machine_images.iter() {
            add(image.update_strategy.is_none(), r#","updateStrategy":"major""#);
            for version in image.versions.iter() {
                add(version.cri.is_empty(), r#","cri":[{"name":"containerd"}]"#);
                add(version.architectures.is_empty(), r#","architectures":["amd64"]"#);
            }
        }
    }
    size
}

/// The JSON size of the `managedFields` that server-side apply records for the fields of `object`.
#[must_use]
pub fn managed_fields_size(object: Cursor<'_>) -> u64 {
    const FIELD: &str = r#""f:":{},"#;
    const ENTRY: &str = r#""k:{\"\":\"\"}":{".":{}},"#;
    let fields = object.map(|name, value| {
        let nested: u64 = match merge_key(*name) {
            Some(key) => {
                let entries = value.list(|entry| match entry.field(key).string().len() {
                    0 => 0,
                    length => {
                        (ENTRY.len() + key.len() + length) as u64 + managed_fields_size(entry)
                    }
                });
                entries.iter().sum()
            }
            None if is_opaque(*name) => 0,
            None => managed_fields_size(value),
        };
        (FIELD.len() + name.len()) as u64 + nested
    });
    fields.iter().sum()
}
