use cpcap_base::model::schema::{Shape, root};

use super::{CLASSES, FieldClass, find_class};

fn collect_leaves(path: String, shape: Shape, leaves: &mut Vec<(String, Shape)>) {
    match shape {
        Shape::List(entry) => collect_leaves(path, *entry, leaves),
        Shape::Object(section) => {
            for field in section.fields {
                collect_leaves(format!("{path}.{}", field.name), field.shape, leaves);
            }
        }
        _ => leaves.push((path, shape)),
    }
}

fn list_leaves() -> Vec<(String, Shape)> {
    let spec = root("Shoot").unwrap().field("spec").unwrap();
    let mut leaves = Vec::new();
    collect_leaves("spec".to_owned(), spec.shape, &mut leaves);
    leaves
}

fn is_below(path: &str, section: &str) -> bool {
    path.strip_prefix(section).is_some_and(|suffix| suffix.starts_with('.'))
}

#[test]
fn every_field_of_the_schema_has_a_class() {
    let missing: Vec<_> =
        list_leaves().into_iter().filter(|(path, _)| find_class(path).is_none()).collect();
    assert!(missing.is_empty(), "add these fields to the table: {missing:?}");
}

#[test]
fn only_rows_for_review_name_a_section() {
    let leaves = list_leaves();
    for (path, class) in CLASSES.iter().collect::<std::collections::BTreeMap<_, _>>() {
        let is_valid = leaves.iter().any(|(leaf, shape)| {
            path == leaf
                || matches!(shape, Shape::Map(_) | Shape::Raw) && is_below(path, leaf)
                || matches!(class, FieldClass::Review) && is_below(leaf, path)
        });
        assert!(is_valid, "{path} is not a leaf of the schema");
    }
}
