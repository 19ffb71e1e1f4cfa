//! A binding cannot be edited, and a Shoot keeps its Secret when it moves to a CredentialsBinding.

use cpcap_analysis::messages::quoted;
use cpcap_analysis::neighbors::object::{
    CREDENTIALS_BINDING, InputObject, SECRET_BINDING, literal,
};
use cpcap_analysis::neighbors::references::ShootReference;
use cpcap_base::finding::{ErrorType, Finding};
use cpcap_base::message::Message;
use cpcap_base::revisions::Revisions;

use super::credentials_refs::has_invalid_reference;
use super::{NeighborCheck, report_in};
use crate::rules::FindingBuilder;
use crate::rules::change::{immutable_binding, replaced_credentials};

const PROVIDER: &str = "provider";
const QUOTAS: &str = "quotas";

pub(super) fn check_binding_edits(check: NeighborCheck<'_, '_>, out: &mut Vec<Finding>) {
    let neighbors = check.neighbors;
    let kinds = [CREDENTIALS_BINDING, SECRET_BINDING];
    for &binding in kinds.iter().flat_map(|kind| neighbors.manifests.of_kind(kind)) {
        let Some(previous) = neighbors.previous(binding) else {
            continue;
        };
        if !check.is_editable(binding) || !binding.is_readable || !previous.is_readable {
            continue;
        }
        let base = neighbors.in_base(binding);
        for field in [binding.credentials_field(), PROVIDER, QUOTAS] {
            // An apply keeps a stored field that the manifest has never had.
            let is_edited = match base {
                Some(base) => find_edit(field, Revisions::new(base, binding)).is_some(),
                None => binding.get(field).is_set(),
            };
            if is_edited && let Some(edit) = find_edit(field, Revisions::new(previous, binding)) {
                let report =
                    describe_immutable_field(field, &edit, Revisions::new(previous, binding));
                report_in(binding, &immutable_binding::RULE, report, out);
            }
        }
    }
}

/// A certain change of an immutable field.
enum BindingEdit {
    /// The field is removed, or is a list.
    Other,
    Replaced(Revisions<String>),
}

fn find_edit(field: &str, bindings: Revisions<InputObject<'_>>) -> Option<BindingEdit> {
    match field {
        // A SecretBinding without a provider may get one, but not lose it.
        PROVIDER if bindings.old.get(PROVIDER).is_set() && !bindings.new.get(PROVIDER).is_set() => {
            Some(BindingEdit::Other)
        }
        PROVIDER => {
            let types =
                bindings.map(|binding| literal(binding.get("provider.type"))).transpose()?;
            types.is_changed().then(|| BindingEdit::Replaced(types.map(quoted)))
        }
        QUOTAS => {
            let Revisions { old, new } = bindings.map(InputObject::read_quotas).transpose()?;
            let is_changed = old.len() != new.len()
                || old.iter().zip(&new).any(|(old, new)| old.differs_from(*new));
            is_changed.then_some(BindingEdit::Other)
        }
        _ => {
            let Revisions { old, new } = bindings.map(InputObject::read_credentials).transpose()?;
            old.differs_from(new)
                .then(|| BindingEdit::Replaced(Revisions::new(old.describe(), new.describe())))
        }
    }
}

fn describe_immutable_field(
    field: &'static str,
    edit: &BindingEdit,
    bindings: Revisions<InputObject<'_>>,
) -> FindingBuilder {
    let spans = bindings.map(|binding| {
        let value = binding.get(field);
        if value.is_set() { value.at() } else { binding.name_place().span }
    });
    let summary = format!("the binding's `{field}` cannot be changed");
    let text = match edit {
        BindingEdit::Replaced(Revisions { old, new }) => format!("{summary} from {old} to {new}"),
        BindingEdit::Other => summary.clone(),
    };
    let message = Message::new(text).summarize(summary);
    FindingBuilder::new(spans.new, field, message)
        .error(ErrorType::Invalid)
        .also_in(bindings.old.place(spans.old), "previous value")
        .help("keep the binding, add a CredentialsBinding with the new values, and switch the Shoots to it")
}

pub(super) fn check_binding_moves(check: NeighborCheck<'_, '_>, out: &mut Vec<Finding>) {
    let neighbors = check.neighbors;
    let indexes = [&neighbors.manifests, &neighbors.stored];
    if indexes.iter().all(|index| index.of_kind(CREDENTIALS_BINDING).is_empty()) {
        return;
    }
    for item in check.shoots {
        let shoot = InputObject::from(*item);
        if let Some(bindings) = find_move(check, shoot)
            && let Some(report) = describe_replaced_credentials(shoot, bindings)
        {
            replaced_credentials::RULE.object_reporter(item, out).report(report);
        }
    }
}

/// Returns the SecretBinding that a Shoot leaves, and the CredentialsBinding that it gets.
fn find_move<'a>(
    check: NeighborCheck<'_, 'a>,
    shoot: InputObject<'a>,
) -> Option<Revisions<InputObject<'a>>> {
    let neighbors = check.neighbors;
    let from = ShootReference::SECRET_BINDING;
    let to = ShootReference::CREDENTIALS_BINDING;
    let previous = neighbors.previous(shoot)?;
    if previous.get(to.path).is_set() || shoot.get(from.path).is_set() {
        return None;
    }
    // The change may also remove the manifest of the SecretBinding.
    let target = from.list_targets(previous).pop()?;
    let removed = || neighbors.base.as_ref()?.resolve(target);
    let old = neighbors.resolve(previous, from).or_else(removed)?;
    Some(Revisions::new(neighbors.previous(old).unwrap_or(old), neighbors.resolve(shoot, to)?))
}

fn describe_replaced_credentials(
    shoot: InputObject<'_>,
    bindings: Revisions<InputObject<'_>>,
) -> Option<FindingBuilder> {
    if !bindings.old.is_readable || !bindings.new.is_readable || has_invalid_reference(bindings.new)
    {
        return None;
    }
    let Revisions { old, new } = bindings.map(InputObject::read_credentials).transpose()?;
    if !old.differs_from(new) {
        return None;
    }
    let message = Message::new(format!(
        "the move to a CredentialsBinding must keep {}, but {} refers to {}",
        old.describe(),
        quoted(bindings.new.name),
        new.describe()
    ));
    let places =
        bindings.map(|binding| binding.place(binding.get(binding.credentials_field()).at()));
    let path = ShootReference::CREDENTIALS_BINDING.path;
    let report = FindingBuilder::new(shoot.get(path).span(), path, message)
        .value(bindings.new.name)
        .also_in(places.new, "the new credentials")
        .also_in(places.old, "the credentials of the SecretBinding");
    Some(report.help(
        "move to a CredentialsBinding for the same Secret first, and switch to other credentials in a later change",
    ))
}
