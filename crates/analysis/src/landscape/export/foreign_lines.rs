//! Recognizes the lines in an export that are not YAML or JSON.

use super::ExportError;

/// How the lines start that kubectl prints when it fails.
pub const KUBECTL_ERRORS: [&str; 6] = [
    "error: ",
    "Error in configuration",
    "Error from server",
    "The connection to the server",
    "Unable to connect to the server",
    "No resources found",
];
pub(super) const TABLE: &str = "a table";
/// The number of characters of a message that are quoted.
const MAX_QUOTED: usize = 300;

/// Whether a line is a warning or log entry, which `2>&1` mixes into the output of kubectl.
pub(super) fn is_log_line(line: &[u8]) -> bool {
    // klog starts an entry with its severity, date and time: `W1226 04:30:07.123456`.
    let is_klog = matches!(
        line,
        [
            b'I' | b'W' | b'E',
            b'0' | b'1',
            b'0'..=b'9',
            b'0'..=b'3',
            b'0'..=b'9',
            b' ',
            _,
            _,
            b':',
            ..
        ]
    );
    is_klog || starts_with_ignoring_case(line, "warning: ")
}

/// Fails if an unindented line shows that kubectl failed, or that the file has another format.
pub(super) fn reject_other_output(line: &[u8]) -> Result<(), ExportError> {
    let starts = |prefix: &str| line.starts_with(prefix.as_bytes());
    let is_name = || {
        let resource = line.split(|byte| matches!(byte, b'/' | b' ' | b'"')).next();
        line.contains(&b'/') && resource.is_some_and(|name| name.ends_with(b".gardener.cloud"))
    };
    Err(if KUBECTL_ERRORS.iter().any(|prefix| starts_with_ignoring_case(line, prefix)) {
        ExportError::Kubectl(quote(line))
    } else if starts("NAME  ") || starts("NAMESPACE  ") || line.trim_ascii_end() == b"NAME" {
        ExportError::OutputFormat(TABLE)
    } else if starts("Name:  ") {
        ExportError::OutputFormat("the output of `kubectl describe`")
    } else if is_name() {
        ExportError::OutputFormat("a list of names, as `-o name` prints it")
    } else if starts("<") && !starts("<<") {
        ExportError::WebPage
    } else if starts("version https://git-lfs.") {
        ExportError::LfsPointer
    } else {
        return Ok(());
    })
}

/// Returns the start of a message.
pub(super) fn quote(message: &[u8]) -> String {
    let message = String::from_utf8_lossy(message.trim_ascii_end());
    message.chars().take(MAX_QUOTED).collect()
}

fn starts_with_ignoring_case(line: &[u8], prefix: &str) -> bool {
    line.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix.as_bytes()))
}
