//! The CSV format of `uses`: one RFC 4180 record per use or unused entry.

use cpcap_analysis::uses::{EntryUsage, EntryUser, ProfileUses, UsageKind};

use crate::csv::{format_bool, write_record};
use crate::views::uses::{UsesView, messages};

const HEADING: &str = "file,kind,namespace,profile,what,image,name,presence,user_kind,user_namespace,user,worker_pool,relation,through_child,written,may_be_used,user_file,flavor,provider_image";

/// Renders usage as CSV.
#[must_use]
pub fn csv(view: UsesView<'_>) -> String {
    let mut out = format!("{HEADING}\n");
    for profile in view.profiles() {
        for entry in view.entries(profile) {
            let start = entry_fields(profile, entry, &view);
            let may_be_used = format_bool(entry.is_open());
            if entry.users.is_empty() {
                write_record(
                    &mut out,
                    &[&start[..], &[""; 7], &[may_be_used, "", "", ""]].concat(),
                );
            }
            for user in &entry.users {
                let image = view.find_image(entry, user);
                let flavor = image.map_or("", |image| &image.flavor);
                let reference = image.map_or_else(String::new, |image| image.references.join(" "));
                let last_fields = [may_be_used, user.item.source.name(), flavor, &reference];
                write_record(&mut out, &[&start[..], &user_fields(user), &last_fields].concat());
            }
        }
    }
    out
}

fn entry_fields<'v>(
    profile: &ProfileUses<'v>,
    entry: &EntryUsage<'v>,
    view: &UsesView<'v>,
) -> [&'v str; 8] {
    let object = &profile.item.object;
    [
        view.sources.get(profile.item.file).name(),
        object.kind.as_str(),
        *object.meta.namespace,
        *object.meta.name,
        entry.key.what.code(),
        entry.key.image,
        entry.key.name,
        entry.presence.code(),
    ]
}

fn user_fields<'v>(user: &EntryUser<'v>) -> [&'v str; 7] {
    let object = &user.item.object;
    let (relation, through) = match user.how {
        UsageKind::Child(relation) => (relation.code(), ""),
        UsageKind::Shoot { through_child, .. } => ("runs on", format_bool(through_child)),
    };
    [
        object.kind.as_str(),
        *object.meta.namespace,
        *object.meta.name,
        messages::pool_name(user).unwrap_or_default(),
        relation,
        through,
        user.written.unwrap_or_default(),
    ]
}
