//! Code lenses that count the Shoots using each profile entry.

use std::collections::BTreeMap;

use lsp_types::{CodeLens, Command};

use super::DocumentAnalysis;
use super::occurrences::{ProfileSymbol, find_occurrences};
use crate::analysis::landscape::ObjectSpec;
use crate::analysis::messages::pluralize;

/// One lens for each entry that at least one Shoot uses.
#[must_use]
pub fn lenses(view: &DocumentAnalysis<'_>) -> Vec<CodeLens> {
    let uses = view.uses();
    let mut found = Vec::new();
    for item in &view.items {
        let Some(profile) = uses
            .profiles
            .iter()
            .find(|profile| profile.item.is_same_object(item))
        else {
            continue;
        };
        let counts: BTreeMap<_, usize> = profile
            .entries
            .iter()
            .map(|entry| {
                let is_shoot = |body: &ObjectSpec<'_>| matches!(body, ObjectSpec::Shoot(_));
                let mut shoots: Vec<_> = entry
                    .users
                    .iter()
                    .filter(|user| is_shoot(&user.item.body))
                    .map(|user| user.item.object_id())
                    .collect();
                shoots.sort_unstable();
                shoots.dedup();
                (ProfileSymbol::of(entry.key), shoots.len())
            })
            .collect();
        for mention in find_occurrences(item)
            .into_iter()
            .filter(|mention| mention.defines)
        {
            let Some(shoots) = counts.get(&mention.thing).filter(|shoots| **shoots > 0) else {
                continue;
            };
            found.push(CodeLens {
                range: view.positions.range(mention.span),
                // An empty command makes the lens a plain label.
                command: Some(Command {
                    title: format!("used by {}", pluralize(*shoots, "Shoot")),
                    command: String::new(),
                    arguments: None,
                }),
                data: None,
            });
        }
    }
    found
}
