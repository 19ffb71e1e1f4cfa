#!/usr/bin/env python3
"""Times every command on a landscape of 0.3, 1 and 3 times the usual size, optionally beside another build.

The usual landscape has 1,000 machine types, 30 regions, 40 image versions, 30 projects and 300 Shoots.
Exits with 1 if ten times the input takes more than 13 times the CPU time, or a command needs more than 200 MiB.
"""

import argparse
import copy
import json
import multiprocessing
import random
import sys
import tempfile
from dataclasses import dataclass, replace
from datetime import date, timedelta
from pathlib import Path

import inputs
from compare import GROWTH_LIMIT, Command, measure
from inputs import Manifest

MEMORY_LIMIT_MIB = 200
SCALES = (0.3, 1, 3)
REGIONS = len(inputs.REGIONS)
RETIRED_TYPES = 60
# The numbers of the entries that only a project has start here.
FIRST_OWN_TYPE = 100_000
FIRST_OWN_VERSION = 1000
# These print something for every pair of a project and an inherited entry.
QUADRATIC_OUTPUT = ("render", "report")
WITH_JSON = {
    "lint": "lint",
    "check": "check --base main",
    "check, stored": "check --base main --stored ../live.json",
    "diff": "diff --git main",
    "match": "match -m m0.large -i gardenlinux",
    "table": "table",
    "render": "render children.yaml --with profile.yaml",
    "verbs": "verbs",
    "uses": "uses",
    "resolve": "resolve",
    "maintain": "maintain --summary",
    "add kubernetes": "add kubernetes 1.35.1 --like 1.35.0",
    "add image": "add image gardenlinux 1900.0.0 --artifacts ../images.json",
    "add image, new name": "add image other 1.0.0 --artifacts ../images.json",
    "add image, one region": "add image gardenlinux 1900.0.0 --artifacts ../images.json ../partial.yaml --no-config"
    " --with children.yaml --with shoots.yaml",
    "add machine-type": "add machine-type new* --machine-catalog ../catalog.csv",
    "retire capability": "retire capability machineHostType=metal",
    "retire kubernetes": "retire kubernetes 1.33.9",
    "retire one type": "retire machine-type old0.large",
    f"retire {RETIRED_TYPES} types": "retire machine-type old*",
    "retire by selector": "retire machine-type old* -l architecture=arm64",
    "retire in a project": "retire kubernetes 1.33.9 --profile-name garden-p0/extended --notice 2097-01-01",
    "match by selector": "match -l architecture=arm64 -i gardenlinux",
    "table by selector": "table -l architecture=arm64",
    "migrate": "migrate --diff ../legacy.yaml ../legacy-children.yaml",
}
COMMANDS = {
    **WITH_JSON,
    # A patch has no JSON form.
    **{f"{name}, JSON": arguments.replace(" --diff", "") + " -f json" for name, arguments in WITH_JSON.items()},
    "report": "report -o ../site",
    "Tab": "-- cpcap match --machine-type m1",
    "lsp": "lsp --check",
}


@dataclass(frozen=True)
class Size:
    machine_types: int = 1000
    # Of each of the four images.
    versions: int = 10
    projects: int = 30
    shoots: int = 300

    def scale(self, factor: float) -> Size:
        return Size(*(round(count * factor) for count in vars(self).values()))


def manifest(kind: str, metadata: Manifest, spec: Manifest) -> Manifest:
    return {"apiVersion": "core.gardener.cloud/v1beta1", "kind": kind, "metadata": metadata, "spec": spec}


def expiring_profile(size: Size, legacy: bool = False) -> Manifest:
    """All versions but the latest Kubernetes expire, so the forecast of a Shoot has dozens of windows."""
    spec = inputs.profile_spec(size.versions, size.machine_types, legacy, REGIONS)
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


def child_spec(number: int, own_entries: str, legacy: bool) -> Manifest:
    extended = {"version": "1.30.5", "expirationDate": "2096-01-01T00:00:00Z"}
    spec: Manifest = {"parent": {"kind": "CloudProfile", "name": "aws"}, "kubernetes": {"versions": [extended]}}
    if own_entries in ("machine-type", "all"):
        spec["machineTypes"] = [inputs.machine_type(FIRST_OWN_TYPE + number, legacy)]
    if own_entries in ("expiration", "all"):
        extended["expirationDate"] = f"{date(2096, 1, 1) + timedelta(days=number)}T00:00:00Z"
    if own_entries in ("image-version", "all"):
        image = inputs.IMAGES[0]
        version = inputs.image_version(FIRST_OWN_VERSION + number, legacy) | {"classification": "preview"}
        references = inputs.provider_version(image, FIRST_OWN_VERSION + number, legacy, REGIONS)
        spec["machineImages"] = [{"name": image, "versions": [version]}]
        spec["providerConfig"] = {
            "apiVersion": inputs.AWS_API,
            "kind": "CloudProfileConfig",
            "machineImages": [{"name": image, "versions": [references]}],
        }
    return spec


def write_documents(path: Path, items: list[Manifest]) -> None:
    path.write_text("".join(inputs.document(item["kind"], item["metadata"], item["spec"]) for item in items))


def write_fleet(directory: Path, profile: Manifest, size: Size, own_entries: str) -> None:
    """Writes the children and the Shoots as manifests, and together as an export."""
    generator = random.Random(1)

    def in_project(kind: str, name: str, number: int, spec: Manifest) -> Manifest:
        return manifest(kind, {"name": name, "namespace": f"garden-p{number % size.projects}"}, spec)

    def list_children(legacy: bool) -> list[Manifest]:
        specs = (child_spec(number, own_entries, legacy) for number in range(size.projects))
        return [in_project("NamespacedCloudProfile", "extended", number, spec) for number, spec in enumerate(specs)]

    children = list_children(legacy=False)
    numbers = range(size.shoots)
    shoots = [in_project("Shoot", f"s{number}", number, varied_shoot(number, profile, generator)) for number in numbers]
    write_documents(directory / "children.yaml", children)
    write_documents(directory / "legacy-children.yaml", list_children(legacy=True))
    write_documents(directory / "shoots.yaml", shoots)
    for item in children + shoots:
        item["metadata"]["uid"] = "{namespace}-{name}".format(**item["metadata"])
    (directory / "live.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": children + shoots}))


def add_image_version(spec: Manifest) -> None:
    versions = spec["machineImages"][0]["versions"]
    references = inputs.provider_version(inputs.IMAGES[0], len(versions), legacy=False, region_count=REGIONS)
    spec["providerConfig"]["machineImages"][0]["versions"].append(references)
    versions.append(inputs.image_version(len(versions), legacy=False))


def write_profile(path: Path, spec: Manifest) -> None:
    path.write_text(inputs.document("CloudProfile", {"name": "aws"}, spec))


def write_release(path: Path) -> None:
    """Writes the provider images of a version that the profile lacks."""
    flavors = inputs.provider_version(inputs.IMAGES[0], 900, legacy=False, region_count=REGIONS)["capabilityFlavors"]
    rows = [
        {"region": entry["name"], "ami": entry["ami"]}
        | {name: values[0] for name, values in flavor["capabilities"].items()}
        for flavor in flavors
        for entry in flavor["regions"]
    ]
    path.write_text(json.dumps(rows))


def write_partial_profile(path: Path, spec: Manifest) -> None:
    """Writes the profile with the version of the release, but without one of its regions."""
    spec = copy.deepcopy(spec)
    references = inputs.provider_version(inputs.IMAGES[0], 900, legacy=False, region_count=REGIONS)
    for flavor in references["capabilityFlavors"]:
        flavor["regions"].pop()
    spec["providerConfig"]["machineImages"][0]["versions"].append(references)
    spec["machineImages"][0]["versions"].append(inputs.image_version(900, legacy=False))
    write_profile(path, spec)


def write_catalog(path: Path) -> None:
    """Writes a family of machine types that the profile lacks."""
    rows = [f"new1.{cpus}xlarge,{cpus},0,{4 * cpus}Gi,amd64,virtual\n" for cpus in range(2, 34, 2)]
    path.write_text("name,cpu,gpu,memory,architecture,machineHostType\n" + "".join(rows))


def write_landscape(repository: Path, size: Size, own_entries: str) -> None:
    """Writes a repository in which the profile gains an image version. The other files are next to it."""
    repository.mkdir(parents=True)
    spec = expiring_profile(size)
    write_profile(repository.parent / "legacy.yaml", expiring_profile(size, legacy=True))
    write_release(repository.parent / "images.json")
    write_partial_profile(repository.parent / "partial.yaml", spec)
    write_catalog(repository.parent / "catalog.csv")
    write_fleet(repository.parent, spec, size, own_entries)
    for name in ("children.yaml", "shoots.yaml"):
        (repository.parent / name).rename(repository / name)
    spec["machineTypes"] += [
        inputs.machine_type(number) | {"name": f"old{number}.large"} for number in range(RETIRED_TYPES)
    ]
    write_profile(repository / "profile.yaml", spec)
    inputs.commit_all(repository)
    add_image_version(spec)
    write_profile(repository / "profile.yaml", spec)


def print_row(name: str, binary: Path, other: Path | None, repositories: list[Path], runs: int) -> bool:
    """Returns whether the command is within the limits."""
    variables = {"CPCAP_COMPLETE": "fish"} if name == "Tab" else {}
    commands = [Command(binary, COMMANDS[name], repository, variables) for repository in repositories]
    if other:
        commands.append(replace(commands[1], program=other))
    small, usual, large, *before = measure(*commands, runs=runs)
    if 2 in (small.exit_code, usual.exit_code, large.exit_code):
        sys.exit(f"`cpcap {COMMANDS[name]}` failed")
    growth = large.cpu_seconds / small.cpu_seconds
    cells = [name, f"{usual.cpu_seconds:.2f}", f"{usual.peak_mib:.0f}", f"{growth:.1f}×"]
    for old in before:
        # An older build may lack the command.
        cells += (
            ["", ""] if old.exit_code == 2 else [f"{old.cpu_seconds / usual.cpu_seconds:.1f}×", f"{old.peak_mib:.0f}"]
        )
    print(f"| {' | '.join(cells)} |", flush=True)
    return name.startswith(QUADRATIC_OUTPUT) or growth <= GROWTH_LIMIT and large.peak_mib <= MEMORY_LIMIT_MIB


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", type=Path)
    parser.add_argument("--against", type=Path, help="also measure this binary at the usual size")
    parser.add_argument(
        "--own-entries",
        default="all",
        choices=["machine-type", "expiration", "image-version", "all"],
        help="what each project has of its own (default: all)",
    )
    parser.add_argument("--runs", type=int, default=3, help="runs per command (default: 3)")
    parser.add_argument("--commands", nargs="+", choices=COMMANDS, default=COMMANDS, help="run only these")
    options = parser.parse_args()
    other = options.against and options.against.resolve()
    columns = ["Command", "CPU time (s)", "Peak memory (MiB)", "Growth"]
    if other:
        columns += ["Speedup", "Its peak memory (MiB)"]
    print(f"| {' | '.join(columns)} |\n|{' --- |' * len(columns)}")
    with tempfile.TemporaryDirectory() as work:
        repositories = [Path(work, str(scale), "repository") for scale in SCALES]
        jobs = [
            (path, Size().scale(scale), options.own_entries) for path, scale in zip(repositories, SCALES, strict=True)
        ]
        # The peak memory of a command starts at that of this process, which therefore stays small.
        with multiprocessing.Pool(1) as pool:
            pool.starmap(write_landscape, jobs)
        results = [
            print_row(name, options.binary.resolve(), other, repositories, options.runs) for name in options.commands
        ]
    return int(not all(results))


if __name__ == "__main__":
    sys.exit(main())
