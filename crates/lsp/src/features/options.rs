//! The client settings for inlay hints and code lenses.

use serde_json::Value as Json;

/// The name of cpcap's section in the client's settings.
pub(crate) const SECTION: &str = "cpcap";

/// The enabled hints and lenses. All are on by default.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct HintOptions {
    /// Show relative dates.
    pub dates: bool,
    /// Show the defaults that the API server sets on a Shoot.
    pub defaults: bool,
    /// Show each worker pool's selected flavor.
    pub flavors: bool,
    /// Show how many Shoots use an entry.
    pub uses: bool,
}

impl Default for HintOptions {
    fn default() -> Self {
        Self { dates: true, defaults: true, flavors: true, uses: true }
    }
}

impl HintOptions {
    /// Applies client settings, which may be nested under `cpcap`. Invalid values are ignored and
    /// returned as warnings.
    pub(crate) fn with(mut self, settings: &Json) -> (Self, Vec<String>) {
        let section = settings.get(SECTION).unwrap_or(settings);
        let mut warnings = Vec::new();
        let flags = [
            (["inlayHints", "dates"], &mut self.dates),
            (["inlayHints", "defaults"], &mut self.defaults),
            (["inlayHints", "flavors"], &mut self.flavors),
            (["codeLens", "uses"], &mut self.uses),
        ];
        for ([group, name], flag) in flags {
            match section.get(group).and_then(|group| group.get(name)) {
                None | Some(Json::Null) => {}
                Some(Json::Bool(value)) => *flag = *value,
                Some(other) => warnings.push(format!(
                    "the setting `{SECTION}.{group}.{name}` must be true or false, not {other}"
                )),
            }
        }
        (self, warnings)
    }
}
