//! Reads the comment in which Helm names the template of a document.

/// Returns the path of the template within its chart, such as `/charts/aws/templates/profile.yaml`.
pub(crate) fn find_helm_origin(document: &str) -> Option<&str> {
    let path = document.lines().take(3).find_map(|line| line.strip_prefix("# Source: "))?;
    Some(path[path.find('/')?..].trim_end())
}
