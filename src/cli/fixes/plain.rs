//! Verifies the fixes of plain manifests, which may also be bases or belong to several landscapes.

use std::collections::BTreeMap;

use cpcap_base::source::{FileId, Sources};
use cpcap_edit::first_difference;
use cpcap_host::{CliResult, Io};
use cpcap_input::runner::LoadedInputs;

use super::unfixed::SideEffect;
use super::users::{FixUsers, Intentions, open_preview};

/// Returns those `files` whose contents in `fixed` would, or might, change another object.
pub(super) fn find_side_effects(
    loaded: &LoadedInputs<'_>,
    intentions: &Intentions<'_>,
    fixed: &Sources,
    mut files: Vec<FileId>,
    io: &Io<'_>,
) -> CliResult<BTreeMap<FileId, SideEffect>> {
    let mut effects = BTreeMap::new();
    // The files may be in several repositories.
    while let Some(&first) = files.first() {
        let preview = open_preview(&[loaded], first, files.clone(), io)?;
        let mut batch: Vec<FileId> = files
            .extract_if(.., |file| *file == first || preview.contains(fixed.get(*file)))
            .collect();
        let users = FixUsers::new(loaded, intentions, &preview);
        for &file in &batch {
            let effect = find_other_landscape(&users, fixed, file)
                .or_else(|| users.find_unrendered_user(file));
            effects.extend(effect.map(|effect| (file, effect)));
        }
        batch.retain(|file| !effects.contains_key(file));
        let mut pending = vec![batch.as_slice()];
        while let Some(files) = pending.pop() {
            match (try_files(&users, fixed, files), files) {
                (Ok(()), _) => {}
                (Err(effect), [file]) => drop(effects.insert(*file, effect)),
                (Err(_), _) => pending.extend(files.chunks(files.len().div_ceil(2))),
            }
        }
    }
    Ok(effects)
}

/// A landscape that has the same manifest changes with it, which needs no rendering.
fn find_other_landscape(users: &FixUsers<'_>, fixed: &Sources, file: FileId) -> Option<SideEffect> {
    let owner = users.find_owner(file);
    let source = users.sources.get(file);
    let agrees = |name| {
        users.find_intended(name).and_then(|texts| texts.get(source.path()))
            == Some(&fixed.get(file).text())
    };
    let other = users.list_landscapes(file).find(|name| *name != owner && !agrees(*name))?;
    Some(SideEffect::Field {
        manifest: source.name().to_owned(),
        field: first_difference(source.text(), fixed.get(file).text())?,
        landscape: other.map(str::to_owned),
    })
}

fn try_files(users: &FixUsers<'_>, fixed: &Sources, files: &[FileId]) -> Result<(), SideEffect> {
    let texts = files.iter().map(|file| (*file, fixed.get(*file).text().to_owned())).collect();
    let list_exempt = |name: Option<&str>| {
        let owned_files = files.iter().filter(|file| {
            users.find_owner(**file) == name
                || users.list_landscapes(**file).any(|other| other == name)
        });
        Some(owned_files.map(|file| fixed.get(*file).path()).collect())
    };
    users.check_users(&texts, files, &list_exempt)
}
