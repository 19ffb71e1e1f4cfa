//! The arguments of `cpcap completions`.

use clap::{Args, ValueEnum};

use crate::cli::flags::SilentArgs;

/// Print the script that completes `cpcap` in a shell.
///
/// It calls cpcap at every key, so it knows the rules, and the machine types, images, versions and
/// regions of the profile. It finds the profile in the files on the line, in CPCAP_PROFILE, or
/// below the current directory.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(in crate::cli) struct CompletionsArgs {
    /// Your shell.
    #[arg(value_enum)]
    pub shell: Shell,
    #[command(flatten)]
    pub silent: SilentArgs,
}

const EXAMPLES: &str = "\
Examples:
  bash        echo 'source <(cpcap completions bash)' >> ~/.bashrc
  zsh         echo 'source <(cpcap completions zsh)' >> ~/.zshrc
  fish        cpcap completions fish > ~/.config/fish/completions/cpcap.fish
  elvish      cpcap completions elvish >> ~/.elvish/rc.elv
  powershell  cpcap completions powershell >> $PROFILE

As a plugin of kubectl: the completion of kubectl runs the program `kubectl_complete-cpcap` on your path; that is cpcap with another name. A script that `kubectl-cpcap completions` prints completes `kubectl-cpcap`, too.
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
    pub fn name(self) -> &'static str {
        match self {
            Self::Bash => "bash",
            Self::Elvish => "elvish",
            Self::Fish => "fish",
            Self::Powershell => "powershell",
            Self::Zsh => "zsh",
        }
    }
}
