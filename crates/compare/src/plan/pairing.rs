//! Decodes two revisions, separates them from their context, and pairs their objects.

use cpcap_analysis::landscape::context_overlap::HomeFiles;
use cpcap_analysis::landscape::pairing::AmbiguousGroup;
use cpcap_analysis::landscape::{DecodedObject, Landscape, ParsedFile};
use cpcap_base::revisions::Revisions;
use cpcap_base::source::Sources;

use super::ParsedRevisions;
use super::gaps::namespaces;
use super::pairs::objects::{ObjectPair, pair_objects};
use super::pairs::selection::FileSelection;
use super::pairs::shadows::RevisionFiles;
use super::pairs::unreadable::UnreadableDocuments;
use super::rejections::findings::ComparisonExtent;
use super::results::diagnostics::Diagnostics;
use super::units::{RevisionObjects, UnitEffects};

/// The readable objects of two revisions, and how they correspond.
pub(super) struct PairedRevisions<'a> {
    pub sources: &'a Sources,
    pub old: RevisionFiles<'a, 'a>,
    pub new: RevisionFiles<'a, 'a>,
    pub pairs: Vec<ObjectPair<'a>>,
    pub ambiguous: Vec<AmbiguousGroup<'a>>,
    /// The stored objects that have a manifest.
    pub exports: &'a [DecodedObject<'a>],
    /// The create-only Shoots of the old revision.
    pub create_only: &'a [DecodedObject<'a>],
    pub selection: FileSelection<'a>,
    pub unreadable: UnreadableDocuments,
    pub pairing_gaps: Diagnostics,
}

/// Owns what [`PairedRevisions`] borrows.
#[derive(Default)]
pub(super) struct PairingStorage<'a> {
    files: Option<ParsedRevisions<'a>>,
    create_only: Option<Vec<DecodedObject<'a>>>,
    effects: Option<UnitEffects<'a>>,
    objects: Option<RevisionObjects<'a>>,
}

pub(super) fn pair_revisions<'a>(
    mut revisions: ParsedRevisions<'a>,
    extent: ComparisonExtent,
    storage: &'a mut PairingStorage<'a>,
) -> PairedRevisions<'a> {
    let sources = revisions.sources;
    let are_files = revisions.are_files;
    let unreadable = UnreadableDocuments::remove_from(&mut revisions);
    let parsed = storage.files.insert(revisions);
    let context = &parsed.context[..];
    let selection = FileSelection(parsed.asked.as_ref());
    let files = Revisions::new(&mut parsed.old[..], &mut parsed.new[..]);
    let (files, mut written) = decode_objects(files, context, sources);
    let create_only = written.new.recreate_shoots(&mut written.old, sources);
    let effects = UnitEffects::new(&written, &unreadable.new, selection, sources);
    let effects = &*storage.effects.insert(effects);
    let RevisionObjects { old, new, shared, exports } =
        &*storage.objects.insert(effects.apply(written));
    let is_fully_readable = unreadable.old.is_empty() && unreadable.new.is_empty();
    let (mut pairs, ambiguous) = pair_objects(old, new, is_fully_readable && are_files, selection);
    // An object is not added or removed if it may be in an unreadable document.
    pairs.retain(|pair| !pair.may_be_hidden(&unreadable.old, &unreadable.new));
    let mut pairing_gaps = namespaces::exclude_unclear_moves(&mut pairs, exports, sources);
    if extent == ComparisonExtent::Change {
        let unplaced = namespaces::find_unplaced_shoots(&pairs, new, shared, sources);
        pairing_gaps.notes.extend(unplaced);
    }
    pairing_gaps.notes.extend(effects.notes.iter().cloned());
    let with_context =
        |files, objects| RevisionFiles { files, objects, context_files: context, context: shared };
    PairedRevisions {
        sources,
        old: with_context(files.old, old),
        new: with_context(files.new, new),
        pairs,
        ambiguous,
        exports,
        create_only: storage.create_only.insert(create_only),
        selection,
        unreadable,
        pairing_gaps,
    }
}

/// Returns the compared files with their final homes, and the objects of all files.
fn decode_objects<'a>(
    files: Revisions<&'a mut [ParsedFile<'a>]>,
    context: &'a [ParsedFile<'a>],
    sources: &Sources,
) -> (Revisions<&'a [ParsedFile<'a>]>, RevisionObjects<'a>) {
    let mut shared = Landscape::new(context);
    shared.remove_create_only(sources);
    let Revisions { old, new } = files;
    let is_listed = |parsed: &ParsedFile<'_>| !parsed.source.was_searched();
    let mut exports = None;
    // The context may give a listed file another home. The final objects borrow their files, so
    // that is determined from temporary ones.
    if !shared.items.is_empty() && old.iter().chain(new.iter()).any(is_listed) {
        let compared = Revisions::new(Landscape::new(old), Landscape::new(new));
        let (taken, homes) = separate_context(&mut shared, compared.as_ref(), sources);
        drop(compared);
        for parsed in old.iter_mut().chain(new.iter_mut()) {
            parsed.home = homes.get(&parsed.file).copied().unwrap_or(parsed.home);
        }
        exports = Some(taken);
    }
    let files = Revisions::new(&*old, &*new);
    let compared = files.map(Landscape::new);
    let exports =
        exports.unwrap_or_else(|| separate_context(&mut shared, compared.as_ref(), sources).0);
    let objects = RevisionObjects { old: compared.old, new: compared.new, shared, exports };
    (files, objects)
}

/// Takes the exports out of the context, and drops its copies of compared objects, in whichever
/// directory they are.
fn separate_context<'a>(
    context: &mut Landscape<'a>,
    compared: Revisions<&Landscape<'_>>,
    sources: &Sources,
) -> (Vec<DecodedObject<'a>>, HomeFiles) {
    let exports = context.take_exports(compared, sources);
    (exports, context.give_way(compared.old, compared.new))
}
