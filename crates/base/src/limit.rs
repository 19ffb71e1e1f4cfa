//! How many items of a list are shown.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    AtMost(usize),
    Unlimited,
}

impl Limit {
    /// Returns a limit that an option such as `--expand` lifts.
    pub fn unless(is_lifted: bool, count: usize) -> Self {
        if is_lifted { Self::Unlimited } else { Self::AtMost(count) }
    }

    /// Returns how many of `count` items are within the limit.
    pub fn apply(self, count: usize) -> usize {
        match self {
            Self::AtMost(limit) => count.min(limit),
            Self::Unlimited => count,
        }
    }

    pub fn allows(self, count: usize) -> bool {
        self.apply(count) == count
    }

    /// Returns the number for a field of the public library, in which `usize::MAX` means no limit.
    pub fn to_count(self) -> usize {
        self.apply(usize::MAX)
    }
}

impl From<usize> for Limit {
    fn from(count: usize) -> Self {
        Self::unless(count == usize::MAX, count)
    }
}
