"""An operator's own map style may be loaded only by the pages that have a map."""

import httpx
from starlette.applications import Starlette

from api.endpoints.pages.console import pages


async def test_the_content_security_policy_allows_the_style_host_only_on_pages_with_a_map() -> None:
    routes = pages("https://maps.example/city.json?key=k", "https://a.example, https://b.example")
    transport = httpx.ASGITransport(Starlette(routes=routes))
    async with httpx.AsyncClient(transport=transport, base_url="http://test") as client:
        walk, contact = [
            (await client.get(path)).headers["content-security-policy"]
            for path in ("/walk", "/contact")
        ]
    assert "connect-src 'self' https://maps.example https://a.example https://b.example;" in walk
    assert "script-src 'self';" in walk
    assert "example" not in contact
