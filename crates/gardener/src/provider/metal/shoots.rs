//! Compares a Shoot with the partitions, firewalls and images of its profile
//! (`docs/gardener/providers/metal.md#shoots`). Unchanged values are compared too.

use cpcap_base::finding::ErrorType;
use cpcap_base::model::cursor::{Cursor, Spanned};
use cpcap_base::model::path::Path;
use cpcap_base::model::version::Version;
use cpcap_base::yaml::template;

use crate::provider::shoots::{
    PROVIDER, ShootWebhookErrorKind, ShootWebhookErrors, ShootWebhookRequest,
};

static INFRASTRUCTURE: Path<'static> = PROVIDER.field("infrastructureConfig");

/// A partition in the profile, with the control plane that lists it.
pub(crate) struct Partition<'t> {
    pub name: &'t str,
    pub control_plane_name: &'t str,
    pub settings: Cursor<'t>,
    pub control_plane: Cursor<'t>,
}

impl<'t> Partition<'t> {
    fn list(profile_config: Cursor<'t>) -> Vec<Self> {
        let planes = profile_config.field("metalControlPlanes").map(|plane_name, control_plane| {
            let partitions = control_plane.field("partitions").map(|name, settings| Self {
                name: *name,
                control_plane_name: *plane_name,
                settings,
                control_plane,
            });
            partitions.value
        });
        planes.value.into_iter().flatten().collect()
    }

    pub(crate) fn find(profile_config: Cursor<'t>, name: &str) -> Option<Self> {
        Self::list(profile_config).into_iter().find(|partition| partition.name == name)
    }

    pub(crate) fn firewall_images(&self) -> Spanned<Vec<&'t str>> {
        self.control_plane.field("firewallImages").list(|image| *image.string())
    }

    pub(crate) fn firewall_types(&self) -> Spanned<Vec<&'t str>> {
        self.settings.field("firewallTypes").list(|size| *size.string())
    }

    pub(crate) fn is_isolated(&self) -> bool {
        self.settings.field("networkIsolation").is_set()
    }
}

/// Runs all comparisons, regardless of the webhook's stages.
pub(super) fn validate_shoot<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    errors: &mut ShootWebhookErrors<'t>,
) {
    check_partition(request, errors);
    check_firewall(request, errors);
    check_pools(request, errors);
}

/// The profile's `providerConfig` and the Shoot's `infrastructureConfig`.
fn find_configs<'t>(request: &ShootWebhookRequest<'_, 't>) -> Option<(Cursor<'t>, Cursor<'t>)> {
    let infrastructure = request.shoot.provider.infrastructure_config.as_ref()?;
    Some((request.part?, infrastructure.whole))
}

fn not_allowed<'t>(
    what: &'static str,
    allowed: Spanned<Vec<&'t str>>,
) -> ShootWebhookErrorKind<'t> {
    ShootWebhookErrorKind::NotAllowed {
        what,
        allowed: allowed.value,
        in_region: false,
        at: allowed.span,
    }
}

/// Whether a value is written out, and not in `allowed`.
fn is_unlisted(value: &str, allowed: &[&str]) -> bool {
    !value.is_empty() && !allowed.contains(&value) && template(value).is_none()
}

pub(crate) fn check_partition<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    errors: &mut ShootWebhookErrors<'t>,
) {
    let Some((profile_config, infrastructure)) = find_configs(request) else {
        return;
    };
    let name = infrastructure.field("partitionID").string();
    let partitions = Partition::list(profile_config);
    let known: Vec<_> = partitions.iter().map(|partition| partition.name).collect();
    if is_unlisted(*name, &known) {
        let known = Spanned::new(known, profile_config.field("metalControlPlanes").at());
        let path = INFRASTRUCTURE.field("partitionID");
        errors.add(None, None, &path, name, not_allowed("partition", known));
    }
}

pub(crate) fn check_firewall<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    errors: &mut ShootWebhookErrors<'t>,
) {
    compare_firewall(request, &INFRASTRUCTURE.field("firewall"), errors);
}

/// If `infrastructureConfig` changed, the webhook reports the same errors without its path.
pub(crate) fn check_changed_firewall<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    errors: &mut ShootWebhookErrors<'t>,
) {
    compare_firewall(request, &Path::new("firewall"), errors);
}

fn compare_firewall<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    path: &Path<'_>,
    errors: &mut ShootWebhookErrors<'t>,
) {
    let Some((profile_config, infrastructure)) = find_configs(request) else {
        return;
    };
    let Some(partition) =
        Partition::find(profile_config, *infrastructure.field("partitionID").string())
    else {
        return;
    };
    let firewall = infrastructure.field("firewall");
    for (name, noun, allowed) in [
        ("image", "firewall image", partition.firewall_images()),
        ("size", "firewall size", partition.firewall_types()),
    ] {
        let value = firewall.field(name).string();
        if !allowed.is_empty() && is_unlisted(*value, &allowed) {
            let path = path.field(name);
            let kind = not_allowed(noun, allowed);
            errors.add(Some(ErrorType::Invalid), None, &path, value, kind);
        }
    }
    let entries = partition.control_plane.field("firewallControllerVersions");
    let versions = entries.list(|entry| *entry.field("version").string());
    let mut version = firewall.field("controllerVersion").string();
    let is_missing = if matches!(*version, "" | "auto") {
        version.value = "auto";
        let is_default = |entry: Cursor<'_>| {
            *entry.field("classification").string() == "supported"
                && Version::parse(*entry.field("version").string()).is_some()
        };
        !entries.list(is_default).contains(&true)
    } else {
        is_unlisted(*version, &versions)
    };
    // A template in place of the whole section may still set a version.
    if is_missing && firewall.optional_string().is_none() {
        let kind = not_allowed("firewall controller version", versions);
        let path = Path::new("controllerVersion");
        errors.add(Some(ErrorType::Required), None, &path, version, kind);
    }
}

/// Whether an error says that the profile has no firewall controller version for `auto` to select.
pub fn lacks_automatic_version(field: &str, value: &str) -> bool {
    field == "controllerVersion" && value == "auto"
}

/// Checks that each pool's image is in the profile, and that no pool has a volume or zones. It is
/// unknown which images the extension sees for a NamespacedCloudProfile.
pub(crate) fn check_pools<'t>(
    request: &ShootWebhookRequest<'_, 't>,
    errors: &mut ShootWebhookErrors<'t>,
) {
    request.visit_pools(|index, worker, path| {
        if let Some(image) =
            worker.image.filter(|image| !image.name.is_empty() && !request.is_merged)
            && let Some(version) = image.version.value.filter(|version| !version.is_empty())
        {
            let mut versions = request
                .profile
                .machine_images
                .iter()
                .filter(|offered| *offered.name == *image.name)
                .flat_map(|offered| offered.versions.iter());
            if !versions.any(|entry| *entry.version() == version) {
                errors.add(
                    Some(ErrorType::Required),
                    Some(index),
                    &path.field("machine").field("image"),
                    Spanned::new(version, image.version.span),
                    ShootWebhookErrorKind::LostImage { image: *image.name },
                );
            }
        }
        let volume = worker.volume.as_ref().map(|volume| ("volume", volume.at));
        let zones = (!worker.zones.is_empty()).then_some(("zones", worker.zones.span));
        for (name, span) in volume.into_iter().chain(zones) {
            // The webhook omits `workers` from these paths.
            errors.add(
                Some(ErrorType::Required),
                Some(index),
                &PROVIDER.index(index).field(name),
                Spanned::new("", span),
                ShootWebhookErrorKind::Unsupported(name),
            );
        }
    });
}
