//! The text format of `verbs`.

use std::collections::HashMap;

use cpcap_analysis::messages;
use cpcap_base::model::object::qualified_name;

use super::{RequiredVerbs, spelling_note};
use crate::{Color, ColumnWidths, Document, DocumentBlock, DocumentTable, TableCell, TextStyle};

pub fn render_table(objects: &[RequiredVerbs<'_>]) -> Document {
    let mut document = Document::default();
    if objects.is_empty() {
        return document;
    }
    let mut counts = HashMap::new();
    for required in objects {
        *counts.entry(required.item.key()).or_insert(0) += 1;
    }
    let mut table =
        DocumentTable::new(["Object", "Operation", "Field", "Verb"], ColumnWidths::Natural);
    for required in objects {
        let meta = &required.item.object.meta;
        let name = if meta.name.is_empty() {
            format!("{}*", *meta.more().generate_name)
        } else {
            (*meta.name).to_owned()
        };
        let object = qualified_name(*meta.namespace, &name);
        // Objects in different landscapes can have the same name.
        let repeated = counts.get(&required.item.key()).is_some_and(|number| *number > 1);
        let object = if repeated {
            let place = messages::format_document(required.file, required.item.document.index);
            format!("{object} ({place})")
        } else {
            object
        };
        let operation = if required.update { "update" } else { "create" };
        if required.verbs.is_empty() {
            table.row([object.as_str(), operation, "", "no custom verb"]);
        }
        for verb in &required.verbs {
            let verb_cell = TableCell::new(verb.name, TextStyle::new(Color::Cyan));
            table.row([
                TableCell::from(&object),
                operation.into(),
                format!("spec.{}", verb.field).into(),
                verb_cell,
            ]);
        }
    }
    document.push(DocumentBlock::Table(table));
    if let Some(note) = spelling_note(objects) {
        document.remark(|document| {
            document.blank();
            document.line([note]);
        });
    }
    document
}
