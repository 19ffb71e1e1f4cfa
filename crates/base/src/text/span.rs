//! Byte ranges in a source file.

/// A half-open byte range in a source file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Span {
    /// Offset of the first byte.
    pub start: u32,
    /// Offset just after the last byte.
    pub end: u32,
}

/// The offset bit that marks a span as belonging to another file. See [`Span::elsewhere`].
const OTHER_FILE_BIT: u32 = 1 << 31;

/// The maximum size of a source file, in bytes.
pub const LONGEST: u32 = OTHER_FILE_BIT - 1;

impl Span {
    /// Creates a span. Offsets saturate at `LONGEST`; callers reject larger files.
    #[must_use]
    pub fn new(start: usize, end: usize) -> Self {
        let clamp = |offset: usize| u32::try_from(offset).unwrap_or(LONGEST).min(LONGEST);
        Self { start: clamp(start), end: clamp(end) }
    }

    /// Marks the span as belonging to another file. In a merged NamespacedCloudProfile, this
    /// identifies the values inherited from the parent. A marked span is out of range in every
    /// file.
    #[must_use]
    pub const fn elsewhere(self) -> Self {
        Self { start: self.start | OTHER_FILE_BIT, end: self.end | OTHER_FILE_BIT }
    }

    /// Whether the span was marked by [`Span::elsewhere`].
    #[must_use]
    pub const fn is_elsewhere(self) -> bool {
        self.start & OTHER_FILE_BIT != 0
    }

    /// Removes the mark of [`Span::elsewhere`].
    #[must_use]
    pub const fn unmarked(self) -> Self {
        Self { start: self.start & !OTHER_FILE_BIT, end: self.end & !OTHER_FILE_BIT }
    }

    /// An empty span, which points between two bytes.
    #[must_use]
    pub fn at(offset: usize) -> Self {
        Self::new(offset, offset)
    }

    /// The span as a range that slices a text.
    #[must_use]
    pub fn range(self) -> std::ops::Range<usize> {
        self.start as usize..self.end as usize
    }

    /// The length of the span in bytes.
    #[must_use]
    pub fn len(self) -> usize {
        self.end.saturating_sub(self.start) as usize
    }

    /// Whether the span covers no byte.
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.end <= self.start
    }

    /// Whether `inner` lies within the span.
    #[doc(hidden)]
    pub fn contains(self, inner: Self) -> bool {
        self.start <= inner.start && inner.end <= self.end
    }

    /// The smallest span that covers both.
    #[must_use]
    pub fn to(self, other: Self) -> Self {
        Self { start: self.start.min(other.start), end: self.end.max(other.end) }
    }
}
