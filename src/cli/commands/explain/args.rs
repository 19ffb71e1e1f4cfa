//! The arguments of `cpcap explain`.

use clap::Args;
use cpcap_input::flags::DisplayArgs;

/// Show the documentation of a lint rule, a risk or a code.
///
/// Explains what the rule reports and why, with an incorrect example and the lines that correct
/// it. For a group, lists its rules. For a risk that `cpcap check` reports, explains how to avoid
/// or accept it.
#[derive(Debug, Args)]
#[command(after_help = "Examples:\n  cpcap explain lifecycle/dropped-on-create\n  cpcap explain \
        yaml/duplicate-key | less\n  cpcap explain forcedUpgrade")]
#[command(mut_arg("quiet", |arg| arg.help("Print only the summary, or the rule names of a group")))]
pub(in crate::cli) struct ExplainArgs {
    /// A rule (yaml/duplicate-key), a group (yaml), a risk (forcedUpgrade) or a code.
    ///
    /// `risks` and `codes` list those.
    #[arg(value_name = "RULE")]
    pub rule: String,
    #[command(flatten)]
    pub display: DisplayArgs,
}
