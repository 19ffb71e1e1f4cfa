//! Narrows a landscape to the Shoots that the user asks about.

use cpcap_base::model::object::ObjectKind;

use crate::landscape::{DecodedObject, Landscape};

impl<'t> Landscape<'t> {
    /// Removes the Shoots that `is_selected` rejects. Profiles stay.
    #[doc(hidden)]
    pub fn retain_shoots(&mut self, mut is_selected: impl FnMut(&DecodedObject<'t>) -> bool) {
        for objects in [&mut self.items, &mut self.superseded] {
            objects.retain(|item| item.object.kind != ObjectKind::Shoot || is_selected(item));
        }
        self.by_kind.clear();
        for (index, item) in self.items.iter().enumerate() {
            self.by_kind.entry(item.object.kind).or_default().push(index);
        }
    }
}
