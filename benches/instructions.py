#!/usr/bin/env python3
"""Compares the instructions that two cpcap binaries execute. Requires Linux, git and Valgrind.

Both binaries must have been built with the same settings; debug builds will do.
Exits with 1 if the new one needs over 5% more for any case.
"""

import argparse
import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import inputs
import large_profile

LIMIT = 1.05
SIZE = large_profile.Size(machine_types=24, versions=4, projects=3, shoots=15)
FAMILY = "profile.yaml children.yaml"
CASES = {
    "lint-profile": "lint profile.yaml",
    "lint-landscape": f"lint {FAMILY} shoots.yaml",
    "match": f"match {FAMILY} -m m0.large -i gardenlinux",
    "table": f"table {FAMILY}",
    "check": "check --base main",
    "migrate": "migrate --diff ../legacy.yaml ../legacy-children.yaml",
}


def prepare_repository(work: Path) -> Path:
    """Returns a repository with findings, in which an image is released and some nodes are replaced."""
    repository = work / "repository"
    repository.mkdir()
    spec = large_profile.expiring_profile(SIZE)
    # The name of an Intel machine type makes this Arm one a finding.
    spec["machineTypes"][2]["name"] = "m6i.large"
    large_profile.write_profile(repository / "profile.yaml", spec)
    legacy = large_profile.expiring_profile(SIZE, legacy=True)
    large_profile.write_profile(work / "legacy.yaml", legacy)
    large_profile.write_fleet(work, spec, SIZE, own_entries="all")
    for name in ("children.yaml", "shoots.yaml"):
        (work / name).rename(repository / name)
    inputs.commit_all(repository)
    large_profile.add_image_version(spec)
    large_profile.write_profile(repository / "profile.yaml", spec)
    shoots = repository / "shoots.yaml"
    shoots.write_text(re.sub(r'"\d+Gi"', '"250Gi"', shoots.read_text(), count=10))
    return repository


def count_instructions(binary: Path, arguments: str, directory: Path, processor: int) -> int:
    """Runs on one processor, because the count depends on the number of threads."""
    os.sched_setaffinity(0, {processor})
    with tempfile.TemporaryDirectory() as scratch:
        counts = Path(scratch, "counts")
        valgrind = ["valgrind", "--tool=cachegrind", "--cache-sim=no", f"--cachegrind-out-file={counts}"]
        command = [*valgrind, str(binary), *arguments.split()]
        result = subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)
        # A command that stops early would seem fast.
        if result.returncode not in (0, 1) or not result.stdout:
            sys.exit(f"`{binary} {arguments}` failed with exit code {result.returncode}:\n{result.stderr}")
        return int(counts.read_text().rpartition("summary:")[2])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("new", type=Path)
    parser.add_argument("old", type=Path)
    parser.add_argument("--cases", nargs="+", choices=CASES, default=CASES, help="run only these")
    options = parser.parse_args()
    processors = os.sched_getaffinity(0)
    regressions = []
    print("| Case | New (millions) | Old (millions) | Ratio |\n| --- | --- | --- | --- |")
    with tempfile.TemporaryDirectory() as work, ThreadPoolExecutor() as pool:
        repository = prepare_repository(Path(work))
        for name in options.cases:
            new = pool.submit(count_instructions, options.new.resolve(), CASES[name], repository, min(processors))
            old = pool.submit(count_instructions, options.old.resolve(), CASES[name], repository, max(processors))
            ratio = new.result() / old.result()
            print(f"| {name} | {new.result() / 1e6:.0f} | {old.result() / 1e6:.0f} | {ratio:.3f} |", flush=True)
            if ratio > LIMIT:
                regressions.append(name)
    if regressions:
        print(f"over {LIMIT - 1:.0%} more instructions: {', '.join(regressions)}", file=sys.stderr)
    return int(bool(regressions))


if __name__ == "__main__":
    sys.exit(main())
