#!/usr/bin/env python3
"""Compares `check` on a fleet with another build, for changes that need ever more node plans.

Exits with 1 if a change that leaves most Shoots alone costs more than 1.1 times the CPU time.
"""

import argparse
import subprocess
import sys
import tempfile
from pathlib import Path

import inputs
from compare import Command, commit_and_change, measure

LIMIT = 1.1
SHOOTS_PER_FILE = 50


def resize_volumes(path: Path) -> None:
    path.write_text(path.read_text().replace('"50Gi"', '"80Gi"'))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", type=Path)
    parser.add_argument("against", type=Path, help="the build to compare with")
    parser.add_argument("--shoots", type=int, default=20_000, help="the size of the fleet (default: 20000)")
    parser.add_argument("--runs", type=int, default=5, help="runs per command (default: 5)")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as work:
        fleet = Path(work)
        (fleet / "profile.yaml").write_text(inputs.profile("aws", versions=3))
        files = [fleet / f"shoots-{project}.yaml" for project in range(options.shoots // SHOOTS_PER_FILE)]
        for project, file in enumerate(files):
            shoots = (inputs.shoot(number, project, "aws") for number in range(SHOOTS_PER_FILE))
            file.write_text(inputs.namespaced_profile(project, "aws") + "".join(shoots))
        commit_and_change(fleet, "profile.yaml")
        first, second = (
            Command(binary.resolve(), "check --base main", fleet) for binary in (options.binary, options.against)
        )

        def compare(change: str) -> float:
            new, old = measure(first, second, options.runs)
            ratio = new.cpu_seconds / old.cpu_seconds
            print(
                f"| {change} | {new.cpu_seconds * 1000:.0f} / {old.cpu_seconds * 1000:.0f} | {ratio:.2f}"
                f" | {new.exit_code} / {old.exit_code} |",
                flush=True,
            )
            return ratio

        print("| Change | CPU time (ms) | Ratio | Exit codes |\n| --- | --- | --- | --- |")
        ratios = [compare("A patch release in the profile")]
        subprocess.run(["git", "checkout", "-q", "."], cwd=fleet, check=True)
        resize_volumes(files[0])
        ratios.append(compare(f"A rollout in {SHOOTS_PER_FILE} Shoots"))
        for file in files:
            resize_volumes(file)
        compare("A rollout in every Shoot")
        return int(max(ratios) > LIMIT)


if __name__ == "__main__":
    sys.exit(main())
