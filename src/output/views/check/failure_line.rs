//! The first line of a check that fails: an effect and its cause, in two terminal lines.

/// Two lines of 100 columns, less the verdict and what wrapping leaves empty.
const MAX_CHARS: usize = 176;
/// A cause gets this much room even after a long effect.
const MIN_CAUSE_CHARS: usize = 50;
/// A message can end before any of these, and still be true.
const CLAUSE_ENDS: [&str; 4] = [": ", "; ", ", so ", ", because "];

/// What a change does, and why.
pub(super) struct FailureLine {
    effect: String,
    cause: String,
    order: Order,
}

/// Which part comes first, and the text between the two.
enum Order {
    EffectFirst(&'static str),
    CauseFirst(&'static str),
}

impl FailureLine {
    pub(super) fn effect_first(effect: String, link: &'static str, cause: &str) -> Self {
        Self { effect, cause: cause.to_owned(), order: Order::EffectFirst(link) }
    }

    pub(super) fn cause_first(cause: String, link: &'static str, effect: String) -> Self {
        Self { effect, cause, order: Order::CauseFirst(link) }
    }

    /// Shortens a trailing cause so that `suffix` fits too.
    pub(super) fn format(&self, suffix: &str) -> String {
        let Self { effect, cause, order } = self;
        match order {
            Order::CauseFirst(link) => format!("{cause}{link}{effect}{suffix}"),
            Order::EffectFirst(link) => {
                let used = effect.chars().count() + link.len() + suffix.len();
                let cause = shorten(cause, MAX_CHARS.saturating_sub(used).max(MIN_CAUSE_CHARS));
                format!("{effect}{link}{cause}{suffix}")
            }
        }
    }
}

/// Returns the first sentence, or as many of its clauses or words as fit.
fn shorten(message: &str, max_chars: usize) -> String {
    let line = message.lines().next().unwrap_or_default();
    let sentence = line.split(". ").next().unwrap_or_default();
    let Some((limit, _)) = sentence.char_indices().nth(max_chars) else {
        return sentence.to_owned();
    };
    let clause_end = CLAUSE_ENDS
        .iter()
        .flat_map(|end| sentence.match_indices(end))
        .map(|(index, _)| index)
        .filter(|index| (limit / 3..=limit).contains(index))
        .filter(|index| sentence[..*index].matches('`').count().is_multiple_of(2))
        .max();
    if let Some(end) = clause_end {
        return sentence[..end].to_owned();
    }
    let words = sentence[..limit].rfind(' ').unwrap_or(limit);
    format!("{} …", &sentence[..words])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shortens_to_a_sentence_a_clause_or_words() {
        assert_eq!(shorten("1.33 is gone. Add it", 50), "1.33 is gone");
        assert_eq!(shorten("the zone is gone, so the pool is invalid", 30), "the zone is gone");
        assert_eq!(shorten("the key `a: b` is not known here", 20), "the key `a: b` is …");
        assert_eq!(shorten("ääääää", 3), "äää …");
    }
}
