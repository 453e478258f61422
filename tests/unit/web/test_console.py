"""The console's texts are defined."""

import re

import pytest

from api.endpoints.pages.console import CONSOLE, texts
from api.endpoints.pages.files import FOLDER, web_files


@pytest.mark.parametrize("name", CONSOLE)
def test_every_text_that_a_page_uses_is_defined(name: str) -> None:
    known = set(texts(name)["en"])
    page = "".join((FOLDER / f"{file}.html").read_text() for file in (name, "console", "help"))
    named = set(re.findall(r'data-(?:t|placeholder|aria-label)="(\w+)"', page))
    for address in web_files().modules(CONSOLE[name]):
        script = FOLDER / address.split("/", 3)[3]
        named |= set(re.findall(r'\bt\("(\w+)"', script.read_text()))
    assert named
    # Texts for moderators and operators are English only, and are written in the scripts.
    assert named - known == set()
