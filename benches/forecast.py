#!/usr/bin/env python3
"""Compares `check` in two cpcap binaries, on Shoots that all use the one profile that changes.

Exits with 1 if the first binary takes more CPU time than the second for any change.
"""

import argparse
import random
import subprocess
import sys
import tempfile
from pathlib import Path

import inputs
from compare import Command, measure

SHOOTS_PER_FILE = 500
LATEST_PATCH = '    - version: "1.33.9"\n'
CHANGES = {
    "patch release": (LATEST_PATCH, LATEST_PATCH + LATEST_PATCH.replace("1.33.9", "1.33.10")),
    "expiration date": (LATEST_PATCH, LATEST_PATCH + '      expirationDate: "2090-01-01T00:00:00Z"\n'),
    "unused region": ("  regions:\n", '  regions:\n  - name: "unused"\n'),
}


def write_shoots(directory: Path, count: int, distinct: bool) -> None:
    """Unless they are `distinct`, the Shoots fall into 60 groups of equivalent ones."""
    generator = random.Random(1)

    def shoot(number: int) -> str:
        # Even numbers use the CloudProfile itself.
        text = inputs.shoot(2 * number, number // SHOOTS_PER_FILE, "aws")
        if distinct:
            text = text.replace("1.33.9", f"1.{generator.choice((32, 33, 34))}.{generator.randrange(10)}")
            text = text.replace("50Gi", f"{50 + number % 997}Gi")
            text = text.replace("Version: true", f"Version: {generator.choice(('true', 'false'))}")
        return text

    for start in range(0, count, SHOOTS_PER_FILE):
        numbers = range(start, min(start + SHOOTS_PER_FILE, count))
        (directory / f"shoots-{start}.yaml").write_text("".join(map(shoot, numbers)))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", type=Path)
    parser.add_argument("against", type=Path)
    parser.add_argument("--shoots", type=int, default=20_000, help="number of Shoots (default: 20000)")
    parser.add_argument("--runs", type=int, default=5, help="runs per command (default: 5)")
    options = parser.parse_args()
    profile = inputs.profile("aws", versions=3)
    identity = ["-c", "user.name=benchmark", "-c", "user.email=benchmark@example.com"]
    ratios = []
    print("| Shoots | Change | CPU time (ms) | Ratio | Exit codes |\n| --- | --- | --- | --- | --- |")
    for kind in ("similar", "distinct"):
        with tempfile.TemporaryDirectory() as name:
            work = Path(name)
            (work / "profile.yaml").write_text(profile)
            write_shoots(work, options.shoots, distinct=kind == "distinct")
            for arguments in ("init -q -b main", "add .", "commit -q -m base"):
                subprocess.run(["git", *identity, *arguments.split()], cwd=work, check=True)
            for change, (old, new) in CHANGES.items():
                if old not in profile:
                    sys.exit(f"the profile has nothing to replace for the change: {change}")
                (work / "profile.yaml").write_text(profile.replace(old, new, 1))
                command, other = (
                    Command(binary.resolve(), "check --base main", work) for binary in (options.binary, options.against)
                )
                first, second = measure(command, other, options.runs)
                ratios.append(first.cpu_seconds / second.cpu_seconds)
                print(
                    f"| {kind} | {change} | {first.cpu_seconds * 1000:.0f} / {second.cpu_seconds * 1000:.0f}"
                    f" | {ratios[-1]:.2f} | {first.exit_code} / {second.exit_code} |",
                    flush=True,
                )
    return int(max(ratios) > 1)


if __name__ == "__main__":
    sys.exit(main())
