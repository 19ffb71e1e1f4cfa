//! The top-level command and its subcommands.

use std::path::PathBuf;
use std::sync::LazyLock;

use clap::CommandFactory as _;
use clap::builder::styling::{AnsiColor, Styles};
use clap::{ArgMatches, Command, FromArgMatches, Parser, Subcommand};
use cpcap_base::advice::Call;
use cpcap_input::flags::InputArgs;
use cpcap_lsp::args::LspArgs;

use crate::cli::call::ParsedCall;
use crate::cli::commands::add::args::AddArgs;
use crate::cli::commands::check::args::CheckArgs;
use crate::cli::commands::completions::args::CompletionsArgs;
use crate::cli::commands::config::args::ConfigArgs;
use crate::cli::commands::diff::args::DiffArgs;
use crate::cli::commands::explain::args::ExplainArgs;
use crate::cli::commands::init::args::InitArgs;
use crate::cli::commands::lint::args::LintArgs;
use crate::cli::commands::maintain::args::MaintainArgs;
use crate::cli::commands::man::args::ManArgs;
use crate::cli::commands::match_::args::MatchArgs;
use crate::cli::commands::migrate::args::MigrateArgs;
use crate::cli::commands::render::args::RenderArgs;
use crate::cli::commands::report::args::ReportArgs;
use crate::cli::commands::resolve::args::ResolveArgs;
use crate::cli::commands::retire::args::RetireArgs;
use crate::cli::commands::rules::args::RulesArgs;
use crate::cli::commands::schema::args::SchemaArgs;
use crate::cli::commands::table::args::TableArgs;
use crate::cli::commands::uses::args::UsesArgs;
use crate::cli::commands::verbs::args::VerbsArgs;
use crate::cli::output_file::{add_output_option, read_output_file};

const STYLES: Styles = Styles::styled()
    .header(AnsiColor::Green.on_default().bold())
    .usage(AnsiColor::Green.on_default().bold())
    .literal(AnsiColor::Cyan.on_default().bold())
    .placeholder(AnsiColor::Cyan.on_default());

/// Validate Gardener Shoots and CloudProfiles, and predict what a change does to clusters.
///
/// Reports API server validation errors with field path and line, plus problems that the API server
/// does not catch. Contacts a cluster only with --live, and never stores anything there.
///
/// A Shoot is a Kubernetes cluster. A CloudProfile lists the versions, machine images and machine
/// types that Shoots can use. A NamespacedCloudProfile extends a parent CloudProfile for one project.
/// An image version can have several flavors, each built for different hardware. Capabilities, such
/// as the architecture or boot mode, determine which flavor runs on which machine type.
#[derive(Debug, Parser)]
#[command(name = "cpcap", version, styles = STYLES, propagate_version = true, max_term_width = 100)]
#[command(after_help = EXAMPLES)]
pub struct Cli {
    #[command(subcommand)]
    pub(super) invocation: Invocation,
}

/// A subcommand, with what all subcommands take from their arguments in the same way.
#[derive(Debug)]
pub(super) struct Invocation {
    pub command: CliCommand,
    pub output: Option<PathBuf>,
}

impl FromArgMatches for Invocation {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let mut command = CliCommand::from_arg_matches(matches)?;
        let Some((name, options)) = matches.subcommand() else {
            return Ok(Self { command, output: None });
        };
        if let Some(input) = command.input_mut() {
            input.call = Call::new(ParsedCall {
                command: name.to_owned(),
                matches: options.clone(),
                commands: LazyLock::new(Cli::command),
            });
        }
        let output = read_output_file(name, options)?;
        Ok(Self { command, output })
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

impl Subcommand for Invocation {
    fn augment_subcommands(command: Command) -> Command {
        CliCommand::augment_subcommands(command).mut_subcommands(add_output_option)
    }

    fn augment_subcommands_for_update(command: Command) -> Command {
        Self::augment_subcommands(command)
    }

    fn has_subcommand(name: &str) -> bool {
        CliCommand::has_subcommand(name)
    }
}

const EXAMPLES: &str = "\
Exit codes: 0 success, 1 problems found, 2 invalid usage or unreadable input.

Examples:
  cpcap lint profile.yaml                     # Validate a profile
  cpcap match -m m5.large profile.yaml        # List the images for a machine type
  cpcap table profile.yaml                    # Show which image each machine type gets
  cpcap check                                 # Check a branch before merging it
  cpcap maintain --live --until 90d           # Forecast the upgrades of the next 90 days
  cpcap explain capability/unregistered-name  # Read about a lint rule
  cpcap lint -h                               # List the options of a command";

#[derive(Debug, Subcommand)]
pub(super) enum CliCommand {
    Lint(Box<LintArgs>),
    Match(Box<MatchArgs>),
    Table(Box<TableArgs>),
    Report(Box<ReportArgs>),
    Render(Box<RenderArgs>),
    Verbs(Box<VerbsArgs>),
    Uses(Box<UsesArgs>),
    Check(Box<CheckArgs>),
    Diff(Box<DiffArgs>),
    Migrate(Box<MigrateArgs>),
    Retire(Box<RetireArgs>),
    Add(Box<AddArgs>),
    Resolve(Box<ResolveArgs>),
    Maintain(Box<MaintainArgs>),
    Rules(RulesArgs),
    Config(Box<ConfigArgs>),
    Init(InitArgs),
    Explain(ExplainArgs),
    Schema(SchemaArgs),
    Lsp(Box<LspArgs>),
    Completions(CompletionsArgs),
    Man(ManArgs),
}

impl CliCommand {
    fn input_mut(&mut self) -> Option<&mut InputArgs> {
        Some(match self {
            Self::Lint(args) => &mut args.input,
            Self::Match(args) => &mut args.input,
            Self::Table(args) => &mut args.input,
            Self::Report(args) => &mut args.input,
            Self::Render(args) => &mut args.input,
            Self::Verbs(args) => &mut args.input,
            Self::Uses(args) => &mut args.input,
            Self::Check(args) => &mut args.input,
            Self::Diff(args) => &mut args.input,
            Self::Resolve(args) => &mut args.input,
            Self::Maintain(args) => &mut args.input,
            Self::Migrate(args) => &mut args.inputs.input,
            Self::Retire(args) => &mut args.inputs.input,
            Self::Add(args) => &mut args.inputs.input,
            _ => return None,
        })
    }
}
