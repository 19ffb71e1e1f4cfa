//! Finds the changed line that causes a finding at a line which did not change.

use cpcap_base::finding::Finding;
use cpcap_base::source::{FileChange, FileId, Place};

use super::SourceMap;
use crate::probes::markers::identify_object;

impl SourceMap<'_> {
    /// Returns the line of the diff at which to annotate a traced finding that the change causes.
    pub fn find_causing_line(&self, finding: &Finding) -> Option<Place> {
        let related = finding.related.iter().map(|label| label.place);
        let mut places = std::iter::once(finding.place).chain(related);
        places
            .find_map(|place| self.find_in_diff(place))
            .or_else(|| self.find_rendered_edit(finding))
            .or_else(|| self.find_nearest_change(finding.place))
            .or_else(|| self.find_only_change())
    }

    fn find_in_diff(&self, place: Place) -> Option<Place> {
        if self.sources.change_of(place.file)?.is_in_base() {
            return self.locate_removal(place);
        }
        self.is_in_diff(place).then_some(place)
    }

    /// Locates the first edit of the finding's object, if that is rendered from the finding's file.
    fn find_rendered_edit(&self, finding: &Finding) -> Option<Place> {
        let name = finding.subject.name.as_deref()?;
        let mut changes = self.sources.changes();
        changes.find_map(|(file, change)| {
            let FileChange::After { old } = change else {
                return None;
            };
            let source = self.sources.get(file);
            let inputs = source.rendered_from()?;
            if !source.name().ends_with(name) || !inputs.contains(&finding.place.file) {
                return None;
            }
            let [_, namespace, found] = identify_object(&self.files.documents(file).first()?.tree)?;
            if found != name
                || namespace != finding.subject.namespace.as_deref().unwrap_or_default()
            {
                return None;
            }
            let edits = self.files.edits(file)?;
            self.locate_value_edit(edits.first()?, old, file)
        })
    }

    fn find_nearest_change(&self, place: Place) -> Option<Place> {
        let FileChange::After { .. } = self.sources.change_of(place.file)? else {
            return None;
        };
        // In a file of several objects, the cause is in the finding's own document.
        let documents = self.files.documents(place.file);
        let number =
            |start: u32| documents.partition_point(|document| document.span.start <= start);
        let finding_document = number(place.span.start);
        let lines = self.files.lines(place.file);
        let span = lines.lines().min_by_key(|line| {
            (number(line.start) != finding_document, line.start.abs_diff(place.span.start))
        })?;
        Some(Place { span, ..place })
    }

    /// Returns the first changed line, if the change edits only one source file.
    fn find_only_change(&self) -> Option<Place> {
        let is_source = |file: FileId| self.sources.get(file).rendered_from().is_none();
        let changes = self.sources.changes();
        let mut files = changes.filter(|(file, change)| !change.is_in_base() && is_source(*file));
        let (file, _) = files.next()?;
        if files.next().is_some() {
            return None;
        }
        let span = self.files.lines(file).lines().next()?;
        Some(Place { file, span })
    }
}
