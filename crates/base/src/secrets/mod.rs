//! Decides which values a report shows.
//!
//! [`ValueContext::classify`] says which values are secret. They are never shown, and `tracing` follows
//! them through a renderer. Any other value is shown if a finding marks it or a change edits it, or
//! if `known_fields` or `forms` has a reason. The other submodules apply these decisions to parsed
//! documents, to lines of text, and to JSON values.

mod addresses;
mod comments;
mod embedded;
mod forms;
mod keys;
mod known_fields;
mod line_values;
mod lines;
mod logins;
mod masked_source;
mod mentions;
mod prefilter;
mod published;
mod spans;
mod template_code;
#[cfg(test)]
mod tests;
mod text;
mod tracing;
mod trees;
mod unchanged_values;
mod unknown_values;
mod values;

pub use comments::strip_comments;
use keys::KeyRole;
pub use logins::hide_logins;
pub use masked_source::MaskedSource;
pub use mentions::mentions_secrets;
pub use prefilter::may_hold_secrets;
pub use spans::SecretSpans;
pub use tracing::SecretInputs;
pub use trees::LocatedValue;
pub use unknown_values::{FileKind, find_unknown_values};
pub use values::{ManifestText, ManifestValue};

use crate::model::cursor::Cursor;
use crate::model::path::{FieldPath, PathStep};
use crate::revisions::Revisions;

/// What is printed instead of a secret.
pub const HIDDEN: &str = "(hidden)";

/// As the first item of a pair, it makes the second one secret.
const AUTHORIZATION_HEADER: &str = "Authorization";
/// The keys under which a header has its value, beside its name.
const HEADER_VALUE_KEYS: [&str; 3] = ["value", "values", "headerValue"];

/// How much of a value must be hidden.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Secrecy {
    Public,
    /// The user and password of an address.
    Login,
    Secret,
}

/// What the enclosing keys and objects say about a value. The default is the root of a document.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ValueContext {
    scope: Scope,
    /// The role of the innermost key.
    key: KeyRole,
    /// Whether only a harmless form is shown, as if a Secret has supplied a part of the value.
    is_withheld: bool,
    /// Whether a change adds or removes the enclosing map, or renames a key, and so does not edit
    /// the value itself.
    is_unedited: bool,
}

/// The scopes that hold credentials sort last.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Scope {
    #[default]
    Ordinary,
    /// A section of Gardener's API whose field `credentials` holds none.
    AboveCredentialSettings,
    /// That field: the schedule or state of a rotation.
    CredentialSettings,
    /// A section of the DNS extension, whose field `credentials` is the name of a reference.
    DnsSettings,
    /// A scalar here is the name of a Secret. A map or list may be its content, pasted by mistake.
    SecretName,
    /// Directly below a key such as `secret`, where `name` identifies a Secret.
    NamedSecret,
    Credential,
    /// The data of a Secret, whose keys mean nothing.
    SecretData,
}

/// The fields of a map that decide what its other fields are.
#[derive(Clone, Copy, Debug, Default)]
struct MapIdentity<'t> {
    is_secret: bool,
    is_dns_config: bool,
    /// As in `{name: API_TOKEN, value: …}`.
    name: Option<&'t str>,
    /// As in `{key: Authorization, value: …}`.
    key: Option<&'t str>,
}

impl<'t> MapIdentity<'t> {
    /// `string` returns the value of a field.
    fn read(string: impl Fn(&str) -> Option<&'t str>) -> Self {
        let group = string("apiVersion").and_then(|version| version.split('/').next());
        Self {
            is_secret: string("kind") == Some("Secret"),
            is_dns_config: group == Some("service.dns.extensions.gardener.cloud"),
            name: string("name"),
            key: string("key").or_else(|| string("headerName")),
        }
    }

    /// Reads only what matters for the value of `key`, because each lookup scans the map.
    fn read_for(key: &str, string: impl Fn(&str) -> Option<&'t str>) -> Self {
        let needs_all = HEADER_VALUE_KEYS.contains(&key)
            || matches!(KeyRole::classify(key), KeyRole::Data | KeyRole::Value);
        Self::read(|field| if needs_all || field == "apiVersion" { string(field) } else { None })
    }

    fn is_authorization_header(self) -> bool {
        self.name.into_iter().chain(self.key).any(keys::names_authorization)
    }
}

impl ValueContext {
    /// Returns the context of a field whose document is not at hand.
    pub fn for_path(path: &FieldPath) -> Self {
        let keys = path.steps().iter().filter_map(PathStep::name);
        keys.fold(Self::default(), |context, key| context.enter(key, MapIdentity::default()))
    }

    /// Returns the context of a value in its document.
    pub fn locate(value: Cursor<'_>) -> Self {
        let tree = value.tree();
        let located = value.node().and_then(|node| LocatedValue::at(tree, tree.span(node)));
        let context = located.map(|located| located.context).unwrap_or_default();
        context.for_values(Revisions::both(value))
    }

    /// Returns the context of the value of `key` in a map that has this context.
    fn enter(self, key: &str, map: MapIdentity<'_>) -> Self {
        let role = KeyRole::classify(key);
        let names_credential = || map.name.is_some_and(keys::names_credential);
        let scope = match (self.scope, role) {
            (Scope::SecretData, _) | (_, KeyRole::StringData) => Scope::SecretData,
            (_, KeyRole::Data) if map.is_secret => Scope::SecretData,
            (_, KeyRole::Value) if names_credential() => Scope::Credential,
            _ if HEADER_VALUE_KEYS.contains(&key) && map.is_authorization_header() => {
                Scope::Credential
            }
            (_, KeyRole::Reference)
            | (Scope::NamedSecret | Scope::SecretName, KeyRole::Metadata) => Scope::Ordinary,
            (_, KeyRole::SecretName)
            | (Scope::NamedSecret | Scope::SecretName, KeyRole::Identity) => Scope::SecretName,
            (_, KeyRole::Identity) if self.key == KeyRole::Reference => Scope::SecretName,
            (Scope::DnsSettings, _) if key == "credentials" => Scope::SecretName,
            (Scope::AboveCredentialSettings, _) if key == "credentials" => {
                Scope::CredentialSettings
            }
            (Scope::CredentialSettings, _) => Scope::CredentialSettings,
            (_, KeyRole::Secret) => Scope::NamedSecret,
            (_, KeyRole::Credential)
            | (Scope::SecretName | Scope::NamedSecret | Scope::Credential, _) => Scope::Credential,
            _ if map.is_dns_config => Scope::DnsSettings,
            _ if matches!(key, "autoRotation" | "status") => Scope::AboveCredentialSettings,
            _ => Scope::Ordinary,
        };
        Self { scope, key: role, ..self }
    }

    /// Returns the context of an item in a list that has this context. `previous` is the text of the
    /// item before it, which may be a flag such as `--password`.
    fn enter_item(self, previous: &str) -> Self {
        if text::is_credential_flag(previous) || previous == AUTHORIZATION_HEADER {
            self.as_credential()
        } else if self.scope == Scope::SecretName {
            Self { scope: Scope::NamedSecret, ..self }
        } else {
            self
        }
    }

    fn as_credential(self) -> Self {
        Self { scope: self.scope.max(Scope::Credential), ..self }
    }

    /// Returns the context for the two revisions of a value, which a Secret may have supplied.
    pub fn for_values(self, values: Revisions<Cursor<'_>>) -> Self {
        Self { is_withheld: values.into_iter().any(trees::has_known_secret), ..self }
    }

    /// Like [`Self::enter`], for a field of a map that has two revisions. The stricter one counts.
    pub fn enter_field(self, key: &str, maps: Revisions<Cursor<'_>>) -> Self {
        let contexts = maps.map(|map| {
            self.enter(key, MapIdentity::read_for(key, |field| *map.field(field).optional_string()))
        });
        let is_unedited = self.is_unedited || unchanged_values::is_unedited(key, maps);
        Self { is_unedited, ..contexts.old.max(contexts.new) }
    }

    /// Returns the context of a scalar that differs between two revisions. `keys` lead to it.
    pub fn for_changed_scalar(self, keys: &[&str]) -> Self {
        let is_known = known_fields::is_gardener_field(keys.iter().rev().copied());
        Self { is_withheld: self.is_withheld || self.is_unedited && !is_known, ..self }
    }

    /// Decides whether a scalar in this context is secret. `text` is its content.
    pub fn classify(self, text: &str) -> Secrecy {
        // Unlike other secret keys, these also name sections of ordinary settings.
        let is_bearer_value = match self.key {
            KeyRole::Authorization => true,
            KeyRole::Webhook => text.contains("://"),
            // The state of a rotation has a section for each credential, and never its value.
            KeyRole::Credential | KeyRole::Secret => self.scope == Scope::CredentialSettings,
            _ => false,
        };
        if text::is_inert(text) {
            Secrecy::Public
        } else if self.holds_credentials()
            || is_bearer_value
            || self.is_withheld && !forms::is_harmless(text)
            || text::contains_credential(text)
        {
            Secrecy::Secret
        } else if logins::find_logins(text).is_empty() {
            Secrecy::Public
        } else {
            Secrecy::Login
        }
    }

    fn holds_credentials(self) -> bool {
        matches!(self.scope, Scope::NamedSecret | Scope::Credential | Scope::SecretData)
    }
}

/// Whether reports hide the value of a variable.
pub fn is_secret_variable(name: &str, value: &str) -> bool {
    ValueContext::default().enter(name, MapIdentity::default()).classify(value) == Secrecy::Secret
}

/// Returns a cell of a list as a message may quote it.
pub fn mask_cell(cell: &str) -> String {
    ManifestText::new(ValueContext::default(), cell.to_owned()).to_string()
}

/// Returns a key as a message may quote it. Without a space after its colon, it includes its value.
pub fn mask_key(key: &str) -> String {
    for (end, separator) in key.match_indices([':', '=']) {
        if is_secret_variable(&key[..end], &key[end + 1..]) {
            return format!("{}{separator}{HIDDEN}", &key[..end]);
        }
    }
    mask_cell(key)
}
