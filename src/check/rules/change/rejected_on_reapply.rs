use crate::analysis::landscape::DecodedObject;
use crate::base::finding::Finding;
use crate::base::model::path::FieldPath;
use crate::check::rules::FindingBuilder;

rule!(
    "change/rejected-on-reapply",
    Change,
    Warning,
    Apply,
    "A manifest is accepted once, but rejected when it is applied again."
);

pub(crate) fn report(item: &DecodedObject<'_>, rejection: &Finding, out: &mut Vec<Finding>) {
    let field = FieldPath::of(
        rejection
            .field
            .below(&item.object.prefix)
            .unwrap_or_default(),
    );
    let message = format!(
        "this update is accepted, but applying the same manifest again will fail. The second \
         apply reports: {}",
        rejection.message
    );
    let report = FindingBuilder::new(rejection.place.span, field, message);
    let help = match rejection.field.last_name() {
        _ if item.body.profile().is_some() => {
            "write the images in the parent's format. The API server converts them only if the \
             object changes"
        }
        "cloudProfileName" => "replace `cloudProfileName` with `cloudProfile`",
        _ => "set the full version in the manifest",
    };
    RULE.reporter_of(item, out).report(report.help(help));
}
