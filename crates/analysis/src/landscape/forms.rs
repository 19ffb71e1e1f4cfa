//! The two forms of an object that is stored and has a manifest.
//!
//! A landscape lists such an object once, and keeps its other form aside. The listed form is the
//! manifest, unless [`select_shoot_form`] chooses the stored one.

use std::collections::HashMap;

use cpcap_base::deployment::OwnedObjectKey;
use cpcap_base::model::object::ObjectKind;

use crate::landscape::{DecodedObject, Landscape};

/// A form of a Shoot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShootForm {
    /// What will be applied.
    Manifest,
    /// What is running.
    Stored,
}

impl<'t> Landscape<'t> {
    /// The forms that are not in `items`. Their counterparts may be in another landscape.
    #[doc(hidden)]
    pub fn other_forms(&self) -> &[DecodedObject<'t>] {
        &self.other_forms
    }

    /// Lists the other forms as objects of their own.
    pub(super) fn list_other_forms(&mut self) {
        for item in std::mem::take(&mut self.other_forms) {
            self.push(item);
        }
    }

    fn take_items(&mut self) -> Vec<DecodedObject<'t>> {
        self.by_kind.clear();
        std::mem::take(&mut self.items)
    }
}

/// Lists each Shoot in the given form. A Shoot belongs to the input if either of its forms does.
/// One that has several manifests is left as it is.
pub(crate) fn select_shoot_form<'t>(
    form: ShootForm,
    input: &mut Landscape<'t>,
    context: &mut Landscape<'t>,
) {
    if input.other_forms.is_empty() && context.other_forms.is_empty() {
        return;
    }
    let mut manifests: HashMap<OwnedObjectKey, usize> = HashMap::new();
    for item in input.items.iter().chain(&context.items) {
        *manifests.entry(item.object.owned_key()).or_default() += 1;
    }
    let take_stored = |landscape: &mut Landscape<'t>| -> HashMap<_, _> {
        let shoots = landscape.other_forms.extract_if(.., |item| {
            item.object.kind == ObjectKind::Shoot
                && manifests.get(&item.object.owned_key()) == Some(&1)
        });
        shoots.map(|item| (item.object.owned_key(), item)).collect()
    };
    let mut in_input = take_stored(input);
    let mut in_context = take_stored(context);
    for is_input in [true, false] {
        let items = if is_input { input.take_items() } else { context.take_items() };
        for manifest in items {
            let key = manifest.object.owned_key();
            let target =
                if is_input || in_input.contains_key(&key) { &mut *input } else { &mut *context };
            let Some(stored) = in_input.remove(&key).or_else(|| in_context.remove(&key)) else {
                target.push(manifest);
                continue;
            };
            let (listed, other) = match form {
                ShootForm::Manifest => (manifest, stored),
                ShootForm::Stored => (stored, manifest),
            };
            target.push(listed);
            target.other_forms.push(other);
        }
    }
}
