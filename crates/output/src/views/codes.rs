//! The documentation of the codes that are not rules, for `cpcap explain`.

use crate::findings::codes::{CODES, CodeDescription};

/// Returns the code `name`, those of the group `name`, or all for `codes`.
pub fn select_codes(name: &str) -> Vec<&'static CodeDescription> {
    let is_selected =
        |code: &str| name == "codes" || code == name || code.split('/').next() == Some(name);
    CODES.iter().filter(|entry| is_selected(entry.code)).collect()
}

/// Returns the Markdown page of one code.
pub fn code_page(CodeDescription { code, title, help }: &CodeDescription) -> String {
    format!("# {code}\n\n{title}\n\n## What to do\n\n{help}\n")
}

/// Returns a Markdown list of codes.
pub fn code_index(codes: &[&CodeDescription]) -> String {
    let mut page =
        "# Codes\n\nWhat `check` and `diff` report besides lint rules and risks.\n\n".to_owned();
    for CodeDescription { code, title, .. } in codes {
        page += &format!("- `{code}`: {title}\n");
    }
    page
}
