//! Lists what an added NamespacedCloudProfile adds to its parent, or overrides in it.

use std::collections::HashMap;

use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::edit_path::EditPath;
use cpcap_base::model::object::ObjectKind;
use cpcap_base::revisions::Revisions;
use cpcap_base::secrets::ValueContext;
use cpcap_base::source::{FileId, Place};
use cpcap_base::yaml::NodeValue;
use cpcap_gardener::apply::merge_key;

use crate::plan::pairs::objects::ComparedRevisions;
use crate::plan::{ChangeState, ChangedObject, FieldEdit};

pub(crate) fn list_extensions<'a>(
    objects: &mut [ChangedObject<'a>],
    revisions: &ComparedRevisions<'a>,
) {
    for object in objects {
        let child = object.item;
        if object.state == ChangeState::Added
            && child.object.kind == ObjectKind::NamespacedCloudProfile
            && let Some(parent) = revisions.referenced_profile(child)
        {
            let mut finder = ExtensionFinder { file: child.file, edits: &mut object.other_edits };
            let inherited = parent.cursor().field("spec");
            for (name, own) in child.cursor().field("spec").map(|name, field| (*name, field)).value
            {
                if name != "parent" {
                    let path = EditPath::new("spec").field(name);
                    finder.compare(inherited.field(name), own, name, path, ValueContext::default());
                }
            }
        }
    }
}

struct ExtensionFinder<'e> {
    file: FileId,
    edits: &'e mut Vec<FieldEdit>,
}

impl ExtensionFinder<'_> {
    fn compare(
        &mut self,
        inherited: Cursor<'_>,
        own: Cursor<'_>,
        name: &str,
        path: EditPath,
        context: ValueContext,
    ) {
        if !own.is_set() || own.same_as(inherited) {
            return;
        }
        match (own.value(), merge_key(name)) {
            (NodeValue::Mapping, _) if inherited.is_set() => {
                let maps = Revisions::new(inherited, own);
                for (name, own) in own.map(|name, field| (*name, field)).value {
                    let context = context.enter_field(name, maps);
                    self.compare(inherited.field(name), own, name, path.field(name), context);
                }
            }
            (NodeValue::Sequence, Some(key)) => {
                let entries = inherited.list(|entry| (*entry.field(key).string(), entry));
                let entries: HashMap<_, _> = entries.value.into_iter().collect();
                for entry in own.list(|entry| entry).value {
                    let name = *entry.field(key).string();
                    let absent = inherited.field("");
                    let inherited = entries.get(name).copied().unwrap_or(absent);
                    self.compare(inherited, entry, "", path.entry(name), context);
                }
            }
            _ => self.edits.push(FieldEdit {
                is_unknown_field: false,
                context: context.for_values(Revisions::new(inherited, own)),
                section: path.to_string(),
                path,
                place: Place { file: self.file, span: own.at() },
                values: Revisions::new(inherited, own).map(|value| {
                    if !value.is_set() {
                        return None;
                    }
                    let node = value.node()?;
                    Some(value.tree().to_json(node))
                }),
            }),
        }
    }
}
