//! Checks that the browser harness detects problems, so that passing tests are meaningful.

use serde_json::json;

use crate::common::Dir;
use crate::output::browser::axe::assert_accessible;
use crate::output::browser::in_tab;

const PAGE: &str = r#"<!DOCTYPE html>
<html lang="en"><head><meta charset="utf-8"><title>A page</title>
<meta http-equiv="Content-Security-Policy" content="img-src 'none'">
<style>@media print { p { display: none } } @media (prefers-color-scheme: dark) { body { color: red } }</style>
</head><body><main><h1>A page</h1><p>Text</p>
<input aria-label="Name"><button onclick="document.title = 'pressed'">Press</button>
<noscript>no script</noscript></main></body></html>"#;

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn a_tab_loads_a_page_and_receives_keys() {
    let dir = Dir::with(&[("page.html", PAGE)]);
    in_tab(|tab| {
        tab.open_file(&dir.path().join("page.html"));
        assert_eq!(tab.text("document.querySelector('h1').innerText"), "A page");
        tab.press("Tab");
        tab.type_text("a b");
        assert_eq!(tab.text("document.querySelector('input').value"), "a b");
        tab.press("Tab");
        tab.press("Enter");
        assert_eq!(tab.text("document.title"), "pressed");
        tab.reload();
        tab.press("Tab");
        tab.press("Shift+Tab");
        tab.click("button");
        assert_eq!(tab.text("document.title"), "pressed");
        tab.size(500, 300);
        assert_eq!(tab.eval("[innerWidth, innerHeight]"), json!([500, 300]));
        assert!(tab.picture().starts_with(b"\x89PNG"));
        assert_accessible(tab, "the page");
        assert_eq!(tab.complaints, [""; 0]);
        assert!(tab.requests.iter().all(|url| url.starts_with("file://")), "{:?}", tab.requests);
    });
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn a_tab_emulates_print_dark_mode_and_disabled_scripts() {
    let dir = Dir::with(&[("page.html", PAGE)]);
    in_tab(|tab| {
        let shown = "getComputedStyle(document.querySelector('p')).display";
        let color = "getComputedStyle(document.body).color";
        tab.scripts(false);
        tab.open_file(&dir.path().join("page.html"));
        let without = tab.text("document.querySelector('noscript').innerText");
        assert_eq!(without, "no script");
        assert_eq!(tab.text(shown), "block");
        tab.media("print", &[]);
        assert_eq!(tab.text(shown), "none");
        tab.media("screen", &[("prefers-color-scheme", "dark")]);
        assert_eq!(tab.text(color), "rgb(255, 0, 0)");
    });
}

#[test]
#[ignore = "requires Chromium and npm ci --prefix tests/browser"]
fn a_tab_records_errors_requests_and_policy_violations() {
    let bad = PAGE.replace(
        "</main>",
        "<script>console.error('loud')</script><script>nothing()</script>\
         <img src='https://images.example/a.png' alt=''>\
         <link rel=stylesheet href='http://styles.example/b.css'></main>",
    );
    let dir = Dir::with(&[("page.html", &bad)]);
    in_tab(|tab| {
        tab.open_file(&dir.path().join("page.html"));
        // Policy violations are reported asynchronously.
        tab.wait_until("img-src", |tab| tab.complaints.iter().any(|text| text.contains("img-src")));
        let all = tab.complaints.join("\n");
        for part in ["loud", "nothing is not defined", "img-src"] {
            assert!(all.contains(part), "{part}: {all}");
        }
        let style = "http://styles.example/b.css".to_owned();
        assert!(tab.requests.contains(&style), "{:?}", tab.requests);
    });
}
