// Starts `cpcap lsp` and hands it to Visual Studio Code.

import { commands, type ExtensionContext, window, workspace } from "vscode";
import { LanguageClient } from "vscode-languageclient/node";
import { diagnose } from "./program";

let client: LanguageClient | undefined;
/** Serialises starts and stops. */
let last: Promise<void> = Promise.resolve();
/** Debounces restarts while a setting is being edited, in milliseconds. */
const PAUSE = 300;
let soon: NodeJS.Timeout | undefined;
/** Editable documents. Other schemes are read-only views, such as old revisions. */
const DOCUMENTS = ["file", "untitled"].flatMap((scheme) =>
  ["yaml", "json", "jsonc"].map((language) => ({ scheme, language })),
);

export function activate(context: ExtensionContext): void {
  const output = window.createOutputChannel("cpcap", { log: true });

  async function start(): Promise<void> {
    const settings = workspace.getConfiguration("cpcap");
    const command = settings.get("path", "").trim() || "cpcap";
    const given = settings.get<string[]>("arguments", []);
    const fault = await diagnose(command, given);
    if (fault) {
      showError(fault);
      return;
    }
    const args = ["lsp", ...given];
    output.info(`starts ${[command, ...args].join(" ")}`);
    client = new LanguageClient(
      "cpcap",
      "cpcap",
      { command, args },
      {
        documentSelector: DOCUMENTS,
        outputChannel: output,
        initializationOptions: { workspaceTrusted: workspace.isTrusted },
      },
    );
    await client.start();
  }

  function showError(fault: string): void {
    output.error(fault);
    const [settings, show] = ["Open Settings", "Show Output"];
    window.showErrorMessage(fault, settings, show).then((chosen) => {
      if (chosen === settings) {
        commands.executeCommand("workbench.action.openSettings", "cpcap");
      } else if (chosen === show) {
        output.show();
      }
    });
  }

  function restart(): Promise<void> {
    last = last
      .then(stop)
      .then(start)
      .catch((reason) => showError(`cpcap lsp failed to start: ${reason}. See the output.`));
    return last;
  }

  context.subscriptions.push(
    output,
    commands.registerCommand("cpcap.restart", restart),
    commands.registerCommand("cpcap.showOutput", () => output.show()),
    workspace.onDidGrantWorkspaceTrust(restart),
    workspace.onDidChangeConfiguration((change) => {
      // The client follows `cpcap.trace.server` itself.
      if (["cpcap.path", "cpcap.arguments"].some((name) => change.affectsConfiguration(name))) {
        clearTimeout(soon);
        soon = setTimeout(restart, PAUSE);
      }
    }),
  );
  // Do not block activation on the server.
  void restart();
}

export function deactivate(): Promise<void> {
  clearTimeout(soon);
  last = last.then(stop);
  return last;
}

async function stop(): Promise<void> {
  const stopped = client;
  client = undefined;
  // Stopping a crashed server fails, which must not prevent a restart.
  await stopped?.dispose().catch(() => {});
}
