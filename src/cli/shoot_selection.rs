//! `--shoot`: restricts `resolve`, `maintain` and `uses` to some Shoots.

use std::path::PathBuf;

use clap::Args;
use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::suggestion::format_suggestion;
use cpcap_analysis::{Manifests, Snapshot};
use cpcap_base::config::Preview;
use cpcap_base::config::shoot_pattern::select_compared_name;
use cpcap_gardener::matching::NamePattern;
use cpcap_host::{CliError, CliResult, Io};
use cpcap_input::runner::{self, CommandSubject, InputRequest, LoadedInputs};

use crate::cli::problems::{AnalysisCommand, ProblemReporter, with_selected_snapshot};

/// Selects Shoots by name.
#[derive(Clone, Debug, Default, Args)]
pub(super) struct ShootArgs {
    /// Show only these Shoots.
    ///
    /// Takes NAMESPACE/NAME, or NAME in any namespace. Both parts may be globs. Takes a
    /// comma-separated list, and can be repeated.
    #[arg(long = "shoot", value_name = "NAMESPACE/NAME", value_delimiter = ',', value_parser = NamePattern::new, help_heading = "Filters")]
    shoots: Vec<NamePattern>,
}

/// What the patterns have matched, in all landscapes so far.
struct ShootMatches<'a> {
    patterns: &'a [NamePattern],
    is_matched: Vec<bool>,
    /// The qualified names of the other Shoots, for suggestions.
    others: Vec<String>,
}

impl ShootMatches<'_> {
    /// Removes the Shoots that no pattern matches, and returns whether any is left.
    fn narrow(&mut self, manifests: &mut Manifests<'_>, shows_context: bool) -> bool {
        let mut has_shoots = false;
        manifests.context.retain_shoots(|_| shows_context);
        for landscape in [&mut manifests.input, &mut manifests.context] {
            landscape.retain_shoots(|shoot| {
                let is_selected = self.record(shoot);
                has_shoots |= is_selected;
                is_selected
            });
        }
        has_shoots
    }

    fn record(&mut self, shoot: &DecodedObject<'_>) -> bool {
        let qualified = shoot.object.qualified();
        let mut is_selected = false;
        for (pattern, is_matched) in self.patterns.iter().zip(&mut self.is_matched) {
            if pattern.matches(select_compared_name(pattern.text(), &qualified)) {
                *is_matched = true;
                is_selected = true;
            }
        }
        if !is_selected {
            self.others.push(qualified);
        }
        is_selected
    }

    fn unmatched(&self) -> Option<CliError> {
        let index = self.is_matched.iter().position(|is_matched| !is_matched)?;
        let text = self.patterns[index].text();
        let suggestion = format_suggestion(text, self.others.iter().map(String::as_str));
        Some(CliError::input(format!("no Shoot in the input matches `{text}`{suggestion}")))
    }
}

impl ShootArgs {
    pub(crate) fn is_set(&self) -> bool {
        !self.shoots.is_empty()
    }

    /// Runs `body` on each landscape with only the selected Shoots. Every pattern must match a Shoot
    /// in some landscape.
    pub(crate) fn run(
        &self,
        (command, preview): (AnalysisCommand, Preview),
        request: &InputRequest<'_>,
        io: &mut Io<'_>,
        mut body: impl FnMut(
            &LoadedInputs<'_>,
            &Snapshot<'_>,
            &mut ProblemReporter<'_>,
            &mut Io<'_>,
        ) -> CliResult,
    ) -> CliResult {
        reject_shoot_name(request.paths, io)?;
        let mut matches = ShootMatches {
            patterns: &self.shoots,
            is_matched: vec![false; self.shoots.len()],
            others: Vec::new(),
        };
        let exit = runner::run(request, io, |loaded, io| {
            let mut has_shoots = true;
            let shows_context = !loaded.is_limited || request.subject != CommandSubject::Shoots;
            let narrow = |manifests: &mut Manifests<'_>| {
                has_shoots = !self.is_set() || matches.narrow(manifests, shows_context);
                has_shoots
            };
            let exit = with_selected_snapshot(
                (command, preview),
                loaded,
                narrow,
                io,
                |snapshot, problems, io| body(loaded, snapshot, problems, io),
            )?;
            if !has_shoots && request.per_landscape && loaded.landscape().is_some() {
                io.stdout.write_all(b"No Shoot matches --shoot.\n")?;
            }
            Ok(exit)
        })?;
        matches.unmatched().map_or(Ok(exit), Err)
    }
}

/// Catches a Shoot's name in place of a path. Project namespaces start with `garden`.
fn reject_shoot_name(paths: &[PathBuf], io: &Io<'_>) -> CliResult<()> {
    let mut words = paths.iter().filter_map(|path| path.to_str());
    let name = words.find(|word| {
        word.split_once('/').is_some_and(|(namespace, name)| {
            namespace.starts_with("garden")
                && !name.is_empty()
                && !word.contains(['.', '*'])
                && !name.contains('/')
                && !io.cwd.join(namespace).exists()
        })
    });
    name.map_or(Ok(()), |name| {
        Err(CliError::usage(format!("no file named `{name}`; did you mean `--shoot {name}`?")))
    })
}
