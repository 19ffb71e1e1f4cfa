//! The rules for an `AuthenticationConfiguration` of Kubernetes. CEL expressions are not compiled.

use std::collections::HashSet;

use cpcap_analysis::messages::quoted;
use cpcap_analysis::neighbors::object::InputObject;
use cpcap_base::model::url::GoUrl;
use cpcap_base::release::GardenerRelease;

use super::field::FieldType::{Any, Bool, List, Object, Text};
use super::field::{ConfigField, ConfigProblem, FieldType, has_error};

const ISSUER: &str = "spec.kubernetes.kubeAPIServer.serviceAccountConfig.issuer";
const ACCEPTED_ISSUERS: &str = "spec.kubernetes.kubeAPIServer.serviceAccountConfig.acceptedIssuers";
const ANONYMOUS: &str = "spec.kubernetes.kubeAPIServer.enableAnonymousAuthentication";
/// The fields of a Shoot that the configuration must agree with.
pub(super) const SHOOT_FIELDS: [&str; 3] = [ISSUER, ACCEPTED_ISSUERS, ANONYMOUS];

const VERSIONS: [&str; 2] = ["apiserver.config.k8s.io/v1alpha1", "apiserver.config.k8s.io/v1beta1"];
/// Kubernetes has this version, but the Gardener releases that cpcap knows do not decode it.
const STABLE_VERSION: &str = "apiserver.config.k8s.io/v1";

const PREFIXED_CLAIM: FieldType =
    Object(&[("claim", Text), ("prefix", Text), ("expression", Text)]);
const CLAIM_MAPPINGS: FieldType = Object(&[
    ("username", PREFIXED_CLAIM),
    ("groups", PREFIXED_CLAIM),
    ("uid", Object(&[("claim", Text), ("expression", Text)])),
    ("extra", List(&Object(&[("key", Text), ("valueExpression", Text)]))),
]);
const CLAIM_RULE: FieldType =
    Object(&[("claim", Text), ("requiredValue", Text), ("expression", Text), ("message", Text)]);
const USER_RULE: FieldType = Object(&[("expression", Text), ("message", Text)]);
const TOKEN_ISSUER: FieldType = Object(&[
    ("url", Text),
    ("discoveryURL", Text),
    ("certificateAuthority", Text),
    ("audiences", List(&Text)),
    ("audienceMatchPolicy", Text),
    ("egressSelectorType", Text),
]);
const AUTHENTICATOR: FieldType = Object(&[
    ("issuer", TOKEN_ISSUER),
    ("claimValidationRules", List(&CLAIM_RULE)),
    ("claimMappings", CLAIM_MAPPINGS),
    ("userValidationRules", List(&USER_RULE)),
]);
const ANONYMOUS_ACCESS: FieldType =
    Object(&[("enabled", Bool), ("conditions", List(&Object(&[("path", Text)])))]);
const CONFIGURATION: FieldType = Object(&[
    ("apiVersion", Text),
    ("kind", Text),
    ("metadata", Any),
    ("jwt", List(&AUTHENTICATOR)),
    ("anonymous", ANONYMOUS_ACCESS),
]);

/// What the validation needs to know about the Shoots that use the configuration.
#[derive(Default)]
pub(super) struct ShootSettings<'a> {
    /// The issuers of their service account tokens.
    pub issuers: HashSet<&'a str>,
    pub sets_anonymous: bool,
    /// The configuration that they have so far.
    pub deployed_text: &'a str,
    pub release: GardenerRelease,
}

impl<'a> ShootSettings<'a> {
    pub(super) fn read(shoots: &[InputObject<'a>]) -> Self {
        let mut settings = Self::default();
        for shoot in shoots {
            let accepted = shoot.get(ACCEPTED_ISSUERS).list(|issuer| issuer).value;
            let issuers = accepted.into_iter().chain([shoot.get(ISSUER)]);
            let issuers = issuers.map(|issuer| issuer.string().value);
            settings.issuers.extend(issuers);
            settings.sets_anonymous |= shoot.get(ANONYMOUS).is_set();
        }
        settings
    }

    fn may_use_stable_version(&self) -> bool {
        let mut words = self.deployed_text.split([' ', '\r', '\n', '"', '\'', ',']);
        self.release.is_newer_than_known() || words.any(|word| word == STABLE_VERSION)
    }
}

pub(super) fn validate_configuration(
    configuration: &ConfigField<'_>,
    shoots: &ShootSettings<'_>,
    out: &mut Vec<ConfigProblem>,
) {
    let kind = configuration.get("kind");
    let version = configuration.get("apiVersion");
    kind.require_one_of(&["AuthenticationConfiguration"], out);
    match version.text() {
        _ if has_error(out) => {}
        STABLE_VERSION if shoots.may_use_stable_version() => {}
        STABLE_VERSION => {
            let predicate = format!(
                "is not supported by Gardener {}; use `{}`, or set a newer `gardener-version`",
                GardenerRelease::NEWEST,
                VERSIONS[1]
            );
            version.reject(predicate, out);
        }
        _ => version.require_one_of(&VERSIONS, out),
    }
    if !has_error(out) {
        configuration.check_type(&CONFIGURATION, out);
    }
    if has_error(out) {
        return;
    }
    let mut urls = HashSet::new();
    for authenticator in configuration.get("jwt").items() {
        let issuer = authenticator.get("issuer");
        let url = issuer.get("url");
        if !GoUrl::parse(url.text()).is_some_and(|url| url.is_issuer()) {
            url.reject("must be an `https` URL without user, query or fragment", out);
        } else if shoots.issuers.contains(url.text()) {
            url.reject("must not be a service account issuer of the Shoot", out);
        } else if !urls.insert(url.text()) {
            url.reject("is the URL of an earlier issuer", out);
        }
        validate_audiences(&issuer, out);
        let mappings = authenticator.get("claimMappings");
        validate_claim(&mappings.get("username"), true, out);
        validate_claim(&mappings.get("groups"), false, out);
    }
    let anonymous = configuration.get("anonymous");
    if shoots.sets_anonymous && anonymous.value.is_set() {
        let predicate = "cannot be combined with `enableAnonymousAuthentication` in the Shoot";
        anonymous.reject(predicate, out);
    }
}

fn validate_audiences(issuer: &ConfigField<'_>, out: &mut Vec<ConfigProblem>) {
    let list = issuer.get("audiences");
    let policy = issuer.get("audienceMatchPolicy");
    let audiences = list.items();
    let mut seen = HashSet::new();
    for audience in &audiences {
        if audience.text().is_empty() {
            audience.reject("must not be empty", out);
        } else if !seen.insert(audience.text()) {
            audience.reject(format!("repeats {}", quoted(audience.text())), out);
        }
    }
    if audiences.is_empty() {
        list.reject("needs at least one audience", out);
    } else if !policy.text().is_empty() {
        policy.require_one_of(&["MatchAny"], out);
    } else if seen.len() > 1 {
        let predicate = "has several audiences, which needs `audienceMatchPolicy: MatchAny`";
        list.reject(predicate, out);
    }
}

fn validate_claim(mapping: &ConfigField<'_>, is_required: bool, out: &mut Vec<ConfigProblem>) {
    let has = |name| !mapping.get(name).text().is_empty();
    let has_prefix = mapping.get("prefix").value.is_set();
    match (has("claim"), has("expression")) {
        (true, true) => mapping.reject("cannot have both `claim` and `expression`", out),
        (false, false) if is_required => mapping.reject("needs `claim` or `expression`", out),
        (true, false) if !has_prefix => {
            mapping.reject("needs a `prefix` for its `claim`, which may be empty", out);
        }
        (false, true) if has_prefix => {
            mapping.reject("cannot have a `prefix` together with `expression`", out);
        }
        _ => {}
    }
}
