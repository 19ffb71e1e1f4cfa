//! A value before and after a change.

use std::array;
use std::ops::{Index, IndexMut};

/// A value in the old and in the new revision. Every operation visits the old one first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Revisions<T> {
    pub old: T,
    pub new: T,
}

/// Selects one of two [`Revisions`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Side {
    Old,
    New,
}

impl Side {
    pub const BOTH: [Self; 2] = [Self::Old, Self::New];

    pub fn other(self) -> Self {
        match self {
            Self::Old => Self::New,
            Self::New => Self::Old,
        }
    }
}

impl<T> Revisions<T> {
    pub fn new(old: T, new: T) -> Self {
        Self { old, new }
    }

    /// A value that is the same in both revisions.
    pub fn both(value: T) -> Self
    where
        T: Clone,
    {
        Self::new(value.clone(), value)
    }

    pub fn from_fn(create: impl FnMut(Side) -> T) -> Self {
        Revisions::new(Side::Old, Side::New).map(create)
    }

    pub fn as_ref(&self) -> Revisions<&T> {
        Revisions::new(&self.old, &self.new)
    }

    pub fn map<U>(self, mut convert: impl FnMut(T) -> U) -> Revisions<U> {
        Revisions::new(convert(self.old), convert(self.new))
    }

    pub fn zip<U>(self, other: Revisions<U>) -> Revisions<(T, U)> {
        Revisions::new((self.old, other.old), (self.new, other.new))
    }

    pub fn iter(&self) -> array::IntoIter<&T, 2> {
        self.as_ref().into_iter()
    }

    pub fn is_changed(&self) -> bool
    where
        T: PartialEq,
    {
        self.old != self.new
    }
}

impl<T> Revisions<Option<T>> {
    /// Returns `None` unless both revisions have a value.
    pub fn transpose(self) -> Option<Revisions<T>> {
        Some(Revisions::new(self.old?, self.new?))
    }
}

impl<T> Index<Side> for Revisions<T> {
    type Output = T;

    fn index(&self, side: Side) -> &T {
        match side {
            Side::Old => &self.old,
            Side::New => &self.new,
        }
    }
}

impl<T> IndexMut<Side> for Revisions<T> {
    fn index_mut(&mut self, side: Side) -> &mut T {
        match side {
            Side::Old => &mut self.old,
            Side::New => &mut self.new,
        }
    }
}

impl<T> IntoIterator for Revisions<T> {
    type Item = T;
    type IntoIter = array::IntoIter<T, 2>;

    fn into_iter(self) -> Self::IntoIter {
        [self.old, self.new].into_iter()
    }
}

impl<'r, T> IntoIterator for &'r Revisions<T> {
    type Item = &'r T;
    type IntoIter = array::IntoIter<&'r T, 2>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}
