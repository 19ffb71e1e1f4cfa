//! Sends updates of a stored Shoot through admission.

use std::cell::OnceCell;

use cpcap_base::config::Gates;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;
use cpcap_base::model::shoot::Shoot;
use cpcap_gardener::apply::FieldOverlay;
use cpcap_gardener::maintenance::{Cluster, SimulatedWindow};
use cpcap_gardener::shoot::validation::plan_cleanup;
use cpcap_gardener::shoot::{
    AdmissionRequest, ExtensionInputs, ImageLookupCache, PreviousShoot, ProfileAvailability,
    ProfileCatalog, Rejection, RejectionCause, SubmittedShoot, TypeName, decide_admission,
};

use super::{ForecastSubject, Forecaster};
use crate::manifest_gaps::ManifestGaps;
use crate::resolution::effective_profile::EffectiveProfile;

/// Builds the lookup that the provider's webhook uses, unless the provider is not supported or its
/// `providerConfig` is missing or undecodable.
pub fn build_image_lookup<'a>(
    profile: &'a EffectiveProfile<'a>,
) -> Option<ImageLookupCache<'a, 'a>> {
    let artifacts = profile.artifacts.as_ref()?;
    let is_usable = artifacts.is_there
        && profile.has_readable_provider_config()
        && artifacts.provider.lookup.is_known();
    is_usable.then(|| ImageLookupCache::new(artifacts.catalog(&profile.profile)))
}

/// Predicts the API server's answer to updates of one Shoot.
pub struct UpdateSimulator<'s, 'a> {
    forecaster: &'s Forecaster<'s, 'a>,
    subject: ForecastSubject<'s, 'a>,
    /// The errors that the manifest has with any profile. A stored Shoot has passed these checks,
    /// so they only show that the input is incomplete. `lint` reports them.
    manifest_errors: OnceCell<Vec<Rejection<'a>>>,
}

impl<'s, 'a> UpdateSimulator<'s, 'a> {
    pub fn new(forecaster: &'s Forecaster<'s, 'a>, subject: ForecastSubject<'s, 'a>) -> Self {
        Self { forecaster, subject, manifest_errors: OnceCell::new() }
    }

    /// Validates an update that changes no field of the spec, such as a new label.
    pub fn check_unrelated_update(&self) -> Vec<Rejection<'a>> {
        let ForecastSubject { item, shoot } = self.subject;
        let mut rejections =
            self.check_update(shoot, (shoot, item.cursor()), self.forecaster.catalog);
        // The update can withdraw the operation, and no profile causes such an error.
        rejections.retain(|rejection| !is_operation(rejection));
        // A template may stand for a type that the profile lists.
        let is_unreadable = |pool: usize| {
            let machine = FieldPath::from("spec.provider.workers").index(pool).field("machine");
            item.unread.hides(&machine.field("type"))
        };
        rejections.retain(|rejection| {
            !matches!(rejection.cause, RejectionCause::UnknownType(TypeName::Machine(_)))
                || !rejection.pool.is_some_and(is_unreadable)
        });
        rejections
    }

    /// Validates the one request in which the controller sends all updates of a window.
    pub fn check_window(&self, window: &SimulatedWindow<'a>) -> Vec<Rejection<'a>> {
        if !window.plan.moves() {
            return Vec::new();
        }
        let forecaster = self.forecaster;
        let item = self.subject.item;
        let old = with_versions(self.subject.shoot, &window.cluster);
        let new = with_versions(self.subject.shoot, &window.cluster.after(&window.plan));
        let mut cleanup = FieldOverlay::default();
        cleanup.extend(plan_cleanup(
            item.cursor(),
            &new,
            &forecaster.deployment,
            item.find_binding_successor(),
        ));
        let cleaned = (!cleanup.is_empty())
            .then(|| cleanup.apply_to(item.document, item.text, item.object.node));
        let manifest = cleaned
            .as_ref()
            .and_then(|document| {
                Some(Cursor::new(&document.tree, item.text, document.tree.root()?))
            })
            .unwrap_or_else(|| item.cursor());

        let mut rejections = self.check_update(&old, (&new, manifest), forecaster.catalog);
        let is_inactive = |rejection: &Rejection<'_>| {
            matches!(rejection.cause, RejectionCause::InactiveVersion(_))
        };
        // The target may become available only after the first window.
        if window.at != forecaster.start && rejections.iter().any(is_inactive) {
            let matcher = forecaster.maintenance.matcher();
            let catalog = forecaster.profile.admission_catalog(matcher, window.at);
            rejections = self.check_update(&old, (&new, manifest), &catalog);
        }
        // Today's status says nothing about a later date.
        rejections.retain(|rejection| match rejection.cause {
            RejectionCause::ShootState(_) => window.date.is_none(),
            RejectionCause::Operation { is_scheduled, .. } => {
                window.date.is_none() && self.sends_operation(is_scheduled)
            }
            _ => true,
        });
        rejections
    }

    /// Whether the controller's request contains an operation. The scheduled operation replaces the
    /// immediate one, unless the Shoot has failed. Without a status, `lint` reports the annotation.
    fn sends_operation(&self, is_scheduled: bool) -> bool {
        let last = self.subject.item.cursor().field("status").field("lastOperation");
        last.is_set() && (is_scheduled || *last.field("state").string() == "Failed")
    }

    fn check_update(
        &self,
        old: &Shoot<'a>,
        new: (&Shoot<'a>, Cursor<'_>),
        catalog: &ProfileCatalog<'a>,
    ) -> Vec<Rejection<'a>> {
        let mut rejections = self.list_rejections(old, new, Some(catalog));
        if !rejections.is_empty() {
            let ForecastSubject { item, shoot } = self.subject;
            let known = self
                .manifest_errors
                .get_or_init(|| self.list_rejections(shoot, (shoot, item.cursor()), None));
            rejections.retain(|rejection| is_operation(rejection) || !known.contains(rejection));
        }
        rejections
    }

    fn list_rejections(
        &self,
        old: &Shoot<'a>,
        (new, manifest): (&Shoot<'a>, Cursor<'_>),
        catalog: Option<&ProfileCatalog<'a>>,
    ) -> Vec<Rejection<'a>> {
        let forecaster = self.forecaster;
        let item = self.subject.item;
        let profile = forecaster.profile;
        let mut extension = ExtensionInputs {
            provider: profile.artifacts.as_ref().map(|artifacts| artifacts.provider.name),
            ..ExtensionInputs::default()
        };
        if catalog.is_some() {
            let build =
                || forecaster.image_lookup.get_or_init(|| build_image_lookup(profile)).as_ref();
            extension.images = forecaster.shared_lookup.or_else(build);
            extension.profile = profile.terms();
        }
        let gaps = ManifestGaps(&item.unread, &item.refused);
        let previous = SubmittedShoot {
            manifest: item.cursor(),
            shoot: old,
            unknown: gaps.if_any(),
            profile: catalog
                .map_or(ProfileAvailability::Absent { family: None }, ProfileAvailability::Offer),
        };
        let decision = decide_admission(AdmissionRequest {
            has_valid_twin: false,
            new: SubmittedShoot { manifest, shoot: new, ..previous },
            previous: PreviousShoot::Replaced(previous),
            is_create: false,
            project: None,
            quota: None,
            extension,
            gates: Gates::default(),
            preview: forecaster.catalog.matcher.preview(),
            deployment: &forecaster.deployment,
            now: forecaster.start,
        });
        decision.rejections()
    }
}

fn is_operation(rejection: &Rejection<'_>) -> bool {
    matches!(rejection.cause, RejectionCause::Operation { .. })
}

fn with_versions<'a>(stored: &Shoot<'a>, cluster: &Cluster<'a>) -> Shoot<'a> {
    let mut shoot = stored.clone();
    shoot.kubernetes_version.value = cluster.kubernetes;
    for (worker, pool) in shoot.workers.value.iter_mut().zip(&cluster.pools) {
        if let (Some(image), Some(planned)) = (&mut worker.image, pool.image) {
            image.version.value = Some(planned.version);
        }
        if let Some(kubernetes) = &mut worker.kubernetes {
            kubernetes.version.value = pool.kubernetes;
        }
    }
    shoot
}
