//! Checks at compile time that a rule's name matches its module path.

/// Returns `name`, or fails const evaluation if it does not match `module`.
pub(in crate::rules) const fn checked_name(
    name: &'static str,
    module: &'static str,
) -> &'static str {
    assert!(
        path_ends_with(module.as_bytes(), name.as_bytes()),
        "a rule's name must match the path of its file"
    );
    name
}

const fn path_ends_with(module: &[u8], name: &[u8]) -> bool {
    let mut end = module.len();
    let mut remaining = name.len();
    while remaining > 0 {
        remaining -= 1;
        if name[remaining] == b'/' {
            if end < 2 || module[end - 1] != b':' || module[end - 2] != b':' {
                return false;
            }
            end -= 2;
            continue;
        }
        let written = if name[remaining] == b'-' { b'_' } else { name[remaining] };
        if end == 0 || module[end - 1] != written {
            return false;
        }
        end -= 1;
    }
    end >= 2 && module[end - 1] == b':' && module[end - 2] == b':'
}

#[cfg(test)]
mod tests {
    use super::path_ends_with;

    #[test]
    fn rule_names_match_module_paths() {
        let ends = |module: &str, name: &str| path_ends_with(module.as_bytes(), name.as_bytes());
        assert!(ends("cpcap::rules::yaml::open_quote", "yaml/open-quote"));
        assert!(!ends("cpcap::rules::yaml::open_quote", "json/open-quote"));
        assert!(!ends("cpcap::rules::yaml::open_quote", "yaml/quote"));
        assert!(!ends("cpcap::rules::yaml::open_quote", "aml/open-quote"));
        assert!(!ends("cpcap::rules::yaml::open_quote", "open/quote"));
    }
}
