//! Code lenses that count the Shoots using each profile entry.

use std::collections::HashMap;

use cpcap_analysis::landscape::ObjectSpec;
use cpcap_analysis::messages::pluralize;
use lsp_types::{CodeLens, Command};

use super::DocumentAnalysis;
use super::occurrences::{ProfileSymbol, find_occurrences};

/// One lens for each entry that at least one Shoot uses.
#[must_use]
pub fn lenses(analysis: &DocumentAnalysis<'_>) -> Vec<CodeLens> {
    let uses = analysis.uses();
    let mut lenses = Vec::new();
    for item in &analysis.items {
        let Some(profile) = uses.profiles.iter().find(|profile| profile.item.is_same_object(item))
        else {
            continue;
        };
        let counts: HashMap<_, usize> = profile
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
                (ProfileSymbol::from_key(entry.key), shoots.len())
            })
            .collect();
        for occurrence in find_occurrences(item).into_iter().filter(|occurrence| occurrence.defines)
        {
            let Some(shoots) = counts.get(&occurrence.symbol).filter(|shoots| **shoots > 0) else {
                continue;
            };
            lenses.push(CodeLens {
                range: analysis.positions.range(occurrence.span),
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
    lenses
}
