"""Read the manual's Markdown, for the builder of its site and for the API's plain pages."""

import itertools
import posixpath
import re
from collections import Counter
from collections.abc import Callable, Sequence
from hashlib import sha256
from html import escape

from markdown_it import MarkdownIt
from markdown_it.token import Token

from common.system.paths import FILES

SITE = FILES / "build" / "manual"
"""The folder into which `make docs` builds the site."""
STAMP = "sources.sha256"
"""The site's file with the `digest` of the pages from which it was built."""
FRONT_PAGE = "docs/README.md"
CONTENTS = "docs/contents.md"
_SOURCES = (
    *("docs/**/*.md", "docs/images/**/*.*", "docs/reference/*.json"),
    *("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md"),
    *("deploy/README.md", "migrations/README.md", "requirements/README.md", "sql/README.md"),
    *("sql/partitions/README.md", "tests/README.md"),
    *("bench/README.md", "bench/*/README.md", "bench/*/*.png"),
)
_MARKDOWN = MarkdownIt("commonmark").enable("table")


def sources() -> list[str]:
    """Return the repository paths of the pages and pictures. A wheel or an image lacks some."""
    found = (path for pattern in _SOURCES for path in FILES.glob(pattern))
    return sorted(path.relative_to(FILES).as_posix() for path in found)


def digest() -> str:
    """Return a digest that changes with any page or picture."""
    return sha256(b"".join((FILES / source).read_bytes() for source in sources())).hexdigest()


def address(path: str) -> str:
    """Return the address below `/manual/` of a file of the repository."""
    return as_html(path.removeprefix("docs/") if path.startswith("docs/") else f"repository/{path}")


def as_html(name: str) -> str:
    """Return the name of the HTML file for a name that ends in `.md`, and any other unchanged."""
    return re.sub(r"\.md$", ".html", re.sub(r"\bREADME\.md$", "index.md", name))


def parse(page: str) -> list[Token]:
    """Parse a page. Headings get the same anchors as on GitHub."""
    tokens = _MARKDOWN.parse((FILES / page).read_text())
    seen: Counter[str] = Counter()
    for token, inline in itertools.pairwise(tokens):
        if token.type == "heading_open":
            words = re.sub(r"[^\w\- ]", "", text_of(inline.children or []).lower())
            anchor = words.replace(" ", "-") + (f"-{seen[words]}" if seen[words] else "")
            seen[words] += 1
            token.attrSet("id", anchor)
    return tokens


def text_of(tokens: Sequence[Token]) -> str:
    """Return the words of inline tokens, without their markup."""
    return "".join(token.content for token in tokens if token.type in ("text", "code_inline"))


def title(tokens: Sequence[Token]) -> str:
    """Return the first line of a parsed page."""
    return next((text_of(token.children) for token in tokens if token.children), "")


def relink(page: str, tokens: Sequence[Token], locate: Callable[[str, str], str | None]) -> None:
    """Point a page's relative links and pictures at their addresses in the manual.

    `locate` gets a repository path and an anchor, and returns the file's address. If it returns
    None, the link is replaced by a note that names the file.
    """

    def resolve(target: str) -> tuple[str, str | None]:
        if re.match("[a-z]+:", target):
            return target, target
        name, mark, anchor = target.partition("#")
        path = posixpath.normpath(posixpath.join(posixpath.dirname(page), name)) if name else page
        if (found := locate(path, anchor)) is None:
            return path, None
        relative = posixpath.relpath(f"/{found}", posixpath.dirname(f"/{address(page)}"))
        return path, (relative if name else "") + mark + anchor

    note = ""
    for token in (each for block in tokens for each in (block, *(block.children or []))):
        if token.type in ("html_block", "html_inline"):
            source = r'(?<= src=")[^"]+'
            token.content = re.sub(source, lambda found: resolve(found[0])[1] or "", token.content)
        elif token.type == "image":
            token.attrSet("src", resolve(str(token.attrs["src"]))[1] or "")
        elif token.type == "link_open":
            path, target = resolve(str(token.attrs["href"]))
            token.attrs = {"href": target} if target else {}
            note = "" if target else f" (<code>{escape(path)}</code> in the repository)"
        elif token.type == "link_close" and note:
            token.type, token.content = "html_inline", f"</a>{note}"


def render(tokens: Sequence[Token]) -> str:
    """Return the HTML of parsed Markdown."""
    return str(_MARKDOWN.renderer.render(tokens, _MARKDOWN.options, {}))
