//! The CSV format of `uses`: one RFC 4180 record per use or unused entry, or per selected pool.

use cpcap_analysis::uses::{EntryUsage, EntryUser, ProfileUses, UsageKind};

use crate::csv::{format_bool, write_record};
use crate::views::uses::{UsesView, messages, pools};

const HEADING: &str = "file,kind,namespace,profile,what,image,name,presence,user_kind,user_namespace,user,worker_pool,relation,through_child,written,may_be_used,user_file,flavor,provider_image,machine_type";

/// Renders usage as CSV.
#[must_use]
pub fn csv(view: UsesView<'_>) -> String {
    let mut out = format!("{HEADING}\n");
    if view.searched_pools.is_some() {
        for row in pools::list_rows(view) {
            write_use(&mut out, (row.profile, row.entry), row.user, view);
        }
        return out;
    }
    for profile in view.profiles() {
        for entry in view.entries(profile) {
            if entry.users.is_empty() {
                let start = entry_fields(profile, entry, &view);
                let may_be_used = format_bool(entry.is_open());
                write_record(&mut out, &[&start[..], &[""; 7], &[may_be_used], &[""; 4]].concat());
            }
            for user in &entry.users {
                write_use(&mut out, (profile, entry), user, view);
            }
        }
    }
    out
}

fn write_use<'v>(
    out: &mut String,
    (profile, entry): (&ProfileUses<'v>, &EntryUsage<'v>),
    user: &EntryUser<'v>,
    view: UsesView<'v>,
) {
    let image = view.find_image(entry, user);
    let reference = image.map_or_else(String::new, |image| image.references.join(" "));
    let choice = user.pool().and_then(|(shoot, pool)| view.images?.find(shoot, pool));
    let last_fields = [
        format_bool(entry.is_open()),
        user.item.source.name(),
        image.map_or("", |image| &image.flavor),
        &reference,
        choice.map_or("", |choice| &choice.machine_type),
    ];
    let start = entry_fields(profile, entry, &view);
    write_record(out, &[&start[..], &user_fields(user), &last_fields].concat());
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
