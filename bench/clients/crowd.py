"""Measure how soon the arrivals of 1,000 phones at one address are confirmed after an outage."""

import asyncio
import json
import os
import subprocess
from pathlib import Path
from statistics import median
from uuid import uuid4

import psycopg

from api.callers.signing import Signing
from api.endpoints.accounts.sessions import Sessions
from bench.harness.processes import allow_open_files
from bench.harness.profile import local_profile
from bench.report import Result, update_result
from common.redis.client import Redis
from common.redis.timeouts import extended_timeout
from common.settings import Settings
from tests.support.node import built_client

HERE = Path(__file__).parent
PHONES, ROUNDS = 1000, 3
_ACCOUNT = """
insert into core.users (user_id, email, email_verified_at, password_hash, language)
values (%s, %s, now(), '$argon2id$', 'en')
"""


async def sign_up(values: Settings) -> list[dict[str, str]]:
    """Create the accounts and their sessions, and return their tokens."""
    assert values.session_secret
    redis, signing, phones = Redis(values), Signing(values), []
    sessions = Sessions(redis, values.session_secret.get_secret_value().encode())
    with psycopg.connect(values.admin_conninfo) as db, extended_timeout():
        await redis.warm()
        for person in (str(uuid4()) for _ in range(PHONES)):
            db.execute(_ACCOUNT, [person, f"{person}@example.org"])
            session, refresh = await sessions.begin(person, "phone")
            access = signing.token(person, session)
            phones.append({"user_id": person, "access_token": access, "refresh_token": refresh})
    await redis.aclose()
    return phones


def play(values: Settings) -> list[float]:
    """Return the seconds until the last arrival, and the number of refused calls."""
    command = ("node", HERE / "crowd.mjs", f"http://127.0.0.1:{values.gateway_port}")
    phones = json.dumps(asyncio.run(sign_up(values)))
    printed = subprocess.check_output(command, input=phones, text=True, timeout=300)
    print(printed, end="", flush=True)
    return [float(each) for each in printed.split()]


def measure(values: Settings) -> None:
    """Play the rounds on a running profile, and write the result."""
    built_client()
    allow_open_files()
    seconds, refused = map(median, zip(*(play(values) for _ in range(ROUNDS)), strict=True))
    what = "1,000 phones behind one address reconnect"
    results = [
        Result(f"{what}: all arrivals confirmed", seconds, "s", goal="<= 30", rounds=ROUNDS),
        Result(f"{what}: refused and sent again", refused, "calls", rounds=ROUNDS),
    ]
    update_result(HERE, "A crowd reconnects", results)


if __name__ == "__main__":
    with local_profile() as environment:
        os.environ |= environment
        measure(Settings(_env_file=environment["SAFEROUTE_ENV_FILE"]))
