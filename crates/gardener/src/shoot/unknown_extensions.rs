//! The extensions that a Shoot names, and that cpcap has no rules for.

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;

use crate::shoot::validation::Extension;

pub struct UnknownExtension<'t> {
    /// The map whose `type` names the extension.
    pub section: Cursor<'t>,
    pub path: FieldPath,
    /// The path of its `type`. Like those of `configs`, it names list entries, as a report does.
    pub type_path: String,
    /// The configurations that are set.
    pub configs: Vec<(String, Cursor<'t>)>,
}

/// `provider` is the provider whose rules apply to the Shoot. `None` if they are turned off.
pub fn find_unknown_extensions<'t>(
    spec: Cursor<'t>,
    provider: Option<&str>,
) -> Vec<UnknownExtension<'t>> {
    let mut found = Vec::new();
    if provider.and_then(Extension::find_provider).is_none() {
        let section = spec.field("provider");
        let mut configs = ["infrastructureConfig", "controlPlaneConfig"]
            .map(|name| (format!("spec.provider.{name}"), section.field(name)))
            .to_vec();
        for pool in section.field("workers").list(|pool| pool).value {
            let name = *pool.field("name").string();
            let path = format!("spec.provider.workers[{name}].providerConfig");
            configs.push((path, pool.field("providerConfig")));
        }
        found.push(UnknownExtension {
            section,
            path: "spec.provider".into(),
            type_path: "spec.provider.type".to_owned(),
            configs,
        });
    }
    let section = spec.field("networking");
    if Extension::find_network(*section.field("type").string()).is_none() {
        let config = ("spec.networking.providerConfig".to_owned(), section.field("providerConfig"));
        found.push(UnknownExtension {
            section,
            path: "spec.networking".into(),
            type_path: "spec.networking.type".to_owned(),
            configs: vec![config],
        });
    }
    let addons = spec.field("extensions").list(|addon| addon).value;
    for (index, section) in addons.into_iter().enumerate() {
        let name = *section.field("type").string();
        if Extension::find_addon(name).is_none() {
            let config = format!("spec.extensions[{name}].providerConfig");
            let configs = vec![(config, section.field("providerConfig"))];
            let path = FieldPath::from("spec.extensions").index(index);
            let type_path = format!("spec.extensions[{name}].type");
            found.push(UnknownExtension { section, path, type_path, configs });
        }
    }
    for extension in &mut found {
        extension.configs.retain(|(_, config)| config.is_set());
    }
    found
}
