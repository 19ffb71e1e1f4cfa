//! Message formatting shared by rules and command output: reasons, lists of names and counts.

pub mod answers;
pub mod artifacts;
pub mod bastion;
pub mod flavors;
pub mod kubelets;
pub mod losses;
pub mod machine_types;
pub mod maintenance;
pub mod rejections;
pub mod replaced_flavors;
pub mod suggestion;
pub mod values;
pub mod variants;

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::fmt::Display;

use cpcap_base::advice::{Advice, Call};
use cpcap_base::finding::Subject;
use cpcap_base::limit::Limit;
use cpcap_base::message::Message;
use cpcap_base::model::cloudprofile::{Capabilities, Capability};
use cpcap_base::model::object::qualified_name;
use cpcap_base::model::spelling;
use cpcap_base::model::time::Time;
use cpcap_base::source::Source;
use cpcap_base::source::{FileId, Place, Sources};
use cpcap_base::yaml::NodeValue;

use crate::landscape::duplicates::DuplicateObjects;
use crate::landscape::pairing::AmbiguousPairing;
use crate::landscape::{DecodedObject, ObjectSpec};
use crate::resolution::ambiguity::Tie;

/// Maximum number of names printed in a list.
const MAX_LISTED_NAMES: usize = 100;
/// Maximum number of names searched for a suggestion. It covers the machine types of a real profile.
const MAX_SEARCHED_NAMES: usize = 2000;
/// Maximum number of similar names that are compared, since each comparison is expensive.
const MAX_CANDIDATES: usize = 200;

/// Maximum number of available names listed for an unknown name.
const MAX_ALTERNATIVES: usize = 8;

/// A name in backticks; an empty one as `""`.
pub fn quoted(name: &str) -> String {
    if name.is_empty() { "`\"\"`".to_owned() } else { format!("`{name}`") }
}

/// `gardenlinux 1877.2.0`
pub fn image_version(image: &str, version: &str) -> String {
    if version.is_empty() {
        format!("{image} without a readable version")
    } else {
        format!("{image} {version}")
    }
}

/// How names are quoted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuoteStyle {
    /// In backticks, for findings.
    Quoted,
    /// Plain names, as in tables.
    Plain,
}

impl QuoteStyle {
    /// A name; an empty one as `""`.
    pub(crate) fn format_name(self, name: &str) -> String {
        match self {
            Self::Quoted => quoted(name),
            Self::Plain if name.is_empty() => "\"\"".to_owned(),
            Self::Plain => name.to_owned(),
        }
    }

    pub fn format_list(self, names: &[&str]) -> String {
        join_with_and(&names.iter().map(|name| self.format_name(name)).collect::<Vec<_>>())
    }
}

/// Capabilities in one line, for JSON: `architecture: [amd64], boot: [uefi, bios]`.
pub fn format_capabilities(capabilities: &Capabilities<'_>) -> String {
    let format_capability = |capability: &Capability<'_>| {
        let values: Vec<&str> = capability.values.iter().map(|value| value.value).collect();
        format!("{}: [{}]", *capability.name, values.join(", "))
    };
    capabilities.iter().map(format_capability).collect::<Vec<_>>().join(", ")
}

/// Lists capabilities and their values as written.
pub fn list_capabilities<'t>(capabilities: &[Capability<'t>]) -> Vec<(&'t str, Vec<&'t str>)> {
    let list = |capability: &Capability<'t>| {
        let values = capability.values.iter().map(|value| value.value);
        (*capability.name, values.collect())
    };
    capabilities.iter().map(list).collect()
}

/// Formats locations as `a.yaml:3 and b.yaml:3`.
fn format_locations(places: &[Place], sources: &Sources) -> String {
    let place = |place: &Place| {
        let source = sources.get(place.file);
        let line = source.position(place.span.start).line;
        format!("{}:{line}", source.name())
    };
    join_with_and(&places.iter().map(place).collect::<Vec<_>>())
}

/// ``CloudProfile `aws` ``
fn describe_subject(subject: &Subject) -> String {
    format!("{} {}", subject.kind(), quoted(&subject.qualified()))
}

/// Explains why it is unknown which of several duplicates in a file ends up stored.
pub fn describe_duplicates(duplicates: &DuplicateObjects, sources: &Sources) -> String {
    format!(
        "{} is defined more than once in one file ({}). Cannot determine which definition is \
         stored: kubectl may stop early, or the API server may reject one. Keep only one",
        describe_subject(&duplicates.subject),
        format_locations(&duplicates.places, sources),
    )
}

/// Explains why a profile reference is ambiguous.
pub fn describe_ambiguous_profile(ambiguity: &Tie<'_>, sources: &Sources) -> String {
    let places: Vec<Place> = ambiguity.profiles.iter().map(|item| item.name_at()).collect();
    let user = ambiguity.users.first().map(|item| describe_object(item));
    let omitted = ambiguity.users.len().saturating_sub(1);
    format!(
        "{} has conflicting definitions {} ({}). Cannot determine \
         which one {}{} {}. Keep only one{}",
        ambiguity.profiles.first().map_or_else(String::new, |item| describe_object(item)),
        if ambiguity.is_in_one_file() { "in the same file" } else { "in equally close files" },
        format_locations(&places, sources),
        user.unwrap_or_default(),
        if omitted > 0 {
            format!(" and {}", pluralize(omitted, "other object"))
        } else {
            String::new()
        },
        if omitted > 0 { "reference" } else { "references" },
        if ambiguity.is_in_one_file() { "" } else { ", or pass only the right one" },
    )
}

/// Explains that Shoots reference this profile's name, but all resolve to a different definition.
pub fn describe_shadowed_profile(profile: &DecodedObject<'_>) -> String {
    format!(
        "Cannot determine which Shoots use {} in {}: every Shoot in the input is closer to a \
         different profile with the same name. Pass only one of the two.",
        describe_object(profile),
        profile.source.name(),
    )
}

/// The summary of a warning about a provider image that may belong elsewhere.
pub fn describe_doubtful_image(reference: &str, reason: &str) -> String {
    // The last segment of a path names the image, unless it is only a version.
    let name = reference.rsplit('/').next().filter(|name| name.contains(char::is_alphabetic));
    format!("provider image {} may be wrong, because {reason}", name.unwrap_or(reference))
}

/// Explains why objects with the same name cannot be paired across revisions.
pub fn describe_ambiguous_pairing(ambiguous: &AmbiguousPairing, sources: &Sources) -> Message {
    let format_places = |places: &[Place]| format_locations(places, sources);
    if let Some(beside) = &ambiguous.beside {
        let candidates = [&ambiguous.old[..], &ambiguous.new].concat();
        let in_file = candidates.iter().all(|place| place.file == beside.file);
        let is_beside = |place: &Place| sources.get(place.file).is_beside(sources.get(beside.file));
        let in_directory = candidates.iter().all(is_beside);
        return Message::new(format!(
            "{} is ambiguous: {} {} the same name as {} in the same {}",
            describe_subject(&ambiguous.subject),
            format_places(&candidates),
            if candidates.len() == 1 { "has" } else { "have" },
            format_places(&[*beside]),
            match (in_file, in_directory) {
                (true, _) => "file",
                (false, true) => "directory",
                (false, false) => "landscape",
            }
        ))
        .explain("Keep only one");
    }
    Message::new(format!(
        "{}: cannot determine which old definition ({}) corresponds to which new one ({})",
        describe_subject(&ambiguous.subject),
        format_places(&ambiguous.old),
        format_places(&ambiguous.new)
    ))
    .explain(if ambiguous.share_a_file() {
        "Keep one in each file"
    } else {
        "Use the same relative paths in both directories, or compare the files one by one"
    })
}

/// Lists names as `` `a`, `b` and `c` ``, truncating only very long lists.
pub fn quoted_list<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    let mut names = names.into_iter();
    let shown: Vec<&str> = names.by_ref().take(MAX_LISTED_NAMES).collect();
    join_quoted(&shown, names.next().map(|_| "more".to_owned()))
}

/// Lists names without duplicates.
pub fn quoted_unique_list<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    let mut known = HashSet::new();
    quoted_list(names.into_iter().filter(|name| known.insert(*name)))
}

/// The first few names, and how many more there are: `` `a`, `b` and 7 more ``.
pub fn quoted_short_list<'a>(
    names: impl IntoIterator<Item = &'a str>,
    most: impl Into<Limit>,
) -> String {
    let names: Vec<&str> = names.into_iter().collect();
    let (shown, omitted) = names.split_at(most.into().apply(names.len()));
    // "and 1 more" is not shorter than the name.
    if omitted.len() <= 1 {
        return join_quoted(&names, None);
    }
    quoted_list_with_rest(shown, omitted.len())
}

/// Lists names, followed by the number omitted.
pub fn quoted_list_with_rest(names: &[&str], omitted: usize) -> String {
    join_quoted(names, format_omitted(omitted, ""))
}

fn join_quoted(names: &[&str], rest: Option<String>) -> String {
    let mut parts: Vec<String> = names.iter().map(|name| quoted(name)).collect();
    parts.extend(rest);
    join_with_and(&parts)
}

/// `a`, `a and b`, `a, b and c`.
pub fn join_with_and<T: AsRef<str>>(parts: &[T]) -> String {
    match parts {
        [] => String::new(),
        [part] => part.as_ref().to_owned(),
        [before @ .., last] => format!("{} and {}", join_with_commas(before), last.as_ref()),
    }
}

/// `a, b, c`
pub fn join_with_commas<T: AsRef<str>>(parts: &[T]) -> String {
    parts.iter().map(AsRef::as_ref).collect::<Vec<_>>().join(", ")
}

/// Keeps the first `limit` parts and replaces the rest with one part, such as `7 more`, that starts
/// with `prefix`. Only the kept parts are produced.
pub fn truncate_list(
    parts: impl IntoIterator<Item = impl AsRef<str>, IntoIter: ExactSizeIterator>,
    limit: impl Into<Limit>,
    prefix: &str,
) -> Vec<String> {
    let parts = parts.into_iter();
    let shown = limit.into().apply(parts.len());
    let omitted = parts.len() - shown;
    let kept = parts.take(shown).map(|part| part.as_ref().to_owned());
    kept.chain(format_omitted(omitted, prefix)).collect()
}

fn format_omitted(count: usize, prefix: &str) -> Option<String> {
    (count > 0).then(|| format!("{prefix}{count} more"))
}

/// Lists the first `shown` parts as `a, b and 7 more`, or all parts if there are at most `most`.
pub fn join_truncated(
    parts: impl IntoIterator<Item = impl AsRef<str>, IntoIter: ExactSizeIterator>,
    shown: impl Into<Limit>,
    most: impl Into<Limit>,
) -> String {
    let parts = parts.into_iter();
    if most.into().allows(parts.len()) {
        return truncate_list(parts, Limit::Unlimited, "").join(", ");
    }
    join_with_and(&truncate_list(parts, shown, ""))
}

/// Formats a timestamp. The time is omitted at the end of a day, which is how readers understand
/// `until 2027-02-28`.
pub fn format_date(time: Time) -> String {
    let date = time.date();
    let whole = time.to_string();
    if whole.starts_with(&format!("{date}T23:59:59")) { date } else { whole }
}

/// "did you mean `near`? ", or nothing.
pub fn did_you_mean<'a>(near: impl IntoIterator<Item = &'a str>) -> String {
    const MAX_SUGGESTIONS: usize = 4;
    let names: Vec<String> =
        near.into_iter().take(MAX_SUGGESTIONS).map(|name| format!("`{name}`")).collect();
    match names.split_last() {
        None => String::new(),
        Some((only, [])) => format!("did you mean {only}? "),
        Some((last, others)) => format!("did you mean {} or {last}? ", others.join(", ")),
    }
}

/// A suffix for an "unknown name" message: a suggestion, or the available names. `noun` is their
/// plural noun.
pub fn suggest_alternatives(name: &str, noun: &str, known: &BTreeSet<&str>) -> String {
    match closest_match(name, known.iter().copied()) {
        Some(near) => format!("; did you mean `{near}`?"),
        None if known.is_empty() => String::new(),
        None => format!(
            "; available {noun}: {}",
            quoted_short_list(known.iter().copied(), MAX_ALTERNATIVES)
        ),
    }
}

/// Asks the user to select one of the profiles that list an entry.
pub fn ask_to_select_profile(
    entry: &str,
    profiles: &[&DecodedObject<'_>],
    sources: &Sources,
) -> String {
    let is_other = |first: &DecodedObject<'_>, second: &DecodedObject<'_>| {
        first.object_id() != second.object_id() && first.key() == second.key()
    };
    let pairs =
        || profiles.iter().flat_map(|first| profiles.iter().map(move |second| (*first, *second)));
    let is_duplicated_in_file = |item: &DecodedObject<'_>| {
        profiles.iter().any(|other| is_other(item, other) && other.file == item.file)
    };
    let name = |item: &&DecodedObject<'_>| {
        let source = sources.get(item.file);
        let line = if is_duplicated_in_file(item) {
            format!(":{}", source.position(item.name_at().span.start).line)
        } else {
            String::new()
        };
        format!("{} ({}{line})", describe_object(item), source.name())
    };
    let names: Vec<String> = profiles.iter().map(name).collect();
    let advice = if profiles.iter().any(|item| is_duplicated_in_file(item)) {
        "remove the duplicate profiles from the file"
    } else if pairs().any(|(first, second)| is_other(first, second)) {
        "pass only one of the files with --profile"
    } else if profiles.iter().any(|item| matches!(item.body, ObjectSpec::CloudProfile(_))) {
        "use --all-profiles, or select one with --profile-name"
    } else {
        "select one with --profile-name"
    };
    format!("{} profiles have {entry}: {}; {advice}", names.len(), join_with_and(&names))
}

/// Starts a command about one profile, with the other inputs of the current call.
pub fn advise_for_profile(call: &Call, command: &str, profile: &DecodedObject<'_>) -> Advice {
    let name = profile.object.qualified();
    let advice = call.advise(command).for_profile(profile.source, &name);
    let is_whole_file =
        profile.object.prefix.is_root() && profile.document.span.len() == profile.text.len();
    match command {
        // These edit one profile, and its file may have others.
        "add" | "retire" => advice.option("profile", &name),
        "migrate" if profile.source.has_own_path() && !is_whole_file => {
            advice.option("profile-name", &name)
        }
        _ => advice,
    }
}

/// The error for an object that fails strict decoding.
pub fn describe_undecodable(subject: &str, source: &Source) -> String {
    format!("{subject} cannot be decoded; run {} for details", Advice::lint_source(source))
}

/// The error for a profile that cannot be edited because of its unreadable fields.
pub fn describe_unreadable(item: &DecodedObject<'_>) -> String {
    let subject = describe_object(item);
    let tree = &item.document.tree;
    let spec = item.cursor().field("spec").span();
    let mut places = Vec::new();
    let mut is_encrypted = false;
    for node in tree.ids().filter(|node| spec.contains(tree.span(*node))) {
        if let NodeValue::String(text) = tree.value(node)
            && tree.is_unknown_text(text)
        {
            places.push(item.source.place_of(tree.span(node).start));
            is_encrypted |= text.starts_with("ENC[");
        }
    }
    let list = join_truncated(&places, 3, 4);
    if places.is_empty() {
        describe_undecodable(&subject, item.source)
    } else if is_encrypted {
        format!("{subject} has an encrypted value at {list}; make the edit with `sops edit`")
    } else {
        format!("{subject} has a placeholder at {list}; make the edit by hand")
    }
}

/// Returns the first of the candidates most similar to `text`. A fix needs [`unique_closest_match`].
pub fn closest_match<'a>(
    text: &str,
    candidates: impl IntoIterator<Item = &'a str>,
) -> Option<&'a str> {
    spelling::near(text, limit_candidates(text, candidates))
}

/// Returns all candidates that are most similar to `text`, so that a hint can name each.
pub fn closest_matches<'a>(
    text: &str,
    candidates: impl IntoIterator<Item = &'a str>,
) -> Vec<&'a str> {
    spelling::list_nearest(text, limit_candidates(text, candidates))
}

fn limit_candidates<'a>(
    text: &str,
    names: impl IntoIterator<Item = &'a str>,
) -> impl Iterator<Item = &'a str> {
    search_candidates(text, names).take(MAX_CANDIDATES)
}

fn search_candidates<'a>(
    text: &str,
    names: impl IntoIterator<Item = &'a str>,
) -> impl Iterator<Item = &'a str> {
    let names = names.into_iter().take(MAX_SEARCHED_NAMES);
    spelling::filter_similar(text, names.filter(|name| !name.is_empty()))
}

/// Returns the most similar candidate only if it is unambiguous, and therefore usable in a fix.
pub fn unique_closest_match<'a>(
    text: &str,
    candidates: impl IntoIterator<Item = &'a str>,
) -> Option<&'a str> {
    spelling::unique_closest_match(text, limit_candidates(text, candidates))
}

/// Like [`unique_closest_match`], among the candidates that the list does not have yet.
pub fn closest_unused_match<'a>(
    text: &str,
    candidates: impl IntoIterator<Item = &'a str>,
    beside: impl Fn(&str) -> bool,
) -> Option<&'a str> {
    // `beside` may scan its list, so it is asked only about similar names.
    let unused = search_candidates(text, candidates).filter(|candidate| !beside(candidate));
    spelling::unique_closest_match(text, unused.take(MAX_CANDIDATES))
}

/// Returns the names that occur in several files, and so need a file name to disambiguate them.
pub fn names_in_several_files<N: Ord>(
    entries: impl IntoIterator<Item = (N, FileId)>,
) -> BTreeSet<N> {
    let mut files_by_name: BTreeMap<N, BTreeSet<FileId>> = BTreeMap::new();
    for (name, file) in entries {
        files_by_name.entry(name).or_default().insert(file);
    }
    let several = files_by_name.into_iter().filter(|(_, files)| files.len() > 1);
    several.map(|(name, _)| name).collect()
}

/// `1 flavor`, `2 flavors`.
pub fn pluralize(number: usize, noun: impl Display) -> String {
    if number == 1 { format!("1 {noun}") } else { format!("{number} {noun}s") }
}

/// Numbers duplicate names: `m5.large`, `m5.large #2`.
pub fn numbered_name(name: &str, nth: usize) -> Cow<'_, str> {
    if nth > 1 { Cow::Owned(format!("{name} #{nth}")) } else { Cow::Borrowed(name) }
}

/// `shoot.yaml`, `shoots.yaml, document 2`
pub fn format_document(file: &str, document: usize) -> String {
    if document == 0 { file.to_owned() } else { format!("{file}, document {document}") }
}

/// ``CloudProfile `aws` ``, ``Shoot `garden-x/a` ``
pub fn describe_object(item: &DecodedObject<'_>) -> String {
    let object = &item.object;
    format!("{} {}", object.kind.as_str(), quoted(&object.qualified()))
}

/// `Shoot garden-x/a (shoot.yaml)`
pub fn describe_shoot(namespace: &str, name: &str, file: &str, document: usize) -> String {
    let name = qualified_name(namespace, &QuoteStyle::Plain.format_name(name));
    format!("Shoot {name} ({})", format_document(file, document))
}

pub fn capitalize(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().map(|first| first.to_ascii_uppercase());
    first.into_iter().chain(letters).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_names() {
        assert_eq!(quoted_list([]), "");
        assert_eq!(quoted_list(["a"]), "`a`");
        assert_eq!(quoted_list(["a", "b", ""]), "`a`, `b` and `\"\"`");
        assert_eq!(quoted_short_list(["a", "b", "c", "d"], 2), "`a`, `b` and 2 more");
        assert_eq!(quoted_short_list(["a", "b", "c"], 2), "`a`, `b` and `c`");
        assert_eq!(join_truncated(&["a", "b", "c"], 1, 2), "a and 2 more");
        assert_eq!(join_truncated(&["a", "b"], 1, 2), "a, b");
        assert_eq!(
            [QuoteStyle::Quoted, QuoteStyle::Plain].map(|names| names.format_list(&["a", ""])),
            ["`a` and `\"\"`", "a and \"\""]
        );
        assert_eq!(
            cpcap_base::grouping::group_by_key([("x", 1), ("y", 2), ("x", 3)]),
            [("x", vec![1, 3]), ("y", vec![2])]
        );
        assert_eq!(pluralize(1, "flavor"), "1 flavor");
        assert_eq!(pluralize(0, "flavor"), "0 flavors");
    }
}
