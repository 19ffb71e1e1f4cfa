#!/usr/bin/env python3
"""Compares `match`, which validates the profile, with `match` and `lint` of a build that does not (1.1.0).

Exits with 1 if it takes more CPU time than both together.
"""

import argparse
import sys
import tempfile
from pathlib import Path

import inputs
from compare import Command, measure

MATCH = "match -p profile.yaml -m m0.large"
LINT = "lint profile.yaml"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("new", type=Path)
    parser.add_argument("old", type=Path)
    parser.add_argument("--runs", type=int, default=5, help="runs per command (default: 5)")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory:
        work = Path(directory)
        (work / "profile.yaml").write_text(inputs.profile("large", versions=62, machine_types=242))
        validated = Command(options.new.resolve(), MATCH, work)

        def relative_time(arguments: str) -> float:
            new, old = measure(validated, Command(options.old.resolve(), arguments, work), options.runs)
            if new.exit_code or old.exit_code:
                sys.exit(f"a command failed: {new}, {old}")
            return old.cpu_seconds / new.cpu_seconds

        ratio = 1 / (relative_time(MATCH) + relative_time(LINT))
    print(f"new `match` / (old `match` + old `lint`): {ratio:.2f}")
    return int(ratio > 1)


if __name__ == "__main__":
    sys.exit(main())
