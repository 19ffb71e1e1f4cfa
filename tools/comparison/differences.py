"""Decides which differences between two results are breaks, and prints them."""

import re
import tomllib
from collections import Counter, defaultdict
from dataclasses import dataclass
from pathlib import Path

from runner import Result


@dataclass(frozen=True)
class Difference:
    is_break: bool
    # Equal for the differences that are printed together.
    summary: str
    # The repository, its edits and the call.
    situation: str
    detail: str = ""


def explain_exit_code(result: Result, added_rules: Counter[str]) -> str:
    """A run that cannot give a result says why in its last message."""
    if result.exit_code == 2:
        return result.stderr.strip().rpartition("\n")[2]
    return ", ".join(added_rules) or (result.stderr or result.stdout).partition("\n")[0]


def compare_results(old: Result, new: Result, situation: str) -> list[Difference]:
    differences: list[Difference] = []
    old_rules = Counter(finding.rule for finding in old.findings)
    new_rules = Counter(finding.rule for finding in new.findings)
    if old.exit_code != new.exit_code:
        summary = f"exit code {old.exit_code} became {new.exit_code}"
        reason = explain_exit_code(new, new_rules - old_rules)
        differences.append(Difference(old.exit_code == 0, summary, situation, reason))
    for rule in new_rules - old_rules:
        differences.append(Difference(False, f"{rule} is new", situation))
    for rule in old_rules - new_rules:
        differences.append(Difference(False, f"{rule} is gone", situation))
    fingerprints = {finding.fingerprint for finding in new.findings}
    lost = Counter(finding.rule for finding in old.findings if finding.fingerprint not in fingerprints)
    # The fingerprints of findings that are gone need not stay.
    for rule in lost - (old_rules - new_rules):
        differences.append(Difference(True, f"a fingerprint of {rule} changed", situation))
    if not differences and old.stdout != new.stdout:
        differences.append(Difference(False, "the output differs", situation))
    if not differences and old.stderr != new.stderr:
        differences.append(Difference(False, "the messages differ", situation, new.stderr.partition("\n")[0]))
    if new.renders > old.renders:
        differences.append(Difference(False, "it renders more", situation, f"{old.renders} before, {new.renders} now"))
    return differences


def compare_suppressions(unsuppressed: Result, old: Result, new: Result, situation: str) -> list[Difference]:
    """Finds the findings that a stored file suppresses only for the released binary."""
    remaining = {finding.rule for finding in old.findings}
    suppressed = {(finding.rule, finding.file) for finding in unsuppressed.findings if finding.rule not in remaining}
    shown = {(finding.rule, finding.file) for finding in new.findings}
    return [Difference(True, f"{rule} is no longer suppressed", situation) for rule, _ in sorted(suppressed & shown)]


def find_reason(difference: Difference, version: str, intended: list[dict[str, str]]) -> str | None:
    for entry in intended:
        description = f"{difference.summary}: {difference.situation}: {difference.detail}"
        if re.fullmatch(entry["release"], version) and re.search(entry["break"], description):
            return entry["reason"]
    return None


def print_differences(differences: list[Difference], version: str, is_verbose: bool) -> int:
    """Returns the number of breaks that are not intended."""
    intended = tomllib.loads(Path(__file__).with_name("intended.toml").read_text()).get("intended", [])
    groups: dict[tuple[bool, str], list[Difference]] = defaultdict(list)
    for difference in differences:
        reason = find_reason(difference, version, intended) if difference.is_break else None
        heading = difference.summary if reason is None else f"intended: {reason}"
        groups[difference.is_break and reason is None, heading].append(difference)
    for (is_break, heading), members in sorted(groups.items()):
        print(f"{'BREAK: ' if is_break else ''}{heading} ({len(members)})")
        for member in members if is_break or is_verbose else members[:1]:
            print(f"    {member.situation}{'  # ' if member.detail else ''}{member.detail}")
    return sum(len(members) for (is_break, _), members in groups.items() if is_break)
