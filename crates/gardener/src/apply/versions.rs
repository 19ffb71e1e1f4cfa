//! The version fields of a Shoot, which both its manifest and Gardener write.

use std::collections::HashMap;

use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::path::FieldPath;

use crate::maintenance::Cluster;

/// The Kubernetes version of the control plane, or a version of a worker pool.
#[derive(Clone, Copy, Debug)]
pub struct VersionField<'t> {
    /// The index and name of the worker pool.
    pub pool: Option<(usize, &'t str)>,
    /// The image name, for an image version.
    pub image: Option<&'t str>,
    /// The version. Empty if it is omitted.
    pub version: Spanned<&'t str>,
}

impl<'t> VersionField<'t> {
    /// Whether the version has three parts, so that the API server does not resolve it.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.version.split('.').count() == 3
    }

    /// Whether the version is a prefix such as `1.33`.
    #[must_use]
    pub fn is_partial(&self) -> bool {
        !self.version.is_empty() && !self.is_complete()
    }

    fn relative_path(&self) -> &'static str {
        match self.image {
            Some(_) => "machine.image.version",
            None => "kubernetes.version",
        }
    }

    /// The path used in validation errors.
    #[must_use]
    pub fn path(&self) -> FieldPath {
        let owner = match self.pool {
            Some((index, _)) => FieldPath::from("spec.provider.workers").index(index),
            None => FieldPath::from("spec"),
        };
        owner.join(&self.relative_path().into())
    }

    /// The path used in server-side apply conflicts, which identifies worker pools by name.
    #[must_use]
    pub fn managed_path(&self) -> String {
        let field = self.relative_path();
        match self.pool {
            Some((_, name)) => format!(".spec.provider.workers[name={name:?}].{field}"),
            None => format!(".spec.{field}"),
        }
    }

    /// Whether the `fieldsV1` of a `managedFields` entry includes this field.
    #[must_use]
    pub fn is_listed_in(&self, fields: Cursor<'_>) -> bool {
        let mut owner = fields.field("f:spec");
        if let Some((_, name)) = self.pool {
            owner = owner
                .field("f:provider")
                .field("f:workers")
                .field(&format!("k:{{\"name\":{name:?}}}"));
        }
        let steps = self.relative_path().split('.');
        steps.fold(owner, |owner, name| owner.field(&format!("f:{name}"))).is_set()
    }

    /// The value of this field in `cluster`, which describes the same Shoot.
    #[must_use]
    pub fn value_in<'c>(&self, cluster: &Cluster<'c>) -> Option<&'c str> {
        let Some((index, _)) = self.pool else {
            return Some(cluster.kubernetes);
        };
        let pool = cluster.pools.get(index)?;
        match self.image {
            Some(_) => pool.image.as_ref().map(|image| image.version),
            None => pool.kubernetes,
        }
    }

    fn key(&self) -> (Option<&'t str>, bool) {
        (self.pool.map(|(_, name)| name), self.image.is_some())
    }
}

/// All version fields of a Shoot.
#[derive(Debug, Default)]
pub struct ShootVersions<'t> {
    /// The control plane's version, followed by those of each worker pool.
    pub fields: Vec<VersionField<'t>>,
    index: HashMap<(Option<&'t str>, bool), usize>,
}

impl<'t> ShootVersions<'t> {
    /// Reads the version fields, including omitted ones that the API server defaults.
    #[must_use]
    pub fn read(shoot: Cursor<'t>) -> Self {
        let fields = read_fields(shoot);
        let index = fields.iter().map(VersionField::key).zip(0..).collect();
        Self { fields, index }
    }

    /// Finds the counterpart of a field from another revision of the Shoot, unless it is omitted.
    #[must_use]
    pub fn get(&self, field: &VersionField<'t>) -> Option<&VersionField<'t>> {
        let field = self.fields.get(*self.index.get(&field.key())?)?;
        (!field.version.is_empty()).then_some(field)
    }
}

/// Whether a Shoot manifest omits or abbreviates a version.
#[must_use]
pub fn has_unresolved_versions(shoot: Cursor<'_>) -> bool {
    !read_fields(shoot).iter().all(VersionField::is_complete)
}

fn read_fields<'t>(shoot: Cursor<'t>) -> Vec<VersionField<'t>> {
    let kubernetes = |owner: Cursor<'t>, pool| VersionField {
        pool,
        image: None,
        version: owner.field("kubernetes").field("version").string(),
    };
    let spec = shoot.field("spec");
    let mut fields = vec![kubernetes(spec, None)];
    let workers = spec.field("provider").field("workers").list(|worker| worker);
    for (index, &worker) in workers.iter().enumerate() {
        let pool = Some((index, *worker.field("name").string()));
        let image = worker.field("machine").field("image");
        fields.push(VersionField {
            pool,
            image: Some(*image.field("name").string()),
            version: image.field("version").string(),
        });
        fields.extend(Some(kubernetes(worker, pool)).filter(|field| !field.version.is_empty()));
    }
    fields
}

/// Names the versioned component, for example ``image `gardenlinux` in worker pool `a` ``.
impl std::fmt::Display for VersionField<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.image {
            Some(image) => write!(f, "image `{}`", image.escape_debug())?,
            None => f.write_str("Kubernetes")?,
        }
        self.pool.map_or(Ok(()), |(_, pool)| write!(f, " in worker pool `{}`", pool.escape_debug()))
    }
}
