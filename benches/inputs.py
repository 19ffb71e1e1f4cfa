"""Generates AWS profiles and landscapes for the benchmarks."""

import json
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Manifest = dict[str, Any]

AWS_API = "aws.provider.extensions.gardener.cloud/v1alpha1"
ARCHITECTURES = ["amd64", "arm64"]
HOST_TYPES = ["virtual", "metal"]
IMAGES = ["gardenlinux", "suse-chost", "ubuntu", "flatcar"]
REGIONS = [f"region-eu-{number}" for number in range(30)]
# How many of them a profile has by default.
REGION_COUNT = 20
FLAVORS = [{"architecture": [arch], "machineHostType": [host]} for arch in ARCHITECTURES for host in HOST_TYPES]
EXPIRATION = "2095-01-01T00:00:00Z"


def yaml_lines(mapping: Manifest) -> Iterator[str]:
    for key, value in mapping.items():
        if isinstance(value, dict):
            yield f"{key}:"
            yield from (f"  {line}" for line in yaml_lines(value))
        elif isinstance(value, list) and isinstance(value[0], dict):
            yield f"{key}:"
            for item in value:
                for index, line in enumerate(yaml_lines(item)):
                    yield ("  " if index else "- ") + line
        elif isinstance(value, list):
            yield f"{key}: [{', '.join(value)}]"
        else:
            plain = isinstance(value, str) and value[0].isalpha()
            yield f"{key}: {value if plain else json.dumps(value)}"


def document(kind: str, metadata: Manifest, spec: Manifest) -> str:
    manifest = {"apiVersion": "core.gardener.cloud/v1beta1", "kind": kind, "metadata": metadata, "spec": spec}
    return "---\n" + "\n".join(yaml_lines(manifest)) + "\n"


def image_version(number: int, legacy: bool) -> Manifest:
    return {
        "version": f"{1000 + number}.0.0",
        "cri": [{"name": "containerd"}],
        **({"expirationDate": EXPIRATION} if number % 2 else {}),
        **({"architectures": ARCHITECTURES} if legacy else {"capabilityFlavors": FLAVORS}),
    }


def provider_version(image: str, number: int, legacy: bool, region_count: int = REGION_COUNT) -> Manifest:
    def amis(variant: int) -> list[Manifest]:
        prefix = f"ami-{IMAGES.index(image)}{number:04}{variant}"
        return [{"name": region, "ami": f"{prefix}{index:02}"} for index, region in enumerate(REGIONS[:region_count])]

    version: Manifest = {"version": f"{1000 + number}.0.0"}
    if legacy:
        regions = [ami | {"architecture": arch} for index, arch in enumerate(ARCHITECTURES) for ami in amis(index)]
        return version | {"regions": regions}
    flavors = [{"capabilities": flavor, "regions": amis(index)} for index, flavor in enumerate(FLAVORS)]
    return version | {"capabilityFlavors": flavors}


def machine_type(number: int, legacy: bool = False) -> Manifest:
    flavor = FLAVORS[number % len(FLAVORS)]
    traits: Manifest = {"architecture": flavor["architecture"][0]} if legacy else {"capabilities": flavor}
    return {"name": f"m{number}.large", "cpu": "4", "gpu": "0", "memory": "16Gi"} | traits


def profile(name: str, versions: int, machine_types: int = 10, legacy: bool = False) -> str:
    """A CloudProfile with `versions` versions of each image."""
    return document("CloudProfile", {"name": name}, profile_spec(versions, machine_types, legacy))


def profile_spec(versions: int, machine_types: int, legacy: bool, region_count: int = REGION_COUNT) -> Manifest:
    regions = REGIONS[:region_count]
    numbers = range(versions)
    kubernetes = [{"version": f"1.{minor}.{patch}"} for minor in range(35, 31, -1) for patch in range(10)]
    capabilities = [
        {"name": "architecture", "values": ARCHITECTURES},
        {"name": "machineHostType", "values": HOST_TYPES},
    ]
    images = [{"name": image, "versions": [image_version(number, legacy) for number in numbers]} for image in IMAGES]
    amis = [
        {"name": image, "versions": [provider_version(image, number, legacy, region_count) for number in numbers]}
        for image in IMAGES
    ]
    return {
        "type": "aws",
        "kubernetes": {"versions": kubernetes},
        **({} if legacy else {"machineCapabilities": capabilities}),
        "machineImages": images,
        "machineTypes": [machine_type(number, legacy) for number in range(machine_types)],
        "volumeTypes": [{"name": "gp3", "class": "standard"}],
        "regions": [{"name": region, "zones": [{"name": region + zone} for zone in "abc"]} for region in regions],
        "providerConfig": {"apiVersion": AWS_API, "kind": "CloudProfileConfig", "machineImages": amis},
    }


def project_spec(project: int, parent: str) -> Manifest:
    return {
        "parent": {"kind": "CloudProfile", "name": parent},
        "machineImages": [
            {"name": IMAGES[0], "versions": [{"version": "1001.0.0", "expirationDate": "2097-01-01T00:00:00Z"}]}
        ],
        "machineTypes": [machine_type(1000 + project)],
    }


def namespaced_profile(project: int, parent: str) -> str:
    metadata: Manifest = {"name": "extended", "namespace": f"garden-p{project}"}
    return document("NamespacedCloudProfile", metadata, project_spec(project, parent))


def worker_pool(number: int, zone: str) -> Manifest:
    machine = machine_type(number % 10, legacy=True)
    image = {"name": IMAGES[number % len(IMAGES)], "version": f"{1000 + number % 3}.0.0"}
    return {
        "name": f"pool-{number % 10}",
        "minimum": 1,
        "maximum": 3,
        "zones": [zone],
        "volume": {"type": "gp3", "size": "50Gi"},
        "machine": {"type": machine["name"], "architecture": machine["architecture"], "image": image},
    }


def shoot_spec(number: int, parent: str) -> Manifest:
    region = REGIONS[number % REGION_COUNT]
    zone = {"name": region + "a", "workers": "10.250.0.0/19", "public": "10.250.32.0/20", "internal": "10.250.48.0/20"}
    kind, name = ("NamespacedCloudProfile", "extended") if number % 2 else ("CloudProfile", parent)
    return {
        "cloudProfile": {"kind": kind, "name": name},
        "region": region,
        "credentialsBindingName": "credentials",
        "networking": {"type": "calico", "nodes": "10.250.0.0/16"},
        "kubernetes": {"version": "1.33.9"},
        "maintenance": {"autoUpdate": {"kubernetesVersion": True, "machineImageVersion": True}},
        "provider": {
            "type": "aws",
            "infrastructureConfig": {
                "apiVersion": AWS_API,
                "kind": "InfrastructureConfig",
                "networks": {"vpc": {"cidr": "10.250.0.0/16"}, "zones": [zone]},
            },
            "workers": [worker_pool(number + pool, zone["name"]) for pool in range(1 + number % 3)],
        },
    }


def shoot(number: int, project: int, parent: str) -> str:
    return document("Shoot", {"name": f"s{number}", "namespace": f"garden-p{project}"}, shoot_spec(number, parent))


def write_landscape(directory: Path) -> None:
    """Writes 20 CloudProfiles, 400 NamespacedCloudProfiles and 20,000 Shoots to 820 files."""
    directory.mkdir()
    for number in range(20):
        (directory / f"profile-{number}.yaml").write_text(profile(f"aws-{number}", versions=3))
    for project in range(400):
        parent = f"aws-{project % 20}"
        (directory / f"project-{project}.yaml").write_text(namespaced_profile(project, parent))
        shoots = (shoot(project * 50 + number, project, parent) for number in range(50))
        (directory / f"shoots-{project}.yaml").write_text("".join(shoots))


def write_scaled(directory: Path, scale: int, mistakes: bool) -> None:
    """Writes files whose size is proportional to `scale`, optionally with a mistake in every entry."""
    directory.mkdir()
    files = {
        "profile.yaml": profile("aws", versions=5 * scale),
        "legacy.yaml": profile("legacy", versions=10 * scale, legacy=True),
        "project.yaml": namespaced_profile(0, "aws"),
        "shoots.yaml": "".join(shoot(number, 0, "aws") for number in range(300 * scale)),
    }
    for name, text in files.items():
        if mistakes:
            text = text.replace(" ami:", " AMI:").replace(" minimum:", " Minimum:")
        (directory / name).write_text(text)


def add_patch_release(path: Path) -> None:
    """Changes a profile in a way that affects the maintenance of all its Shoots."""
    entry = '    - version: "1.33.9"\n'
    path.write_text(path.read_text().replace(entry, entry + entry.replace("1.33.9", "1.33.10")))


def commit_all(directory: Path) -> None:
    """Creates a repository whose branch `main` has the files in the directory."""
    identity = ["-c", "user.name=benchmark", "-c", "user.email=benchmark@example.com"]
    for arguments in ("init -q -b main", "add .", "commit -q -m base"):
        subprocess.run(["git", *identity, *arguments.split()], cwd=directory, check=True)
