//! Draws colored terminal output as an SVG image.

use std::fmt::Write as _;

const LINE_HEIGHT: usize = 20;
const MARGIN: usize = 20;
/// Fits 100 columns of a 14 px monospace font, and the margins.
const WIDTH: usize = 890;

pub(super) fn render(output: &str) -> String {
    let height = output.lines().count() * LINE_HEIGHT + 2 * MARGIN;
    let mut svg = format!(
        "<svg xmlns='http://www.w3.org/2000/svg' width='{WIDTH}' height='{height}' \
         viewBox='0 0 {WIDTH} {height}' font-family='Menlo, Consolas, DejaVu Sans Mono, monospace' \
         font-size='14' fill='#e6edf3'>\n<rect width='100%' height='100%' rx='8' fill='#161b22'/>\n"
    );
    for (index, line) in output.lines().enumerate() {
        let baseline = MARGIN + index * LINE_HEIGHT + 15;
        write!(svg, "<text x='{MARGIN}' y='{baseline}' xml:space='preserve'>").unwrap();
        let escaped = line.replace('&', "&amp;").replace('<', "&lt;");
        let mut runs = escaped.split("\x1b[");
        svg.push_str(runs.next().unwrap());
        let mut style = String::new();
        for run in runs {
            let (codes, text) = run.split_once('m').unwrap();
            for code in codes.split(';') {
                match code {
                    "0" => style.clear(),
                    _ => style.push_str(css(code)),
                }
            }
            if !text.is_empty() {
                write!(svg, "<tspan style='{style}'>{text}</tspan>").unwrap();
            }
        }
        svg.push_str("</text>\n");
    }
    svg + "</svg>\n"
}

fn css(code: &str) -> &'static str {
    match code {
        "1" => "font-weight:bold;",
        "2" => "fill-opacity:.65;",
        "4" => "text-decoration:underline;",
        "31" => "fill:#ff7b72;",
        "32" => "fill:#56d364;",
        "33" => "fill:#e3b341;",
        "36" => "fill:#56d4dd;",
        _ => panic!("unsupported ANSI style {code}"),
    }
}
