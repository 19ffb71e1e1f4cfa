//! Decides which values are secret. [`ValueContext::classify`] is the only such decision; the
//! submodules apply it to parsed documents, to text that does not parse, and to JSON values.

mod addresses;
mod comments;
mod keys;
mod lines;
mod logins;
mod masked_source;
mod mentions;
mod prefilter;
mod spans;
#[cfg(test)]
mod tests;
mod text;
mod trees;
mod values;

pub(crate) use comments::strip_comments;
use keys::KeyRole;
pub(crate) use logins::hide_logins;
pub(crate) use masked_source::MaskedSource;
pub(crate) use mentions::mentions_secrets;
pub(crate) use spans::{LineSecrecy, SecretSpans};
pub(crate) use trees::LocatedValue;
pub(crate) use values::{ManifestText, ManifestValue};

use crate::base::model::cursor::Cursor;
use crate::base::model::path::{FieldPath, PathStep};
use crate::base::revisions::Revisions;

/// What is printed instead of a secret.
pub(crate) const HIDDEN: &str = "(hidden)";

/// How much of a value must be hidden.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Secrecy {
    Public,
    /// The user and password of an address.
    Login,
    Secret,
}

/// What the enclosing keys and objects say about a value. The default is the root of a document.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct ValueContext {
    scope: Scope,
    /// The role of the innermost key.
    key: KeyRole,
}

/// The scopes that hold credentials sort last.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Scope {
    #[default]
    Ordinary,
    /// Describes a profile or a Shoot, even in a file that handles secrets.
    Public,
    /// A section of Gardener's API whose field `credentials` holds none.
    AboveCredentialSettings,
    /// That field: the schedule or state of a rotation, or the name of a reference.
    CredentialSettings,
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
}

impl<'t> MapIdentity<'t> {
    /// `string` returns the value of a field.
    fn read(string: impl Fn(&str) -> Option<&'t str>) -> Self {
        let group = string("apiVersion").and_then(|version| version.split('/').next());
        Self {
            is_secret: string("kind") == Some("Secret"),
            is_dns_config: group == Some("service.dns.extensions.gardener.cloud"),
            name: string("name"),
        }
    }
}

impl ValueContext {
    /// Returns the context of a field whose document is not at hand.
    pub(crate) fn for_path(path: &FieldPath) -> Self {
        let keys = path.steps().iter().filter_map(PathStep::name);
        keys.fold(Self::default(), |context, key| context.enter(key, MapIdentity::default()))
    }

    /// Returns the context of a value in its document.
    pub(crate) fn locate(value: Cursor<'_>) -> Self {
        let tree = value.tree();
        let located = value.node().and_then(|node| LocatedValue::at(tree, tree.span(node)));
        located.map(|located| located.context).unwrap_or_default()
    }

    /// Returns the context of the value of `key` in a map that has this context.
    fn enter(self, key: &str, map: MapIdentity<'_>) -> Self {
        let role = KeyRole::classify(key);
        let names_credential = || map.name.is_some_and(keys::names_credential);
        let scope = match (self.scope, role) {
            (Scope::SecretData, _) | (_, KeyRole::StringData) => Scope::SecretData,
            (_, KeyRole::Data) if map.is_secret => Scope::SecretData,
            (_, KeyRole::Value) if names_credential() => Scope::Credential,
            (_, KeyRole::Reference) | (Scope::NamedSecret, KeyRole::Identity) => Scope::Ordinary,
            (Scope::AboveCredentialSettings, _) if key == "credentials" => {
                Scope::CredentialSettings
            }
            (Scope::CredentialSettings, _) => Scope::CredentialSettings,
            (_, KeyRole::Secret) => Scope::NamedSecret,
            (_, KeyRole::Credential) | (Scope::NamedSecret | Scope::Credential, _) => {
                Scope::Credential
            }
            _ if matches!(key, "autoRotation" | "status") || map.is_dns_config => {
                Scope::AboveCredentialSettings
            }
            (_, KeyRole::PublicSection) => Scope::Public,
            (Scope::Public, _) => Scope::Public,
            _ => Scope::Ordinary,
        };
        Self { scope, key: role }
    }

    /// Returns the context of an item in a list that has this context. `previous` is the text of the
    /// item before it, which may be a flag such as `--password`.
    fn enter_item(self, previous: &str) -> Self {
        if text::is_credential_flag(previous) {
            Self { scope: self.scope.max(Scope::Credential), ..self }
        } else {
            self
        }
    }

    /// Like [`Self::enter`], for a field of a map that has two revisions. The stricter one counts.
    pub(crate) fn enter_field(self, key: &str, maps: Revisions<Cursor<'_>>) -> Self {
        let contexts = maps
            .map(|map| self.enter(key, MapIdentity::read(|key| *map.field(key).optional_string())));
        contexts.old.max(contexts.new)
    }

    /// Decides whether a scalar in this context is secret. `text` is its content.
    pub(crate) fn classify(self, text: &str) -> Secrecy {
        // Unlike other secret keys, these also name sections of ordinary settings.
        let is_bearer_value = match self.key {
            KeyRole::Authorization => true,
            KeyRole::Webhook => text.contains("://"),
            _ => false,
        };
        if text::is_inert(text) {
            Secrecy::Public
        } else if self.holds_credentials() || is_bearer_value || text::contains_credential(text) {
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
