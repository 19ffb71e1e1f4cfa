"""Runs a released cpcap and a new one on the same repositories, and prints how their results differ.

Exits with 1 if the new one breaks a call, a stored file or a fingerprint, unless intended.toml lists that break.
The repositories are copied, and may be untrusted. Requires git, Helm and Kustomize.
"""

import argparse
import os
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from differences import Difference, print_differences
from runner import Runner
from scenarios import Scenario, list_scenarios


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="tools/comparison", description=__doc__)
    parser.add_argument("old", type=Path, help="the released binary")
    parser.add_argument("new", type=Path, help="the binary to test")
    parser.add_argument("repositories", type=Path, nargs="+", metavar="repository")
    parser.add_argument("--files", type=int, default=12, help="the most files per repository to use as arguments")
    parser.add_argument("--verbose", action="store_true", help="list every call, and not only one per difference")
    return parser.parse_args()


def main() -> int:
    options = parse_arguments()
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(os.cpu_count()) as pool:
        runner = Runner(options.old.resolve(), options.new.resolve(), Path(scratch))
        scenarios: list[Scenario] = []
        for repository in options.repositories:
            scenarios += list_scenarios(repository, options.files, runner)
        differences: list[Difference] = []
        for found in pool.map(lambda scenario: scenario.run(runner), scenarios):
            differences += found
        breaks = print_differences(differences, runner.old_version, options.verbose)
    old_renders, new_renders = runner.count_renders()
    print(f"calls: {len(runner.results)}, renders: {old_renders} before and {new_renders} now, breaks: {breaks}")
    return int(breaks > 0)


if __name__ == "__main__":
    sys.exit(main())
