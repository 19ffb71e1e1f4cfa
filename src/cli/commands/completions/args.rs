//! The arguments of `cpcap completions`.

use clap::{Args, ValueEnum};
use cpcap_input::flags::IgnoredQuietArgs;

/// Print a shell completion script.
///
/// Completes commands, options, rule names, landscapes and Shoots, as well as the machine types,
/// images, versions and regions of your profile. The profile is taken from the command line, from
/// CPCAP_PROFILE, or from the current directory.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(in crate::cli) struct CompletionsArgs {
    /// Target shell.
    #[arg(value_enum)]
    pub shell: Shell,
    #[command(flatten)]
    pub silent: IgnoredQuietArgs,
}

const EXAMPLES: &str = "\
Examples:
  bash        echo 'source <(cpcap completions bash)' >> ~/.bashrc
  zsh         echo 'source <(cpcap completions zsh)' >> ~/.zshrc
  fish        cpcap completions fish > ~/.config/fish/completions/cpcap.fish
  elvish      cpcap completions elvish >> ~/.config/elvish/rc.elv
  powershell  cpcap completions powershell >> $PROFILE

If you run cpcap as a kubectl plugin, create this link in your PATH to get tab completion:
  kubectl     ln -s \"$(command -v cpcap)\" ~/.local/bin/kubectl_complete-cpcap";

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum Shell {
    /// Bash.
    Bash,
    /// Elvish.
    Elvish,
    /// Fish.
    Fish,
    /// PowerShell.
    Powershell,
    /// Zsh.
    Zsh,
}

impl Shell {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Bash => "bash",
            Self::Elvish => "elvish",
            Self::Fish => "fish",
            Self::Powershell => "powershell",
            Self::Zsh => "zsh",
        }
    }
}
