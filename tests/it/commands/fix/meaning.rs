//! Verifies fixes independently of the fix engine. Values unrelated to the fixed findings must keep
//! their path and order, and comments and line endings must be preserved.

use std::collections::{BTreeMap, BTreeSet};

use cpcap_base::finding::{Finding, Origin};
use cpcap_base::yaml;
use cpcap_base::yaml::{NodeId, NodeKind, Tree, YamlDocument};

/// The differences between two files that the fixed findings do not explain.
pub fn differences(old: &str, new: &str, fixed: &[Finding]) -> Vec<String> {
    let mut all = Vec::new();
    let line_ends = |text: &str| {
        (
            text.contains("\r\n"),
            text.replace("\r\n", "").contains('\n'),
            text.ends_with('\n'),
            text.starts_with('\u{feff}'),
        )
    };
    if line_ends(old) != line_ends(new) {
        all.push(format!("line ends: {:?} → {:?}", line_ends(old), line_ends(new)));
    }
    let before = yaml::read(old);
    let after = yaml::read(new);
    // An unreadable file cannot be compared.
    if before.iter().any(|document| document.incomplete || !document.readable()) {
        return all;
    }
    if after.iter().any(|document| document.incomplete || !document.readable()) {
        all.push("not readable any more".to_owned());
    }
    let was = comments(old, &before);
    let is = comments(new, &after);
    let lost = not_in(&was, &is);
    // Removing a line also removes its trailing comment.
    let alone = lost.iter().any(|comment| !comment.starts_with(BEHIND))
        && fixed.iter().all(|finding| finding.rule != "suppression/unused");
    if (!lost.is_empty() && !fixed.iter().any(takes_lines))
        || alone
        || !not_in(&is, &was).is_empty()
    {
        all.push(format!("comments: {lost:?} are gone, {:?} are new", not_in(&is, &was)));
    }
    let everywhere = fixed.iter().any(|finding| finding.rule == "capability/reserved-name");
    let [before, after] = [&before, &after].map(|documents| flat(documents, everywhere));
    let renamed = |path: String| {
        if everywhere { path.replace("gardener-", "") } else { path }
    };
    let reach: BTreeSet<String> = fixed.iter().flat_map(reach).map(renamed).collect();
    for path in before.keys().chain(after.keys()).collect::<BTreeSet<_>>() {
        let changed = before.get(path) != after.get(path);
        let named = |reach: &String| {
            reach.is_empty()
                || path == reach
                || path
                    .strip_prefix(reach.as_str())
                    .is_some_and(|rest| rest.starts_with(['.', '[']))
        };
        // Removing the only entry of a map removes the map. Any other entry has its own path here.
        let is_emptied = !after.contains_key(path)
            && fixed.iter().any(takes_lines)
            && reach.iter().any(|field| {
                field.strip_prefix(path.as_str()).is_some_and(|rest| rest.starts_with(['.', '[']))
            });
        if changed && !is_emptied && !reach.iter().any(named) {
            let rules: BTreeSet<_> = fixed.iter().map(|finding| finding.rule).collect();
            all.push(format!(
                "changed: {path} by {rules:?} in {reach:?}: {:?} → {:?}",
                before.get(path),
                after.get(path)
            ));
        }
    }
    all
}

/// Strips indices, which shift when an entry is removed.
pub fn without_indices(text: &str) -> String {
    text.split('[')
        .map(|part| part.trim_start_matches(|c: char| c.is_ascii_digit()))
        .collect::<Vec<_>>()
        .join("[")
}

/// Whether a fix removes whole lines, including their comments.
fn takes_lines(finding: &Finding) -> bool {
    let title = finding.fix.as_ref().map_or("", |fix| fix.title.as_str());
    title.to_ascii_lowercase().starts_with("remove") || title.starts_with("leave ")
}

/// The paths that a fix may change: its finding's field and any sibling named in its title.
fn reach(finding: &Finding) -> Vec<String> {
    // The merged result has paths in the status; only the NamespacedCloudProfile's own part may
    // change.
    let field =
        without_indices(&finding.field.to_string()).replace("status.cloudProfileSpec.", "spec.");
    // The API server appends the Go field name to this path.
    let field = field.replace("ignoreTaints.IgnoreTaints", "ignoreTaints");
    // The GCP extension omits the pool from the path of its `WorkerConfig`.
    let field =
        field.replace("spec.provider.providerConfig", "spec.provider.workers[].providerConfig");
    let parent = field.rsplit_once('.').map_or("", |(parent, _)| parent).to_owned();
    let title = finding.fix.as_ref().map_or("", |fix| fix.title.as_str());
    let list = field.rfind("[]").map_or(field.clone(), |at| field[..at].to_owned());
    let in_provider_part = |path: &str| {
        format!(
            "{}spec.providerConfig{path}",
            field.split_once("spec.").map_or("", |(before, _)| before)
        )
    };
    // The DNS extension has its own path for a provider, which it may have copied from `spec.dns`.
    if let Some(rest) = field.strip_prefix("spec.extensions.[@.type='shoot-dns-service'].")
        && let Some(name) = rest.strip_prefix("providerConfig[].")
    {
        return vec![
            format!("spec.extensions[].providerConfig.providers[].{name}"),
            format!("spec.dns.providers[].{name}"),
        ];
    }
    // These paths contain the capability name.
    if let Some((before, _)) = field.split_once("spec.machineCapabilities.") {
        return vec![format!("{before}spec.machineCapabilities")];
    }
    match finding.rule {
        // `spec.machineImages` and `providerConfig` list the same flavors.
        "design/redundant-all-values" => {
            vec![list, in_provider_part(".machineImages[].versions[].capabilityFlavors")]
        }
        // The finding marks the name, which tells the architecture.
        "design/implausible-machine-type" if title == "write `arm64`" => {
            vec![format!("{parent}.architecture"), format!("{parent}.capabilities.architecture")]
        }
        "provider/unmapped-image" => vec![in_provider_part(".machineImages[].name")],
        "provider/unmapped-version" => {
            vec![in_provider_part(".machineImages[].versions[].version")]
        }
        "schema/wrapped-flavor" | "provider/unwrapped-flavor" => vec![parent],
        rule if rule.starts_with("yaml/") && field.is_empty() => vec![String::new()],
        // Errors in a `providerConfig` flavor are reported at the corresponding flavor in
        // `spec.machineImages`. The extension also derives flavors from legacy architectures.
        rule if field.contains("spec.machineImages[]")
            && (rule.starts_with("capability/")
                || finding.origin == Origin::Provider && !rule.starts_with("schema/")) =>
        {
            vec![
                field.clone(),
                list,
                in_provider_part(".machineImages[].versions[].capabilityFlavors"),
                in_provider_part(".machineImages[].versions[].architecture"),
            ]
        }
        // Findings write some map keys in brackets.
        _ if takes_lines(finding) => {
            match list.strip_suffix(']').and_then(|list| list.rsplit_once('[')) {
                Some((map, key)) if !key.is_empty() => vec![format!("{map}.{key}"), list.clone()],
                _ => vec![list],
            }
        }
        _ => {
            let beside = |name: &str| {
                if parent.is_empty() { name.to_owned() } else { format!("{parent}.{name}") }
            };
            title.split('`').skip(1).step_by(2).map(beside).chain([field.clone()]).collect()
        }
    }
}

/// The lines of `a` that are not in `b`, in order.
fn not_in(a: &[String], b: &[String]) -> Vec<String> {
    let mut rest = b.iter().peekable();
    let mut missing = Vec::new();
    for one in a {
        let mut ahead = rest.clone();
        if ahead.any(|other| other == one) {
            rest = ahead;
        } else {
            missing.push(one.clone());
        }
    }
    missing
}

/// The prefix that marks a trailing comment.
const BEHIND: &str = "…";

/// The comments in a file, in order.
fn comments(text: &str, documents: &[YamlDocument<'_>]) -> Vec<String> {
    let mut scalars: Vec<_> = documents
        .iter()
        .flat_map(|document| document.tree.ids().map(|id| document.tree.node(id)))
        .filter(|node| matches!(node.kind, NodeKind::Scalar { .. }))
        .map(|node| (node.span.start as usize, node.span.end as usize))
        .collect();
    scalars.sort_unstable();
    let mut all = Vec::new();
    let mut from = 0;
    while let Some(at) = text[from..].find('#').map(|at| from + at) {
        from = at + 1;
        let behind = scalars.partition_point(|(start, _)| *start <= at);
        let inside = behind.checked_sub(1).is_some_and(|index| scalars[index].1 > at);
        if !inside
            && text[..at].chars().next_back().is_none_or(|c| c.is_whitespace() || c == '\u{feff}')
        {
            let line = text[at..].lines().next().unwrap_or_default();
            from = at + line.len();
            let alone = text[..at]
                .rsplit('\n')
                .next()
                .is_some_and(|before| before.trim_matches(['\u{feff}', ' ', '\t']).is_empty());
            all.push(format!("{}{}", if alone { "" } else { BEHIND }, line.trim_end()));
        }
    }
    all
}

/// All values in source order, keyed by path without indices. `renamed` strips the reserved prefix
/// that one fix removes from names.
fn flat(documents: &[YamlDocument<'_>], renamed: bool) -> BTreeMap<String, Vec<String>> {
    let mut out = BTreeMap::new();
    for document in documents {
        if let Some(root) = document.tree.root() {
            values(&document.tree, root, String::new(), renamed, &mut out);
        }
    }
    out
}

fn values(
    tree: &Tree<'_>,
    node: NodeId,
    path: String,
    renamed: bool,
    out: &mut BTreeMap<String, Vec<String>>,
) {
    for item in tree.items(node) {
        values(tree, *item, format!("{path}[]"), renamed, out);
    }
    for entry in tree.entries(node) {
        let key = tree.key(entry.key);
        let key = if renamed { key.trim_start_matches("gardener-") } else { key };
        values(
            tree,
            entry.value,
            if path.is_empty() { key.to_owned() } else { format!("{path}.{key}") },
            renamed,
            out,
        );
    }
    let value = format!("{:?}", tree.value(node));
    out.entry(path).or_default().push(if renamed { value.replace("gardener-", "") } else { value });
}
