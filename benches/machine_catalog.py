#!/usr/bin/env python3
"""Measures `lint` with an Azure catalog of 200 MiB, and with a tenth of its regions.

Exits with 1 if the large catalog needs more than 150 MiB, or more than 13 times the CPU time.
"""

import argparse
import json
import sys
import tempfile
from pathlib import Path

from compare import GROWTH_LIMIT, ROOT, Command, measure
from inputs import Manifest

MEMORY_LIMIT_MIB = 150
MACHINE_TYPES = 1200


def size_record(cpus: int, region: str) -> Manifest:
    values = {"vCPUs": str(cpus), "MemoryGB": str(4 * cpus), "HyperVGenerations": "V1,V2"}
    values |= {f"OtherProperty{number}": "True" for number in range(25)}
    return {
        "capabilities": [{"name": name, "value": value} for name, value in values.items()],
        "locationInfo": [{"location": region, "zones": ["1", "2", "3"]}],
        "name": f"Standard_D{cpus}s_v5",
        "resourceType": "virtualMachines",
    }


def write_catalog(path: Path, mebibytes: int) -> None:
    """Writes one list, in which every region repeats all machine types."""
    with path.open("w") as file:
        count = 0
        while file.tell() < mebibytes << 20:
            region, index = divmod(count, MACHINE_TYPES)
            file.write(",\n" if count else "[\n")
            file.write(json.dumps(size_record(index + 1, f"region{region}"), indent=2))
            count += 1
        file.write("\n]\n")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", type=Path)
    parser.add_argument("--runs", type=int, default=3, help="runs per command (default: 3)")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as directory:
        work = Path(directory)
        (work / "azure.yaml").write_text((ROOT / "testdata/fixtures/hardware/azure.yaml").read_text())

        def prepare(mebibytes: int) -> Command:
            write_catalog(work / f"{mebibytes}.json", mebibytes)
            return Command(options.binary.resolve(), f"lint azure.yaml --machine-catalog {mebibytes}.json", work)

        small, large = measure(prepare(20), prepare(200), runs=options.runs)
    if small.exit_code or large.exit_code:
        sys.exit(f"a command failed: {small}, {large}")
    growth = large.cpu_seconds / small.cpu_seconds
    print(f"200 MiB / 20 MiB: {growth:.1f}× the CPU time; peak memory {large.peak_mib:.0f} / {small.peak_mib:.0f} MiB")
    return int(large.peak_mib > MEMORY_LIMIT_MIB or growth > GROWTH_LIMIT)


if __name__ == "__main__":
    sys.exit(main())
