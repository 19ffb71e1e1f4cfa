#!/usr/bin/env python3
"""Measures how `cpcap check` scales with the number of unrelated charts and kustomizations.

Usage: benches/monorepo.py BINARY
"""

import resource
import shutil
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

SIZES = (50, 500, 5000)
RUNS = 3
MAX_GROWTH = 13
FIXTURES = Path(__file__).resolve().parent.parent / "testdata/cases/rendered/check"
CONFIG_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n"
# Nothing installs this chart. It has a `repoURL` without being an Argo CD Application, and reads a
# value that every other chart sets.
ADDON_CHART = {
    "addons/Chart.yaml": "apiVersion: v2\nname: addons\nversion: 1.0.0\n",
    "addons/values.yaml": "global: {region: eu}\n",
    "addons/templates/addon.yaml": (
        "apiVersion: example.com/v1\nkind: Addon\nmetadata:\n  name: dns-{{ .Values.global.region }}\n"
        "spec:\n  repoURL: https://charts.example.invalid\n"
    ),
}


def application(number: int) -> dict[str, str]:
    """Returns a chart with its HelmRelease, or a kustomization with its Flux Kustomization."""
    name = f"app{number}"
    source = "sourceRef: {kind: GitRepository, name: flux-system}"
    if number % 2:
        return {
            f"apps/{name}/kustomization.yaml": "resources: [settings.yaml]\n",
            f"apps/{name}/settings.yaml": CONFIG_MAP,
            f"cluster/{name}.yaml": flux_kustomization(name, f"apps/{name}"),
        }
    return {
        f"apps/{name}/Chart.yaml": f"apiVersion: v2\nname: {name}\nversion: 1.0.0\n",
        f"apps/{name}/values.yaml": f"replicas: 1\nglobal: {{region: r{number}}}\n",
        f"apps/{name}/templates/settings.yaml": CONFIG_MAP,
        f"cluster/{name}.yaml": (
            "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\n"
            f"metadata: {{name: {name}}}\n"
            f"spec: {{chart: {{spec: {{chart: apps/{name}, {source}}}}}}}\n"
        ),
    }


def flux_kustomization(name: str, path: str) -> str:
    return (
        "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\n"
        f"metadata: {{name: {name}}}\n"
        f"spec: {{path: {path}, sourceRef: {{kind: GitRepository, name: flux-system}}}}\n"
    )


def generate(root: Path, size: int) -> None:
    """Commits a monorepo, and then changes one chart."""
    files = {
        "cluster/root.yaml": flux_kustomization("root", "cluster"),
        "cluster/garden.yaml": flux_kustomization("garden", "garden"),
        **ADDON_CHART,
    }
    for number in range(size):
        files.update(application(number))
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)
    (root / "garden").mkdir()
    for name in ("profile.yaml", "shoot.yaml"):
        shutil.copy(FIXTURES / name, root / "garden")
    git = ["git", "-c", "user.name=bench", "-c", "user.email=bench@example.com", "-c", "gc.auto=0"]
    for args in (["init", "-q", "-b", "main"], ["add", "-A"], ["commit", "-qm", "Base"]):
        subprocess.run(git + args, cwd=root, check=True)
    (root / "apps/app0/values.yaml").write_text("replicas: 2\nglobal: {region: r0}\n")


def cpu_seconds(binary: Path, root: Path) -> float:
    """Returns the CPU time of one check, including its git and Helm processes."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    command = [str(binary), "check", "--base", "main"]
    subprocess.run(command, cwd=root, check=True, stdout=subprocess.DEVNULL)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def main() -> int:
    if len(sys.argv) != 2:
        print(__doc__, file=sys.stderr)
        return 2
    binary = Path(sys.argv[1]).resolve()
    times: list[float] = []
    growth: list[float] = []
    print("| Unrelated sources | CPU time (ms) | Growth |\n| --- | --- | --- |")
    for size in SIZES:
        with tempfile.TemporaryDirectory() as directory:
            generate(Path(directory), size)
            seconds = statistics.median(cpu_seconds(binary, Path(directory)) for _ in range(RUNS))
        if times:
            growth.append(seconds / times[-1])
        times.append(seconds)
        factor = f"{growth[-1]:.1f}" if growth else ""
        print(f"| {size} | {seconds * 1000:.0f} | {factor} |")
    return int(max(growth) > MAX_GROWTH)


if __name__ == "__main__":
    sys.exit(main())
