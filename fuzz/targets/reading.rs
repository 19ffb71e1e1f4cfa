//! Fuzz targets for YAML parsing and object decoding.

use cpcap_analysis::landscape::{InputFile, Landscape, parse_files};
use cpcap_base::model::canonical;
use cpcap_base::model::canonical::SerializationPurpose;
use cpcap_base::model::schema;
use cpcap_base::source::Sources;
use cpcap_base::yaml;
use serde_json::{Map, Value};

use super::{input, landscape, text, trees};

/// The maximum JSON size to test. Aliases can expand a short input beyond it.
const LARGEST: u64 = 100_000;

/// Whether two values are equal; numbers by value, since `1e3` is `1000.0` and `-0` is `0`.
fn same(one: &Value, other: &Value) -> bool {
    match (one, other) {
        (Value::Number(one), Value::Number(other)) => {
            let whole = one.as_i64().zip(other.as_i64());
            one == other
                || whole.map_or(one.as_f64() == other.as_f64(), |(one, other)| one == other)
        }
        (Value::Array(one), Value::Array(other)) => {
            one.len() == other.len() && one.iter().zip(other).all(|(one, other)| same(one, other))
        }
        (Value::Object(one), Value::Object(other)) => {
            one.len() == other.len()
                && one
                    .iter()
                    .zip(other)
                    .all(|(one, other)| one.0 == other.0 && same(one.1, other.1))
        }
        _ => one == other,
    }
}

/// Both parsers agree, spans are in bounds, JSON parses as in a standard JSON parser, and printing
/// round-trips.
pub fn readers(bytes: &[u8]) -> Result<(), String> {
    let text = text(bytes, landscape);
    trees::compare(&text)?;
    let documents = yaml::read(&text);
    for document in &documents {
        for id in document.tree.ids() {
            let span = document.tree.span(id);
            ensure!(text.get(span.range()).is_some(), "{span:?} is outside {text:?}");
        }
        for problem in &document.problems {
            let span = problem.span;
            ensure!(text.get(span.range()).is_some(), "{problem:?} is outside {text:?}");
        }
        let root = document.tree.root().filter(|_| document.readable());
        let Some(root) = root.filter(|root| document.tree.json_size(*root) < LARGEST) else {
            continue;
        };
        let sent = document.tree.to_json(root);
        // Skip empty documents.
        if sent.is_null() {
            continue;
        }
        let printed = yaml::write(&sent).map_err(|error| format!("{error}: {text:?}"))?;
        let again = yaml::read(&printed);
        let read =
            again.first().and_then(|document| Some(document.tree.to_json(document.tree.root()?)));
        ensure!(
            read.as_ref().is_some_and(|read| same(read, &sent))
                && again.len() == 1
                && again[0].readable(),
            "{text:?} sends {sent}, which is printed as {printed:?} and read as {read:?}, {again:?}"
        );
    }
    if text.trim_start().starts_with('{')
        && let Ok(expected) = serde_json::from_str::<Value>(&text)
    {
        let [document] = &documents[..] else {
            return Err(format!("{} documents of JSON: {text:?}", documents.len()));
        };
        ensure!(document.json, "not read as JSON: {text:?}");
        let root = document.tree.root();
        if let Some(root) = root.filter(|_| document.readable()) {
            let sent = document.tree.to_json(root);
            ensure!(same(&sent, &expected), "{text:?} sends {sent}");
        }
    }
    Ok(())
}

/// A decoded object.
struct ObjectSummary {
    name: String,
    /// The paths of strict decoding errors.
    decode_errors: Vec<String>,
    /// The object as the API server would serialize it.
    stored: Map<String, Value>,
}

fn decode_objects(sources: &Sources, input: InputFile) -> Vec<ObjectSummary> {
    let files = parse_files(sources, &[input]);
    let landscape = Landscape::new(&files);
    let entry = |item: &cpcap_analysis::landscape::DecodedObject<'_>| {
        let kind = item.object.kind.as_str();
        let mut rejected: Vec<String> = item
            .shape
            .iter()
            .map(|problem| format!("{}: {:?}", problem.field, problem.kind))
            .collect();
        rejected.sort();
        let stored = schema::root(kind).map(|root| {
            canonical::object_to_json(
                &item.document.tree,
                item.object.node,
                root,
                SerializationPurpose::Print,
            )
        });
        ObjectSummary {
            name: format!("{kind} {}", item.object.qualified()),
            decode_errors: rejected,
            stored: stored.unwrap_or_default(),
        }
    };
    landscape.items.iter().map(entry).collect()
}

/// Whether an input decodes to any object.
pub fn has_objects(bytes: &[u8]) -> bool {
    let mut sources = Sources::default();
    let one = input(&mut sources, "x.yaml", &text(bytes, landscape));
    !decode_objects(&sources, one).is_empty()
}

/// Strict decoding is independent of syntax: YAML and the JSON that kubectl sends give the same
/// errors and stored object, and storing is idempotent.
pub fn decoding(bytes: &[u8]) -> Result<(), String> {
    let text = text(bytes, landscape);
    let mut sources = Sources::default();
    let whole = input(&mut sources, "x.yaml", &text);
    let files = parse_files(&sources, &[whole]);
    for document in &files[0].documents {
        for problem in &Landscape::new(&files).items {
            for problem in &problem.shape {
                let span = problem.span;
                ensure!(text.get(span.range()).is_some(), "{problem:?} is outside {text:?}");
            }
        }
        let Some(root) = document.tree.root() else {
            continue;
        };
        // JSON keeps only the last duplicate key.
        if !document.problems.is_empty()
            || files[0].template.is_some()
            || document.tree.json_size(root) > LARGEST
        {
            continue;
        }
        let own = &text[document.span.range()];
        let sent = document.tree.to_json(root).to_string();
        let mut sources = Sources::default();
        let [one, other] = [own, &sent].map(|text| input(&mut sources, "x.yaml", text));
        let one = decode_objects(&sources, one);
        let other = decode_objects(&sources, other);
        ensure!(
            one.len() == other.len(),
            "{} objects, but {} as {sent}: {own:?}",
            one.len(),
            other.len()
        );
        for (one, other) in one.iter().zip(&other) {
            // A non-string name (`name: n`) is rejected, and is displayed as written.
            ensure!(
                one.name == other.name || !one.decode_errors.is_empty(),
                "{}, but {} as {sent}",
                one.name,
                other.name
            );
            ensure!(
                one.decode_errors == other.decode_errors,
                "{:#?} are the errors of {own:?}\nbut {:#?} of {sent}",
                one.decode_errors,
                other.decode_errors
            );
            ensure!(
                one.stored == other.stored,
                "{:?} is stored of {own:?}\nbut {:?} of {sent}",
                one.stored,
                other.stored
            );
            let printed = Value::Object(one.stored.clone()).to_string();
            let mut sources = Sources::default();
            let again = input(&mut sources, "x.yaml", &printed);
            let again = decode_objects(&sources, again);
            ensure!(
                again.iter().map(|again| &again.stored).eq([&one.stored]),
                "{printed} is stored as {:?}",
                again.iter().map(|again| &again.stored).collect::<Vec<_>>()
            );
        }
    }
    Ok(())
}
