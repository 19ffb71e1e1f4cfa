//! Compares what cpcap reads with what kubectl sent: the conformance area `reading`.

use cpcap_base::yaml;
use cpcap_base::yaml::NodeValue;
use serde_json::Value;

/// Whether cpcap reads a case as kubectl did.
///
/// # Errors
/// Both answers, when they differ.
pub fn agrees(case: &Value) -> Result<(), String> {
    let text = case["input"]["text"].as_str().ok_or("a case without a text")?;
    let expected = case["expect"]["documents"].as_array().ok_or("a case without documents")?;
    let expected: Vec<Option<Value>> = expected
        .iter()
        .map(|document| document["json"].as_str().and_then(|json| serde_json::from_str(json).ok()))
        .collect();
    let actual = read_like_kubectl(text);
    if are_documents_equal(&actual, &expected) {
        Ok(())
    } else {
        Err(format!(
            "cpcap: {}\nkubectl: {}",
            format_documents(&actual),
            format_documents(&expected)
        ))
    }
}

/// The objects that kubectl would send. The first unreadable document ends the list with `None`.
fn read_like_kubectl(text: &str) -> Vec<Option<Value>> {
    let mut sent = Vec::new();
    for document in yaml::read(text) {
        if !document.readable() {
            sent.push(None);
            break;
        }
        // kubectl skips null documents.
        match document.tree.root() {
            Some(root) if document.tree.value(root) != NodeValue::Null => {
                sent.push(Some(document.tree.to_json(root)));
            }
            _ => {}
        }
    }
    sent
}

fn are_documents_equal(actual: &[Option<Value>], expected: &[Option<Value>]) -> bool {
    actual.len() == expected.len()
        && actual.iter().zip(expected).all(|pair| match pair {
            (Some(actual), Some(expected)) => are_values_equal(actual, expected),
            (actual, expected) => actual.is_none() && expected.is_none(),
        })
}

/// Equal JSON; integers exactly, other numbers by value.
fn are_values_equal(left: &Value, right: &Value) -> bool {
    match (left, right) {
        (Value::Number(left), Value::Number(right)) => {
            let left = left.to_string();
            let right = right.to_string();
            let integer = |text: &str| text.parse::<i128>().ok();
            match (integer(&left), integer(&right)) {
                (Some(left), Some(right)) => left == right,
                _ => left.parse::<f64>().ok() == right.parse::<f64>().ok(),
            }
        }
        (Value::Array(left), Value::Array(right)) => {
            left.len() == right.len()
                && left.iter().zip(right).all(|(left, right)| are_values_equal(left, right))
        }
        (Value::Object(left), Value::Object(right)) => {
            left.len() == right.len()
                && left.iter().all(|(key, left)| {
                    right.get(key).is_some_and(|right| are_values_equal(left, right))
                })
        }
        _ => left == right,
    }
}

fn format_documents(documents: &[Option<Value>]) -> String {
    let shown: Vec<String> = documents
        .iter()
        .map(|document| document.as_ref().map_or("unreadable".to_owned(), Value::to_string))
        .collect();
    format!("[{}]", shown.join(", "))
}
