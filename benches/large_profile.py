#!/usr/bin/env python3
"""Compares `check` with `maintain --summary` on a large profile with many children and varied Shoots.

Exits with 1 if checking a new Kubernetes patch version takes more than four times the CPU time.
"""

import argparse
import copy
import json
import random
import subprocess
import sys
import tempfile
from pathlib import Path

import inputs
from compare import Command, measure
from inputs import Manifest

LIMIT = 4
VERSIONS = 62
MACHINE_TYPES = 242
SHOOTS_PER_PROJECT = 5


def manifest(kind: str, metadata: Manifest, spec: Manifest) -> Manifest:
    return {"apiVersion": "core.gardener.cloud/v1beta1", "kind": kind, "metadata": metadata, "spec": spec}


def expiring_profile() -> Manifest:
    """All versions but the latest Kubernetes expire, so the forecast of a Shoot has dozens of windows."""
    spec = inputs.profile_spec(VERSIONS, MACHINE_TYPES, legacy=False)
    older = [f"1.{minor}.{patch}" for minor in range(34, 29, -1) for patch in range(12, 4, -1)]
    expiring = [{"version": version, "expirationDate": inputs.EXPIRATION} for version in older]
    spec["kubernetes"]["versions"] = [{"version": "1.35.0"}, *expiring]
    for image in spec["machineImages"]:
        image["updateStrategy"] = "minor"
        for number, version in enumerate(image["versions"]):
            version["classification"] = "deprecated"
            version["expirationDate"] = f"209{number % 9}-0{1 + number % 9}-01T00:00:00Z"
    return spec


def varied_shoot(number: int, profile: Manifest, generator: random.Random) -> Manifest:
    # Odd numbers use the NamespacedCloudProfile.
    spec = inputs.shoot_spec(2 * number + 1, "aws")
    spec["kubernetes"]["version"] = generator.choice(profile["kubernetes"]["versions"])["version"]
    auto_update = spec["maintenance"]["autoUpdate"]
    for name in auto_update:
        auto_update[name] = generator.random() < 0.5
    image = profile["machineImages"][0]
    for pool in spec["provider"]["workers"]:
        machine = generator.choice(profile["machineTypes"])
        pool["volume"]["size"] = f"{generator.randint(30, 200)}Gi"
        pool["machine"] = {
            "type": machine["name"],
            "architecture": machine["capabilities"]["architecture"][0],
            "image": {"name": image["name"], "version": generator.choice(image["versions"])["version"]},
        }
    return spec


def export(profile: Manifest, projects: int) -> Manifest:
    generator = random.Random(1)
    extended = {"version": "1.30.5", "expirationDate": "2096-01-01T00:00:00Z"}
    child = {"parent": {"kind": "CloudProfile", "name": "aws"}, "kubernetes": {"versions": [extended]}}

    def stored(kind: str, name: str, number: int, spec: Manifest) -> Manifest:
        namespace = f"garden-p{number % projects}"
        return manifest(kind, {"name": name, "namespace": namespace, "uid": f"{namespace}-{name}"}, spec)

    items = [stored("NamespacedCloudProfile", "extended", number, child) for number in range(projects)]
    for number in range(projects * SHOOTS_PER_PROJECT):
        items.append(stored("Shoot", f"s{number}", number, varied_shoot(number, profile, generator)))
    return {"apiVersion": "v1", "kind": "List", "items": items}


def add_kubernetes_patch(spec: Manifest) -> None:
    spec["kubernetes"]["versions"].insert(0, {"version": "1.35.1"})


def add_image_version(spec: Manifest) -> None:
    spec["machineImages"][0]["versions"].append(inputs.image_version(VERSIONS, legacy=False))
    references = inputs.provider_version(inputs.IMAGES[0], VERSIONS, legacy=False)
    spec["providerConfig"]["machineImages"][0]["versions"].append(references)


def write_profile(repository: Path, spec: Manifest) -> None:
    (repository / "profile.json").write_text(json.dumps(manifest("CloudProfile", {"name": "aws"}, spec), indent=1))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", type=Path)
    parser.add_argument("--projects", type=int, default=400, help="projects with five Shoots each (default: 400)")
    parser.add_argument("--runs", type=int, default=3, help="runs per command (default: 3)")
    options = parser.parse_args()
    base = expiring_profile()
    with tempfile.TemporaryDirectory() as work:
        repository = Path(work, "repository")
        repository.mkdir()
        write_profile(repository, base)
        Path(work, "live.json").write_text(json.dumps(export(base, options.projects)))
        identity = ["-c", "user.name=benchmark", "-c", "user.email=benchmark@example.com"]
        for arguments in ("init -q -b main", "add .", "commit -q -m base"):
            subprocess.run(["git", *identity, *arguments.split()], cwd=repository, check=True)
        check, maintain = (
            Command(options.binary.resolve(), f"{command} --stored ../live.json", repository)
            for command in ("check --base main", "maintain profile.json --summary")
        )
        ratios = []
        print("| Change | `check` / `maintain --summary` (ms) | Ratio | Peak memory (MiB) |\n| --- | --- | --- | --- |")
        for change, edit in (("Kubernetes patch", add_kubernetes_patch), ("Image version", add_image_version)):
            spec = copy.deepcopy(base)
            edit(spec)
            write_profile(repository, spec)
            first, second = measure(check, maintain, options.runs)
            if first.exit_code or second.exit_code:
                sys.exit(f"{change}: check exits with {first.exit_code}, and maintain with {second.exit_code}")
            ratios.append(first.cpu_seconds / second.cpu_seconds)
            print(
                f"| {change} | {first.cpu_seconds * 1000:.0f} / {second.cpu_seconds * 1000:.0f} | {ratios[-1]:.1f}"
                f" | {first.peak_mib:.0f} / {second.peak_mib:.0f} |",
                flush=True,
            )
    return int(ratios[0] > LIMIT)


if __name__ == "__main__":
    sys.exit(main())
