//! `cpcap lsp`: the language server's main loop. One thread handles all messages, so responses
//! always reflect the latest edit.

#![cfg_attr(not(test), warn(clippy::too_many_lines))]
#![allow(clippy::disallowed_methods, reason = "the server reads the files of its workspace")]

pub mod args;
mod capabilities;
mod catalog_files;
mod config;
mod documents;
mod environment;
pub mod features;
mod folder;
mod framing;
mod plain_text;
mod rendering;
mod rule_docs;
mod saves;
mod self_check;
mod server;
mod setup;
#[cfg(test)]
mod tests;
mod uri_spelling;
mod uris;
mod workspace;

pub use features::{
    PositionConverter, PositionEncoding, analyze_document, apply_changes, completions, folds,
    hover, lenses, renamable, symbols,
};
use std::collections::VecDeque;
use std::io::{self, BufReader, Write};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use lsp_server::Message;

use args::LspArgs;
use cpcap_host::io::system_time;
use cpcap_host::{Exit, Io, disk};
use cpcap_input::values::TimeArg;
use environment::ServerEnvironment;
use framing::IncomingFrame;
use server::{LanguageServer, LoopControl};

/// The delay before linting after an edit, so that a burst of keystrokes causes one run.
const DEBOUNCE: Duration = Duration::from_millis(60);

/// The maximum number of queued messages. Beyond it, the client blocks.
const MAX_QUEUED_MESSAGES: usize = 1024;

pub fn run(args: &LspArgs, io: &mut Io<'_>) -> io::Result<Exit> {
    if args.check {
        return self_check::run(args, io);
    }
    let Io { stdout, env, cwd, .. } = io;
    let clock = || TimeArg::or_now(args.clock.now, system_time());
    let mut server = LanguageServer::new(ServerEnvironment { args, env: *env, clock: &clock, cwd });
    let (incoming, messages) = mpsc::sync_channel(MAX_QUEUED_MESSAGES);
    // Never joined: a blocking read on stdin cannot be interrupted.
    let reading = thread::Builder::new().spawn(move || {
        let mut stdin = BufReader::new(io::stdin());
        while let Some(message) = framing::read_frame(&mut stdin) {
            if incoming.send(message).is_err() {
                break;
            }
        }
    });
    if let Err(error) = reading {
        let reason = disk::describe_io_error(&error);
        io.complain(&format!("cannot start a thread to read messages: {reason}"));
        return Ok(Exit::Failure);
    }
    let mut queue: VecDeque<IncomingFrame> = VecDeque::new();
    loop {
        if queue.is_empty() {
            let next = if server.has_pending_diagnostics() || server.renderer.is_busy() {
                messages.recv_timeout(DEBOUNCE)
            } else {
                messages.recv().map_err(|_| RecvTimeoutError::Disconnected)
            };
            match next {
                Ok(message) => queue.push_back(message),
                Err(RecvTimeoutError::Timeout) => {
                    server.advance_rendering();
                    if server.has_pending_diagnostics() {
                        server.publish_diagnostics();
                    }
                    send_messages(server.take_outgoing(), stdout)?;
                    continue;
                }
                // The input ended without `exit`, so the client has crashed.
                Err(RecvTimeoutError::Disconnected) => return Ok(Exit::Failure),
            }
        }
        // Read ahead to detect requests that are already cancelled.
        queue.extend(
            messages.try_iter().take(MAX_QUEUED_MESSAGES - queue.len().min(MAX_QUEUED_MESSAGES)),
        );
        let Some(received) = queue.pop_front() else {
            continue;
        };
        // A client that keeps sending requests must not hold up the renders.
        if matches!(received, IncomingFrame::Message(Message::Request(_))) {
            server.advance_rendering();
        }
        let control = match received {
            IncomingFrame::Message(message) => {
                let is_cancelled = |id: &_| queue.iter().any(|next| next.cancels(id));
                server.handle_message(message, is_cancelled)
            }
            IncomingFrame::Broken(reason) => {
                framing::write_unreadable(&reason, stdout)?;
                LoopControl::Next
            }
        };
        send_messages(server.take_outgoing(), stdout)?;
        if let LoopControl::End { in_order } = control {
            return Ok(Exit::from_findings(!in_order));
        }
    }
}

fn send_messages(messages: Vec<Message>, writer: &mut dyn Write) -> io::Result<()> {
    for message in messages {
        let mut writer = &mut *writer;
        message.write(&mut writer)?;
    }
    writer.flush()
}
