//! Accessibility checks with axe-core.

use serde_json::Value;

use crate::common::root;
use crate::output::browser::Tab;

/// Asserts that the open page has no serious violations.
#[track_caller]
pub fn assert_accessible(tab: &mut Tab<'_>, label: &str) {
    let script = root().join("tests/browser/node_modules/axe-core/axe.min.js");
    let script = std::fs::read_to_string(script).expect("run npm ci --prefix tests/browser");
    tab.eval(&format!("{script}; 0"));
    let found = tab.eval(
        "axe.run(document, {resultTypes: ['violations']}).then(found => found.violations \
         .filter(of => of.impact === 'serious' || of.impact === 'critical') \
         .map(of => [of.id, of.help, of.nodes.slice(0, 3).map(node => node.html.slice(0, 300))]))",
    );
    assert_eq!(found, Value::Array(Vec::new()), "{label}");
}
