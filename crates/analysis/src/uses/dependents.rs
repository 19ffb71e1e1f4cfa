//! Groups Shoots by profile, for rules that check a profile against its Shoots.

use foldhash::HashMap;

use crate::Snapshot;
use crate::landscape::pairing::ObjectId;
use crate::landscape::{DecodedObject, ObjectSpec};

/// The Shoots that reference each profile.
#[derive(Debug, Default)]
pub struct ShootsByProfile<'a> {
    shoots: HashMap<ObjectId<'a>, Vec<&'a DecodedObject<'a>>>,
}

impl<'a> ShootsByProfile<'a> {
    pub fn from_snapshot(snapshot: &Snapshot<'a>) -> Self {
        let mut shoots: HashMap<ObjectId<'a>, Vec<&'a DecodedObject<'a>>> = HashMap::default();
        let objects = snapshot.objects();
        for &shoot in objects.iter().filter(|item| matches!(item.body, ObjectSpec::Shoot(_))) {
            if let Some(position) = snapshot.index().referred_by(shoot) {
                shoots.entry(objects[position].object_id()).or_default().push(shoot);
            }
        }
        Self { shoots }
    }

    /// The Shoots that reference `profile` directly, in input order.
    #[must_use]
    pub fn shoots_of(&self, profile: &'a DecodedObject<'a>) -> &[&'a DecodedObject<'a>] {
        self.shoots.get(&profile.object_id()).map_or(&[], Vec::as_slice)
    }
}
