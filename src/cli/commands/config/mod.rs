//! `cpcap config`: prints the effective settings and the source of each.

pub(in crate::cli) mod args;

use cpcap_base::config::file::{NAME, RuleChoice};
use cpcap_base::config::{GATES, Gates};
use cpcap_base::deployment::ApplyMode;
use cpcap_base::finding::Severity;
use cpcap_base::model::cursor::Spanned;
use cpcap_base::release::{GardenerRelease, SHOOT_FEATURE_GATES};
use cpcap_base::sanitize;
use cpcap_base::source::{Sources, Span};
use cpcap_base::yaml::{self, AnnotationStep};
use cpcap_host::{CliResult, Exit, Io};
use cpcap_input::settings::args::SettingsArgs;
use cpcap_input::settings::server::{configure_server, selected_release};
use cpcap_input::settings::{self, LoadedConfig};
use cpcap_output::views::config::{self as view, Origin};
use serde_json::{Map, Value as Json, json};

use args::{ConfigArgs, ConfigFormat};

pub(in crate::cli) fn run(args: &ConfigArgs, io: &mut Io<'_>) -> CliResult {
    let file = &args.file;
    let format = args.format;
    let quiet = args.quiet;
    let args = &args.settings;
    let config = settings::load_config(file, io)?;
    let config = config.as_ref();
    let (gates, warnings) = configure_server(&args.gates, config, &[], &mut Sources::default())?;
    for warning in warnings {
        io.complain(&format!("warning: {warning}"));
    }
    let mut effective = EffectiveSettings { config, map: Map::new(), origins: Vec::new() };
    let file = config.map(|config| &config.file);
    let rules = file.map_or_else(RuleChoice::default, |file| file.rules.clone());
    effective.add_selectors(&rules, args);
    effective.add_severities(&rules.severity, &args.severity);
    let deny = settings::failing_severity(args, config);
    effective.add_value(
        "deny",
        json!(deny.as_str()),
        args.deny.map(|_| "--deny"),
        file.and_then(|file| file.deny.map(|deny| deny.span)),
    );
    let level = settings::minimum_severity(args, config);
    effective.add_value(
        "level",
        json!(level.as_str()),
        args.level.map(|_| "--level"),
        file.and_then(|file| file.level.map(|level| level.span)),
    );
    effective.add_server_settings(args, gates);
    effective.add_input_settings(args);
    effective.add_overrides();
    effective.add_landscapes_and_policy();
    match format {
        ConfigFormat::Yaml => print_settings(effective, quiet, io),
        ConfigFormat::Json => {
            let file = effective.config.map(LoadedConfig::name);
            io.print_json(&view::json(file, &effective.map, &effective.origins))?;
            Ok(Exit::Success)
        }
    }
}

fn print_settings(mut effective: EffectiveSettings<'_>, quiet: bool, io: &mut Io<'_>) -> CliResult {
    let assumptions = effective.remove_assumptions();
    let settings = yaml::write(&Json::Object(effective.map.clone()))?;
    if quiet {
        io.stdout.write_all(settings.as_bytes())?;
        return Ok(Exit::Success);
    }
    match effective.config {
        Some(config) => {
            writeln!(
                io.stdout,
                "# Effective settings from {} and flags. Paths are relative to that file.",
                sanitize::escape_line(config.name())
            )?;
        }
        None => writeln!(
            io.stdout,
            "# No configuration file is in use. Run `cpcap init` to create one."
        )?,
    }
    let comments: Vec<(Vec<AnnotationStep>, String)> = effective
        .origins
        .iter()
        .map(|(path, origin)| (path.clone(), effective.comment(origin)))
        .collect();
    let text = yaml::annotate(settings, &comments);
    io.stdout.write_all(text.as_bytes())?;
    if !assumptions.is_empty() {
        writeln!(io.stdout, "# Not set. Unless the input says otherwise, cpcap assumes:")?;
    }
    for assumption in assumptions {
        writeln!(io.stdout, "# - {assumption}")?;
    }
    Ok(Exit::Success)
}

fn key_step(name: &str) -> AnnotationStep {
    AnnotationStep::Key(name.to_owned())
}

/// Collects the effective settings and their sources.
struct EffectiveSettings<'f> {
    config: Option<&'f LoadedConfig>,
    map: Map<String, Json>,
    origins: Vec<(Vec<AnnotationStep>, Origin)>,
}

impl EffectiveSettings<'_> {
    /// Removes and describes the defaults that give way to the input, such as to a Garden's feature
    /// gates. As settings, they would override it.
    fn remove_assumptions(&mut self) -> Vec<String> {
        let mut assumptions = Vec::new();
        for (path, _) in self.origins.iter().filter(|(_, origin)| *origin == Origin::Default) {
            match &path[..] {
                [AnnotationStep::Key(name)] if name == "gardener-version" => {
                    self.map.remove(name);
                    assumptions.push(format!(
                        "{name}: any release from {} to {}",
                        GardenerRelease::SNAPSHOT,
                        GardenerRelease::NEWEST
                    ));
                }
                [AnnotationStep::Key(name)] if name == "apply-mode" => {
                    self.map.remove(name);
                    assumptions.push(format!("{name}: {}", ApplyMode::default().as_str()));
                }
                [AnnotationStep::Key(name), AnnotationStep::Key(gate)]
                    if name == "feature-gates" =>
                {
                    let gates = self.map.get_mut(name).and_then(Json::as_object_mut);
                    let value = gates.and_then(|gates| gates.remove(gate));
                    assumptions.extend(value.map(|value| format!("feature gate {gate}: {value}")));
                }
                _ => {}
            }
        }
        assumptions
    }

    fn add_server_settings(&mut self, args: &SettingsArgs, gates: Gates) {
        let config = self.config;
        let file = config.map(|config| &config.file);
        let release = selected_release(&args.gates, config);
        let flag = args.gates.release.gardener_version.map(|_| "--gardener-version");
        self.add_value(
            "gardener-version",
            json!(release.to_string()),
            flag,
            file.and_then(|file| file.gardener_release.map(|release| release.span)),
        );
        self.map.insert("feature-gates".to_owned(), json!({}));
        for gate in GATES.iter().filter(|gate| gate.exists_in(release)) {
            let flag = args
                .gates
                .feature_gates
                .iter()
                .any(|(name, _)| name == gate.name)
                .then_some("--feature-gate");
            let setting = file
                .and_then(|file| {
                    file.feature_gates.iter().find(|setting| setting.value.0 == gate.name)
                })
                .map(|setting| setting.span);
            self.map["feature-gates"][gate.name] = json!(gates.is_on(gate.name));
            self.record_origin(vec![key_step("feature-gates"), key_step(gate.name)], flag, setting);
        }
        // The gates that affect only single Shoot fields are listed if they are set.
        let configured = file
            .into_iter()
            .flat_map(|file| &file.feature_gates)
            .map(|gate| (&gate.value, None, Some(gate.span)));
        let flags =
            args.gates.feature_gates.iter().map(|gate| (gate, Some("--feature-gate"), None));
        let chosen = configured.chain(flags);
        for name in SHOOT_FEATURE_GATES.iter().map(|gate| gate.name) {
            if let Some(((_, enabled), flag, span)) =
                chosen.clone().rfind(|(gate, ..)| gate.0 == name)
            {
                self.map["feature-gates"][name] = json!(enabled);
                self.record_origin(vec![key_step("feature-gates"), key_step(name)], flag, span);
            }
        }
        let flag = args.provider.rules().map(|_| "--provider-rules");
        let span = file.and_then(|file| file.provider_rules.as_ref().map(|rules| rules.span));
        self.add_value(
            "provider-rules",
            json!(settings::provider_rules(&args.provider, config).to_string()),
            flag,
            span,
        );
        let mode = file.and_then(|file| file.apply_mode);
        self.add_value(
            "apply-mode",
            json!(mode.unwrap_or_default().as_str()),
            None,
            mode.map(|mode| mode.span),
        );
    }

    fn add_input_settings(&mut self, args: &SettingsArgs) {
        let file = self.config.map(|config| &config.file);
        let with: Vec<String> =
            args.context.with.iter().map(|path| path.display().to_string()).collect();
        self.add_list("with", file.map_or(&[], |file| &file.with), &with);
        let configured = file.map_or(&[][..], |file| &file.machine_catalogs);
        let catalogs: Vec<String> =
            args.machine_catalog.iter().map(|path| path.display().to_string()).collect();
        if !configured.is_empty() || !catalogs.is_empty() {
            self.add_list("machine-catalog", configured, &catalogs);
        }
        self.add_list("exclude", file.map_or(&[], |file| &file.exclude), &[]);
        let baseline = file.and_then(|file| file.baseline.as_ref());
        let flag = args.baseline.as_ref().map(|path| path.display().to_string());
        if let Some(path) = flag.clone().or_else(|| baseline.map(|path| path.value.clone())) {
            self.add_value(
                "baseline",
                json!(path),
                flag.map(|_| "--baseline"),
                baseline.map(|path| path.span),
            );
        }
    }

    /// Records the source of a value. A flag overrides the file, which overrides the default.
    fn record_origin(&mut self, path: Vec<AnnotationStep>, flag: Option<&str>, span: Option<Span>) {
        let origin = match (flag, span, self.config) {
            (Some(flag), ..) => Origin::Flag { flag: flag.to_owned() },
            (None, Some(span), Some(config)) => {
                let position = config.position(span);
                Origin::File { line: position.line, column: position.column }
            }
            _ => Origin::Default,
        };
        self.origins.push((path, origin));
    }

    fn comment(&self, origin: &Origin) -> String {
        match origin {
            Origin::Flag { flag } => flag.clone(),
            Origin::File { line, column } => format!(
                "{}:{line}:{column}",
                sanitize::escape_line(self.config.map_or(NAME, LoadedConfig::name))
            ),
            Origin::Default => "default".to_owned(),
        }
    }

    fn add_value(&mut self, name: &str, value: Json, flag: Option<&str>, span: Option<Span>) {
        self.map.insert(name.to_owned(), value);
        self.record_origin(vec![key_step(name)], flag, span);
    }

    /// Adds the settings that are shown as they are written.
    fn add_landscapes_and_policy(&mut self) {
        let Some(config) = self.config else { return };
        for document in yaml::read(config.text()) {
            let tree = &document.tree;
            for name in ["extra-fields", "catalog-capabilities", "stored", "landscapes", "check"] {
                if let Some(entry) = tree.root().and_then(|root| tree.get(root, name)) {
                    self.add_value(
                        name,
                        tree.to_json(entry.value),
                        None,
                        Some(tree.span(entry.key)),
                    );
                }
            }
        }
        // As a number, an unquoted 1.150 would lose its last digit.
        for (index, landscape) in config.file.landscapes.iter().enumerate() {
            let settings = &mut self.map["landscapes"][index];
            if let Some(release) = landscape.gardener_release {
                settings["gardener-version"] = json!(release.value.to_string());
            }
            for (name, value) in landscape.variables.iter().flatten() {
                settings["variables"][name] = json!(value);
            }
        }
    }

    /// Adds a list with the values from the file, followed by those of the flag with the same name.
    fn add_list(&mut self, name: &str, from_file: &[Spanned<String>], from_flags: &[String]) {
        if from_file.is_empty() && from_flags.is_empty() {
            return self.add_value(name, json!([]), None, None);
        }
        let flag = format!("--{name}");
        let from_file = from_file.iter().map(|text| (&text.value, None, Some(text.span)));
        let from_flags = from_flags.iter().map(|text| (text, Some(flag.as_str()), None));
        let mut list = Vec::new();
        for (index, (text, flag, span)) in from_file.chain(from_flags).enumerate() {
            self.record_origin(vec![key_step(name), AnnotationStep::Item(index)], flag, span);
            list.push(json!(text));
        }
        self.map.insert(name.to_owned(), list.into());
    }

    /// Adds `select` and `ignore`. `--select` replaces both lists of the file, and `--ignore` extends.
    fn add_selectors(&mut self, rules: &RuleChoice, args: &SettingsArgs) {
        let no_rules = RuleChoice::default();
        let rules = if args.select.is_empty() { rules } else { &no_rules };
        if rules.select.is_empty() && args.select.is_empty() {
            self.add_value("select", json!(["all"]), None, None);
        } else {
            self.add_list("select", &rules.select, &args.select);
        }
        self.add_list("ignore", &rules.ignore, &args.ignore);
    }

    fn add_severities(
        &mut self,
        from_file: &[Spanned<(String, Severity)>],
        from_flags: &[(String, Severity)],
    ) {
        let mut map = Map::new();
        for setting in from_file
            .iter()
            .filter(|setting| !from_flags.iter().any(|(rule, _)| *rule == setting.value.0))
        {
            map.insert(setting.value.0.clone(), json!(setting.value.1.as_str()));
            self.record_origin(
                vec![key_step("severity"), key_step(&setting.value.0)],
                None,
                Some(setting.span),
            );
        }
        for (rule, severity) in from_flags {
            map.insert(rule.clone(), json!(severity.as_str()));
            self.record_origin(
                vec![key_step("severity"), key_step(rule)],
                Some("--severity"),
                None,
            );
        }
        if map.is_empty() {
            self.record_origin(vec![key_step("severity")], None, None);
        }
        self.map.insert("severity".to_owned(), Json::Object(map));
    }

    fn add_overrides(&mut self) {
        let Some(config) = self.config.filter(|config| !config.file.overrides.is_empty()) else {
            self.add_value("overrides", json!([]), None, None);
            return;
        };
        let mut list = Vec::new();
        for (index, path_override) in config.file.overrides.iter().enumerate() {
            let texts = |texts: &[Spanned<String>]| {
                texts.iter().map(|text| text.value.clone()).collect::<Json>()
            };
            let mut map = Map::from_iter([("paths".to_owned(), texts(&path_override.paths))]);
            for (name, rules) in
                [("select", &path_override.rules.select), ("ignore", &path_override.rules.ignore)]
            {
                if !rules.is_empty() {
                    map.insert(name.to_owned(), texts(rules));
                }
            }
            if !path_override.rules.severity.is_empty() {
                let severity = path_override
                    .rules
                    .severity
                    .iter()
                    .map(|setting| (setting.value.0.clone(), json!(setting.value.1.as_str())));
                map.insert("severity".to_owned(), Json::Object(severity.collect()));
            }
            if let Some(first) = path_override.paths.first() {
                self.record_origin(
                    vec![key_step("overrides"), AnnotationStep::Item(index)],
                    None,
                    Some(first.span),
                );
            }
            list.push(Json::Object(map));
        }
        self.map.insert("overrides".to_owned(), Json::Array(list));
    }
}
