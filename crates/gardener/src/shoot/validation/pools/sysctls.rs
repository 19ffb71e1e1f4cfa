//! Kernel parameters, of one pool or of all.

use cpcap_base::finding::ErrorType::{Invalid, TooLong};
use cpcap_base::yaml;

use super::quote;
use crate::shoot::validation::context::ValidationContext;
use crate::shoot::validation::field::ShootField;
use crate::shoot::validation::violation::ViolationKind::Sysctl;

/// The longest key, and the longest part of one between dots, in bytes.
const MAX_LENGTH: usize = 4086;
const MAX_SEGMENT: usize = 255;

pub(in crate::shoot::validation) fn validate_shared_sysctls(context: &ValidationContext<'_, '_>) {
    if !context.new.is_workerless() {
        validate_sysctls(context.new.provider.get("workersSettings.sysctls"));
    }
}

pub(super) fn validate_sysctls(sysctls: ShootField<'_>) {
    for (key, value) in sysctls.entries().filter(|(key, _)| yaml::template(key).is_none()) {
        sysctls.collector.isolate(|| validate_sysctl(key, value));
    }
}

fn validate_sysctl(key: &str, value: ShootField<'_>) {
    let reject = |error_type, reason: &str| {
        let start: String = key.chars().take(100).collect();
        let message =
            format!("{} is not the name of a kernel parameter: it {reason}", quote(&start));
        value
            .reject(Sysctl, error_type, message)
            .at_key(value)
            .value(key)
            .help("write the name as `sysctl -a` prints it, such as `net.core.somaxconn`");
    };
    if !is_sysctl(key) {
        reject(Invalid, "contains an invalid character or an empty segment");
    }
    if key.len() > MAX_LENGTH {
        reject(TooLong, &format!("is longer than {MAX_LENGTH} bytes"));
    }
    for _ in key.split('.').filter(|part| part.len() > MAX_SEGMENT) {
        reject(Invalid, &format!("has a segment longer than {MAX_SEGMENT} bytes"));
    }
    if value.is_empty() {
        value.required("must not be empty").help("write a value, or remove the entry");
    }
}

/// `^(?:(?:[a-zA-Z0-9-][a-zA-Z0-9_/-]*|\*)\.)*[a-zA-Z0-9_/-]*[a-zA-Z0-9]$`
fn is_sysctl(key: &str) -> bool {
    let letter = |byte: u8| byte.is_ascii_alphanumeric();
    let inside = |byte: u8| letter(byte) || matches!(byte, b'_' | b'/' | b'-');
    let mut parts = key.split('.').map(str::as_bytes);
    let last = parts.next_back().unwrap_or_default();
    let before = |part: &[u8]| {
        part == b"*"
            || part.first().is_some_and(|first| letter(*first) || *first == b'-')
                && part.iter().all(|byte| inside(*byte))
    };
    last.last().is_some_and(|byte| letter(*byte))
        && last.iter().all(|byte| inside(*byte))
        && parts.all(before)
}
