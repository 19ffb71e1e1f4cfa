//! Lets a result outlive the merged profile that it was computed from.
//!
//! Results hold `&str` with the lifetime of that profile, which is cheaper than owning their
//! text. [`Detach`] makes them refer to a [`Pool`] instead, which lives as long as the input.

use std::borrow::{Borrow, Cow};
use std::collections::BTreeSet;
use std::fmt;
use std::hash::{BuildHasher, Hash};
use std::sync::OnceLock;

use foldhash::quality::RandomState;

/// Stores each distinct value once. It is a hash trie, which can grow while its values are borrowed.
pub struct Pool<T: ToOwned + ?Sized> {
    root: OnceLock<Box<Node<T::Owned>>>,
    hasher: RandomState,
}

pub type TextPool = Pool<str>;

struct Node<T> {
    value: T,
    /// Indexed by the next two bits of a hash.
    children: [OnceLock<Box<Self>>; 4],
}

impl<T: ToOwned + Hash + Eq + ?Sized> Pool<T> {
    /// Returns the pool's copy of `value`.
    pub fn intern(&self, value: &T) -> &T {
        let create = || Box::new(Node { value: value.to_owned(), children: Default::default() });
        let mut hash = self.hasher.hash_one(value);
        let mut node = self.root.get_or_init(create);
        while node.value.borrow() != value {
            node = node.children[(hash % 4) as usize].get_or_init(create);
            hash = hash.rotate_right(2);
        }
        node.value.borrow()
    }
}

impl<T: ToOwned + ?Sized> Default for Pool<T> {
    fn default() -> Self {
        Self { root: OnceLock::new(), hasher: RandomState::default() }
    }
}

impl<T: ToOwned + ?Sized> fmt::Debug for Pool<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Pool").finish_non_exhaustive()
    }
}

/// A value that borrows nothing but text.
pub trait Detach<'p> {
    /// The same type with the lifetime of the pool.
    type Detached;

    fn detach(self, pool: &'p TextPool) -> Self::Detached;
}

/// Implements [`Detach`] for a struct, given the fields that borrow text and then the other ones.
#[macro_export]
macro_rules! impl_detach {
    ($name:ident { $($text:ident),+ $(; $($other:ident),+)? }) => {
        impl<'p> $crate::pool::Detach<'p> for $name<'_> {
            type Detached = $name<'p>;

            fn detach(self, pool: &'p $crate::pool::TextPool) -> $name<'p> {
                $name {
                    $($text: $crate::pool::Detach::detach(self.$text, pool),)+
                    $($($other: self.$other,)+)?
                }
            }
        }
    };
}

/// Like [`impl_detach`], for an enum whose variants have at most one field.
#[macro_export]
macro_rules! impl_detach_for_enum {
    ($name:ident { $($text:ident),+; $($other:ident $(($value:ident))?),+ }) => {
        impl<'p> $crate::pool::Detach<'p> for $name<'_> {
            type Detached = $name<'p>;

            fn detach(self, pool: &'p $crate::pool::TextPool) -> $name<'p> {
                match self {
                    $(Self::$text(text) => $name::$text($crate::pool::Detach::detach(text, pool)),)+
                    $(Self::$other $(($value))? => $name::$other $(($value))?,)+
                }
            }
        }
    };
}

impl<'p> Detach<'p> for &str {
    type Detached = &'p str;

    fn detach(self, pool: &'p TextPool) -> &'p str {
        pool.intern(self)
    }
}

impl<'p> Detach<'p> for Cow<'_, str> {
    type Detached = Cow<'p, str>;

    fn detach(self, pool: &'p TextPool) -> Cow<'p, str> {
        Cow::Borrowed(pool.intern(&self))
    }
}

impl Detach<'_> for String {
    type Detached = Self;

    fn detach(self, _: &TextPool) -> Self {
        self
    }
}

impl<'p, T: Detach<'p>> Detach<'p> for Option<T> {
    type Detached = Option<T::Detached>;

    fn detach(self, pool: &'p TextPool) -> Self::Detached {
        self.map(|value| value.detach(pool))
    }
}

impl<'p, T: Detach<'p>, E> Detach<'p> for Result<T, E> {
    type Detached = Result<T::Detached, E>;

    fn detach(self, pool: &'p TextPool) -> Self::Detached {
        self.map(|value| value.detach(pool))
    }
}

impl<'p, T: Detach<'p>> Detach<'p> for Vec<T> {
    type Detached = Vec<T::Detached>;

    fn detach(self, pool: &'p TextPool) -> Self::Detached {
        self.into_iter().map(|value| value.detach(pool)).collect()
    }
}

impl<'p> Detach<'p> for BTreeSet<&str> {
    type Detached = BTreeSet<&'p str>;

    fn detach(self, pool: &'p TextPool) -> Self::Detached {
        self.into_iter().map(|text| pool.intern(text)).collect()
    }
}

impl<'p, A: Detach<'p>, B: Detach<'p>> Detach<'p> for (A, B) {
    type Detached = (A::Detached, B::Detached);

    fn detach(self, pool: &'p TextPool) -> Self::Detached {
        (self.0.detach(pool), self.1.detach(pool))
    }
}

#[cfg(test)]
mod tests {
    use super::TextPool;

    #[test]
    fn stores_each_text_once() {
        let pool = TextPool::default();
        let first: Vec<&str> = (0..1000).map(|number| pool.intern(&number.to_string())).collect();
        for (number, text) in first.into_iter().enumerate() {
            assert_eq!(text, number.to_string());
            assert!(std::ptr::eq(text, pool.intern(&number.to_string())));
        }
    }
}
