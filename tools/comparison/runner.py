"""Runs a call with either binary, and counts the renderers that it starts."""

import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

RENDERERS = ("helm", "kustomize")
# Whether a version has expired must not depend on the day of the run.
NOW = "2027-01-01"


class Renderers(Enum):
    """What a call finds on its PATH."""

    WORKING = ""
    MISSING = " (without renderers)"
    BROKEN = " (with renderers that cannot start)"


@dataclass(frozen=True)
class Call:
    arguments: tuple[str, ...]
    renderers: Renderers = Renderers.WORKING

    def extend(self, *arguments: str) -> Call:
        return Call(self.arguments + arguments, self.renderers)

    def __str__(self) -> str:
        return shlex.join(self.arguments) + self.renderers.value


@dataclass(frozen=True)
class Finding:
    rule: str
    file: str
    fingerprint: str


@dataclass(frozen=True)
class Result:
    exit_code: int
    stdout: str
    stderr: str
    # Only `lint` has any.
    findings: tuple[Finding, ...]
    renders: int


class Runner:
    def __init__(self, old: Path, new: Path, scratch: Path) -> None:
        self.old = old
        self.new = new
        self.scratch = scratch
        self.old_version = subprocess.check_output([old, "--version"], text=True).split()[1]
        self.results: list[tuple[Result, Result]] = []
        for renderers in Renderers:
            self.install_programs(renderers)

    def install_programs(self, renderers: Renderers) -> None:
        """Leaves out kubectl, so that no call can reach a cluster."""
        directory = self.scratch / renderers.name
        directory.mkdir()
        (directory / "git").symlink_to(find_program("git"))
        if renderers is Renderers.MISSING:
            return
        for name in RENDERERS:
            script = f'echo >> "$RENDER_LOG"\nexec {shlex.quote(find_program(name))} "$@"'
            if renderers is Renderers.BROKEN:
                script = "echo 'No version is set' >&2\nexit 126"
            (directory / name).write_text(f"#!/bin/sh\n{script}\n")
            (directory / name).chmod(0o755)

    def run(self, binary: Path, call: Call, directory: Path) -> Result:
        command = call.arguments[0]
        arguments = list(call.arguments)
        if command not in ("config", "init", "migrate", "render", "verbs"):
            arguments += ["--now", NOW]
        if command == "lint":
            arguments += ["--format", "gitlab"]
        with tempfile.NamedTemporaryFile(dir=self.scratch) as log:
            environment = {
                "PATH": str(self.scratch / call.renderers.name),
                "HOME": str(self.scratch),
                "RENDER_LOG": log.name,
                "GOGC": "400",
            }
            process = subprocess.run(
                [binary, *arguments],
                cwd=directory,
                env=environment,
                stdin=subprocess.DEVNULL,
                capture_output=True,
                text=True,
                check=False,
            )
            renders = os.path.getsize(log.name)
        findings = read_findings(process.stdout) if command == "lint" else ()
        return Result(process.returncode, process.stdout, process.stderr, findings, renders)

    def run_both(self, call: Call, directory: Path) -> tuple[Result, Result]:
        results = (self.run(self.old, call, directory), self.run(self.new, call, directory))
        self.results.append(results)
        return results

    def count_renders(self) -> tuple[int, int]:
        return sum(old.renders for old, _ in self.results), sum(new.renders for _, new in self.results)


def find_program(name: str) -> str:
    return shutil.which(name) or sys.exit(f"{name} was not found in PATH")


def read_findings(report: str) -> tuple[Finding, ...]:
    issues = json.loads(report or "[]")
    return tuple(Finding(issue["check_name"], issue["location"]["path"], issue["fingerprint"]) for issue in issues)
