use std::collections::{BTreeSet, HashMap};

use cpcap_base::message::Message;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::model::path::Path;
use cpcap_base::model::version::Version;

use crate::rules::walk::VersionOwner;
use crate::rules::{FindingBuilder, ProfileView, Reporter, walk};

rule! {
    name: "cloudprofile/equivalent-versions",
    summary: "A list contains two spellings of the same version, such as `1921.0` and `1921.0.0`.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(WrongValue),
    check: CloudProfile(check),
    scope: Part,
}

fn check(view: &ProfileView<'_>, reporter: &mut Reporter<'_>) {
    walk::version_lists(view.profile, |path, owner, versions| {
        let versions = versions.iter().map(|version| version.version);
        check_versions(owner, versions, path, reporter);
    });
}

fn check_versions<'t>(
    owner: VersionOwner<'_>,
    versions: impl Iterator<Item = Spanned<&'t str>>,
    path: &Path<'_>,
    reporter: &mut Reporter<'_>,
) {
    // For each parsed version, its first entry and the spellings seen so far.
    let mut seen: HashMap<Version<'t>, (Spanned<&'t str>, BTreeSet<&'t str>)> = HashMap::new();
    for (index, version) in versions.enumerate() {
        let Some(value) = Version::parse(version.value) else {
            continue;
        };
        let (first, spellings) =
            seen.entry(value).or_insert_with(|| (version, BTreeSet::from([version.value])));
        if spellings.insert(version.value) {
            let owner = match owner {
                VersionOwner::Kubernetes => "Kubernetes".to_owned(),
                VersionOwner::Image(image) => format!("machine image `{image}`"),
            };
            let message = Message::new(format!(
                "`{}` and `{}` are the same version of {owner}",
                version.value, first.value
            ))
            .append(", but Gardener treats the two spellings as separate entries");
            reporter.report(
                FindingBuilder::new(version.span, path.index(index).field("version"), message)
                    .value(version.value)
                    .also(first.span, "the same version")
                    .help(
                        "keep the spelling that Shoots and `providerConfig` use, and remove the \
                         other once it is unused",
                    ),
            );
        }
    }
}
