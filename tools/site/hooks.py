"""MkDocs hook that adapts pages written for the repository to the site."""

import logging
import os
import re
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
LOG = logging.getLogger("mkdocs.hooks")

# Code is matched too, so that nothing inside it is taken for a link.
TOKEN = re.compile(
    r"^(?P<fence>`{3,})(?P<info>[^\n]*)\n(?P<code>.*?)^(?P=fence)$"
    r"|`[^`\n]+`"
    r"|\[(?P<label>[^\[\]]+)\]\((?P<path>[^):#\s]+)(?P<anchor>#[^)]*)?\)",
    re.MULTILINE | re.DOTALL,
)


def rewrite_fence(token: re.Match[str]) -> str:
    """Turns the file name in a fence such as `yaml profile.yaml` into a title."""
    language, _, name = token["info"].partition(" ")
    if not name:
        return token[0]
    return f'{token["fence"]}{language} title="{name}"\n{token["code"]}{token["fence"]}'


def rewrite_link(token: re.Match[str], page: Path) -> str:
    """Points a link to the repository if its target is not part of the site."""
    target = (page.parent / token["path"]).resolve()
    if target.is_relative_to(DOCS) and not target.is_dir():
        return token[0]
    if not target.exists():
        LOG.warning("%s links to %s, which does not exist", page.relative_to(ROOT), token["path"])
    source_url = os.environ.get("CPCAP_SOURCE_URL")
    if not source_url:
        return token["label"]
    return f"[{token['label']}]({source_url}/{target.relative_to(ROOT).as_posix()}{token['anchor'] or ''})"


def on_page_markdown(markdown: str, page: Any, **_: object) -> str:
    # Hundreds of rule pages would otherwise crowd the topics out of the search results.
    if "/" not in page.file.src_uri:
        page.meta["search"] = {"boost": 2}
    # The rule table matches almost every query, and only repeats those pages.
    if page.file.src_uri == "rules.md":
        page.meta["search"] = {"exclude": True}

    def rewrite(token: re.Match[str]) -> str:
        if token["fence"]:
            return rewrite_fence(token)
        if token["path"]:
            return rewrite_link(token, DOCS / page.file.src_uri)
        return token[0]

    return TOKEN.sub(rewrite, markdown)
