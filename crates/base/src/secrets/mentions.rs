//! Decides whether the input of a renderer handles secrets.
//!
//! If it mentions a Secret or a credential, the renderer's error hides the values of known fields
//! too.

use super::strip_comments;
use super::text::{BEARER_PREFIX, PRIVATE_KEY_BOUNDARY, has_credential_key, has_key};

const WORD_PARTS: [&str; 5] = ["secret", "passw", "token", "credential", "kubeconfig"];

/// Whether a manifest, template or values file may define or feed a Secret. Such a file can pass a
/// secret on under any key, so this asks for much less evidence than a single value does.
/// Comments and the names of objects are no evidence.
pub fn mentions_secrets(text: &str) -> bool {
    // Most files fail the first test, which is cheaper.
    has_sensitive_word(text) && has_sensitive_word(&strip_object_names(&strip_comments(text)))
}

fn has_sensitive_word(text: &str) -> bool {
    // A binding only refers to credentials.
    let lowercase =
        text.to_ascii_lowercase().replace("secretbinding", "").replace("credentialsbinding", "");
    WORD_PARTS.iter().any(|part| lowercase.contains(part))
        || text.contains(PRIVATE_KEY_BOUNDARY)
        || text.contains(BEARER_PREFIX)
        || has_credential_key(text)
}

/// Returns the words of a text, except for values such as `aws-credentials`.
fn strip_object_names(text: &str) -> String {
    // In `{name: db-password, value: …}`, the name takes the place of a key.
    let has_named_values = has_key(text, "value");
    let mut stripped = String::new();
    for line in text.replace(['"', '\''], "").replace(':', ": ").lines() {
        let mut previous = "";
        for word in line.split([' ', '\t', ',', '{', '}']).filter(|word| !word.is_empty()) {
            let is_value = match previous {
                "name:" | "key:" => !has_named_values,
                _ => previous.ends_with(':') || previous == "default",
            };
            if !is_value || !is_object_name(word) {
                stripped.extend([word, " "]);
            }
            previous = word;
        }
        stripped.push('\n');
    }
    stripped
}

fn is_object_name(word: &str) -> bool {
    !word.starts_with('-')
        && word.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-')
}
