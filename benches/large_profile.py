#!/usr/bin/env python3
"""Compares `check` with `maintain --summary` on a large profile with many children and varied Shoots.

Exits with 1 if checking a new version takes more than four times the CPU time, or if it takes more than
13 times as long as with a tenth of the image versions, machine types, children and Shoots.
"""

import argparse
import json
import random
import subprocess
import sys
import tempfile
from collections.abc import Callable
from datetime import date, timedelta
from pathlib import Path

import inputs
from compare import GROWTH_LIMIT, Command, measure
from inputs import Manifest

LIMIT = 4
VERSIONS = 62
MACHINE_TYPES = 242
SHOOTS_PER_PROJECT = 5
CHECK = "check --base main --stored ../live.json"
MAINTAIN = "maintain profile.json --summary --stored ../live.json"


def manifest(kind: str, metadata: Manifest, spec: Manifest) -> Manifest:
    return {"apiVersion": "core.gardener.cloud/v1beta1", "kind": kind, "metadata": metadata, "spec": spec}


def expiring_profile(divisor: int = 1) -> Manifest:
    """All versions but the latest Kubernetes expire, so the forecast of a Shoot has dozens of windows."""
    spec = inputs.profile_spec(VERSIONS // divisor, MACHINE_TYPES // divisor, legacy=False)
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


def child_spec(number: int, own_entries: str | None) -> Manifest:
    extended = {"version": "1.30.5", "expirationDate": "2096-01-01T00:00:00Z"}
    spec: Manifest = {"parent": {"kind": "CloudProfile", "name": "aws"}, "kubernetes": {"versions": [extended]}}
    if own_entries in ("machine-type", "all"):
        spec["machineTypes"] = [inputs.machine_type(1000 + number)]
    if own_entries in ("expiration", "all"):
        extended["expirationDate"] = f"{date(2096, 1, 1) + timedelta(days=number)}T00:00:00Z"
    if own_entries in ("image-version", "all"):
        image = inputs.IMAGES[0]
        version = inputs.image_version(1000 + number, legacy=False) | {"classification": "preview"}
        references = inputs.provider_version(image, 1000 + number, legacy=False)
        spec["machineImages"] = [{"name": image, "versions": [version]}]
        spec["providerConfig"] = {
            "apiVersion": inputs.AWS_API,
            "kind": "CloudProfileConfig",
            "machineImages": [{"name": image, "versions": [references]}],
        }
    return spec


def export(profile: Manifest, projects: int, own_entries: str | None) -> Manifest:
    generator = random.Random(1)

    def stored(kind: str, name: str, number: int, spec: Manifest) -> Manifest:
        namespace = f"garden-p{number % projects}"
        return manifest(kind, {"name": name, "namespace": namespace, "uid": f"{namespace}-{name}"}, spec)

    children = [child_spec(number, own_entries) for number in range(projects)]
    items = [stored("NamespacedCloudProfile", "extended", number, child) for number, child in enumerate(children)]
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


def prepare_change(work: Path, edit: Callable[[Manifest], None], options: argparse.Namespace, divisor: int) -> Path:
    """Returns a new repository in which the profile is edited. The export is next to it."""
    repository = Path(tempfile.mkdtemp(dir=work), "repository")
    repository.mkdir()
    spec = expiring_profile(divisor)
    write_profile(repository, spec)
    (repository.parent / "live.json").write_text(
        json.dumps(export(spec, options.projects // divisor, options.own_entries))
    )
    identity = ["-c", "user.name=benchmark", "-c", "user.email=benchmark@example.com"]
    for arguments in ("init -q -b main", "add .", "commit -q -m base"):
        subprocess.run(["git", *identity, *arguments.split()], cwd=repository, check=True)
    edit(spec)
    write_profile(repository, spec)
    return repository


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", type=Path)
    parser.add_argument("--projects", type=int, default=400, help="projects with five Shoots each (default: 400)")
    parser.add_argument(
        "--own-entries",
        nargs="?",
        const="machine-type",
        choices=["machine-type", "expiration", "image-version", "all"],
        help="what each child has of its own (default: machine-type)",
    )
    parser.add_argument("--runs", type=int, default=3, help="runs per command (default: 3)")
    options = parser.parse_args()
    binary = options.binary.resolve()
    is_too_slow = False
    print("| Change | `check` / `maintain --summary` (ms) | Ratio | Peak memory (MiB) | Growth |")
    print("| --- | --- | --- | --- | --- |")
    with tempfile.TemporaryDirectory() as work:
        for change, edit in (("Kubernetes patch", add_kubernetes_patch), ("Image version", add_image_version)):
            large = prepare_change(Path(work), edit, options, divisor=1)
            small = prepare_change(Path(work), edit, options, divisor=10)
            check, maintain = measure(Command(binary, CHECK, large), Command(binary, MAINTAIN, large), options.runs)
            tenth, whole = measure(Command(binary, CHECK, small), Command(binary, CHECK, large), options.runs)
            if check.exit_code or maintain.exit_code or tenth.exit_code:
                sys.exit(f"{change}: a command failed: {check}, {maintain}, {tenth}")
            ratio = check.cpu_seconds / maintain.cpu_seconds
            growth = whole.cpu_seconds / tenth.cpu_seconds
            is_too_slow |= ratio > LIMIT or growth > GROWTH_LIMIT
            print(
                f"| {change} | {check.cpu_seconds * 1000:.0f} / {maintain.cpu_seconds * 1000:.0f} | {ratio:.1f}"
                f" | {check.peak_mib:.0f} / {maintain.peak_mib:.0f} | {growth:.0f}× |",
                flush=True,
            )
    return int(is_too_slow)


if __name__ == "__main__":
    sys.exit(main())
