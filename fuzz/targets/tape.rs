//! Derives deterministic choices from bytes, so that mutating the bytes mutates the generated
//! objects. An exhausted tape returns 0, which is always the simplest choice.

/// The bytes that are left.
#[derive(Debug)]
pub struct Tape<'a>(&'a [u8]);

impl<'a> Tape<'a> {
    pub fn new(bytes: &'a [u8]) -> Self {
        Self(bytes)
    }

    pub fn byte(&mut self) -> u8 {
        let Some((first, rest)) = self.0.split_first() else {
            return 0;
        };
        self.0 = rest;
        *first
    }

    /// A number below `count`, or 0 if `count` is 0.
    pub fn below(&mut self, count: usize) -> usize {
        match count {
            0 | 1 => 0,
            2..=256 => usize::from(self.byte()) % count,
            _ => (usize::from(self.byte()) << 8 | usize::from(self.byte())) % count,
        }
    }

    /// Picks one of the choices. The first should be the simplest.
    pub fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len())]
    }

    /// Returns true with probability `weight / 256`.
    pub fn chance(&mut self, weight: u8) -> bool {
        self.byte() > 255 - weight
    }

    /// Picks a subset, preserving order.
    pub fn pick_subset<T: Copy>(&mut self, all: &[T]) -> Vec<T> {
        let bits = self.byte();
        let kept = |at: &usize| bits >> (at % 8) & 1 == 0;
        (0..all.len()).filter(kept).map(|at| all[at]).collect()
    }
}
