"""`saferoute keys`: the keys that sign access tokens."""

import time
from datetime import UTC, datetime

import typer

from common.security import signing_keys
from common.settings import settings
from ops.shared import console
from ops.shared.errors import OperatorError

app = typer.Typer(help="Manage the keys that sign access tokens.", no_args_is_help=True)


@app.command()
def rotate() -> None:
    """Add a signing key. It is published at once and starts signing ten minutes later.

    The very first key signs at once. Old keys are removed once every token that they signed has
    expired. The API needs no restart. If there are several hosts, copy the folder of signing keys
    to the other hosts within the ten minutes.
    """
    try:
        key = signing_keys.add(settings().signing_keys_directory)
    except (OSError, ValueError, KeyError) as error:
        raise OperatorError(
            f"cannot add a signing key ({error}): check SAFEROUTE_SIGNING_KEYS_DIRECTORY"
        ) from error
    print(f"{key.kid} is the new key. It signs tokens from {_time(key.signs_from)}")


@app.command("list")
def list_(as_json: console.AsJson = False) -> None:
    """List the published keys.

    It shows which one currently signs.
    """
    try:
        keys = signing_keys.read(settings().signing_keys_directory)
    except (OSError, ValueError, KeyError) as error:
        raise OperatorError(
            f"cannot read the signing keys ({error}): check SAFEROUTE_SIGNING_KEYS_DIRECTORY"
        ) from error
    now = time.time()
    current = signing_keys.signing(keys, now)
    rows = [
        {
            "kid": key.kid,
            "signs from": _time(key.signs_from),
            "state": "signs" if key == current else "waits" if key.signs_from > now else "verifies",
        }
        for key in signing_keys.published(keys, now)
    ]
    console.show(rows, as_json)


def _time(seconds: int) -> str:
    return f"{datetime.fromtimestamp(seconds, UTC):%Y-%m-%d %H:%M:%SZ}"
