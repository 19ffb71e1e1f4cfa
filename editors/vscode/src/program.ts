// Diagnoses why the language server cannot be started.

import { type ExecFileException, execFile } from "node:child_process";

/** Returns an error message if the program cannot run the server with these arguments. */
export async function diagnose(program: string, args: string[]): Promise<string | undefined> {
  const fault = await probe(program, []);
  if (fault) return describeError(program, fault.error);
  const rejected = await probe(program, args);
  return rejected && `Check the setting "cpcap.arguments": ${rejected.stderr.split("\n")[0]}.`;
}

/** Runs `cpcap lsp --help`, which validates the arguments without reading any file. */
function probe(
  program: string,
  args: string[],
): Promise<{ error: ExecFileException; stderr: string } | undefined> {
  return new Promise((done) => {
    execFile(program, ["lsp", ...args, "--help"], { timeout: 10_000 }, (error, _, stderr) =>
      done(error ? { error, stderr } : undefined),
    );
  });
}

function describeError(program: string, error: ExecFileException): string {
  const choose = `set "cpcap.path"`;
  if (error.code === "ENOENT") {
    return program === "cpcap"
      ? `cpcap is not in PATH. Install it, or ${choose}.`
      : `${program} does not exist. Check the setting "cpcap.path", or clear it to use the cpcap in PATH.`;
  }
  if (error.code === "EACCES") {
    return `${program} cannot be run: it is a directory or not executable. Make it executable, or ${choose}.`;
  }
  if (error.killed) return `${program} does not respond. If it is not cpcap, ${choose}.`;
  return `${program} has no language server: it is too old or not cpcap. Install a newer cpcap, or ${choose}.`;
}
