//! Writes a source as an entry of the `landscapes` setting.

use cpcap_base::config::file::ManifestSource;
use serde_json::Value;

pub(crate) fn format_source(source: &ManifestSource) -> String {
    match source {
        ManifestSource::Path(path) => format!("path: {}", quote_path(path)),
        ManifestSource::Kustomize(path) => format!("kustomize: {}", quote_path(path)),
        ManifestSource::Flux(path) => format!("flux: {}", quote_path(path)),
        ManifestSource::ArgoCd { path, destination } => match destination {
            Some(name) => format!(
                "argo-cd: {{path: {}, destination: {}}}",
                quote_path(path),
                quote_path(name)
            ),
            None => format!("argo-cd: {}", quote_path(path)),
        },
        ManifestSource::Helm(release) if release.values.is_empty() => {
            format!("helm: {{chart: {}}}", quote_path(&release.chart))
        }
        ManifestSource::Helm(release) => {
            let values: Vec<String> = release.values.iter().map(|path| quote_path(path)).collect();
            let name = release.release.as_ref();
            format!(
                "helm: {{chart: {}, values: [{}]{}}}",
                quote_path(&release.chart),
                values.join(", "),
                name.map(|name| format!(", release: {name}")).unwrap_or_default()
            )
        }
    }
}

pub(crate) fn quote_path(path: &str) -> String {
    match path {
        "" => ".".to_owned(),
        _ if path.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"/._-".contains(&byte)) => {
            path.to_owned()
        }
        _ => Value::from(path).to_string(),
    }
}
