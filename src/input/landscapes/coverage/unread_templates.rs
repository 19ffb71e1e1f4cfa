//! Names the templates that a search for plain manifests skips, although `--render` reads them.

use std::path::{Path, PathBuf};

use crate::analysis::messages::join_truncated;
use crate::host::Io;
use crate::host::paths::identify_path;
use crate::input::inputs::{read_path, search_directories};
use crate::input::landscapes::files::content::has_only_objects;
use crate::input::landscapes::loading::placeholders::has_output;
use crate::input::landscapes::scanning::inventory::is_text_template;
use crate::input::reader::InputReader;

const MAX_LISTED: usize = 3;

/// Warns about the files such as `shoot.yaml.tmpl` in the directories among `paths`.
pub(crate) fn warn_about_unread_templates(
    reader: &InputReader<'_>,
    paths: &[PathBuf],
    io: &mut Io<'_>,
) {
    let options = reader.options();
    let mut templates = search_directories(paths, is_candidate, options, reader.exclude(), &io.cwd);
    let absolute = |path: &PathBuf| identify_path(&io.cwd, path);
    templates.retain(|(_, path)| {
        !paths.iter().any(|named| absolute(named) == absolute(path))
            && read_path(path, options.max_file_size)
                .is_ok_and(|bytes| has_only_objects(&String::from_utf8_lossy(&bytes)))
    });
    if !templates.is_empty() {
        let names = templates.iter().map(|(name, _)| name);
        io.complain(&format!(
            "warning: templates are not read without --render: {}",
            join_truncated(names, MAX_LISTED, MAX_LISTED)
        ));
    }
}

fn is_candidate(_root: &Path, path: &Path) -> bool {
    let name = path.to_string_lossy();
    is_text_template(&name)
        && path.symlink_metadata().is_ok_and(|file| file.is_file())
        && !has_output(&name, |output| Path::new(output).exists())
}
