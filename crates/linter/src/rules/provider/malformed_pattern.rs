use cpcap_base::model::cursor::Cursor;
use cpcap_base::model::path::FieldPath;
use cpcap_gardener::provider::pattern;

use crate::rules::{FindingBuilder, ProviderConfigView, Reporter, messages};

rule! {
    name: "provider/malformed-pattern",
    summary: "A floating pool or subnet name starts with `~` but is not a valid regular expression.",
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
        for field in ["name", "defaultFloatingSubnet"] {
            check_pattern(*pool, &path, field, reporter);
        }
        let classes = pool.field("loadBalancerClasses").list(|class| class);
        for (index, class) in classes.iter().enumerate() {
            let path = path.clone().field("loadBalancerClasses").index(index);
            check_pattern(*class, &path, "floatingSubnetName", reporter);
        }
    }
}

fn check_pattern(entry: Cursor<'_>, path: &FieldPath, field: &str, reporter: &mut Reporter<'_>) {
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
