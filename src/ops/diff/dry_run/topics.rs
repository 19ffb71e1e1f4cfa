//! Tells whether a reason of the API server can be about another object. The server's messages have
//! no structure, so this goes by what they mention.

use crate::analysis::neighbors::object::{
    CONFIG_MAP, CONTROLLER_REGISTRATION, CREDENTIALS_BINDING, OPERATOR_EXTENSION, PROJECT,
    SECRET_BINDING,
};

/// The words in a rejection that is due to a profile's `providerConfig`. The webhooks of the
/// provider extensions are named after their API group.
pub(super) const PROVIDER_CONFIG_TOPICS: &[&str] = &[
    "controlplaneconfig",
    "extensions.gardener.cloud",
    "image",
    "infrastructureconfig",
    "profile",
    "providerconfig",
    "unsupportedvalue",
];

/// The words in a rejection that is due to an object of this kind.
pub(super) fn list_topics(kind: &str) -> &'static [&'static str] {
    match kind {
        CREDENTIALS_BINDING | SECRET_BINDING => &["binding", "credentials", "secret"],
        CONFIG_MAP => &["audit", "authentication", "authorization", "configmap"],
        "Secret" => &["credentials", "kubeconfig", "secret"],
        "WorkloadIdentity" => &["credentials", "workloadidentit"],
        "ExposureClass" => &["exposureclass", "seed", "toleration"],
        "ExtensionProfile" => &["extensionprofile", "spec.extensions"],
        "Seed" => &["seed", "taint", "toleration"],
        "Quota" => &["quota"],
        "Namespace" | PROJECT => &["namespace", "project", "toleration"],
        CONTROLLER_REGISTRATION | OPERATOR_EXTENSION => {
            &["extensiontype", "regist", "spec.extensions", "workerless"]
        }
        "CloudProfile" | "NamespacedCloudProfile" => PROVIDER_CONFIG_TOPICS,
        _ => &[],
    }
}

/// One reason for a rejection.
pub(super) struct Reason<'r> {
    text: &'r str,
    /// In lower case and without spaces, so that `ConfigMap` and `config map` are the same.
    folded: String,
}

impl<'r> Reason<'r> {
    pub(super) fn new(message: &'r str) -> Self {
        // The start names the rejected object, whose name may be anything.
        let text = message
            .split_once("\" is forbidden: ")
            .filter(|(object, _)| object.matches(' ').count() == 1)
            .map_or(message, |(_, text)| text);
        Self { text, folded: text.to_lowercase().replace(' ', "") }
    }

    pub(super) fn mentions(&self, topics: &[&str]) -> bool {
        topics.iter().any(|topic| self.folded.contains(topic))
    }

    /// Whether it has the name in quotes, with or without a namespace.
    pub(super) fn quotes(&self, name: &str) -> bool {
        let mut quoted = self.text.split(['"', '\'']).skip(1).step_by(2);
        quoted.any(|text| text.rsplit('/').next() == Some(name))
    }
}
