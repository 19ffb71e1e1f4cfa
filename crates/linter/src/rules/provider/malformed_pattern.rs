use cpcap_base::message::Message;
use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;
use cpcap_base::yaml::template;
use cpcap_gardener::provider::pattern;

use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/malformed-pattern",
    summary: "The name of a floating pool or subnet is a pattern that matches nothing.",
    since: "0.1.0",
    origin: Design,
    severity: Warning,
    verdict: Mistake(Unusable),
    check: Provided(check),
}

fn check(view: &ProviderConfigView<'_>, reporter: &mut Reporter<'_>) {
    let patterns = view.provided.provider.settings.patterns;
    let (Some(section), Some(steps)) = (view.config(), patterns) else {
        return;
    };
    let mut pools = section.cursor;
    let mut path = FieldPath::from("spec.providerConfig");
    for name in steps {
        pools = pools.field(name);
        path = path.field(name);
    }
    for (index, pool) in pools.list(|pool| pool).iter().enumerate() {
        let path = path.clone().index(index);
        check_pool_name(*pool, &path, reporter);
        check_subnet(*pool, &path, "defaultFloatingSubnet", reporter);
        let classes = pool.field("loadBalancerClasses").list(|class| class);
        for (index, class) in classes.iter().enumerate() {
            let path = path.clone().field("loadBalancerClasses").index(index);
            check_subnet(*class, &path, "floatingSubnetName", reporter);
        }
    }
}

fn check_pool_name(pool: Cursor<'_>, path: &FieldPath, reporter: &mut Reporter<'_>) {
    let name = pool.field("name").string();
    if template(*name).is_some() || !has_unsupported_syntax(*name) {
        return;
    }
    let message = Message::new(format!(
        "floating pool name {} is not a pattern that the extension supports",
        messages::quoted(*name)
    ))
    .explain("It is compared as text, so Shoots cannot use the pools that it describes");
    reporter.report(
        FindingBuilder::new(name.span, path.clone().field("name"), message).value(*name).help(
            "add an entry for each pool, or use `PREFIX*` or `*SUFFIX`; only subnet names can be \
             regular expressions",
        ),
    );
}

/// Whether a pool name looks like a regular expression, or like a glob with more than a `*` at one end.
fn has_unsupported_syntax(name: &str) -> bool {
    let prefix = name.strip_suffix('*');
    let literal = prefix.or_else(|| name.strip_prefix('*')).unwrap_or(name);
    // `public.*` may stand for `public.a`, but `public-.*` hardly for `public-.a`.
    let repeats_dot = prefix
        .and_then(|prefix| prefix.strip_suffix('.'))
        .is_some_and(|start| !start.ends_with(char::is_alphanumeric));
    repeats_dot
        || literal.starts_with(['~', '^'])
        || literal.ends_with('$')
        || literal.ends_with(".+")
        || literal.contains(['*', '?', '[', '{', '|', '\\'])
}

fn check_subnet(entry: Cursor<'_>, path: &FieldPath, field: &str, reporter: &mut Reporter<'_>) {
    let text = entry.field(field).string();
    if let Some(reason) = text.strip_prefix('~').and_then(pattern::pattern_error) {
        let message = format!(
            "pattern {} is not a valid regular expression: {reason}",
            messages::quoted(text.value)
        );
        reporter.report(
            FindingBuilder::new(text.span, path.clone().field(field), message)
                .value(text.value)
                .help("use Go (RE2) regular expression syntax after `~`"),
        );
    }
}
