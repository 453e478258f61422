"""Derive the site's navigation from the table of contents, so that pages are listed only once."""

import posixpath
from collections.abc import Iterator
from itertools import pairwise
from typing import Any, NamedTuple

from markdown_it.tree import SyntaxTreeNode

from common import manual


class Entry(NamedTuple):
    """A link of the contents, below a reader's heading, and in a topic's row if it has one."""

    reader: str
    topic: str
    page: str
    anchor: str
    words: str


def entries() -> Iterator[Entry]:
    """Yield the links of the table of contents, in their order."""
    reader = topic = ""
    for node in SyntaxTreeNode(manual.parse(manual.CONTENTS)).walk():
        if node.type == "heading":
            reader, topic = _words(node) if node.tag == "h2" else "Start", ""
        elif node.type == "tr":
            topic = _words(node.children[0])
        elif node.type == "link" and (entry := _entry(reader, topic, node)).page.endswith(".md"):
            yield entry


def navigation() -> list[Any]:
    """Return Zensical's `nav`: a tab for each reader, with a section for each topic."""
    first = [staged_name(manual.address(page)) for page in (manual.FRONT_PAGE, manual.CONTENTS)]
    tabs: list[Any] = [{"Start": first}]
    listed = set()
    for entry in entries():
        if entry.anchor or entry.page in listed:
            continue
        listed.add(entry.page)
        level = tabs
        for name in filter(None, (entry.reader, entry.topic[:1].upper() + entry.topic[1:])):
            if not level or name not in level[-1]:
                level.append({name: []})
            level = level[-1][name]
        level.append(staged_name(manual.address(entry.page)))
    return tabs


def next_steps() -> dict[str, Entry]:
    """Return the step that follows each page in the front page's numbered lists."""
    following: dict[str, Entry] = {}
    for heading, steps in pairwise(SyntaxTreeNode(manual.parse(manual.FRONT_PAGE)).children):
        if steps.type == "ordered_list":
            way = [_entry(_words(heading), "", n) for n in steps.walk() if n.type == "link"]
            following |= {step.page: after for step, after in pairwise(way)}
    return following


def staged_name(address: str) -> str:
    """Return the name of the Markdown file from which Zensical makes the page at an address."""
    return address.removesuffix(".html") + ".md"


def _entry(reader: str, topic: str, link: SyntaxTreeNode) -> Entry:
    name, _, anchor = str(link.attrs["href"]).partition("#")
    return Entry(reader, topic, posixpath.normpath(f"docs/{name}"), anchor, _words(link))


def _words(node: SyntaxTreeNode) -> str:
    return manual.text_of([each.token for each in node.walk() if each.token])
