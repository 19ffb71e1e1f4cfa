//! Sets an expiration date without computing a full retirement plan.

use cpcap_analysis::landscape::{DecodedObject, ParsedFile};
use cpcap_analysis::uses::EntryKey;
use cpcap_base::config::Settings;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::model::time::{SECONDS_PER_DAY, Time};
use cpcap_base::source::Sources;
use cpcap_edit::ObjectEditor;

use super::{cloud_profile_spec, deprecation};
use crate::editing::{EditedFiles, find_version};

/// The default notice period of 90 days, in seconds.
pub const DEFAULT_NOTICE_SECONDS: i64 = 90 * SECONDS_PER_DAY;

/// Rounds a time up to midnight UTC.
#[must_use]
pub fn next_midnight(time: Time) -> Time {
    let is_later = time.unix().rem_euclid(SECONDS_PER_DAY) > 0;
    let days = time.day() + i64::from(is_later);
    Time::from_unix(days.saturating_mul(SECONDS_PER_DAY))
}

/// Returns the profile's file with the version deprecated and expiring on `date`. Returns `None` if
/// it already expires, cannot be edited, or would be rejected.
#[must_use]
pub fn with_expiration_date(
    item: &DecodedObject<'_>,
    entry: EntryKey<'_>,
    date: Time,
    (sources, files): (&Sources, &[ParsedFile<'_>]),
    settings: &Settings,
) -> Option<String> {
    let spec = cloud_profile_spec(item)?;
    if !item.is_decoded() {
        return None;
    }
    let version = find_version(spec, entry)?;
    let now = settings.now;
    if version.expiration().is_some() || version.classification_at(now) == Classification::Expired {
        return None;
    }
    let mut editor = ObjectEditor::new(item)?;
    deprecation::deprecate_entry(&mut editor, item, entry, date, now)?;
    let text = editor.finish()?;
    let edited = EditedFiles::new(sources, [(item.file, text.as_str())]);
    edited.new_errors(files, settings).is_empty().then_some(text)
}
