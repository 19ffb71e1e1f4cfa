//! The documentation of the risks, for `cpcap explain`.

use cpcap_base::config::risk::RiskKind;

/// Returns the Markdown page of one risk.
pub fn risk_page(kind: RiskKind) -> String {
    let name = kind.code();
    let summary = kind.summary();
    let advice = kind.advice();
    format!(
        "# {name}

{summary}

## How to avoid it

{advice}

## If it is intended

Accept it in `.cpcap.yaml`. `shoots` and `until` are optional.

```yaml
check:
  accept:
  - risk: {name}
    shoots: [garden-shop/*]
    until: 2030-01-31
    reason: Agreed with the owners.
```

`cpcap diff --deny-impact {name}` fails on this risk, even if it is accepted.
"
    )
}

/// Returns a Markdown list of all risks.
pub fn risk_index() -> String {
    let mut page =
        "# Risks\n\nThe ways in which a change can harm a running Shoot, most severe first.\n\n"
            .to_owned();
    for kind in RiskKind::ALL {
        page += &format!("- `{}`: {}\n", kind.code(), kind.summary());
    }
    page
}
