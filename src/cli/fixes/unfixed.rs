//! Explains why a fix was not written.

use std::fmt;

use cpcap_host::Io;
use cpcap_input::landscapes::UnrenderedUser;
use cpcap_input::runner::LoadedInputs;

/// A field that no edit of the source files changes as intended.
pub(super) struct UnfixedField {
    pub manifest: String,
    pub field: String,
    /// Its most likely origin.
    pub location: String,
    pub side_effect: Option<SideEffect>,
    pub is_running_version: bool,
}

/// An unwanted change, or one that cannot be ruled out.
#[derive(Clone)]
pub(super) enum SideEffect {
    /// `landscape` is set if the manifest is in another one.
    Field {
        manifest: String,
        field: String,
        landscape: Option<String>,
    },
    /// A change in a cluster that belongs to no landscape.
    Destination(String),
    /// The manifest is only rendered because a path selects a part of the repository.
    Base,
    Unknown(UnrenderedUser),
}

impl fmt::Display for UnfixedField {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot fix {} of {}", self.field, self.manifest)?;
        let location = &self.location;
        match &self.side_effect {
            None => write!(f, " through its source files; edit {location} by hand"),
            Some(SideEffect::Field { manifest, field, landscape }) => {
                write!(f, ": editing {location} would also change {field} of {manifest}")?;
                landscape.iter().try_for_each(|name| write!(f, " in landscape `{name}`"))
            }
            Some(SideEffect::Destination(name)) => {
                write!(f, ": editing {location} would also change what is deployed to `{name}`")
            }
            Some(SideEffect::Base) => f.write_str(": other sources in the repository build on it"),
            Some(SideEffect::Unknown(user)) => {
                write!(f, ": editing {location} may also change {user}")
            }
        }
    }
}

impl UnfixedField {
    fn advise(&self, loaded: &LoadedInputs<'_>) -> Option<&'static str> {
        let is_named_file = loaded.landscape().is_none() && !loaded.reader.landscapes().is_empty();
        Some(match self.side_effect.as_ref()? {
            SideEffect::Unknown(UnrenderedUser::Failed(_)) => return None,
            SideEffect::Unknown(_) if !loaded.reader.renders() => {
                "use --render, so that cpcap compares and fixes the Shoots as they are deployed"
            }
            SideEffect::Unknown(_) => {
                "add the source that was not rendered to `landscapes` in .cpcap.yaml, or make the \
                 edit by hand"
            }
            SideEffect::Base => "run cpcap at the root of the repository, without a path",
            _ if is_named_file => {
                "use --landscape NAME, so that cpcap compares and fixes the Shoots as they are \
                 deployed"
            }
            _ if self.is_running_version => {
                "give the Shoot or pool its own version: add a patch to its overlay, or set the \
                 version in its values file"
            }
            SideEffect::Field { landscape: None, .. } => return None,
            SideEffect::Field { .. } if loaded.reader.options().landscapes.landscape.is_some() => {
                "omit --landscape, which makes the fixes that all landscapes agree on"
            }
            SideEffect::Field { .. } | SideEffect::Destination(_) => {
                "the other users of the value do not get the same fix; override it for this landscape, or edit it by hand"
            }
        })
    }
}

pub(super) fn print_unfixed(fields: &[UnfixedField], loaded: &LoadedInputs<'_>, io: &mut Io<'_>) {
    let mut hints = Vec::new();
    for field in fields {
        io.complain(&format!("warning: {field}"));
        hints.extend(field.advise(loaded).filter(|hint| !hints.contains(hint)));
    }
    for hint in hints {
        io.print_detail(&format!("help: {hint}"));
    }
}
