//! Prints the size of each profile, for `--verbose`.

use crate::analysis::landscape::{InputFile, Landscape, parse_files};
use crate::analysis::messages::describe_object;
use crate::base::sanitize::escape_line;
use crate::base::source::{FileId, Sources};
use crate::host::Io;
use crate::linter::rules::size::describe_size;
use crate::output::runner_commands::escape_runner_commands;

pub(super) fn print_sizes(files: &[FileId], sources: &Sources, io: &mut Io<'_>) {
    let inputs: Vec<InputFile> =
        files.iter().map(|file| InputFile { file: *file, fault: None }).collect();
    let parsed = parse_files(sources, &inputs);
    let landscape = Landscape::new(&parsed);
    for item in landscape.items.iter().filter(|item| item.body.profile().is_some()) {
        let size = describe_size(item, item.apply_mode(sources));
        let line = format!("size: {} is {size}", describe_object(item));
        drop(writeln!(io.stderr, "{}", escape_runner_commands(escape_line(&line).into_owned())));
    }
}
