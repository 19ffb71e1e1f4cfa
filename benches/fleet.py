#!/usr/bin/env python3
"""Measures `cpcap check` on an export of 10,000 Shoots, against `jq` printing one field of each.

Runs on Linux and requires jq. Exits with 1 if cpcap needs more than 150 MiB or half of jq's CPU time.
"""

import argparse
import json
import shutil
import sys
import tempfile
import textwrap
from pathlib import Path

import compare
import inputs
from inputs import Manifest

MEMORY_LIMIT_MIB = 150
CPU_RATIO_LIMIT = 0.5
TIME = "2026-11-01T00:00:00Z"
API_VERSION = "core.gardener.cloud/v1beta1"
DEFAULTED_COMPONENTS: Manifest = {
    "kubeAPIServer": {
        "defaultNotReadyTolerationSeconds": 300,
        "defaultUnreachableTolerationSeconds": 300,
        "eventTTL": "1h0m0s",
        "logging": {"verbosity": 2},
        "requests": {"maxMutatingInflight": 200, "maxNonMutatingInflight": 400},
    },
    "kubeControllerManager": {"nodeCIDRMaskSize": 24, "nodeMonitorGracePeriod": "40s"},
    "kubeProxy": {"enabled": True, "mode": "IPTables"},
    "kubeScheduler": {"profile": "balanced"},
    "kubelet": {
        "failSwapOn": True,
        "imageGCHighThresholdPercent": 50,
        "imageGCLowThresholdPercent": 40,
        "kubeReserved": {"cpu": "80m", "memory": "1Gi", "pid": "20k"},
        "serializeImagePulls": True,
    },
    "verticalPodAutoscaler": {"enabled": True, "evictAfterOOMThreshold": "10m0s", "updaterInterval": "1m0s"},
}
CONDITIONS = ["APIServerAvailable", "ControlPlaneHealthy", "EveryNodeReady", "SystemComponentsHealthy", "Observability"]


def owned_fields(value: object) -> Manifest:
    if not isinstance(value, dict):
        return {}
    return {".": {}} | {f"f:{key}": owned_fields(child) for key, child in value.items()}


def condition(kind: str) -> Manifest:
    message = "All components of this kind are healthy and were checked recently."
    times = {"lastTransitionTime": TIME, "lastUpdateTime": TIME}
    return {"type": kind, "status": "True", "reason": kind + "Succeeded", "message": message} | times


def stored_shoot(number: int) -> Manifest:
    """A Shoot as `kubectl get --show-managed-fields` prints it."""
    spec = inputs.shoot_spec(2 * number, "fleet")
    spec["kubernetes"] |= DEFAULTED_COMPONENTS
    spec["maintenance"]["timeWindow"] = {"begin": f"{number % 23:02}0000+0000", "end": f"{number % 23 + 1:02}0000+0000"}
    spec |= {"dns": {"domain": f"s{number}.example.com"}, "seedName": f"seed-{number % 40}", "purpose": "production"}
    rotation = {"phase": "Completed", "lastInitiationTime": TIME, "lastCompletionTime": TIME}
    status = {
        "advertisedAddresses": [{"name": name, "url": f"https://{name}.s{number}.example.com"} for name in "abc"],
        "conditions": [condition(kind) for kind in CONDITIONS],
        "constraints": [condition("HibernationPossible"), condition("MaintenancePreconditionsSatisfied")],
        "credentials": {"rotation": dict.fromkeys(["certificateAuthorities", "etcdEncryptionKey"], rotation)},
        "lastOperation": {"type": "Reconcile", "state": "Succeeded", "progress": 100, "lastUpdateTime": TIME},
        "technicalID": f"shoot--p{number // 8}--s{number}",
    }
    metadata: Manifest = {"name": f"s{number}", "namespace": f"garden-p{number // 8}"}
    shoot = {"apiVersion": API_VERSION, "kind": "Shoot", "metadata": metadata, "spec": spec}
    metadata |= {
        "annotations": {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(shoot, separators=(",", ":"))},
        "managedFields": [
            {"manager": manager, "operation": "Update", "time": TIME, "fieldsV1": owned_fields(fields)}
            for manager, fields in (("kubectl-client-side-apply", {"spec": spec}), ("gardenlet", {"status": status}))
        ],
        "resourceVersion": str(10**8 + number),
        "uid": f"00000000-0000-4000-8000-{number:012}",
    }
    return shoot | {"status": status}


def write_export(path: Path, shoots: int) -> None:
    with path.open("w") as file:
        file.write('{\n    "apiVersion": "v1",\n    "items": [\n')
        for number in range(shoots):
            item = json.dumps(stored_shoot(number), indent=4, sort_keys=True)
            file.write(textwrap.indent(item, " " * 8) + (",\n" if number + 1 < shoots else "\n"))
        file.write('    ],\n    "kind": "List"\n}\n')


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", type=Path, help="an optimised cpcap binary")
    parser.add_argument("--runs", type=int, default=5, help="runs per command (default: 5)")
    parser.add_argument("--shoots", type=int, default=10_000, help="Shoots in the export (default: 10000)")
    options = parser.parse_args()
    jq = shutil.which("jq") or sys.exit("jq is not on the PATH")
    with tempfile.TemporaryDirectory() as work:
        repository, export = Path(work, "repository"), Path(work, "live.json")
        repository.mkdir()
        (repository / "profile.yaml").write_text(inputs.profile("fleet", versions=8))
        compare.commit_and_change(repository, "profile.yaml")
        write_export(export, options.shoots)
        check, reference = compare.measure(
            compare.Command(options.binary.resolve(), "check --base main --stored ../live.json", repository),
            compare.Command(Path(jq), ".items[].spec.kubernetes.version ../live.json", repository),
            runs=options.runs,
        )
        print(f"Export: {export.stat().st_size >> 20} MiB")
    ratio = check.cpu_seconds / reference.cpu_seconds
    for name, usage in (("cpcap check", check), ("jq", reference)):
        print(f"{name}: {usage.cpu_seconds:.2f} s, {usage.peak_mib:.0f} MiB, exit code {usage.exit_code}")
    print(f"CPU time ratio: {ratio:.2f}")
    return int(check.exit_code == 2 or check.peak_mib > MEMORY_LIMIT_MIB or ratio > CPU_RATIO_LIMIT)


if __name__ == "__main__":
    sys.exit(main())
