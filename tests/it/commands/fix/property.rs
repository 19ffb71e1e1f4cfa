//! Properties of fixes: they resolve their findings, add no errors, change nothing else and are
//! idempotent.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use cpcap_analysis::landscape::InputFile;
use cpcap_base::config::Settings;
use cpcap_base::finding::{Finding, Severity};
use cpcap_base::source::{FileId, Source, Sources};
use cpcap_linter::lint::lint_with_context;
use cpcap_ops::lint::fix::{FixJob, Patch, fix};

use crate::commands::fix::meaning;

/// A manifest to fix, with its context, stored object and settings.
#[derive(Clone)]
pub struct Case {
    pub what: String,
    pub text: String,
    pub context: Vec<String>,
    pub old: Option<String>,
    pub settings: Settings,
}

/// Counts of the checked cases and their fixes.
#[derive(Default, Debug)]
pub struct FixStatistics {
    pub cases: usize,
    /// Cases in which a fix is offered.
    pub offering: usize,
    /// Findings fixed, by rule, by safe fixes and by all.
    pub fixed: [BTreeMap<&'static str, usize>; 2],
    /// Safe fixes that were offered and not made, by rule.
    pub left: BTreeMap<&'static str, usize>,
    pub failures: Vec<String>,
}

impl FixStatistics {
    fn add(&mut self, other: Self) {
        self.cases += other.cases;
        self.offering += other.offering;
        for (local, others) in self
            .fixed
            .iter_mut()
            .chain([&mut self.left])
            .zip(other.fixed.into_iter().chain([other.left]))
        {
            for (rule, count) in others {
                *local.entry(rule).or_default() += count;
            }
        }
        self.failures.extend(other.failures);
    }

    pub fn count(&self) -> usize {
        self.fixed.iter().flat_map(BTreeMap::values).sum()
    }
}

/// Checks the cases in parallel, and reports the number of failures and the first few.
#[track_caller]
pub fn assert_fix_properties(what: &str, cases: &[Case]) -> FixStatistics {
    let next = AtomicUsize::new(0);
    let all = Mutex::new(FixStatistics::default());
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                let mut local = FixStatistics::default();
                while let Some(case) = cases.get(next.fetch_add(1, Ordering::Relaxed)) {
                    check(case, &mut local);
                }
                all.lock().unwrap().add(local);
            });
        }
    });
    let mut all = all.into_inner().unwrap();
    let [safe, with_unsafe] = all.fixed.each_ref().map(|fixed| fixed.values().sum::<usize>());
    println!(
        "{what}: {} cases, {} with fixes; {safe} findings fixed, {with_unsafe} with --unsafe-fixes",
        all.cases, all.offering
    );
    if std::env::var_os("CPCAP_FIX_DETAILS").is_some() {
        println!("{what}: {all:#?}");
    }
    all.failures.sort();
    let shown: Vec<&str> = all.failures.iter().take(20).map(String::as_str).collect();
    assert!(shown.is_empty(), "{what}: {} failures\n{}", all.failures.len(), shown.join("\n"));
    all
}

fn check(case: &Case, statistics: &mut FixStatistics) {
    statistics.cases += 1;
    let mut sources = Sources::default();
    let mut add = |name: &str, text: &str| InputFile {
        file: sources.add(Source::new(name, text)),
        fault: None,
    };
    let validated = [add("x.yaml", &case.text)];
    let context: Vec<InputFile> = case
        .context
        .iter()
        .enumerate()
        .map(|(n, text)| add(&format!("context{n}.yaml"), text))
        .collect();
    let old: Vec<InputFile> = case.old.iter().map(|text| add("old.yaml", text)).collect();
    let files = BTreeSet::from([validated[0].file]);
    let lint =
        |sources: &Sources| lint_with_context(sources, &validated, &context, &old, &case.settings);
    let before = lint(&sources);
    let mut fail = |reason: String| statistics.failures.push(format!("{}: {reason}", case.what));
    let mut available = false;
    for finding in before.findings.iter().filter(|finding| finding.place.file == validated[0].file)
    {
        let Some(fix) = &finding.fix else { continue };
        available = true;
        let applied = Patch::new(&fix.edits).and_then(|patch| patch.apply(&case.text));
        if applied.is_none_or(|new| new == case.text) {
            fail(format!("no fix: {} {} {fix:?}", finding.rule, finding.field));
        }
    }
    statistics.offering += usize::from(available);
    let mut safe = None;
    for with_unsafe in [false, true] {
        let job = FixJob {
            judged: &validated,
            context: &context,
            old: &old,
            files: &files,
            settings: &case.settings,
            with_unsafe,
        };
        let done = fix(&sources, before.clone(), job);
        let new = done.sources.get(FileId(0)).text();
        let mut fail = |reason: String| {
            statistics.failures.push(format!(
                "{} ({}): {reason}",
                case.what,
                if with_unsafe { "all" } else { "safe" }
            ));
        };
        if done.count() == 0 {
            if new != case.text {
                fail("changed without a fix".to_owned());
            }
            continue;
        }
        if !with_unsafe {
            for finding in done
                .outcome
                .findings
                .iter()
                .filter(|finding| finding.fix.as_ref().is_some_and(|fix| fix.safe))
            {
                *statistics.left.entry(finding.rule).or_default() += 1;
            }
        }
        for finding in done.fixed.values().flatten() {
            *statistics.fixed[usize::from(with_unsafe)].entry(finding.rule).or_default() += 1;
        }
        if safe.as_deref() == Some(new) {
            continue;
        }
        safe = Some(new.to_owned());
        let fixed = &done.fixed[&FileId(0)];
        let after = lint(&done.sources);
        if after.findings != done.outcome.findings {
            fail("the remaining findings differ from a new lint run".to_owned());
        }
        check_resolved(&before.findings, &after.findings, fixed, &mut fail);
        for reason in meaning::differences(&case.text, new, fixed) {
            fail(reason);
        }
        let again = fix(&done.sources, after, job);
        if again.count() > 0 {
            fail(format!(
                "fixed again: {:?}",
                again
                    .fixed
                    .values()
                    .flatten()
                    .map(|finding| (finding.rule, &finding.field))
                    .collect::<Vec<_>>()
            ));
        }
    }
}

/// Checks that the fixed findings are resolved and that there are no new errors.
fn check_resolved(
    before: &[Finding],
    after: &[Finding],
    fixed: &[Finding],
    fail: &mut dyn FnMut(String),
) {
    // Where a fix renames a key, what else is wrong below it has another path.
    let renames = fixed
        .iter()
        .filter_map(|finding| finding.fix.as_ref())
        .any(|fix| fix.title.starts_with("rename"));
    let path = |finding: &Finding| {
        meaning::without_indices(&finding.field.to_string())
            .replace("status.cloudProfileSpec.", "spec.")
    };
    let place =
        |finding: &Finding| (finding.rule, if renames { String::new() } else { path(finding) });
    let count = |findings: &[Finding], which: &dyn Fn(&Finding) -> bool| {
        let mut all: BTreeMap<_, usize> = BTreeMap::new();
        for finding in findings.iter().filter(|finding| which(finding)) {
            *all.entry(place(finding)).or_default() += 1;
        }
        all
    };
    let error = |finding: &Finding| finding.severity == Severity::Error;
    let [errors, now] = [before, after].map(|findings| count(findings, &error));
    for (error, count) in now {
        if errors.get(&error).copied().unwrap_or(0) < count {
            fail(format!(
                "a new error: {error:?} after {:?}",
                fixed.iter().map(place).collect::<Vec<_>>()
            ));
        }
    }
    // Only the original findings count. Later rounds fix findings that these were hiding.
    let first: Vec<Finding> =
        fixed.iter().filter(|finding| before.contains(finding)).cloned().collect();
    // Another fix may reveal a finding of the same rule with a different severity.
    let is_like_fixed = |finding: &Finding| {
        first.iter().any(|fixed| (fixed.rule, fixed.severity) == (finding.rule, finding.severity))
    };
    let [all, now] = [before, after].map(|findings| count(findings, &is_like_fixed));
    for (place, fixed) in count(&first, &|_| true) {
        let all = all[&place];
        let now = now.get(&place).copied().unwrap_or(0);
        if now + fixed > all {
            fail(format!("still there: {place:?}: {now} of {all} after {fixed} were fixed"));
        }
    }
}
