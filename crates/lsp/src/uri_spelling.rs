//! Accepts the URIs of a client that leaves characters such as `[` unescaped, and answers in kind.

use std::collections::BTreeSet;

use lsp_server::Message;
use lsp_types::Uri;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::Value as Json;

/// The members of the protocol's types that have a URI.
const URI_MEMBERS: [&str; 4] = ["uri", "rootUri", "baseUri", "target"];

/// The characters that the client has sent unescaped, although RFC 3986 forbids that.
#[derive(Default)]
pub(super) struct UriSpelling(BTreeSet<char>);

impl UriSpelling {
    /// Escapes the invalid URIs in a message from the client.
    pub(crate) fn normalize(&mut self, message: &mut Message) {
        edit_message(message, &mut |uri| {
            if uri.parse::<Uri>().is_ok() {
                return;
            }
            let invalid: BTreeSet<char> = uri.chars().filter(|c| !is_valid(*c)).collect();
            for character in invalid {
                *uri = uri.replace(character, &escape(character));
                self.0.insert(character);
            }
        });
    }

    /// Spells the URIs in a message to the client as it does, because it may compare them as text.
    pub(crate) fn restore(&self, message: &mut Message) {
        if self.0.is_empty() {
            return;
        }
        edit_message(message, &mut |uri| {
            for character in &self.0 {
                *uri = uri.replace(&escape(*character), &character.to_string());
            }
        });
    }
}

fn is_valid(character: char) -> bool {
    character.is_ascii_alphanumeric() || "-._~!$&'()*+,;=:@/?#%".contains(character)
}

fn escape(character: char) -> String {
    utf8_percent_encode(&character.to_string(), NON_ALPHANUMERIC).to_string()
}

fn edit_message(message: &mut Message, edit: &mut dyn FnMut(&mut String)) {
    match message {
        Message::Request(request) => edit_uris(&mut request.params, edit),
        Message::Notification(notification) => edit_uris(&mut notification.params, edit),
        Message::Response(response) => {
            if let Ok(result) = &mut response.response_result {
                edit_uris(result, edit);
            }
        }
    }
}

fn edit_uris(value: &mut Json, edit: &mut dyn FnMut(&mut String)) {
    match value {
        Json::Array(items) => {
            for item in items {
                edit_uris(item, edit);
            }
        }
        Json::Object(members) => {
            for (name, member) in members {
                match member {
                    Json::String(uri) if URI_MEMBERS.contains(&name.as_str()) => edit(uri),
                    // A workspace edit has its URIs as keys.
                    Json::Object(changes) if name == "changes" => {
                        for (mut uri, edits) in std::mem::take(changes) {
                            edit(&mut uri);
                            changes.insert(uri, edits);
                        }
                    }
                    _ => edit_uris(member, edit),
                }
            }
        }
        _ => {}
    }
}
