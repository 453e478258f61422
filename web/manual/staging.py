"""Prepare the folder that Zensical reads: the pages, and every file to which they link."""

import json
import re
import shutil
from collections import Counter
from itertools import pairwise
from pathlib import Path

import mermaidx
from markdown_it.tree import SyntaxTreeNode

from common import manual
from common.system.paths import FILES
from web.manual.navigation import entries, next_steps, staged_name

_UNSEARCHED = (manual.FRONT_PAGE, manual.CONTENTS, "CHANGELOG.md", "bench/")
"""These pages mention every subject, and would hide the page that explains it."""
_LONG_CELL = 30
"""A table's cell with more characters than this gets a minimum width."""


class Stage:
    """The input of one build."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._sources = manual.sources()
        self._pages = {name: manual.parse(name) for name in self._sources if name.endswith(".md")}
        self._entries = list(entries())
        self._next_steps = next_steps()
        self._broken: list[str] = []

    def write(self) -> list[str]:
        """Write all files, and return a message for each broken link."""
        for source in self._sources:
            if source in self._pages:
                self._write_page(source)
            else:
                shutil.copy(FILES / source, self._file(manual.address(source)))
        self._write_words()
        return self._broken

    def _write_words(self) -> None:
        """List the manual's words by frequency, so that the search can correct typos."""
        text = " ".join((FILES / page).read_text() for page in self._pages).lower()
        counts = Counter(re.findall("[a-z]{4,}", text))
        self._file("words.json").write_text(json.dumps([word for word, _ in counts.most_common()]))

    def _write_page(self, page: str) -> None:
        tokens = self._pages[page]
        manual.relink(page, tokens, lambda path, anchor: self._locate(page, path, anchor))
        blocks = [self._block(page, node) for node in SyntaxTreeNode(tokens).children]
        if step := self._next_steps.get(page):
            target = "../" * manual.address(page).count("/") + manual.address(step.page)
            link = f'<a rel="next" href="{target}">{step.words}</a>'
            blocks.append(f"<hr>\n\n<p data-pagefind-ignore>{step.reader}, next step: {link}</p>")
        words = (text for e in self._entries if e.page == page for text in (e.topic, e.words))
        settings = {
            "title": manual.title(tokens),
            "is_searched": not page.startswith(_UNSEARCHED),
            "keywords": ", ".join(dict.fromkeys(filter(None, words))),
        }
        self._save(manual.address(page), settings, "\n\n".join(blocks))

    def _block(self, page: str, node: SyntaxTreeNode) -> str:
        """Return a block as Zensical's input.

        Zensical's Markdown reads lists and tables differently from GitHub's. So it gets HTML,
        except for the headings, which it lists, and the code, which it colours.
        """
        if node.type == "heading":
            words = manual.render(node.children[0].to_tokens())
            return f"{'#' * int(node.tag[1])} {words} {{#{node.attrs['id']}}}"
        if node.type == "fence" and node.info == "mermaid":
            return self._diagram(page, node)
        if node.type == "fence":
            # Pasting a whole transcript would run its prompts, its output and all of its steps.
            is_transcript = re.search(r"(?m)^\$ ", node.content)
            info = f"{{ .{node.info or 'text'} .no-copy }}" if is_transcript else node.info
            return f"{node.markup}{info}\n{node.content}{node.markup}"
        tokens = node.to_tokens()
        for cell, inline in pairwise(tokens):
            if cell.type == "td_open" and len(manual.text_of(inline.children or [])) > _LONG_CELL:
                cell.attrSet("class", "long")
        return manual.render(tokens)

    def _diagram(self, page: str, node: SyntaxTreeNode) -> str:
        """Draw a Mermaid diagram now, because the theme would load Mermaid from another server."""
        assert node.map
        file = self._file(f"{manual.address(page).removesuffix('.html')}-{node.map[0]}.svg")
        mermaidx.render(node.content, theme="neutral").save(str(file))
        return f'<p><a href="{file.name}"><img src="{file.name}" alt="Diagram"></a></p>'

    def _locate(self, page: str, path: str, anchor: str) -> str | None:
        """Return the address of a link's target, and add a page for a source file or a folder."""
        if f"{path}/README.md" in self._pages:
            path += "/README.md"
        anchors = {token.attrs.get("id") for token in self._pages.get(path, [])}
        if path.startswith(("..", "/")) or not (FILES / path).exists():
            self._broken.append(f"{page} links to {path}, which is not in the repository.")
            return None
        if anchor and anchor not in anchors:
            self._broken.append(f"{page} links to {path}#{anchor}, but there is no such heading.")
        return manual.address(path) if path in self._sources else self._write_listing(path)

    def _write_listing(self, path: str) -> str:
        """Write a page with a file's text or a folder's names, and return its address."""
        file, address = FILES / path, f"repository/{path}.html"
        if file.is_dir():
            text = "\n".join(sorted(each.name for each in file.glob("[!._]*")))
        else:
            text = file.read_text()
        # Colouring the benchmarks' results would take longer than the rest of the build.
        language = "" if file.suffix == ".json" else file.suffix[1:]
        fence = "```" + max(re.findall("`+", text), default="")
        body = f"# `{path}`\n\n{fence}{language}\n{text}\n{fence}"
        self._save(address, {"title": path}, body)
        return address

    def _save(self, address: str, settings: dict[str, object], body: str) -> None:
        self._file(staged_name(address)).write_text(f"---\n{json.dumps(settings)}\n---\n\n{body}\n")

    def _file(self, name: str) -> Path:
        file = self._folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        return file
