#!/usr/bin/env python3
"""Runs every command that reads profiles on a large profile with many children and varied Shoots.

Exits with 1 if a command needs more than 200 MiB, or more than 13 times the CPU time that it takes
for a tenth of the children and Shoots.
"""

import argparse
import json
import random
import shutil
import sys
import tempfile
from datetime import date, timedelta
from pathlib import Path

import inputs
from compare import GROWTH_LIMIT, Command, measure
from inputs import Manifest

MEMORY_LIMIT_MIB = 200
VERSIONS = 62
MACHINE_TYPES = 242
SHOOTS_PER_PROJECT = 5
FLEET = "--stored ../live.json"
CHILDREN = "profile.json ../children.yaml"
COMMANDS = {
    "lint": f"lint {CHILDREN} ../shoots.yaml",
    "check": f"check --base main {FLEET}",
    "diff": f"diff --git main {FLEET}",
    "match": f"match {CHILDREN} -m m0.large -i gardenlinux",
    "table": f"table {CHILDREN}",
    "render": f"render {CHILDREN}",
    "verbs": f"verbs {CHILDREN}",
    "report": f"report {CHILDREN} {FLEET} -o ../site",
    "uses": f"uses profile.json {FLEET}",
    "resolve": f"resolve profile.json {FLEET}",
    "maintain": f"maintain profile.json --summary {FLEET}",
    "add": f"add kubernetes 1.35.1 --like 1.35.0 -p profile.json {FLEET}",
    "retire": f"retire kubernetes 1.33.9 -p profile.json {FLEET}",
    "migrate": "migrate --diff ../legacy.json ../legacy-children.yaml",
    "lsp": "lsp --check",
}


def manifest(kind: str, metadata: Manifest, spec: Manifest) -> Manifest:
    return {"apiVersion": "core.gardener.cloud/v1beta1", "kind": kind, "metadata": metadata, "spec": spec}


def expiring_profile(legacy: bool = False, versions: int = VERSIONS, machine_types: int = MACHINE_TYPES) -> Manifest:
    """All versions but the latest Kubernetes expire, so the forecast of a Shoot has dozens of windows."""
    spec = inputs.profile_spec(versions, machine_types, legacy)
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


def child_spec(number: int, own_entries: str | None, legacy: bool) -> Manifest:
    extended = {"version": "1.30.5", "expirationDate": "2096-01-01T00:00:00Z"}
    spec: Manifest = {"parent": {"kind": "CloudProfile", "name": "aws"}, "kubernetes": {"versions": [extended]}}
    if own_entries in ("machine-type", "all"):
        spec["machineTypes"] = [inputs.machine_type(1000 + number, legacy)]
    if own_entries in ("expiration", "all"):
        extended["expirationDate"] = f"{date(2096, 1, 1) + timedelta(days=number)}T00:00:00Z"
    if own_entries in ("image-version", "all"):
        image = inputs.IMAGES[0]
        version = inputs.image_version(1000 + number, legacy) | {"classification": "preview"}
        references = inputs.provider_version(image, 1000 + number, legacy)
        spec["machineImages"] = [{"name": image, "versions": [version]}]
        spec["providerConfig"] = {
            "apiVersion": inputs.AWS_API,
            "kind": "CloudProfileConfig",
            "machineImages": [{"name": image, "versions": [references]}],
        }
    return spec


def write_documents(path: Path, items: list[Manifest]) -> None:
    path.write_text("".join(inputs.document(item["kind"], item["metadata"], item["spec"]) for item in items))


def write_fleet(directory: Path, profile: Manifest, projects: int, own_entries: str | None) -> None:
    """Writes the children and the Shoots as manifests, and together as an export."""
    generator = random.Random(1)

    def in_project(kind: str, name: str, number: int, spec: Manifest) -> Manifest:
        return manifest(kind, {"name": name, "namespace": f"garden-p{number % projects}"}, spec)

    def list_children(legacy: bool) -> list[Manifest]:
        specs = (child_spec(number, own_entries, legacy) for number in range(projects))
        return [in_project("NamespacedCloudProfile", "extended", number, spec) for number, spec in enumerate(specs)]

    children = list_children(legacy=False)
    numbers = range(projects * SHOOTS_PER_PROJECT)
    shoots = [in_project("Shoot", f"s{number}", number, varied_shoot(number, profile, generator)) for number in numbers]
    write_documents(directory / "children.yaml", children)
    write_documents(directory / "legacy-children.yaml", list_children(legacy=True))
    write_documents(directory / "shoots.yaml", shoots)
    for item in children + shoots:
        item["metadata"]["uid"] = "{namespace}-{name}".format(**item["metadata"])
    (directory / "live.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": children + shoots}))


def add_image_version(spec: Manifest) -> None:
    spec["machineImages"][0]["versions"].append(inputs.image_version(VERSIONS, legacy=False))
    references = inputs.provider_version(inputs.IMAGES[0], VERSIONS, legacy=False)
    spec["providerConfig"]["machineImages"][0]["versions"].append(references)


def write_profile(path: Path, spec: Manifest) -> None:
    path.write_text(json.dumps(manifest("CloudProfile", {"name": "aws"}, spec), indent=1))


def prepare_change(work: Path, projects: int, own_entries: str | None) -> Path:
    """Returns a new repository in which the profile gains an image version. The other files are next to it."""
    repository = Path(tempfile.mkdtemp(dir=work), "repository")
    repository.mkdir()
    spec = expiring_profile()
    write_profile(repository / "profile.json", spec)
    write_profile(repository.parent / "legacy.json", expiring_profile(legacy=True))
    write_fleet(repository.parent, spec, projects, own_entries)
    inputs.commit_all(repository)
    add_image_version(spec)
    write_profile(repository / "profile.json", spec)
    return repository


def prepare_workspace(repository: Path) -> Path:
    """Returns a folder with all manifests, because the language server takes no paths."""
    workspace = repository.with_name("workspace")
    workspace.mkdir()
    for file in ("profile.json", "../children.yaml", "../shoots.yaml"):
        shutil.copy(repository / file, workspace)
    return workspace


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
    parser.add_argument("--commands", nargs="+", choices=COMMANDS, default=COMMANDS, help="run only these")
    options = parser.parse_args()
    binary = options.binary.resolve()
    exceeds_limit = False
    print("| Command | CPU time (s) | Growth | Peak memory (MiB) |\n| --- | --- | --- | --- |")
    with tempfile.TemporaryDirectory() as work:
        small = prepare_change(Path(work), options.projects // 10, options.own_entries)
        large = prepare_change(Path(work), options.projects, options.own_entries)
        for name in options.commands:
            arguments = COMMANDS[name]
            directories = [prepare_workspace(path) if name == "lsp" else path for path in (small, large)]
            first, second = (Command(binary, arguments, directory) for directory in directories)
            tenth, whole = measure(first, second, options.runs)
            if 2 in (tenth.exit_code, whole.exit_code):
                sys.exit(f"`cpcap {arguments}` failed: {tenth}, {whole}")
            growth = whole.cpu_seconds / tenth.cpu_seconds
            exceeds_limit |= whole.peak_mib > MEMORY_LIMIT_MIB or growth > GROWTH_LIMIT
            print(f"| `{name}` | {whole.cpu_seconds:.1f} | {growth:.0f}× | {whole.peak_mib:.0f} |", flush=True)
    return int(exceeds_limit)


if __name__ == "__main__":
    sys.exit(main())
