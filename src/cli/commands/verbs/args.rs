//! The arguments of `cpcap verbs`.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use cpcap_input::flags::{DisplayArgs, InputArgs, ProfileArgs};
use cpcap_input::settings::args::ReleaseArgs;
use cpcap_input::values;
use cpcap_output::views::verbs::RbacSubject;

use crate::cli::destination::parse_format;

/// Show the RBAC verbs required for NamespacedCloudProfiles.
///
/// Setting or changing `spec.kubernetes`, `spec.machineImages` or `spec.providerConfig` requires a
/// custom verb on `namespacedcloudprofiles`, in addition to `create` or `update`.
#[derive(Debug, Args)]
#[command(disable_version_flag = true, after_help = EXAMPLES)]
#[command(mut_arg("quiet", |arg| arg.help("Omit the note that verbs are case-sensitive")))]
pub(in crate::cli) struct VerbsArgs {
    /// Files, directories, globs, or `-` for stdin.
    ///
    /// Defaults to the current directory.
    #[arg(value_name = "PATH")]
    pub paths: Vec<PathBuf>,
    #[command(flatten)]
    pub profile: ProfileArgs,

    /// Compare with the live objects in PATH.
    ///
    /// Only changed fields require a verb. Objects that are missing from PATH are treated as new.
    #[arg(long, value_name = "PATH", help_heading = "Input")]
    pub old: Vec<PathBuf>,
    #[command(flatten)]
    pub input: InputArgs,
    #[command(flatten)]
    pub release: ReleaseArgs,

    /// Output format.
    #[arg(long, short = 'f', value_enum, value_name = "FORMAT[=FILE]", value_parser = parse_format::<VerbsFormat>(), default_value_t, help_heading = "Output")]
    pub format: VerbsFormat,
    #[command(flatten)]
    pub display: DisplayArgs,

    /// Print Roles and RoleBindings that grant the verbs.
    ///
    /// Prints one pair per namespace. The subject is a placeholder unless a user, group or service
    /// account is given.
    #[arg(long, conflicts_with = "format", help_heading = "RBAC")]
    pub rbac: bool,
    /// Name of the Roles and RoleBindings.
    #[arg(
        long,
        value_name = "NAME",
        default_value = "modify-namespacedcloudprofiles",
        requires = "rbac",
        help_heading = "RBAC"
    )]
    pub role_name: String,
    /// Bind the Role to a user (repeatable).
    #[arg(long = "user", value_name = "NAME", value_parser = values::parse_user, requires = "rbac", help_heading = "RBAC")]
    pub users: Vec<RbacSubject>,
    /// Bind the Role to a group (repeatable).
    #[arg(long = "group", value_name = "NAME", value_parser = values::parse_group, requires = "rbac", help_heading = "RBAC")]
    pub groups: Vec<RbacSubject>,
    /// Bind the Role to a service account (repeatable).
    #[arg(
        long = "service-account",
        value_name = "NAMESPACE:NAME",
        value_parser = values::parse_service_account,
        requires = "rbac",
        help_heading = "RBAC"
    )]
    pub service_accounts: Vec<RbacSubject>,
}

/// The output format.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum VerbsFormat {
    /// A human-readable table.
    #[default]
    #[value(alias = "human")]
    Table,
    /// JSON (see `cpcap schema verbs`).
    Json,
}

const EXAMPLES: &str = "\
Verbs are case-sensitive. Write modify-spec-machineimages in lower case. Gardener's proposal \
GEP-25 spells it with a capital I, which does not work.

Exit codes:
  0  Success
  2  No NamespacedCloudProfile was found, or the input is unreadable

Examples:
  cpcap verbs project.yaml
  cpcap verbs --old deployed.yaml project.yaml  # Show the verbs for an update
  cpcap verbs --rbac --service-account garden-project:deployer project.yaml | kubectl apply -f -";
