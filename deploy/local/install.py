"""`python install.py ARGUMENT...`: do what `pip install ARGUMENT...` does, but with uv.

uv is several times as fast, but ignores pip's settings, so they are translated here. If one of
them is unknown, or if uv fails, pip does the work. This runs in an empty environment, so it imports
no package.
"""

import os
import signal
import subprocess
import sys
from ast import literal_eval
from importlib.util import find_spec
from pathlib import Path

_PIP = (sys.executable, "-m", "pip")
_INSTALL = (*_PIP, "install", "--quiet", "--disable-pip-version-check")
_LOCK = Path(__file__).parents[2] / "requirements" / "installer.lock"
_VARIABLES = {
    "index-url": ("UV_DEFAULT_INDEX",),
    "extra-index-url": ("UV_EXTRA_INDEX_URL",),
    "find-links": ("UV_FIND_LINKS",),
    "trusted-host": ("UV_INSECURE_HOST",),
    "proxy": ("HTTP_PROXY", "HTTPS_PROXY"),
    "cert": ("SSL_CERT_FILE",),
    "client-cert": ("SSL_CLIENT_CERT",),
    "constraint": ("UV_CONSTRAINT",),
}
"""uv's variables for each of pip's settings. Unlike arguments, other users cannot read them."""
_HARMLESS = {
    *("break-system-packages", "cache-dir", "config-file", "default-timeout"),
    *("disable-pip-version-check", "no-color", "no-input", "progress-bar", "quiet"),
    *("require-virtualenv", "retries", "root-user-action", "timeout", "verbose"),
}
"""pip's settings that decide neither what is installed nor where it comes from."""


def pip_settings() -> dict[str, str]:
    """Return the settings that `pip install` would use, from its files and the environment."""
    loud = os.environ | {"PIP_QUIET": "0"}  # A quiet pip would list nothing.
    listed = subprocess.check_output([*_PIP, "config", "list"], text=True, env=loud).splitlines()
    return {
        name.removeprefix(section): literal_eval(value)
        for section in ("global.", "install.", ":env:.")
        for name, _, value in (line.partition("=") for line in listed)
        if name.startswith(section) and literal_eval(value)  # pip ignores an empty value.
    }


def uv_environment(settings: dict[str, str]) -> dict[str, str]:
    """Return the environment in which uv asks the same servers as pip, and trusts the same."""
    found = {name: value for name, value in os.environ.items() if not name.startswith("UV_")}
    bundle = found.get("REQUESTS_CA_BUNDLE") or found.get("CURL_CA_BUNDLE") or ""
    for setting, value in ({"cert": bundle} | settings).items():
        if value and setting in _VARIABLES:
            listed = ",".join(value.split()) if setting == "find-links" else " ".join(value.split())
            found |= dict.fromkeys(_VARIABLES[setting], listed)
    return found


def install_with_uv(arguments: list[str]) -> bool:
    """Install the packages, and return whether that succeeded."""
    settings = pip_settings()
    if settings.keys() - _VARIABLES.keys() - _HARMLESS:
        return False
    if not find_spec("uv"):
        subprocess.run([*_INSTALL, "-r", _LOCK], capture_output=True)
    command = [sys.executable, "-m", "uv", "pip", "install", "--quiet", "--no-config"]
    # Like pip, search all indexes and write bytecode. Copies keep the cache's modes out of .venv.
    command += ["--index-strategy=unsafe-best-match", "--compile-bytecode", "--link-mode=copy"]
    command += ["--system-certs", f"--python={sys.executable}", *arguments]
    environment = uv_environment(settings)
    if "-r" in arguments:
        # With --require-hashes, uv takes only constraints of one version, so a dry run checks them.
        if "UV_CONSTRAINT" in environment:
            if subprocess.run([*command, "--dry-run"], env=environment).returncode:
                return False
            del environment["UV_CONSTRAINT"]
        # Unlike pip, uv would otherwise add what a lock file lacks, without a hash.
        command.append("--require-hashes")
    return not subprocess.run(command, env=environment).returncode


if __name__ == "__main__":
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # Python's own handler would print a traceback.
    if not install_with_uv(sys.argv[1:]):
        print("saferoute: Using pip, because uv cannot install the packages here.", flush=True)
        sys.exit(subprocess.call([*_INSTALL, *sys.argv[1:]]))
