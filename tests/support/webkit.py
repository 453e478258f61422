"""Show the console in WebKitGTK, which shares its engine with Safari, and drive it by WebDriver."""

import os
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from axe_playwright_python.base import AXE_SCRIPT
from selenium.webdriver import WebKitGTK, WebKitGTKOptions
from selenium.webdriver.remote.webelement import WebElement
from selenium.webdriver.webkitgtk.service import Service

from ops.servers.nginx import Gateway
from tests.support.console import IS_IN_REACH, KEEP_SESSION, SCREEN, STORE
from tests.support.nginx import Front, running_gateway
from tests.support.ports import free_port
from tests.support.waiting import wait_for
from tests.support.walks import Walk

# WebDriver can neither cut the network nor run a script before a page's own, so nginx does both.
_ADDITIONS = """
        if (-f %(folder)s/offline) { return 444; }
        location = /phone.js { root %(folder)s; types {} }
        location ~ ^/web/.*/position\\.js$ {
            proxy_set_header Accept-Encoding "";
            addition_types *;
            add_before_body /phone.js;
            proxy_pass http://api;
        }
"""
_FIND = """
const [name] = arguments, top = [...document.querySelectorAll("dialog[open]")].at(-1) ?? document;
const nameOf = (control) => (control.ariaLabel ?? control.innerText).trim();
const controls = [...top.querySelectorAll("a, button, input, label, [role=option]")].filter(
  (control) => control.checkVisibility() && !control.matches(":disabled, [data-settling]"));
return controls.find((control) => nameOf(control).split("\\n")[0] === name);
"""
_TEXT = """return [...document.querySelectorAll(arguments[0])]
  .filter((element) => element.checkVisibility()).map((element) => element.innerText).join(" ")"""
_VIOLATIONS = """;return axe.run({resultTypes: ["violations"]}).then(({violations}) =>
  violations.flatMap(({id, nodes}) => nodes.map(({html}) => `${id}: ${html.slice(0, 200)}`)))"""


@dataclass
class WebKitPhone:
    """A WebKit window that plays the role of a walker's phone, like `console.Phone`."""

    driver: WebKitGTK
    front: Front
    walker: Walk = field(default_factory=Walk)

    def run(self, script: str, *arguments: object) -> Any:
        """Run a function body in the page. WebKit does not count this as a tap."""
        return self.driver.execute_script(script, *arguments)

    def open(self, path: str) -> None:
        self.driver.get(self.front.url + path)

    def lock(self) -> None:
        """Leave the console for a page of the same origin that runs no script."""
        self.open("/phone.js")

    def sign_in(self) -> None:
        """Open /walk with a stored login session, skipping the sign-in dialog."""
        self.open(STORE)
        token = self.walker.headers["Authorization"].removeprefix("Bearer ")
        ends = (time.time() + 600) * 1000
        session = {"access": token, "person": self.walker.person, "ends": ends}
        self.run(f"return ({KEEP_SESSION})(arguments[0]).then(() => null)", session)
        self.open("/walk")

    def move(self, lon: float, lat: float) -> None:
        coords = {"longitude": lon, "latitude": lat}
        self.run("localStorage.testPosition = JSON.stringify(arguments[0])", coords)
        self.run("dispatchEvent(new Event('test-move'))")

    def set_offline(self, is_offline: bool) -> None:
        """Make the gateway close every connection without a response, or serve again."""
        flag = self.front.gateway.data / "offline"
        if is_offline:
            flag.touch()
        else:
            flag.unlink()

    def text(self, selector: str) -> str:
        """Return the text of the visible elements that match a CSS selector."""
        return self.run(_TEXT, selector)

    def sees(self, selector: str, text: str) -> None:
        """Wait until a visible element that matches the CSS selector contains the text."""
        wait_for(lambda: text in self.text(selector), lambda: f"{text!r} in {self.text('body')!r}")

    def control(self, name: str) -> WebElement:
        """Wait for the usable control with this name in the topmost dialog, or else in the page."""
        return wait_for(lambda: self.run(_FIND, name), lambda: f"{name!r} in {self.text('body')!r}")

    def is_in_reach(self, name: str) -> bool:
        """Return whether a control is on the screen and uncovered, without scrolling."""
        return self.run(f"return ({IS_IN_REACH})(arguments[0])", self.control(name))

    def tap(self, name: str) -> None:
        """Press a control, after asserting that it is visible without scrolling."""
        assert self.is_in_reach(name), name
        self.control(name).click()

    def fill(self, name: str, text: str) -> None:
        self.tap(name)
        self.driver.switch_to.active_element.send_keys(text)

    def wake_locks(self) -> list[str]:
        """Return what became of this page's wake locks: "held", "released" or an error's name."""
        return self.run("return wakeLocks.map((l) => l.name ?? (l.released ? 'released' : 'held'))")

    def check(self, step: str) -> None:
        """Assert that axe finds no violation and that the page does not scroll sideways."""
        is_fading = "return document.getAnimations().some((a) => a instanceof CSSTransition)"
        wait_for(lambda: not self.run(is_fading), "the end of the page's transitions")
        if folder := os.environ.get("SAFEROUTE_TEST_SCREENSHOTS"):
            self.driver.save_screenshot(Path(folder) / f"webkit-{step}.png")
        assert self.run(AXE_SCRIPT + _VIOLATIONS) == []
        assert self.run("return document.documentElement.scrollWidth <= innerWidth")


def _with_additions(gateway: Gateway) -> str:
    script = Path(__file__).with_name("webkit_phone.js").read_text()
    (gateway.data / "phone.js").write_text(script)
    additions = _ADDITIONS % {"folder": gateway.data}
    return gateway.configuration.read_text().replace("    server {\n", f"    server {{{additions}")


@contextmanager
def _display() -> Iterator[str]:
    """Run an X server without a screen, and yield its name."""
    command = ["Xvfb", "-displayfd", "1", "-nolisten", "tcp"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            yield f":{int(server.stdout.readline())}"
        finally:
            server.terminate()


@contextmanager
def webkit_phone(api_port: int, folder: Path, has_webgl: bool) -> Iterator[WebKitPhone]:
    """Run a new browser in Delhi's time zone. Fail on a script error in the console."""
    options = WebKitGTKOptions()
    options.binary_location = str(next(Path("/usr/lib").glob("*/webkit2gtk-4.1/MiniBrowser")))
    options.add_argument("--automation")
    options.add_argument(f"--enable-webgl={str(has_webgl).lower()}")
    # The browser's toolbar would otherwise keep the window wider than a phone.
    (folder / "gtk-3.0").mkdir()
    (folder / "gtk-3.0/gtk.css").write_text("button { min-width: 0; padding: 0; }")
    with running_gateway([api_port], text=_with_additions) as front, _display() as display:
        environment = {
            "PATH": os.environ["PATH"],
            "HOME": str(folder),
            "XDG_CONFIG_HOME": str(folder),
            "DISPLAY": display,
            "TZ": "Asia/Kolkata",
            "LANG": "C.UTF-8",
            # The browser is online even if this machine has no default route.
            "GIO_USE_NETWORK_MONITOR": "base",
        }
        service = Service(port=free_port(), env=environment)
        with WebKitGTK(options, service) as driver:
            phone = WebKitPhone(driver, front)
            toolbar = phone.run("return outerHeight - innerHeight")
            driver.set_window_size(SCREEN["width"], SCREEN["height"] + toolbar)
            size = "return {width: innerWidth, height: innerHeight}"
            wait_for(lambda: phone.run(size) == SCREEN, f"a window of {SCREEN}")
            phone.lock()
            yield phone
            error = phone.run("return localStorage.testErrors")
            assert error is None, error
