//! Finds the comments that an edit drops.

use std::collections::HashMap;

use crate::base::yaml::{self, Comment};

/// Returns the comments in `old` that are missing from `new`.
pub(crate) fn find_dropped_comments(old: &str, new: &str) -> Vec<String> {
    let comments_in = |text| {
        yaml::all_comments(text, &yaml::read(text))
            .into_iter()
            .map(move |comment| slice_comment(text, comment))
    };
    let mut remaining: HashMap<&str, usize> = HashMap::new();
    comments_in(new).for_each(|comment| *remaining.entry(comment).or_default() += 1);
    let mut lost = Vec::new();
    for comment in comments_in(old) {
        match remaining.get_mut(comment) {
            Some(count) if *count > 0 => *count -= 1,
            _ => lost.push(comment.to_owned()),
        }
    }
    lost
}

fn slice_comment(text: &str, comment: Comment) -> &str {
    text.get(comment.span.range()).unwrap_or_default().trim_end()
}
