"""Serve the web console, and the pages that links in our text messages and e-mails lead to.

The HTML of `/contact`, `/alert`, `/watch` and `/check-in` is the same for everyone. A link's token
comes after the `#`, a part of the URL that browsers do not send. So the token appears in no log or
Referer, and an app that fetches a link preview triggers no action. The page's script sends the
token in a header or a request body. Each of these pages is a single response: `web/skeleton.html`
with its content, script and texts.

`/walk`, `/contacts`, `/report`, `/settings`, `/safety` and `/operate` are the console. Each is
rendered with its texts, and loads its files from `/web/`. Walkers' pages extend `web/console.html`.
"""

import json
import re
from base64 import b64encode
from collections.abc import Callable
from functools import lru_cache
from hashlib import sha256
from urllib.parse import urlsplit

from jinja2 import Environment, FileSystemLoader, StrictUndefined
from starlette.requests import Request
from starlette.responses import HTMLResponse, Response
from starlette.routing import Route

from api.catalogue.branding import Branding
from api.endpoints.pages import icons
from api.endpoints.pages.encoded_links import EncodedLinks
from api.endpoints.pages.files import FOLDER, WebFiles, web_files
from common import languages

NAMES = ("contact", "alert", "watch", "check-in")
CONSOLE = {
    "walk": "console/walk/walk.js",
    "contacts": "console/account/contacts.js",
    "report": "console/reports/report.js",
    "settings": "console/account/settings.js",
    "safety": "console/account/safety.js",
    "operate": "console/operate/operate.js",
}
"""The console's pages, each with the script that it starts with."""
_WITH_MAP = ("alert", "watch", "walk", "report")
_OPERATE = {
    "title": "Operate",
    "without_script": "This page needs JavaScript. Or run `saferoute status` on the server.",
}
"""The operators' page is only in English. Its other texts are in its scripts."""

_CSP = (
    "default-src 'none'; script-src {script}; style-src {style}; connect-src 'self'{outside}; "
    "img-src 'self' data: blob:{outside}; worker-src 'self'; manifest-src 'self'; "
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'"
)


def pages(
    map_style_url: str | None = None,
    map_style_origins: str = "",
    push_key: str = "",
    *,
    terms_url: str | None = None,
    privacy_url: str | None = None,
    branding: Callable[[], Branding] = Branding,
) -> list[Route]:
    """Read the files and return the routes. Pages with a map may load the operator's map style.

    `branding` returns the present name and logo. A page is rendered again when they have changed.
    """
    outside = ""
    if map_style_url:
        style = urlsplit(map_style_url)
        origins = [f"{style.scheme}://{style.netloc}", *map_style_origins.replace(",", " ").split()]
        outside = "".join(f" {origin}" for origin in origins)
    files = web_files()
    templates = Environment(
        loader=FileSystemLoader(FOLDER),
        autoescape=True,
        undefined=StrictUndefined,
        # An upgrade replaces the files, and this process must keep those that fit its scripts.
        auto_reload=False,
    )
    templates.policies["json.dumps_kwargs"] = {"ensure_ascii": False}
    templates.globals.update(file=files.address, modules=files.modules, push_key=push_key)
    templates.globals.update(policies={"terms": terms_url, "privacy": privacy_url})
    templates.globals.update(languages=languages.read("language"))
    return [
        EncodedLinks((*NAMES, *CONSOLE)),
        *(_page(templates, name, outside, branding) for name in (*NAMES, *CONSOLE)),
        _service_worker(files, branding),
        *icons.routes(branding),
        files.route(),
    ]


def _page(
    templates: Environment, name: str, outside: str, current: Callable[[], Branding]
) -> Route:
    @lru_cache(maxsize=1)
    def rendered(branding: Branding) -> tuple[str, dict[str, str]]:
        page = _render(templates, name, branding)
        return page, {
            "content-security-policy": _policy(page, outside if name in _WITH_MAP else ""),
            "referrer-policy": "no-referrer",
            "x-content-type-options": "nosniff",
            "x-frame-options": "DENY",
            "cache-control": "no-cache",
        }

    async def answer(_request: Request) -> Response:
        page, headers = rendered(current())
        return HTMLResponse(page, headers=headers)

    rendered(current())  # Read and compile the templates now, and not during a request.
    return Route(f"/{name}", answer)


def _render(templates: Environment, name: str, branding: Branding) -> str:
    """Render the page `name` with its texts in all its languages."""
    words = texts(name, branding.name)
    # The notice for browsers without JavaScript must be in the HTML, so take it out of the texts
    # that the script gets.
    alone = {language: page_words.pop("without_script") for language, page_words in words.items()}
    return templates.get_template(f"{name}.html").render(
        name=name,
        script=CONSOLE.get(name),
        texts=words,
        en=words["en"],
        alone=alone,
        logo=branding.inline_logo,
        tab_icon=icons.tab_icon(branding),
        touch_icon=icons.icon(branding, 192),
    )


def texts(name: str, service: str = languages.DEFAULT_NAME) -> dict[str, dict[str, str]]:
    """Return a page's texts by language, including those that it shares with other pages.

    They call the service by the name `service`, which is also the text of that key.
    """
    found = languages.read("pages")
    if name == "operate":
        found = {"en": found["en"] | {name: _OPERATE}}
    tables = ("shared", "console", name) if name in CONSOLE else ("shared", name)
    return {
        code: {
            key: text.replace(languages.DEFAULT_NAME, service)
            for table in tables
            for key, text in each[table].items()
        }
        | {"service": service}
        for code, each in found.items()
    }


def _policy(page: str, outside: str) -> str:
    """Return a Content-Security-Policy that lets the page run only our code, and connect only to
    this server and to the origins in `outside`.
    """
    script, style = _csp_sources(page, "script"), _csp_sources(page, "style")
    return _CSP.format(script=script, style=style, outside=outside)


def _csp_sources(page: str, tag: str) -> str:
    """Return the CSP sources for `script` or `style` elements: our own origin, plus the hash of the
    page's inline element if it has such an element.
    """
    inline = re.findall(f"<{tag}>(.*?)</{tag}>", page, re.DOTALL)
    if not inline:
        return "'self'"
    (content,) = inline
    digest = b64encode(sha256(content.encode()).digest()).decode()
    # 'unsafe-inline' is a fallback for old browsers. Those that support hashes ignore it.
    return f"'self' 'sha256-{digest}' 'unsafe-inline'"


def _service_worker(files: WebFiles, current: Callable[[], Branding]) -> Route:
    """Return the service worker's route. It is at the root so that its scope covers all pages."""
    shared = map(files.address, ("look.css", "taps.js", "focus.js", "recheck.js"))
    kept = [*(f"/{name}" for name in CONSOLE), *shared, *files.of("console"), icons.MANIFEST]
    worker = files.address("console/shared/worker.js")

    async def answer(_request: Request) -> Response:
        # A new name or logo changes the script, so browsers also renew the pages that they keep.
        branding = current()
        sender = {"name": branding.name, "icon": icons.icon(branding, 192)}
        arguments = f"{json.dumps(kept)}, {json.dumps(sender)}"
        script = f'import {{ serve }} from "{worker}";\nserve({arguments});\n'
        headers = {"cache-control": "no-cache", "x-content-type-options": "nosniff"}
        return Response(script, headers=headers, media_type="text/javascript")

    return Route("/service-worker.js", answer)
