"""Every link of the manual leads somewhere, and so does every address that a message names."""

import re
import shutil
import subprocess
from collections import Counter
from functools import cache
from pathlib import Path
from urllib.parse import urljoin

import httpx
import pytest

from common import manual
from common.system.paths import REPOSITORY

BROWSER = {"accept": "text/html,*/*;q=0.8"}


@pytest.fixture(params=["site", "plain"])
def client(request: pytest.FixtureRequest) -> httpx.Client:
    return request.getfixturevalue(request.param)


@cache
def html(client: httpx.Client, address: str) -> str:
    answer = client.get(address)
    assert answer.status_code == 200, address
    return answer.text if "text/html" in answer.headers["content-type"] else ""


def test_all_links_from_the_front_page_onwards_lead_somewhere(client: httpx.Client) -> None:
    front = str(client.base_url)
    pages = [front]
    for page in pages:
        ids = Counter(re.findall(r'<\w+[^<>]* id="([^"]*)"', html(client, page)))
        assert [name for name, count in ids.items() if count > 1] == [], page
        for kind, target in re.findall(r'<(\w+)[^<>]* (?:href|src)="([^"]*)"', html(client, page)):
            if re.match("[a-z]+:", target) or target in ("/walk", "/operate", "/docs"):
                assert kind == "a", f"{page} loads {target}"
                continue
            address, _, anchor = urljoin(page, target).partition("#")
            assert not anchor or f'id="{anchor}"' in html(client, address), f"{page}: {target}"
            if address not in pages:
                pages.append(address)
    expected = [name for name in manual.sources() if re.fullmatch(r"docs/.*/.*\.md", name)]
    assert {front + manual.address(name) for name in (*expected, "CHANGELOG.md")} <= set(pages)


def test_a_page_opens_with_any_ending(client: httpx.Client) -> None:
    page = html(client, "how-to/upgrade")
    assert "<h1" in page
    assert html(client, "how-to/upgrade.md") == html(client, "how-to/upgrade.html") == page


@pytest.mark.parametrize(
    "typed", ["how-to/upgrade/", "howto/upgarde.html", "upgrade", "docs/How-To/Upgrade.md"]
)
def test_a_mistyped_address_offers_the_page_that_was_meant(client: httpx.Client, typed: str):
    answer = client.get(typed, headers=BROWSER)
    assert answer.status_code == 404
    front, nearest, *_ = re.findall('href="(.*?)"', answer.text)
    assert urljoin(str(answer.url), front) == client.base_url
    assert html(client, urljoin(str(answer.url), nearest)) == html(client, "how-to/upgrade")


def test_the_steps_of_a_reader_lead_to_each_other(site: httpx.Client) -> None:
    way = ["architecture.html"]
    while link := re.search('<a rel="next" href="(.*?)"', html(site, way[-1])):
        way.append(urljoin(way[-1], link[1]))
    names = [Path(page).stem for page in way[1:]]
    assert names == ["decisions", "CONTRIBUTING", "add-an-endpoint", "change-a-rule"]


def test_messages_for_operators_name_existing_sections(plain: httpx.Client) -> None:
    folders = ("common", "deploy", "ops", "sql", "web/console", "worker")
    search = ["grep", "-rhoIE", r"how-to/[a-z-]+(\.md)?#[a-z0-9_-]+", *folders]
    for address in set(subprocess.check_output(search, cwd=REPOSITORY, text=True).split()):
        page, anchor = address.split("#")
        assert f'id="{anchor}"' in html(plain, page), address


def test_an_address_like_no_page_leads_to_the_front_page(plain: httpx.Client) -> None:
    answer = plain.get('<a href="x">' * 300, headers=BROWSER)
    assert (answer.status_code, re.findall('href="(.*?)"', answer.text)) == (404, ["/manual/"])


def test_a_linked_source_file_is_shown_or_named(site: httpx.Client, plain: httpx.Client) -> None:
    assert "pytest_sessionfinish" in html(site, "repository/tests/tiers.py.html")
    assert "tests/tiers.py</code> in the repository" in html(plain, "repository/tests/index")


def test_an_unchanged_page_is_not_sent_again(client: httpx.Client) -> None:
    tag = {"if-none-match": client.get("").headers["etag"]}
    assert client.get("", headers=tag).status_code == 304
    assert client.get("architecture", headers=tag).status_code == 200


@pytest.mark.usefixtures("site")
def test_a_broken_link_fails_the_build(tmp_path: Path) -> None:
    for folder in ("common", "web/manual"):
        shutil.copytree(REPOSITORY / folder, tmp_path / folder)
    (tmp_path / "pyproject.toml").touch()
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/contents.md").write_text("# All pages")
    (tmp_path / "docs/README.md").write_text(
        '# Top\n[fine](#top) [a](gone.md) [b](#gone) <img src="gone.png"> [c](../..)'
    )
    build = [REPOSITORY / ".venv-docs/bin/python", "-m", "web.manual.build"]
    done = subprocess.run(build, cwd=tmp_path, capture_output=True, text=True)
    assert done.returncode == 1
    broken = ["docs/gone.md", "docs/README.md#gone", "docs/gone.png", ".."]
    assert re.findall(r"links to (\S+),", done.stderr) == broken
    assert not (tmp_path / "build/manual").exists()
