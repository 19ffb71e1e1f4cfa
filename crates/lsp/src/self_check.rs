//! `cpcap lsp --check`: drives the language server like an editor and reports what is missing.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use cpcap_analysis::Manifests;
use cpcap_analysis::landscape::{DecodedObject, ObjectSpec, ParsedFile, parse_files};
use cpcap_base::source::FileId;
use cpcap_host::io::system_time;
use cpcap_host::{Exit, Io};
use cpcap_input::values::TimeArg;
use cpcap_linter::lint::describe_uncertainty;
use lsp_server::{Message, Notification, Request, Response};
use lsp_types::notification::{self as notifications, Notification as _};
use lsp_types::request::{self as requests, Request as _};
use serde_json::{Value as Json, json};

use super::folder::LoadedFolder;
use super::rendering::RenderTask;
use super::server::LanguageServer;
use super::uris;
use crate::args::LspArgs;
use crate::environment::ServerEnvironment;
use crate::features::check::{FolderReport, SuccessCount};

pub(super) fn run(args: &LspArgs, io: &mut Io<'_>) -> io::Result<Exit> {
    let clock = || TimeArg::or_now(args.clock.now, system_time());
    let cwd = io.cwd.clone();
    let server =
        LanguageServer::new(ServerEnvironment { args, env: io.env, clock: &clock, cwd: &cwd });
    let mut client =
        ProbeClient { server, request_count: 0, errors: String::new(), published: BTreeSet::new() };
    let root = uris::from_path(&cwd);
    client.request(
        requests::Initialize::METHOD,
        json!({"processId": null, "rootUri": root, "capabilities": {}}),
    );
    client.notify(notifications::Initialized::METHOD, json!({}));
    if let Some(folder) = client.server.folders.first().filter(|folder| folder.renders) {
        let root = folder.root.clone();
        let rendered = RenderTask::new(client.server.environment).run(&root);
        for error in &rendered.errors {
            io.complain(&format!("warning: {error}"));
        }
        client.server.use_rendered(&root, rendered);
    }
    let Some(folder) = client.server.folders.first() else {
        io.complain(&format!("the name of {} is not UTF-8", cwd.display()));
        return Ok(Exit::Failure);
    };
    let (mut report, samples, is_complete) = summarize_folder(folder, args, io);
    for (uri, text) in samples {
        report.opened.all += 1;
        let document = json!({"uri": uri, "languageId": "yaml", "version": 1, "text": text});
        client
            .notify(notifications::DidOpenTextDocument::METHOD, json!({"textDocument": document}));
    }
    client.server.publish_diagnostics();
    client.receive();
    report.opened.with = client.published.len();
    client.request(requests::Shutdown::METHOD, Json::Null);
    // Forward the server's log messages.
    io.stderr.write_all(client.errors.as_bytes())?;
    report.misses =
        !is_complete || !client.errors.is_empty() || report.opened.with < report.opened.all;
    let page = io.render(report.document(), args.quiet, None);
    io.stdout.write_all(page.as_bytes())?;
    Ok(Exit::from_findings(report.misses || report.objects.is_empty()))
}

/// An in-process LSP client.
struct ProbeClient<'a> {
    server: LanguageServer<'a>,
    request_count: i32,
    /// Error responses and log messages, one per line.
    errors: String,
    /// The URIs for which diagnostics were published.
    published: BTreeSet<String>,
}

impl ProbeClient<'_> {
    fn request(&mut self, method: &str, params: Json) {
        self.request_count += 1;
        let request = Request::new(self.request_count.into(), method.to_owned(), params);
        self.server.handle_message(Message::Request(request), |_| false);
        self.receive();
    }

    fn notify(&mut self, method: &str, params: Json) {
        let notification = Notification::new(method.to_owned(), params);
        self.server.handle_message(Message::Notification(notification), |_| false);
        self.receive();
    }

    /// Processes the server's pending messages.
    fn receive(&mut self) {
        for message in self.server.take_outgoing() {
            match message {
                Message::Response(Response { response_result: Err(error), .. }) => {
                    self.errors += &format!("cpcap: {}\n", error.message);
                }
                Message::Notification(notification)
                    if notification.method == notifications::LogMessage::METHOD =>
                {
                    let message = notification.params["message"].as_str().unwrap_or_default();
                    self.errors += &format!("{message}\n");
                }
                Message::Notification(notification)
                    if notification.method == notifications::PublishDiagnostics::METHOD =>
                {
                    let uri = notification.params["uri"].as_str().unwrap_or_default();
                    self.published.insert(uri.to_owned());
                }
                _ => {}
            }
        }
    }
}

/// The URIs and contents of the files to open.
type SampleFiles = Vec<(lsp_types::Uri, String)>;

/// Summarises a folder and prints its problems. Also returns one sample file per kind, and whether
/// there were no problems.
fn summarize_folder(
    folder: &LoadedFolder,
    args: &LspArgs,
    io: &mut Io<'_>,
) -> (FolderReport, SampleFiles, bool) {
    let sources = &folder.sources;
    let [inputs, context_inputs] = folder.inputs();
    let [files, context_files] =
        [inputs, context_inputs].map(|inputs| parse_files(sources, inputs));
    let preview = args.preview.enabled();
    let manifests = Manifests::with_preview(&files, &context_files, preview);
    let snapshot = manifests.snapshot(sources, &folder.settings.provider_rules);
    let landscape = snapshot.input;

    let is_template =
        |file: &&ParsedFile<'_>| file.template.is_some_and(|template| template.broken);
    let templates: BTreeSet<FileId> =
        files.iter().chain(&context_files).filter(is_template).map(|file| file.file).collect();
    let mut unreadable = BTreeSet::new();
    for problem in snapshot.input_problems() {
        if let Some(place) = problem.place().filter(|place| !templates.contains(&place.file)) {
            io.complain(&describe_uncertainty(&problem, sources));
            unreadable.insert(place.file);
        }
    }
    let unreadable = unreadable.len();

    let skipped = files.iter().filter(|file| !file.strangers.is_empty());
    let skipped = skipped.map(|file| file.source.name().to_owned()).collect();

    let resolved = list_resolved_in_landscapes(folder, args);
    let mut shoots = SuccessCount::default();
    let mut children = SuccessCount::default();
    let mut missing = BTreeSet::new();
    let mut count: BTreeMap<_, usize> = BTreeMap::new();
    let mut samples = BTreeMap::new();
    for item in landscape.items.iter().filter(|item| item.document.readable()) {
        *count.entry(item.object.kind).or_default() += 1;
        samples.entry(item.object.kind).or_insert(item);
        let success = match item.body {
            ObjectSpec::Shoot(_) => &mut shoots,
            ObjectSpec::NamespacedCloudProfile(_) => &mut children,
            ObjectSpec::CloudProfile(_) => continue,
        };
        success.all += 1;
        match snapshot.locate_profile(item) {
            Ok(_) => success.with += 1,
            Err(_) if resolved.contains(&(item.file, item.document.index)) => success.with += 1,
            Err(reason) => {
                missing.insert(describe_uncertainty(&reason, sources));
            }
        }
    }
    for message in &missing {
        io.complain(message);
    }
    let read_sample = |item: &DecodedObject<'_>| {
        let source = sources.get(item.file);
        let uri = uris::from_path(source.path().as_ref())?;
        Some((uri, source.text().to_owned()))
    };
    let samples: BTreeMap<String, _> = samples
        .into_values()
        .filter_map(read_sample)
        .map(|(uri, text)| (uri.as_str().to_owned(), (uri, text)))
        .collect();
    let report = FolderReport {
        folder: folder.root.display().to_string(),
        configuration: folder.config.as_ref().map(|config| config.name().to_owned()),
        faulty: folder.is_config_invalid,
        files: inputs.len(),
        unreadable,
        passed: skipped,
        templates: templates.len(),
        context: context_inputs.len(),
        objects: count.into_iter().collect(),
        shoots,
        children,
        opened: SuccessCount::default(),
        misses: false,
    };
    let is_complete = missing.is_empty() && unreadable == 0;
    (report, samples.into_values().collect(), is_complete)
}

/// Lists the documents whose profile or parent is found once the listed sources are rendered.
fn list_resolved_in_landscapes(folder: &LoadedFolder, args: &LspArgs) -> BTreeSet<(FileId, usize)> {
    let mut resolved = BTreeSet::new();
    if !folder.renders {
        return resolved;
    }
    for (primary, context) in folder.group_by_landscape(&Vec::from_iter(folder.files())) {
        let [files, context] =
            [primary, context].map(|inputs| parse_files(&folder.sources, &inputs));
        let manifests = Manifests::with_preview(&files, &context, args.preview.enabled());
        let snapshot = manifests.snapshot(&folder.sources, &folder.settings.provider_rules);
        let items =
            snapshot.input.items.iter().filter(|item| snapshot.locate_profile(item).is_ok());
        resolved.extend(items.map(|item| (item.file, item.document.index)));
    }
    resolved
}
