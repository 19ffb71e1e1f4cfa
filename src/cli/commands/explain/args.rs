//! The arguments of `cpcap explain`.

use clap::Args;

use crate::cli::flags::DisplayArgs;

/// Print the page of a rule: what it finds, why it matters, a bad and a good example.
#[derive(Debug, Args)]
#[command(
    after_help = "Examples:\n  cpcap explain lifecycle/dropped-on-create\n  cpcap explain \
        yaml/duplicate-key | less"
)]
#[command(mut_arg("quiet", |arg| arg.help("Print only the summary, or the rule names of a group")))]
pub(in crate::cli) struct ExplainArgs {
    /// The rule, such as `lifecycle/dropped-on-create`, or a group, such as `lifecycle`: its rules
    /// are listed.
    #[arg(value_name = "RULE")]
    pub rule: String,
    #[command(flatten)]
    pub display: DisplayArgs,
}
