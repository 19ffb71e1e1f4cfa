//! Compares the ways in which users and service accounts authenticate to a Shoot.

use std::collections::BTreeSet;

use cpcap_base::model::cursor::Cursor;
use cpcap_base::revisions::Revisions;
use cpcap_base::secrets::{ManifestText, ValueContext};
use cpcap_gardener::apply::field_at;

use super::{Harm, HarmfulEdit, find_extension};

/// Each section that configures a login, and the field without which it has no effect.
const LOGINS: [(&str, &str); 2] = [
    ("spec.kubernetes.kubeAPIServer.oidcConfig", "issuerURL"),
    ("spec.kubernetes.kubeAPIServer.structuredAuthentication", "configMapName"),
];
const CLIENT_ID: &str = "spec.kubernetes.kubeAPIServer.oidcConfig.clientID";
const ISSUER: &str = "spec.kubernetes.kubeAPIServer.serviceAccountConfig.issuer";
const ACCEPTED_ISSUERS: &str = "spec.kubernetes.kubeAPIServer.serviceAccountConfig.acceptedIssuers";

/// A move from one kind of login to another is left for review.
pub(super) fn find_removed_login(shoots: Revisions<Cursor<'_>>) -> Option<HarmfulEdit> {
    let Revisions { old, new } = shoots.map(list_logins);
    let removed = old.difference(&new).next()?;
    new.is_subset(&old).then_some((Harm::LoginRemoved, *removed))
}

/// The client ID is the audience that a token must have.
pub(super) fn find_changed_audience(shoots: Revisions<Cursor<'_>>) -> Option<HarmfulEdit> {
    let audiences = shoots.map(|shoot| *field_at(shoot, CLIENT_ID).string());
    (audiences.is_changed() && audiences.iter().all(|audience| !audience.is_empty()))
        .then_some((Harm::AudienceChanged, CLIENT_ID))
}

fn list_logins(shoot: Cursor<'_>) -> BTreeSet<&'static str> {
    let extension = find_extension(shoot, "shoot-oidc-service");
    LOGINS
        .into_iter()
        .filter(|(section, field)| !field_at(shoot, section).field(field).string().is_empty())
        .map(|(section, _)| section)
        .chain(extension.map(|_| "spec.extensions[shoot-oidc-service]"))
        .collect()
}

pub(super) fn find_dropped_issuers(shoots: Revisions<Cursor<'_>>) -> Option<HarmfulEdit> {
    let Revisions { old, new } = shoots.map(list_issuers);
    let mask = |issuer: &str| {
        ManifestText::new(ValueContext::for_path(&ISSUER.into()), issuer.to_owned()).to_string()
    };
    let dropped: Vec<_> = old.difference(&new).copied().map(mask).collect();
    let previous = *field_at(shoots.old, ISSUER).string();
    let field =
        if previous.is_empty() || new.contains(previous) { ACCEPTED_ISSUERS } else { ISSUER };
    (!dropped.is_empty()).then_some((Harm::IssuersDropped(dropped), field))
}

/// Returns the path of the accepted issuers, if every existing token stays valid. A new `issuer`
/// is left for review, because other systems may trust only the old one.
pub(super) fn find_grant(shoots: Revisions<Cursor<'_>>) -> Option<&'static str> {
    find_dropped_issuers(shoots).is_none().then_some(ACCEPTED_ISSUERS)
}

/// Leaves out Gardener's default issuer, which is always accepted.
fn list_issuers(shoot: Cursor<'_>) -> BTreeSet<&str> {
    let mut issuers = field_at(shoot, ACCEPTED_ISSUERS).list(|issuer| *issuer.string()).value;
    issuers.push(*field_at(shoot, ISSUER).string());
    issuers.into_iter().filter(|issuer| !issuer.is_empty()).collect()
}
