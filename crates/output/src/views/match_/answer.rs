//! The short answer for a machine type and an image: the flavor and provider image of one version,
//! why that flavor wins, and the versions whose answer differs.

use cpcap_analysis::messages::answers::describe_answer;
use cpcap_analysis::messages::kubelets::NO_KUBERNETES;
use cpcap_analysis::messages::{join_with_and, pluralize};
use cpcap_base::grouping::group_by_key;
use cpcap_base::model::lifecycle::Classification;
use cpcap_base::sort::StableSort as _;
use cpcap_gardener::flavor_map::{Answer, RegionalResult};
use cpcap_gardener::matching::{ImageAnswer, MachineGroup, PairVerdict};
use cpcap_ops::match_::MappedResult;

use crate::views::match_::comparison::{self, ComparisonTable};
use crate::views::match_::printer::{MatchStatus, version_name, write_status_line};
use crate::views::match_::versions::{self, VersionList, default_index, describe_lifecycle};
use crate::views::match_::{MatchDisplayOptions, artifacts, messages, pairs, regions, selection};
use crate::{Document, StyledText};

/// More versions of one classification are counted instead of named.
const MAX_NAMED: usize = 3;

/// What a machine type gets in one version.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct VersionAnswer<'v> {
    answer: Answer<'v>,
    /// The name of the flavor, if a machine is created from one.
    flavor: Option<&'v str>,
    /// The regions that do not get that flavor.
    gaps: Vec<RegionalGap<'v>>,
    /// Whether the machine could be created, but the version excludes every Kubernetes version.
    lacks_kubernetes: bool,
}

/// Regions without the preferred flavor, and the flavor that they get instead.
type RegionalGap<'v> = (Option<&'v str>, Vec<&'v str>);

struct PairAnswer<'p, 'v> {
    view: &'p MappedResult<'v>,
    group: &'p MachineGroup<'v, 'v, 'v>,
    image: &'p ImageAnswer<'v, 'v, 'v>,
    options: MatchDisplayOptions,
    /// Indices into the matcher's lists.
    machine: usize,
    default: Option<usize>,
}

pub(super) fn write<'v>(
    view: &MappedResult<'v>,
    group: &MachineGroup<'v, 'v, 'v>,
    image: &ImageAnswer<'v, 'v, 'v>,
    options: MatchDisplayOptions,
    out: &mut Document,
) {
    let default = default_index(view.matcher, &image.default);
    PairAnswer { view, group, image, options, machine: group.machines[0], default }.write(out);
}

impl<'v> PairAnswer<'_, 'v> {
    fn write(&self, out: &mut Document) {
        let versions = self.list_versions();
        let lead = self.select_lead(&versions);
        self.write_heading(lead, out);
        regions::write_unavailable(self.view, self.machine, 2, self.options, out);
        let Some(lead) = lead else {
            return;
        };
        let answer = self.answer(lead);
        self.write_lead(lead, &answer, out);
        let others = versions.into_iter().filter(|version| *version != lead);
        let keyed = others.map(|version| {
            let other = self.answer(version);
            let is_inactive = other.answer == Answer::Runs
                && !self.view.matcher.current(version, self.view.answers.now).is_active();
            ((other, is_inactive), version)
        });
        let mut groups = group_by_key(keyed);
        // "The same" must directly follow the answer that it refers to.
        groups.stable_sort_by_key(|((other, is_inactive), _)| (*is_inactive, *other != answer));
        if !groups.is_empty() {
            out.blank();
        }
        for ((other, _), versions) in &groups {
            self.write_others(other, other == &answer, versions, out);
        }
        if !self.view.runs(self.machine, lead)
            && let Some(text) = messages::describe_nearest(self.view, self.machine, lead)
        {
            out.paragraph(2, text);
        }
        let name = self.view.image_name(self.image.image);
        let default =
            messages::describe_default(self.view, self.group, Some(name), &self.image.default);
        if let Some((status, text)) = default
            && (status != MatchStatus::Yes || self.default != Some(lead))
        {
            write_status_line(out, 2, status, &text);
        }
    }

    /// Returns the requested versions, newest first.
    fn list_versions(&self) -> Vec<usize> {
        let groups = self.image.groups.iter();
        let mut versions: Vec<usize> = groups.flat_map(|group| &group.versions).copied().collect();
        self.view.matcher.sort_newest_first(&mut versions);
        versions
    }

    /// Prefers a version that works, and of those the default.
    fn select_lead(&self, versions: &[usize]) -> Option<usize> {
        versions.iter().copied().min_by_key(|version| {
            let state = self.view.matcher.current(*version, self.view.answers.now);
            let is_compatible = self.verdict(*version) == PairVerdict::Fits;
            (
                !self.works(*version),
                !self.image.fitting.contains(version),
                !is_compatible,
                self.default != Some(*version),
                !self.view.runs(self.machine, *version),
                versions::display_rank(state),
            )
        })
    }

    fn verdict(&self, version: usize) -> PairVerdict {
        let matcher = self.view.matcher;
        matcher.verdict(&matcher.machines()[self.machine], &matcher.versions()[version])
    }

    /// Whether a new worker pool can start with a version.
    fn works(&self, version: usize) -> bool {
        self.image.fitting.contains(&version)
            && self.view.can_start(self.machine, version)
            && !self.view.lacks_kubernetes(version)
            && self.view.answer(self.machine, version).creates_machine()
    }

    fn answer(&self, version: usize) -> VersionAnswer<'v> {
        let view = self.view;
        let matcher = view.matcher;
        let machine = &matcher.machines()[self.machine];
        let entry = &matcher.versions()[version];
        let answer = view.answer(self.machine, version);
        let lacks_kubernetes = answer.creates_machine() && view.lacks_kubernetes(version);
        if !answer.creates_machine() || lacks_kubernetes {
            return VersionAnswer { answer, flavor: None, gaps: Vec::new(), lacks_kubernetes };
        }
        let flavor = view.name_flavor(self.machine, version);
        let results = view.map.list_regional_results(machine.class, version);
        let gaps = results.into_iter().filter_map(|(result, regions)| match result {
            RegionalResult::Preferred => None,
            RegionalResult::Fallback(fallback) => {
                let used = Some(matcher.flavor_name(entry, fallback.used));
                (used != flavor).then_some((used, regions))
            }
            RegionalResult::NoImage => Some((None, regions)),
        });
        VersionAnswer { answer, flavor, gaps: gaps.collect(), lacks_kubernetes }
    }

    /// Returns `1877.9.0 (default; supported)`.
    fn describe_version(&self, version: usize) -> String {
        let matcher = self.view.matcher;
        let lifecycle = describe_lifecycle(
            &matcher.versions()[version].version.expirable,
            self.view.answers.now,
        );
        let default = if self.default == Some(version) { "default; " } else { "" };
        format!("{} ({default}{lifecycle})", version_name(matcher, version))
    }

    fn write_heading(&self, lead: Option<usize>, out: &mut Document) {
        let (mut status, mut description) = pairs::image_status(self.view, self.group, self.image);
        if let Some(lead) = lead.filter(|lead| self.works(*lead)) {
            let version = self.describe_version(lead);
            description = match self.view.name_flavor(self.machine, lead) {
                Some(flavor) => format!("gets the flavor {flavor} of {version}"),
                None => format!("compatible with {version}"),
            };
            if let Answer::Doubtful(_) = self.view.answer(self.machine, lead) {
                status = MatchStatus::Caveat;
                description += ", but does not boot";
            }
        }
        let heading = format!(
            "{} × {}: {} {description}",
            self.options.join_names(&messages::machine_names(self.view, self.group)),
            self.view.image_name(self.image.image),
            status.symbol()
        );
        out.paragraph(0, StyledText::new(heading, status.style()));
    }

    fn write_lead(&self, lead: usize, answer: &VersionAnswer<'v>, out: &mut Document) {
        let view = self.view;
        let version = self.describe_version(lead);
        match answer.answer {
            Answer::Runs if !self.works(lead) => {
                let is_active = view.matcher.current(lead, view.answers.now).is_active();
                let status = if is_active { answer.status() } else { MatchStatus::Inactive };
                write_status_line(out, 2, status, &format!("{version}: {}.", answer.describe()));
            }
            // The lines about its provider images have the reason for each region.
            Answer::Runs | Answer::NoImage(_) => {}
            Answer::Doubtful(_) | Answer::Incompatible(_) | Answer::Ambiguous(_) => {
                let text = format!("{version}: {}.", answer.describe());
                write_status_line(out, 2, answer.status(), &text);
            }
        }
        if !matches!(answer.answer, Answer::Incompatible(_) | Answer::Ambiguous(_))
            && !answer.lacks_kubernetes
        {
            artifacts::write(view, self.machine, &[lead], self.options, out);
        }
        let matcher = view.matcher;
        let compared = matcher.compare(view.origins, self.machine, lead);
        // In the legacy format, the reason has said everything.
        if matcher.vocabulary().is_empty() {
            return;
        }
        let entry = &matcher.versions()[lead];
        let mut flavors = compared.selection.compatible.clone();
        if flavors.is_empty() {
            flavors.extend(matcher.find_nearest_flavor(&matcher.machines()[self.machine], entry));
        }
        flavors.stable_sort_by_key(|flavor| std::cmp::Reverse(&entry.flavors[*flavor]));
        let has_fallback = artifacts::has_fallback_flavor(view, self.machine, &[lead]);
        if !flavors.is_empty() {
            out.blank();
            let table = ComparisonTable::new(matcher, entry, &compared, has_fallback);
            comparison::write(&table.limit_to(flavors), self.options, out);
        }
        if self.verdict(lead) == PairVerdict::Fits {
            selection::write_summary(view, (self.machine, lead), &compared, has_fallback, out);
        }
    }

    fn write_others(
        &self,
        answer: &VersionAnswer<'v>,
        is_same: bool,
        versions: &[usize],
        out: &mut Document,
    ) {
        let view = self.view;
        let list = self.summarize_versions(versions);
        let runs = answer.answer == Answer::Runs && !answer.lacks_kubernetes;
        let is_same = is_same && answer.gaps.is_empty();
        let text = if runs && answer.flavor.is_none() && answer.gaps.is_empty() {
            format!("Also compatible: {list}.")
        } else if is_same && runs {
            format!("Also {} in {list}.", answer.describe())
        } else if is_same {
            format!("The same for {list}.")
        } else {
            let gaps = answer.gaps.iter().map(|(flavor, regions)| {
                let regions = self.options.join_names(regions);
                format!("{} in {regions}", flavor.unwrap_or("no provider image"))
            });
            match join_with_and(&gaps.collect::<Vec<_>>()) {
                gaps if gaps.is_empty() => format!("{list}: {}.", answer.describe()),
                gaps => format!("{list}: {}, but {gaps}.", answer.describe()),
            }
        };
        let is_active =
            |version: &usize| view.matcher.current(*version, view.answers.now).is_active();
        let status = match answer.status() {
            MatchStatus::Yes if !versions.iter().any(is_active) => MatchStatus::Inactive,
            status => status,
        };
        write_status_line(out, 2, status, &text);
        if self.options.expand {
            let list = VersionList {
                versions,
                status: answer.status(),
                default: self.default,
                shared_property: None,
            };
            versions::write(view, &list, self.options, 4, out);
            if !matches!(answer.answer, Answer::Incompatible(_)) && !answer.lacks_kubernetes {
                artifacts::write(view, self.machine, versions, self.options, out);
            }
        }
    }

    /// Returns `2.1.0 and 2.0.0 (preview), 1.9.0 (supported), 4 deprecated versions`.
    fn summarize_versions(&self, versions: &[usize]) -> String {
        let matcher = self.view.matcher;
        let classify = |version: usize| matcher.current(version, self.view.answers.now);
        let groups =
            group_by_key(versions.iter().map(|version| (classify(*version).as_str(), *version)));
        let parts = groups.into_iter().map(|(classification, members)| {
            let state = classify(members[0]);
            let is_old = state == Classification::Deprecated || state == Classification::Expired;
            if members.len() > MAX_NAMED
                || is_old && members.len() > 1 && versions.len() > MAX_NAMED
            {
                return pluralize(members.len(), format_args!("{classification} version"));
            }
            let names: Vec<String> =
                members.iter().map(|version| version_name(matcher, *version)).collect();
            format!("{} ({classification})", join_with_and(&names))
        });
        parts.collect::<Vec<_>>().join(", ")
    }
}

impl VersionAnswer<'_> {
    fn status(&self) -> MatchStatus {
        if self.lacks_kubernetes { MatchStatus::No } else { MatchStatus::for_answer(&self.answer) }
    }

    fn describe(&self) -> String {
        match self.flavor {
            _ if self.lacks_kubernetes => NO_KUBERNETES.to_owned(),
            Some(name) if self.answer == Answer::Runs => format!("flavor {name}"),
            _ => describe_answer(&self.answer),
        }
    }
}
