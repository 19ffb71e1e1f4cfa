#!/usr/bin/env python3
"""Grows each list and map of the three schemas on its own. Requires Linux and git.

Exits with 1 if ten times the entries cost a command more than 13 times the CPU time.
"""

import argparse
import json
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import inputs
from compare import GROWTH_LIMIT, ROOT, Command, measure
from inputs import Manifest

# The entries differ from each other, repeat the first one, or have characters that no name allows.
FORMS = ["distinct", "repeated", "invalid"]
# Below this, starting the process takes too much of the time for a ratio to mean anything.
MIN_SECONDS = 0.1
# The fields that tell entries apart.
IDENTIFIERS = {"name", "version", "key", "type"}


@dataclass(frozen=True)
class Collection:
    """A list or map. In `steps`, 0 is the first entry of an enclosing list."""

    kind: str
    steps: tuple[str | int, ...]
    is_map: bool
    entry: Any

    def __str__(self) -> str:
        return self.kind + "".join("[]" if step == 0 else f".{step}" for step in self.steps)


class Schema:
    def __init__(self, kind: str) -> None:
        self.kind = kind
        self.root: Manifest = json.loads((ROOT / f"docs/schemas/{kind.lower()}.schema.json").read_text())

    def resolve(self, node: Manifest) -> Manifest:
        while reference := node.get("$ref"):
            node = self.root
            for name in reference.split("/")[1:]:
                node = node[name]
        return node

    def build_example(self, node: Manifest) -> Any:
        node = self.resolve(node)
        if "properties" in node:
            wanted = IDENTIFIERS | set(node.get("required", []))
            return {name: self.build_example(field) for name, field in node["properties"].items() if name in wanted}
        return [] if "items" in node else "entry"

    def list_collections(self, node: Manifest, steps: tuple[str | int, ...] = ()) -> Iterator[Collection]:
        node = self.resolve(node)
        if "items" in node:
            yield Collection(self.kind, steps, is_map=False, entry=self.build_example(node["items"]))
            yield from self.list_collections(node["items"], (*steps, 0))
        elif isinstance(node.get("additionalProperties"), dict):
            yield Collection(self.kind, steps, is_map=True, entry=self.build_example(node["additionalProperties"]))
        for name, field in node.get("properties", {}).items():
            if name != "status":
                yield from self.list_collections(field, (*steps, name))


def list_written(kind: str, value: Any, steps: tuple[str | int, ...]) -> Iterator[Collection]:
    """The lists in a provider's configuration, which the schemas do not describe."""
    if isinstance(value, list):
        yield Collection(kind, steps, is_map=False, entry=value[0])
        yield from list_written(kind, value[0], (*steps, 0))
    elif isinstance(value, dict):
        for name, field in value.items():
            yield from list_written(kind, field, (*steps, name))


def build_manifests() -> dict[str, Manifest]:
    metadata = {"name": "extended", "namespace": "garden-p0"}
    parts = {
        "CloudProfile": ({"name": "aws"}, inputs.profile_spec(3, 10, legacy=False, region_count=2)),
        "NamespacedCloudProfile": (metadata, inputs.project_spec(0, "aws")),
        "Shoot": (metadata | {"name": "web"}, inputs.shoot_spec(1, "aws")),
    }
    return {
        kind: {"apiVersion": "core.gardener.cloud/v1beta1", "kind": kind, "metadata": metadata, "spec": spec}
        for kind, (metadata, spec) in parts.items()
    }


def vary(entry: Any, number: int, form: str) -> Any:
    if isinstance(entry, dict):
        return {name: vary(value, number, form) if name in IDENTIFIERS else value for name, value in entry.items()}
    if not isinstance(entry, str) or form == "repeated":
        return entry
    text = f"{entry}{number + 10}" if entry[-1].isdigit() else f"{entry}-{number}"
    return f"{text} !" if form == "invalid" else text


def grow(manifest: Manifest, collection: Collection, count: int, form: str) -> None:
    value: Any = manifest
    empty: Any = {} if collection.is_map else []
    for step, following in zip(collection.steps, [*collection.steps[1:], None], strict=True):
        default = empty if following is None else [] if following == 0 else {}
        if step == 0:
            value[:1] = value[:1] or [default]
        else:
            value.setdefault(step, default)
        value = value[step]
    if collection.is_map:
        key_form = "distinct" if form == "repeated" else form
        value.update({vary("key", number, key_form): collection.entry for number in range(count)})
    else:
        value.extend([vary(value[0] if value else collection.entry, number, form) for number in range(count)])


def write_manifests(directory: Path, manifests: dict[str, Manifest]) -> None:
    for kind, manifest in manifests.items():
        (directory / f"{kind}.json").write_text(json.dumps(manifest, indent=1))


def time_command(binary: Path, arguments: str, repository: Path, grown: Collection, count: int, form: str) -> float:
    # The samples share their parts, which a round trip separates.
    manifests = json.loads(json.dumps(build_manifests()))
    grow(manifests[grown.kind], grown, count, form)
    write_manifests(repository, manifests)
    return measure(Command(binary, arguments, repository), runs=1)[0].cpu_seconds


def list_all_collections() -> Iterator[Collection]:
    manifests = build_manifests()
    for kind in manifests:
        schema = Schema(kind)
        yield from schema.list_collections(schema.root["$defs"][f"v1beta1.{kind}"])
    images = manifests["CloudProfile"]["spec"]["providerConfig"]
    yield from list_written("CloudProfile", images, ("spec", "providerConfig"))
    infrastructure = manifests["Shoot"]["spec"]["provider"]["infrastructureConfig"]
    yield from list_written("Shoot", infrastructure, ("spec", "provider", "infrastructureConfig"))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", type=Path)
    parser.add_argument("--command", default="lint", help="such as 'check --base main' (default: lint)")
    parser.add_argument("--entries", type=int, default=2000, help="the larger size (default: 2000)")
    parser.add_argument("--only", default="", help="grow only the lists whose path has this text")
    options = parser.parse_args()
    binary = options.binary.resolve()
    collections = [collection for collection in list_all_collections() if options.only in str(collection)]
    failures = 0
    print("| List | Entries are | CPU time (ms) | Growth |\n| --- | --- | --- | --- |")
    with tempfile.TemporaryDirectory() as work:
        repository = Path(work)
        write_manifests(repository, build_manifests())
        inputs.commit_all(repository)
        for collection in collections:
            for form in FORMS:
                seconds = time_command(binary, options.command, repository, collection, options.entries, form)
                if seconds < MIN_SECONDS:
                    continue
                tenth = time_command(binary, options.command, repository, collection, options.entries // 10, form)
                if seconds / tenth > GROWTH_LIMIT:
                    failures += 1
                    print(f"| `{collection}` | {form} | {seconds * 1000:.0f} | {seconds / tenth:.0f} |", flush=True)
    print(f"\n{failures} of {len(collections) * len(FORMS)} inputs exceed the limit.")
    return int(failures > 0)


if __name__ == "__main__":
    sys.exit(main())
