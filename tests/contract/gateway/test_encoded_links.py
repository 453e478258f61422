"""A link still opens if a mail gateway has encoded its `#`, and its token is in no log."""

from urllib.parse import urljoin

import httpx
import pytest

from tests.contract.gateway.conftest import Apis
from tests.support.nginx import Front

TOKEN = "Sent_Before-" + "aB" * 15 + "c"


@pytest.mark.parametrize(
    ("sent", "meant"),
    [
        *((f"{page}%23T", f"{page}#T") for page in ("alert", "contact", "check-in", "safety")),
        ("alert%2523T", "alert#T"),
        ("alert/%23T", "alert#T"),
        ("alert%2F%23T", "alert#T"),
        ("check-in/?home%23T", "check-in?home#T"),
        ("alert%23T?utm_source=mail", "alert#T"),
        ("alert%23T/", "alert#T/"),
        ("alert%23T%0D%0Ax:y", "alert#T%0D%0Ax:y"),
        ("check-in?home%23T", "check-in?home#T"),
        ("check-in%3Fhome%23T", "check-in?home#T"),
        ("watch%23T&name=A%26B&tel=%2B4420", "watch#T&name=A%26B&tel=%2B4420"),
        ("watch%23T%26name%3DZo%25C3%25AB", "watch#T&name=Zo%C3%AB"),
        ("contacts%23connect=T", "contacts#connect=T"),
    ],
)
def test_the_link_leads_to_its_page(caller: httpx.Client, sent: str, meant: str) -> None:
    sent, meant = sent.replace("T", TOKEN), meant.replace("T", TOKEN)
    answer = caller.get(f"/{sent}")
    assert (answer.status_code, answer.headers["cache-control"]) == (302, "no-store")
    for site in ("https://walks.example/", "https://town.example/walks/"):
        assert urljoin(site + sent, answer.headers["location"]) == site + meant


@pytest.mark.parametrize("path", ["/nowhere%23a", "/alert/a%23a", "/alerts%23a"])
def test_other_paths_are_not_redirected(caller: httpx.Client, path: str) -> None:
    assert caller.get(path).status_code == 404


def test_the_token_is_in_no_log(caller: httpx.Client, front: Front, started: Apis) -> None:
    for path in (f"/alert%23{TOKEN}", f"/alert/%23{TOKEN}", f"/check-in?home%23{TOKEN}"):
        assert "<html" in caller.get(path, follow_redirects=True).text
        caller.post(path)
    caller.get("/alert", headers={"X-Request-Id": "after-the-links"})
    front.logged("after-the-links")
    assert TOKEN not in front.gateway.access_log.read_text() + front.errors()
    assert TOKEN not in str([api.lines() for api in started.running.values()])
