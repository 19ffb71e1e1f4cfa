//! What the name of a key says about its value. Case and punctuation are ignored.
//!
//! Everything below a key such as `password`, `token` or `licenseKey` is secret, except for
//! booleans and variables. So is the `value` beside such a `name`, and the argument after such a
//! flag. The name of a Secret and a reference to it are not secret, but a map in their place is.

/// A value is secret if its key, or an enclosing one, ends with one of these words.
const CREDENTIAL_WORDS: [&str; 33] = [
    "accesskey",
    "accesskeyid",
    "accountkey",
    "apikey",
    "apikeys",
    "appkey",
    "authkey",
    "basicauth",
    "clientkey",
    "connectionstring",
    "credential",
    "credentials",
    "dockerconfig",
    "dsn",
    "encryptionkey",
    "kubeconfig",
    "licencekey",
    "licensekey",
    "masterkey",
    "pass",
    "passcode",
    "passphrase",
    "passwd",
    "password",
    "passwords",
    "privatekey",
    "pwd",
    "secretkey",
    "sharedkey",
    "signingkey",
    "tlskey",
    "token",
    "tokens",
];
/// Like [`CREDENTIAL_WORDS`], but the value can also describe a Secret object.
const SECRET_WORDS: [&str; 3] = ["secret", "secretgenerator", "secrets"];
const STRING_DATA: &str = "stringdata";
const AUTHORIZATION: &str = "authorization";
const WEBHOOK: &str = "webhook";
pub(super) const SIGNATURE_PREFIX: &str = "sig";
/// Endings that say how a credential is written, as in `passwordHash` or `client-key-data`.
const ENCODING_WORDS: [&str; 8] = ["b", "base", "data", "hash", "json", "pem", "txt", "value"];
/// Endings of keys that refer to a Secret without holding it.
const REFERENCE_WORDS: [&str; 5] =
    ["credentialsref", "existingsecret", "imagepullsecrets", "keyref", "secretref"];
/// Like [`REFERENCE_WORDS`], for a reference that is one string.
const NAME_WORDS: [&str; 4] =
    ["secretname", "secretnamespace", "secretreferencename", "secretresourcename"];
/// Endings that only resemble a credential. The last two are settings in Gardener's API.
const LOOKALIKES: [&str; 4] = ["bypass", "compass", "etcdencryptionkey", "httptokens"];
const PUBLIC_SECTIONS: [&str; 11] = [
    "images",
    "imageversions",
    "kubernetes",
    "kubernetesversions",
    "machinecapabilities",
    "machineimages",
    "machinetypes",
    "regions",
    "versions",
    "volumetypes",
    "workers",
];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum KeyRole {
    #[default]
    Other,
    Credential,
    Secret,
    Reference,
    SecretName,
    /// Identifies an object.
    Identity,
    Metadata,
    Data,
    StringData,
    Value,
    /// An HTTP header with credentials.
    Authorization,
    /// The URL of a webhook is its password.
    Webhook,
}

impl KeyRole {
    pub(super) fn classify(key: &str) -> Self {
        let mut key = key.to_ascii_lowercase();
        if !key.bytes().all(|byte| byte.is_ascii_lowercase()) {
            key.retain(|letter| letter.is_ascii_lowercase());
        }
        let encoding = find_ending(&key, &ENCODING_WORDS).unwrap_or_default();
        let stem = &key[..key.len() - encoding.len()];
        let ends_with = |words: &[&str]| find_ending(stem, words).is_some();
        match key.as_str() {
            "apiversion" | "kind" | "name" | "namespace" => Self::Identity,
            "metadata" => Self::Metadata,
            "data" => Self::Data,
            STRING_DATA => Self::StringData,
            "value" => Self::Value,
            _ if ends_with(&LOOKALIKES) => Self::Other,
            _ if ends_with(&REFERENCE_WORDS) => Self::Reference,
            _ if ends_with(&NAME_WORDS) => Self::SecretName,
            _ if ends_with(&SECRET_WORDS) => Self::Secret,
            _ if ends_with(&CREDENTIAL_WORDS) => Self::Credential,
            _ if ends_with(&[AUTHORIZATION, "authorizationheader"]) => Self::Authorization,
            key if key.contains(WEBHOOK) => Self::Webhook,
            _ => Self::Other,
        }
    }
}

/// Every key above a finding is classified, so the last letter rules out most words first.
fn find_ending<'w>(key: &str, words: &[&'w str]) -> Option<&'w str> {
    let last = key.as_bytes().last();
    words.iter().copied().find(|word| word.as_bytes().last() == last && key.ends_with(word))
}

/// Whether everything below a key describes a profile or a Shoot.
pub(super) fn is_public_section(key: &str) -> bool {
    PUBLIC_SECTIONS.iter().any(|section| section.eq_ignore_ascii_case(key))
}

/// Whether the value of a key or variable with this name is secret.
pub(super) fn names_credential(name: &str) -> bool {
    matches!(KeyRole::classify(name), KeyRole::Credential | KeyRole::Secret | KeyRole::StringData)
}

/// Whether this is the name of an HTTP header with credentials.
pub(super) fn names_authorization(name: &str) -> bool {
    KeyRole::classify(name) == KeyRole::Authorization
}

/// Whether this is the parameter with the signature of a URL, such as `sig` or `X-Amz-Signature`.
pub(super) fn names_signature(parameter: &str) -> bool {
    let parameter = parameter.to_ascii_lowercase();
    parameter.rsplit(['_', '-']).next() == Some(SIGNATURE_PREFIX)
        || parameter.ends_with("signature")
}

/// Lists every word with which a key can make a value secret. A file without any is not searched.
pub(super) fn list_sensitive_words() -> impl Iterator<Item = &'static str> {
    CREDENTIAL_WORDS.into_iter().chain(SECRET_WORDS).chain([STRING_DATA, AUTHORIZATION, WEBHOOK])
}
