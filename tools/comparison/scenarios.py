"""Generates the calls, mistakes and stored files for a repository."""

import re
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

from differences import Difference, compare_results, compare_suppressions
from runner import Call, Renderers, Runner

SETTINGS = ".cpcap.yaml"
HOOK = ("lint", "--skip-unrelated", "--with", ".")
EXPORT = ("--stored", "../export.yaml")
# It shares no object with any repository.
EXPORT_TEXT = """apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: exported}
spec:
  type: example
  kubernetes: {versions: [{version: 1.34.1}]}
  machineImages: [{name: linux, versions: [{version: 1.0.0}]}]
  machineTypes: [{name: small, cpu: "2", gpu: "0", memory: 4Gi}]
  regions: [{name: north}]
"""
# A pattern and its replacement. The last match in a file is edited.
MISTAKES = {
    "an unknown key": (r"^(?:( *)- (?:name|version): .*|spec:)$", r"\g<0>\n\1  vendorExtension: true"),
    "an invalid version": (r"([vV]ersion: +\"?\d+\.\d+)\.\d+", r"\1.x"),
}


@dataclass(frozen=True)
class Repository:
    name: str
    # A committed copy, which no call edits.
    directory: Path


@dataclass(frozen=True)
class PlainCall:
    """A call in the repository as it is."""

    repository: Repository
    call: Call

    def run(self, runner: Runner) -> list[Difference]:
        old, new = runner.run_both(self.call, self.repository.directory)
        return compare_results(old, new, f"{self.repository.name}: {self.call}")


@dataclass(frozen=True)
class Mistake:
    """Calls with a mistake in one file, also after the released binary has accepted its findings."""

    repository: Repository
    name: str
    file: str
    text: str

    def run(self, runner: Runner) -> list[Difference]:
        directory = copy_repository(self.repository.directory, runner)
        (directory / self.file).write_text(self.text)
        situation = f"{self.repository.name}, with {self.name} in {self.file}"
        differences: list[Difference] = []
        for arguments in [("check", "--base", "main"), ("lint",), ("lint", self.file), (*HOOK, self.file)]:
            call = Call(arguments)
            before, new = runner.run_both(call, directory)
            differences += compare_results(before, new, f"{situation}: {call}")
            rules = sorted({finding.rule for finding in before.findings})
            if not rules:
                continue
            for kind, accept in STORED_FILES.items():
                copy = copy_repository(directory, runner)
                accepting_call = accept(Acceptance(copy, self.file, rules, call, runner))
                old, new = runner.run_both(accepting_call, copy)
                description = f"{situation} and {kind}: {accepting_call}"
                differences += compare_results(old, new, description)
                differences += compare_suppressions(before, old, new, description)
                shutil.rmtree(copy)
        shutil.rmtree(directory)
        return differences


Scenario = PlainCall | Mistake


@dataclass(frozen=True)
class Acceptance:
    """The findings of a call that a stored file should suppress."""

    directory: Path
    file: str
    rules: list[str]
    call: Call
    runner: Runner


def write_baseline(acceptance: Acceptance) -> Call:
    call = acceptance.call.extend("--baseline", "baseline.json")
    acceptance.runner.run(acceptance.runner.old, call.extend("--write-baseline"), acceptance.directory)
    return call


def write_override(acceptance: Acceptance) -> Call:
    with (acceptance.directory / SETTINGS).open("a") as settings:
        settings.write(f'\noverrides:\n- paths: ["/{acceptance.file}"]\n  ignore: [{", ".join(acceptance.rules)}]\n')
    return acceptance.call


def write_comment(acceptance: Acceptance) -> Call:
    file = acceptance.directory / acceptance.file
    file.write_text(f"# cpcap: ignore-file[{', '.join(acceptance.rules)}] accepted\n{file.read_text()}")
    return acceptance.call


STORED_FILES: dict[str, Callable[[Acceptance], Call]] = {
    "a baseline": write_baseline,
    "an override": write_override,
    "a comment": write_comment,
}


def copy_repository(source: Path, runner: Runner) -> Path:
    directory = Path(tempfile.mkdtemp(dir=runner.scratch))
    shutil.copytree(source, directory, symlinks=True, dirs_exist_ok=True)
    return directory


def prepare_repository(source: Path, runner: Runner) -> Repository:
    """Commits a copy. Without settings, it gets those that the released binary proposes."""
    directory = Path(tempfile.mkdtemp(dir=runner.scratch))
    shutil.copytree(source, directory, symlinks=True, dirs_exist_ok=True, ignore=shutil.ignore_patterns(".git"))
    git = ["git", "-C", str(directory), "-c", "user.name=cpcap", "-c", "user.email=cpcap@example.com"]
    subprocess.run([*git, "init", "--quiet", "--initial-branch=main"], check=True)
    if not (directory / SETTINGS).exists():
        runner.run(runner.old, Call(("init",)), directory)
    subprocess.run([*git, "add", "--all"], check=True)
    subprocess.run([*git, "-c", "commit.gpgsign=false", "commit", "--quiet", "--message=Base"], check=True)
    return Repository(source.resolve().name, directory)


def select_files(directory: Path, limit: int) -> list[str]:
    """Spreads the selection over the whole repository. A link is left out, because a mistake would follow it."""
    paths = [path for path in directory.rglob("*") if path.suffix in (".yaml", ".yml", ".tpl")]
    files = sorted(path.relative_to(directory).as_posix() for path in paths if path.is_file() and not path.is_symlink())
    files = [file for file in files if not file.startswith(".")]
    count = min(limit, len(files))
    return [files[index * len(files) // count] for index in range(count)]


def list_calls(files: list[str]) -> Iterator[Call]:
    for command in ("config", "lint", "maintain", "migrate", "render", "resolve", "table", "uses", "verbs"):
        yield Call((command,))
    yield Call(("check", "--base", "main"))
    yield Call(("diff", "--git", "main"))
    for directory in sorted({str(Path(file).parent) for file in files}):
        yield Call(("lint", directory, "--old", directory))
        yield Call(("diff", directory, directory))
    for file in files:
        for command in ("lint", "maintain", "render", "table", "uses"):
            yield Call((command, file))
        yield Call(("lint", file, *EXPORT))
        yield Call(("lint", file, "--old", file))
        yield Call(("lint", "--no-config", file, "--with", "."))
        yield Call(("maintain", file, "--with", ".", "--until", "90d"))
        yield Call(("resolve", file, "--with", ".", "--format", "json"))
        yield Call(("diff", file, file))
        for renderers in Renderers:
            yield Call((*HOOK, file), renderers)


def list_scenarios(source: Path, limit: int, runner: Runner) -> list[Scenario]:
    (runner.scratch / "export.yaml").write_text(EXPORT_TEXT)
    repository = prepare_repository(source, runner)
    files = select_files(repository.directory, limit)
    scenarios: list[Scenario] = [PlainCall(repository, call) for call in list_calls(files)]
    for file in files:
        text = (repository.directory / file).read_text(errors="replace")
        for name, (pattern, replacement) in MISTAKES.items():
            for match in list(re.finditer(pattern, text, re.MULTILINE))[-1:]:
                edited = text[: match.start()] + match.expand(replacement) + text[match.end() :]
                scenarios.append(Mistake(repository, name, file, edited))
    return scenarios
