//! Renders the override that `cpcap retire --notice` writes for a project.

use cpcap_analysis::messages::{format_date, join_truncated, pluralize};
use cpcap_analysis::uses::{EntryKey, entry_title};
use cpcap_ops::retire::VersionExtension;

use super::format_entry_heading;
use crate::Document;

/// A sentence names about this many Shoots.
const NAMED: usize = 8;

#[derive(Clone, Copy)]
pub struct ExtensionView<'v> {
    pub entry: EntryKey<'v>,
    pub extension: &'v VersionExtension,
    pub expand: bool,
}

impl ExtensionView<'_> {
    pub fn document(self) -> Document {
        let VersionExtension { profile, date, .. } = self.extension;
        let mut out = Document::default();
        out.heading(format!(
            "{} would expire on {} in {} ({})",
            format_entry_heading(self.entry),
            format_date(*date),
            profile.to_string().replace('`', ""),
            profile.file
        ));
        for remark in self.list_remarks() {
            out.wrapped(0, remark);
        }
        out
    }

    pub fn describe_edit(self) -> String {
        let VersionExtension { profile, date, .. } = self.extension;
        format!("{} now expires on {} in {profile}", entry_title(self.entry), format_date(*date))
    }

    /// Says whom the new date reaches, and who may apply it.
    pub fn list_remarks(self) -> Vec<String> {
        let VersionExtension { inherited_date, verb, extended_shoots, other_shoots, .. } =
            self.extension;
        let mut remarks = vec![match inherited_date {
            Some(date) => format!("In the parent, it still expires on {}.", format_date(*date)),
            None => "In the parent, it still has no expiration date.".to_owned(),
        }];
        if !extended_shoots.is_empty() {
            remarks.push(format!("The new date applies to {}.", self.name_shoots(extended_shoots)));
        }
        if !other_shoots.is_empty() {
            remarks.push(format!(
                "It does not apply to {} of the project. To extend those too, set their \
                 `spec.cloudProfile` to this profile.",
                self.name_shoots(other_shoots)
            ));
        }
        if let Some(verb) = verb {
            remarks.push(format!("Applying the edit needs the RBAC verb `{}`.", verb.name));
        }
        remarks
    }

    fn name_shoots(self, shoots: &[String]) -> String {
        let limit = if self.expand { shoots.len() } else { NAMED };
        format!("{} ({})", pluralize(shoots.len(), "Shoot"), join_truncated(shoots, limit, limit))
    }
}
