//! Tells from kubectl's error message whether the API server rejected an object, or did not answer.

use cpcap_base::sanitize::escape_prose;
use cpcap_compare::plan::DryRunAnswer;

use super::reasons::split_reasons;

const MAX_WARNINGS: usize = 10;
const MAX_MESSAGE_CHARS: usize = 1000;
const SERVER_ERROR: &str = "Error from server";
const CONFLICT: &str = "error: Apply failed with ";
/// The status reasons of a request that is refused for its content. Gardener's admission plugins
/// also report some missing objects as internal errors.
const REJECTIONS: [&str; 9] = [
    "",
    "AlreadyExists",
    "BadRequest",
    "Conflict",
    "Forbidden",
    "InternalError",
    "Invalid",
    "NotFound",
    "RequestEntityTooLarge",
];
/// How the API server reports the verdict of a webhook or of an admission policy.
const DENIALS: [&str; 2] = ["\" denied the request", "' denied request"];
/// How the API server describes a problem of its own, or of a webhook.
const OUTAGES: [&str; 9] = [
    "an error on the server",
    "context deadline exceeded",
    "does not support dry run",
    "etcdserver:",
    "failed calling webhook",
    "not yet ready to handle request",
    "rpc error:",
    "the server could not find the requested resource",
    "the server is currently unable",
];

/// Makes text from the server one printable line of limited length. Its cause is often at the end.
pub(super) fn shorten_message(text: &str) -> String {
    let text = text.trim();
    let length = text.chars().count();
    if length <= MAX_MESSAGE_CHARS {
        return escape_prose(text).into_owned();
    }
    let start: String = text.chars().take(MAX_MESSAGE_CHARS / 2).collect();
    let end: String = text.chars().skip(length - MAX_MESSAGE_CHARS / 2).collect();
    format!("{}…{}", escape_prose(&start), escape_prose(&end))
}

/// Returns the server's warnings in what a successful kubectl has printed.
pub(super) fn list_warnings(stderr: &str) -> Vec<String> {
    let warnings = stderr.lines().filter_map(|line| line.strip_prefix("Warning: "));
    // That one is kubectl's own, and not about the manifest.
    let warnings = warnings.filter(|warning| !warning.contains("last-applied-configuration"));
    warnings.take(MAX_WARNINGS).map(shorten_message).collect()
}

/// `stderr` is what a failed kubectl has printed.
pub(super) fn classify_failure(stderr: &str) -> DryRunAnswer {
    let error = skip_to_error(stderr);
    let reasons = if let Some(rest) = error.strip_prefix(SERVER_ERROR) {
        // A webhook may give any text as its status reason.
        let (status, message) = match rest.strip_prefix(" (") {
            Some(rest) => rest.split_once("): ").unwrap_or_default(),
            None => rest.split_once(": ").unwrap_or_default(),
        };
        let message = strip_context(message);
        if status == "Forbidden" && is_unauthorized(message) {
            return DryRunAnswer::Forbidden(shorten_message(message));
        }
        let is_outage =
            !message.contains("denied") && OUTAGES.iter().any(|text| message.contains(text));
        let is_denial = DENIALS.iter().any(|text| message.contains(text));
        if !is_denial && (is_outage || !REJECTIONS.contains(&status)) {
            return DryRunAnswer::Failed(shorten_message(message));
        }
        vec![message.to_owned()]
    } else if let Some(causes) = strip_invalid(error) {
        causes.split("\n* ").map(str::to_owned).collect()
    } else if let Some(rest) = error.strip_prefix(CONFLICT) {
        list_conflicts(rest)
    } else if error.starts_with("error: ") && is_invalid_data(error) {
        vec![error.trim_start_matches("error: ").to_owned()]
    } else {
        return DryRunAnswer::Failed(match error.trim() {
            "" => "kubectl failed without a message".to_owned(),
            error => shorten_message(error),
        });
    };
    let mut reasons: Vec<_> = reasons
        .iter()
        .flat_map(|message| split_reasons(message))
        .map(|reason| shorten_message(&reason))
        .filter(|reason| !reason.is_empty())
        .collect();
    if reasons.is_empty() {
        reasons.push(shorten_message(error));
    }
    DryRunAnswer::Rejected { reasons }
}

/// Skips warnings and log lines.
fn skip_to_error(stderr: &str) -> &str {
    let mut rest = stderr;
    while !["Error ", "error: ", "The ", "Unable "].iter().any(|start| rest.starts_with(start)) {
        match rest.split_once('\n') {
            Some((_, tail)) => rest = tail,
            None => return stderr,
        }
    }
    rest
}

/// Removes kubectl's description of the request, which may quote the patch.
fn strip_context(message: &str) -> &str {
    let mut message = message;
    if message.starts_with("error when applying patch:")
        || message.starts_with("error when retrieving current configuration of:")
    {
        let rest = ["\nfor: \"STDIN\": ", "\nfrom server for: \"STDIN\": "]
            .into_iter()
            .find_map(|end| message.split_once(end));
        message = rest.map_or(message, |(_, rest)| rest);
    }
    let action = message.strip_prefix("error when ");
    let rest = action.and_then(|action| action.split_once(" \"STDIN\": "));
    rest.map_or(message, |(_, rest)| rest)
}

/// Whether a `Forbidden` comes from the authorizer, and not from an admission plugin or a webhook.
fn is_unauthorized(message: &str) -> bool {
    let (object, reason) = message.split_once(" is forbidden: ").unwrap_or_default();
    let user = reason.strip_prefix("User \"");
    let action = user.and_then(|user| user.split_once("\" cannot "));
    let verb = action.and_then(|(_, action)| action.split_once(" resource \""));
    !object.contains("denied")
        && verb.is_some_and(|(verb, _)| ["create", "get", "patch", "update"].contains(&verb))
}

/// Returns the causes in `The Shoot "web" is invalid: …`.
fn strip_invalid(error: &str) -> Option<&str> {
    let (object, causes) = error.strip_prefix("The ")?.split_once(" is invalid")?;
    (!object.contains('\n')).then(|| causes.trim_start_matches([':', ' ']))
}

/// Reads `conflict with MANAGER: FIELD`, or `conflicts with MANAGER:` and one line for each field.
fn list_conflicts(text: &str) -> Vec<String> {
    let (_, text) = text.split_once(": ").unwrap_or_default();
    let mut conflicts = Vec::new();
    let mut manager = "";
    for line in text.lines().take_while(|line| !line.starts_with("Please ")) {
        if let Some(name) = line.strip_prefix("conflicts with ") {
            manager = name;
        } else if let Some(field) = line.strip_prefix("- ") {
            conflicts.push(format!("conflict with {manager} {field}"));
        } else {
            conflicts.push(line.to_owned());
        }
    }
    conflicts
}

/// Whether kubectl itself finds fault with the object, so that applying it would fail too.
fn is_invalid_data(error: &str) -> bool {
    ["ValidationError(", "strict decoding error", "resource name may not be empty"]
        .iter()
        .any(|text| error.contains(text))
}
