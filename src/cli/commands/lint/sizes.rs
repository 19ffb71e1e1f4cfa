//! Prints the size of each profile, for `--verbose`.

use cpcap_analysis::landscape::{Landscape, parse_files};
use cpcap_analysis::messages::describe_object;
use cpcap_base::sanitize::escape_line;
use cpcap_host::Io;
use cpcap_input::runner::LoadedInputs;
use cpcap_linter::rules::size::{describe_size, estimate_size};
use cpcap_output::runner_commands::escape_runner_commands;

pub(super) fn print_sizes(loaded: &LoadedInputs<'_>, io: &mut Io<'_>) {
    let sources = &loaded.sources;
    let scope = loaded.landscape().map(|name| format!(" in {name}")).unwrap_or_default();
    let parsed = parse_files(sources, &loaded.primary);
    let landscape = Landscape::new(&parsed);
    for item in landscape.items.iter().filter(|item| item.body.profile().is_some()) {
        let (bytes, included) = estimate_size(item, item.apply_mode(sources));
        let size = describe_size(bytes, included);
        let line = format!("size: {}{scope} is {size}", describe_object(item));
        drop(writeln!(io.stderr, "{}", escape_runner_commands(escape_line(&line).into_owned())));
    }
}
