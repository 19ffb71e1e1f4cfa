"""MkDocs hook that adapts pages written for the repository to the site."""

import logging
import os
import re
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
CHANGELOG = ROOT / "CHANGELOG.md"
CHANGELOG_PAGE = "changelog.md"
LOG = logging.getLogger("mkdocs.hooks")

# Code is matched too, so that nothing inside it is taken for a link.
TOKEN = re.compile(
    r"^(?P<fence>`{3,})(?P<info>[^\n]*)\n(?P<code>.*?)^(?P=fence)$"
    r"|`[^`\n]+`"
    r"|\[(?P<label>[^\[\]]+)\]\((?P<path>[^):#\s]+)(?P<anchor>#[^)]*)?\)",
    re.MULTILINE | re.DOTALL,
)
SETTINGS_TABLE = re.compile(r"^\| Key \|.*\n.*\n(?P<rows>(?:\|.*\n)+)", re.MULTILINE)


def rewrite_fence(token: re.Match[str]) -> str:
    """Turns the file name in a fence such as `yaml profile.yaml` into a title."""
    language, _, name = token["info"].partition(" ")
    if not name:
        return token[0]
    return f'{token["fence"]}{language} title="{name}"\n{token["code"]}{token["fence"]}'


def rewrite_link(token: re.Match[str], page: Path) -> str:
    """Points a link to the repository if its target is not part of the site."""
    target = (page.parent / token["path"]).resolve()
    if target == CHANGELOG:
        target = DOCS / CHANGELOG_PAGE
    if target.is_relative_to(DOCS) and not target.is_dir():
        directory = DOCS if page == CHANGELOG else page.parent
        path = Path(os.path.relpath(target, directory)).as_posix()
        return f"[{token['label']}]({path}{token['anchor'] or ''})"
    if not target.exists():
        LOG.warning("%s links to %s, which does not exist", page.relative_to(ROOT), token["path"])
    source_url = os.environ.get("CPCAP_SOURCE_URL")
    if not source_url:
        return token["label"]
    return f"[{token['label']}]({source_url}/{target.relative_to(ROOT).as_posix()}{token['anchor'] or ''})"


def rewrite_settings(table: re.Match[str]) -> str:
    """Gives each setting a heading, so that it has a link and a search result of its own."""
    sections = []
    for row in table["rows"].splitlines():
        key, meaning, *default = row.strip("| ").split(" | ")
        sentences = [meaning, *(f"Default: {value}" for value in default)]
        sections.append(f"### {key}\n\n" + " ".join(f"{text.removesuffix('.')}." for text in sentences) + "\n")
    return "\n".join(sections)


def on_files(files: Any, config: Any) -> None:
    index = files.get_file_from_path("README.md")
    files.append(type(index).generated(config, CHANGELOG_PAGE, abs_src_path=str(CHANGELOG)))


def on_page_markdown(markdown: str, page: Any, **_: object) -> str:
    # Hundreds of rule pages would otherwise crowd the topics out of the search results.
    if "/" not in page.file.src_uri.removeprefix("reference/"):
        page.meta["search"] = {"boost": 2}
    # The rule table matches almost every query, and only repeats those pages.
    if page.file.src_uri == "rules.md":
        page.meta["search"] = {"exclude": True}
    if page.file.src_uri == "reference/settings.md":
        markdown = SETTINGS_TABLE.sub(rewrite_settings, markdown)

    def rewrite(token: re.Match[str]) -> str:
        if token["fence"]:
            return rewrite_fence(token)
        if token["path"]:
            return rewrite_link(token, Path(page.file.abs_src_path).resolve())
        return token[0]

    return TOKEN.sub(rewrite, markdown)
