"""Download a package from the npm registry that this machine is configured for, without npm."""

import os
import re
import shutil
import time
from base64 import b64decode, b64encode
from collections.abc import Mapping
from copy import deepcopy
from http.client import HTTPException
from pathlib import Path
from urllib.error import HTTPError, URLError
from urllib.parse import unquote, urlsplit
from urllib.request import HTTPSHandler, OpenerDirector, ProxyHandler, Request, build_opener

from common.system.authorities import public_context
from common.system.paths import HOME

_DEFAULT = "https://registry.npmjs.org/"
_SILENCE_S = 20.0
_DEADLINE_S = 300.0
_PAUSES_S = (1.0, 3.0)
"""The pause before each further attempt."""
_MAX_BYTES = 100 * 2**20


class DownloadError(Exception):
    """A download failed. The message says why, and contains no password or token."""


def download(package: str, version: str) -> bytes:
    """Return a package's archive, or raise DownloadError."""
    config = _configuration()
    scope, _, name = package.rpartition("/")
    registry = config.get(f"{scope}:registry") or config.get("registry") or _DEFAULT
    host = "the npm registry"
    try:
        request = _request(f"{registry.rstrip('/')}/{package}/-/{name}-{version}.tgz", config)
        host = request.host
        return _receive_with_retries(config, request)
    except HTTPError as error:
        error.close()
        raise DownloadError(f"{host} answered with status {error.code}") from None
    except OSError as error:
        cause = error.reason if isinstance(error, URLError) else error
        raise DownloadError(f"the download from {host} failed ({cause})") from None
    # The messages of the remaining errors may quote a password.
    except HTTPException as error:
        raise DownloadError(f"the download from {host} failed ({type(error).__name__})") from None
    except ValueError:
        raise DownloadError("npm's settings have an invalid registry, proxy or login") from None


def _configuration() -> dict[str, str]:
    """Read npm's settings. The environment overrides the project, the user and the machine."""
    environment = {
        name.lower().removeprefix("npm_config_").replace("_", "-"): value
        for name, value in sorted(os.environ.items())
        if name.lower().startswith("npm_config_") and value
    }
    prefix = Path(shutil.which("node") or "/usr/local/bin/node").resolve().parent.parent
    machine = environment.get("globalconfig")
    files = [machine] if machine else ["/etc/npmrc", f"{prefix}/etc/npmrc"]
    files += [environment.get("userconfig", "~/.npmrc"), f"{HOME}/.npmrc"]
    return {name: value for file in files for name, value in _npmrc(file).items()} | environment


def _npmrc(file: str) -> dict[str, str]:
    try:
        text = Path(file).expanduser().read_text(errors="replace")
    except OSError, RuntimeError:  # RuntimeError means that the user has no home folder.
        return {}
    text = re.sub(r"\$\{(\w+)\??\}", lambda found: os.environ.get(found[1], ""), text)
    pairs = (re.sub(r"(^|\s)[;#].*", "", line).partition("=") for line in text.splitlines())
    return {name.strip(): value.strip().strip("\"'") for name, _, value in pairs}


def _request(address: str, config: Mapping[str, str]) -> Request:
    url = urlsplit(address)
    if url.scheme not in ("http", "https") or not url.hostname or url.port == 0:
        raise ValueError("not an HTTP address")
    login, _, host = url.netloc.rpartition("@")
    request = Request(url._replace(netloc=host).geturl())  # noqa: S310
    authorization = _basic(unquote(login)) if login else _login(f"//{host}{url.path}", config)
    if authorization:
        # A registry may redirect to a storage service, which must not get the login.
        request.add_unredirected_header("Authorization", authorization)
    return request


def _login(address: str, config: Mapping[str, str]) -> str | None:
    """Return the Authorization header that is set for the longest prefix of this address."""
    while address := address.rpartition("/")[0]:
        for prefix in (f"{address}/", address):
            if token := config.get(f"{prefix}:_authToken"):
                return f"Bearer {token}"
            if encoded := config.get(f"{prefix}:_auth"):
                return f"Basic {encoded}"
            if user := config.get(f"{prefix}:username"):
                password = b64decode(config.get(f"{prefix}:_password", "")).decode()
                return _basic(f"{user}:{password}")
    return None


def _basic(login: str) -> str:
    return f"Basic {b64encode(login.encode()).decode()}"


def _opener(config: Mapping[str, str], host: str) -> OpenerDirector:
    context = public_context()
    # Behind a proxy that inspects TLS, a machine without Node.js may have told only pip about it.
    for file in (config.get("cafile"), *map(os.environ.get, ("NODE_EXTRA_CA_CERTS", "PIP_CERT"))):
        if file and Path(file).is_file():
            context.load_verify_locations(file)
    proxy = config.get("https-proxy") or config.get("proxy") or ""
    # With None, the handler uses the environment's proxies.
    proxies = {"http": proxy, "https": proxy} if "://" in proxy else None
    direct = (name.strip(" *.").lower() for name in config.get("noproxy", "").split(","))
    if config.get("noproxy") == "*" or any(f".{host}".endswith(f".{name}") for name in direct):
        proxies = {}
    return build_opener(HTTPSHandler(context=context), ProxyHandler(proxies))


def _receive_with_retries(config: Mapping[str, str], request: Request) -> bytes:
    """Try three times, unless the registry's answer shows that it would refuse again."""
    opener = _opener(config, urlsplit(request.full_url).hostname or "")
    for pause in _PAUSES_S:
        try:
            return _receive(opener, deepcopy(request))  # A proxy's handler changes the request.
        except HTTPError as error:
            if error.code < 500 and error.code not in (408, 429):
                raise
            error.close()
        except OSError, HTTPException:
            pass
        time.sleep(pause)
    return _receive(opener, request)


def _receive(opener: OpenerDirector, request: Request) -> bytes:
    body, deadline = bytearray(), time.monotonic() + _DEADLINE_S
    with opener.open(request, timeout=_SILENCE_S) as response:
        while part := response.read1(2**20):
            body += part
            if time.monotonic() > deadline or len(body) > _MAX_BYTES:
                raise OSError("too slow or too large")
        if response.length:
            raise OSError("the connection closed early")
    return bytes(body)
