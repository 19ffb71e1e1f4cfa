//! The options of `cpcap match` that decide how its answers are shown.

use cpcap_host::Io;
use cpcap_input::flags::DisplayArgs;
use cpcap_output::views::match_::MatchDisplayOptions;

use super::args::MatchFormat;

#[derive(Clone, Copy)]
pub(super) struct OutputOptions {
    pub format: MatchFormat,
    pub display: DisplayArgs,
    pub expand: bool,
    pub explain: bool,
}

impl OutputOptions {
    pub(super) fn to_view_options(self, io: &Io<'_>) -> MatchDisplayOptions {
        MatchDisplayOptions { width: io.columns(), expand: self.expand, explain: self.explain }
    }

    /// Whether a child may be shown by how it differs from its parent.
    pub(super) fn summarizes_projects(self) -> bool {
        self.format == MatchFormat::Human && !(self.display.quiet || self.expand || self.explain)
    }
}
