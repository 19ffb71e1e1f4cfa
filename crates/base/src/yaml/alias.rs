//! Enforces go-yaml's alias expansion budget (`docs/gardener/reading.md#aliases`), which bounds
//! every tree traversal.

use super::tree::{NodeId, NodeKind, Tree};
use super::{ProblemKind, SyntaxProblem, merge};

/// The maximum nesting depth with aliases expanded.
const MAX_EFFECTIVE_DEPTH: usize = 200;
/// go-yaml counts only nodes, but converting a tree copies each string. Aliases may repeat more text
/// than the API server accepts in a request, or this many times the document's own text.
const MIN_TEXT_BUDGET: usize = 4 << 20;
const MAX_TEXT_FACTOR: usize = 16;

/// Disconnects all aliases if they exceed the budget, so that nothing can follow them.
pub(super) fn enforce_budget(tree: &mut Tree<'_>, problems: &mut Vec<SyntaxProblem>) {
    let Some(root) = tree.root else { return };
    let text_budget = MIN_TEXT_BUDGET.max(MAX_TEXT_FACTOR * tree.span(root).range().len());
    let mut counter = ExpansionCounter { tree, decoded: 1, aliased: 0, text_budget };
    let Err((kind, culprit)) = counter.visit(root, 0, false) else {
        return;
    };
    problems.push(SyntaxProblem::new(kind, tree.span(culprit)));
    tree.cut_aliases();
}

struct ExpansionCounter<'t, 's> {
    tree: &'t Tree<'s>,
    decoded: u64,
    aliased: u64,
    /// How many more bytes aliases may repeat.
    text_budget: usize,
}

type ExceededLimit = (ProblemKind, NodeId);

impl ExpansionCounter<'_, '_> {
    fn visit(
        &mut self,
        id: NodeId,
        depth: usize,
        through_alias: bool,
    ) -> Result<(), ExceededLimit> {
        self.decoded += 1;
        self.aliased += u64::from(through_alias);
        if self.aliased > 100
            && self.decoded > 1000
            && compute_ratio(self.aliased, self.decoded) > allowed_alias_ratio(self.decoded)
        {
            return Err((ProblemKind::AliasBudget, id));
        }
        if depth > MAX_EFFECTIVE_DEPTH {
            return Err((ProblemKind::Depth, id));
        }
        let tree = self.tree;
        match tree.node(id).kind {
            NodeKind::Scalar { text, .. } if through_alias => {
                let remaining = self.text_budget.checked_sub(text.len());
                self.text_budget = remaining.ok_or((ProblemKind::AliasBudget, id))?;
            }
            NodeKind::Scalar { .. } | NodeKind::Alias(None) => {}
            NodeKind::Alias(Some(target)) => {
                self.visit(target, depth + 1, true).map_err(|(kind, culprit)| {
                    // Report the outermost alias, because inner ones can be reached by many paths.
                    (kind, if through_alias { culprit } else { id })
                })?;
            }
            NodeKind::Sequence(items) => {
                for item in items {
                    self.visit(*item, depth + 1, through_alias)?;
                }
            }
            NodeKind::Mapping(pairs) => {
                for (key, value) in pairs {
                    if merge::is_merge_key(tree, *key) {
                        match tree.node(*value).kind {
                            NodeKind::Sequence(items) => {
                                for item in items.iter().rev() {
                                    self.visit(*item, depth + 1, through_alias)?;
                                }
                            }
                            _ => self.visit(*value, depth + 1, through_alias)?,
                        }
                    } else {
                        self.visit(*key, depth + 1, through_alias)?;
                        self.visit(*value, depth + 1, through_alias)?;
                    }
                }
            }
        }
        Ok(())
    }
}

#[allow(clippy::cast_precision_loss, reason = "counts stay far below 2^52")]
fn compute_ratio(part: u64, whole: u64) -> f64 {
    part as f64 / whole as f64
}

/// The share of nodes that may come through aliases: almost all of a small document, few of a large
/// one.
fn allowed_alias_ratio(decoded: u64) -> f64 {
    const LOW: u64 = 400_000;
    const HIGH: u64 = 4_000_000;
    match decoded {
        ..=LOW => 0.99,
        HIGH.. => 0.10,
        _ => 0.99 - 0.89 * compute_ratio(decoded - LOW, HIGH - LOW),
    }
}
