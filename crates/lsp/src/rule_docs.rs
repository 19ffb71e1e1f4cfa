//! Writes rule documentation to temporary files, because an editor can only open a URI. Not needed
//! if the build has a documentation URL.

use cpcap_base::manual::rule_url;
use cpcap_host::disk;
use cpcap_output::views::rule_page::adapt_page;
use lsp_types::Uri;

use crate::features;
use crate::uris;

/// A temporary directory that is created on first use and removed on exit.
#[derive(Default)]
pub(super) struct RuleDocFiles {
    dir: Option<tempfile::TempDir>,
}

impl RuleDocFiles {
    /// The URI of a rule's documentation. `None` if the rule is unknown or the file cannot be
    /// written.
    pub(crate) fn uri(&mut self, rule: &str) -> Option<Uri> {
        if let Some(url) = rule_url(rule) {
            return url.parse().ok();
        }
        let page = adapt_page(features::page(rule)?);
        if self.dir.is_none() {
            self.dir = disk::create_private_directory().ok();
        }
        let path = self.dir.as_ref()?.path().join(format!("{}.md", rule.replace('/', "-")));
        disk::write_atomically(&path, page.as_bytes(), None).ok()?;
        uris::from_path(&path)
    }
}
