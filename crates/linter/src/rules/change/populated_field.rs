//! Rejections that follow from the values that Gardener writes into a running Shoot.

use cpcap_analysis::landscape::DecodedObject;
use cpcap_analysis::messages::quoted;
use cpcap_base::finding::{ErrorType, Finding};
use cpcap_base::message::Message;
use cpcap_base::secrets::{ManifestText, ValueContext};
use cpcap_gardener::apply::{PopulatedField, Populator};

use crate::rules::FindingBuilder;
use crate::rules::shoot::immutable_field::RULE;

/// Reports the removal of a field that the API server does not fill with `stored` again.
pub fn report_removal(
    shoot: &DecodedObject<'_>,
    field: &PopulatedField,
    stored: &str,
    out: &mut Vec<Finding>,
) {
    let name = field.path.rsplit('.').next().unwrap_or_default();
    let context = ValueContext::for_path(&field.path.into());
    let stored = &ManifestText::new(context, stored.to_owned()).to_string();
    let at = field.value_in(shoot.cursor()).at();
    let report = if field.populator == Populator::Scheduler {
        let message = format!("`{name}` cannot be removed (was {})", quoted(stored));
        FindingBuilder::new(at, field.path, message)
    } else {
        let usual = match field.populator {
            Populator::SeedRange(range) => format!(", usually {}", quoted(range)),
            _ => String::new(),
        };
        let message = format!(
            "`{name}` is immutable (was {}), and removing it from the manifest resets it to \
             {}{usual}",
            quoted(stored),
            field.describe_default()
        );
        FindingBuilder::new(at, field.path, message).error(ErrorType::Invalid)
    };
    RULE.object_reporter(shoot, out).report(report.help("keep the field in the manifest"));
}

/// Reports a first value for a field that the API server has filled with another one.
pub fn report_replacement(
    shoot: &DecodedObject<'_>,
    field: &PopulatedField,
    out: &mut Vec<Finding>,
) {
    let message = Message::new(format!(
        "the Shoot was created without this field, so it has {}, which is immutable",
        field.describe_default()
    ))
    .summarize(format!("`{}` cannot be set after creation", field.path));
    let report = FindingBuilder::new(field.value_in(shoot.cursor()).at(), field.path, message)
        .error(ErrorType::Invalid)
        .help(
            "remove the field. If the live Shoot already has this value, pass an export of it \
             with `--stored FILE`",
        );
    RULE.object_reporter(shoot, out).report(report);
}
