#!/usr/bin/env python3
"""Compares cpcap with kubeconform, and each command at 1x and 10x the input. Runs on Linux.

Builds the `release` profile of cpcap with Cargo, and kubeconform with Go.
Exits with 1 if ten times the input costs any command more than 13 times the CPU time.
"""

import argparse
import os
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
from dataclasses import dataclass, field
from pathlib import Path

import inputs

ROOT = Path(__file__).resolve().parent.parent
GROWTH_LIMIT = 13
# Half of the machine types are Arm ones, so the names of Intel types give many warnings.
INTEL_NAMES = (r"\bm(\d+)\.large", r"m6i.\1xlarge")
SHOOT_ERRORS = {
    "an unknown Kubernetes version": (r'(?m)^    version: "1.33.9"', '    version: "1.33.99"'),
    "an unknown machine type": (r"type: m(\d)\.large", r"type: m\1z.large"),
    "a misspelled field": (r"(?m)^  region:", "  regoin:"),
}
CONTEXT = "--with project.yaml --with shoots.yaml"
GROWTH_COMMANDS = [
    "lint .",
    "lint --diff .",
    "check --base main",
    "diff --git main",
    "match -p profile.yaml -m m0.large",
    "table profile.yaml",
    f"report profile.yaml {CONTEXT} -o .site",
    "render project.yaml --with profile.yaml",
    "verbs .",
    f"uses profile.yaml {CONTEXT}",
    "resolve shoots.yaml --with profile.yaml --with project.yaml",
    "maintain shoots.yaml --with profile.yaml --with project.yaml",
    f"add kubernetes 1.33.11 --like 1.33.9 -p profile.yaml {CONTEXT}",
    f"retire kubernetes 1.33.9 -p profile.yaml {CONTEXT}",
    "migrate --diff legacy.yaml",
    "lsp --check",
]


@dataclass(frozen=True)
class Usage:
    cpu_seconds: float
    peak_mib: float
    exit_code: int


@dataclass(frozen=True)
class Command:
    program: Path
    arguments: str
    directory: Path
    variables: dict[str, str] = field(default_factory=dict)

    def run(self) -> Usage:
        argv = [str(self.program), *self.arguments.split()]
        process = subprocess.Popen(
            argv,
            cwd=self.directory,
            env=os.environ | self.variables,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
        )
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode not in (0, 1, 2):
            sys.exit(f"{argv} crashed with status {process.returncode}")
        return Usage(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024, process.returncode)


def measure(*commands: Command, runs: int) -> list[Usage]:
    """Median CPU time and peak memory of commands, run alternately so that load affects all of them."""
    rounds = [[command.run() for command in commands] for _ in range(runs)]
    return [
        Usage(
            statistics.median(usage.cpu_seconds for usage in samples),
            max(usage.peak_mib for usage in samples),
            samples[0].exit_code,
        )
        for samples in zip(*rounds, strict=True)
    ]


def commit_and_change(directory: Path, profile: str) -> None:
    inputs.commit_all(directory)
    inputs.add_patch_release(directory / profile)


def install_kubeconform() -> Path:
    directory = ROOT / "target/tools/bin"
    module = "github.com/yannh/kubeconform/cmd/kubeconform@v0.8.0"
    subprocess.run(["go", "install", module], env=os.environ | {"GOBIN": str(directory)}, check=True)
    return directory / "kubeconform"


def write_variant(original: Path, copy: Path, pattern: str, replacement: str) -> Path:
    """Copies a manifest or a directory of them, and replaces a regular expression in each."""
    files = {original: copy}
    if original.is_dir():
        copy.mkdir()
        files = {path: copy / path.name for path in original.glob("*.yaml")}
    for source, target in files.items():
        target.write_text(re.sub(pattern, replacement, source.read_text()))
    return copy


def print_comparisons(cpcap: Path, other: Path | None, work: Path, runs: int) -> None:
    (work / "profile.yaml").write_text(inputs.profile("large", versions=62, machine_types=242))
    landscape = work / "landscape"
    inputs.write_landscape(landscape)
    commit_and_change(landscape, "profile-0.yaml")
    shutil.copytree(ROOT / "docs/schemas", work / "schemas")
    kubeconform, schemas = install_kubeconform(), "-schema-location schemas/{{.ResourceKind}}.schema.json"
    lint_profile, lint_landscape = Command(cpcap, "lint profile.yaml", work), Command(cpcap, "lint .", landscape)
    pairs = {
        "kubeconform / `lint`, large profile": (Command(kubeconform, f"{schemas} profile.yaml", work), lint_profile),
        "kubeconform / `lint`, landscape": (Command(kubeconform, f"{schemas} landscape", work), lint_landscape),
        "`check` / `lint`, landscape": (Command(cpcap, "check --base main", landscape), lint_landscape),
    }
    for name, path in {"large profile": "profile.yaml", "landscape": "landscape"}.items():
        copy = write_variant(work / path, work / f"warnings-{path}", *INTEL_NAMES)
        pairs[f"kubeconform / `lint`, {name} with warnings"] = (
            Command(kubeconform, f"{schemas} {copy.name}", work),
            Command(cpcap, f"lint {copy.name}", work),
        )
    for number, (name, (pattern, replacement)) in enumerate(SHOOT_ERRORS.items()):
        copy = write_variant(landscape, work / f"errors-{number}", pattern, replacement)
        pairs[f"`lint` with {name} in each Shoot / `lint`"] = (Command(cpcap, "lint .", copy), lint_landscape)
    if other:
        for command in (lint_profile, lint_landscape, Command(cpcap, "diff --git main", landscape)):
            pairs[f"`{command.arguments}` / other build"] = (
                command,
                Command(other, command.arguments, command.directory),
            )
    print("| Comparison | CPU time (ms) | Ratio | Peak memory (MiB) | Exit codes |\n| --- | --- | --- | --- | --- |")
    for name, commands in pairs.items():
        first, second = measure(*commands, runs=runs)
        print(
            f"| {name} | {first.cpu_seconds * 1000:.0f} / {second.cpu_seconds * 1000:.0f}"
            f" | {first.cpu_seconds / second.cpu_seconds:.2f} | {first.peak_mib:.0f} / {second.peak_mib:.0f}"
            f" | {first.exit_code} / {second.exit_code} |",
            flush=True,
        )


def print_growth(cpcap: Path, work: Path, runs: int) -> bool:
    """Prints how CPU time grows with ten times the input, and returns whether it exceeds the limit."""
    kinds, scales = ("valid", "invalid"), (1, 10)
    for kind in kinds:
        for scale in scales:
            inputs.write_scaled(work / f"{kind}-{scale}", scale, mistakes=kind == "invalid")
            commit_and_change(work / f"{kind}-{scale}", "profile.yaml")
    print("\n| Command | Valid input | Invalid input |\n| --- | --- | --- |")
    exceeds_limit = False
    for arguments in GROWTH_COMMANDS:
        cells = []
        for kind in kinds:
            small, large = (Command(cpcap, arguments, work / f"{kind}-{scale}") for scale in scales)
            before, after = measure(small, large, runs=runs)
            growth = after.cpu_seconds / before.cpu_seconds
            exceeds_limit |= growth > GROWTH_LIMIT
            cells.append(f"{growth:.1f}× ({after.cpu_seconds * 1000:.0f} ms, exit {after.exit_code})")
        name = arguments.split()[0] + (" --diff" if "--diff" in arguments else "")
        print(f"| `{name}` | {' | '.join(cells)} |", flush=True)
    return exceeds_limit


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", type=Path, help="measure this binary instead of building one")
    parser.add_argument("--against", type=Path, help="also compare with another cpcap binary")
    parser.add_argument("--runs", type=int, default=5, help="runs per command (default: 5)")
    parser.add_argument("--no-growth", action="store_true", help="skip the measurement of growth")
    options = parser.parse_args()
    if not options.binary:
        subprocess.run(["cargo", "build", "--locked", "--release", "--target-dir=target"], cwd=ROOT, check=True)
    cpcap = (options.binary or ROOT / "target/release/cpcap").resolve()
    with tempfile.TemporaryDirectory() as work:
        print_comparisons(cpcap, options.against and options.against.resolve(), Path(work), options.runs)
        if options.no_growth:
            return 0
        return int(print_growth(cpcap, Path(work), options.runs))


if __name__ == "__main__":
    sys.exit(main())
