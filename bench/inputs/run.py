"""Measure how long an SOS waits beside the worst input, and what a long reply costs."""

import time
import uuid
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import median

import httpx
import jwt
import psycopg
from dotenv import dotenv_values

from bench.harness.figures import median_round, seconds_of
from bench.harness.postgres import one
from bench.harness.processes import exact_cpu_seconds
from bench.harness.profile import local_profile, process_ports
from bench.inputs import worst
from bench.report import Result, write_result
from ops.servers.waiting import wait
from tests.fixtures.twilio import TOKEN

ROUNDS = 3
CONTACT = "+442079460123"
_PRESSES_EVERY_S = 0.2
"""Five presses a second is the most that nginx sends to the lane for one person."""
_ADD_CONTACT = """
insert into core.contacts
    (contact_id, user_id, name, from_name, channel, address, language, priority, state)
values (gen_random_uuid(), %s, 'Mum', 'Ana', 'sms', %s, 'en', 1, 'accepted')
"""
_LINK = "select core.make_alert_link(d) from core.alert_deliveries as d where sent_at is not null"


class Scene:
    """A walker with an open SOS that her contact has been sent, and a stranger."""

    def __init__(self, client: httpx.Client, db: psycopg.Connection, secret: str) -> None:
        self._client, self._db = client, db
        walker = uuid.uuid4()
        self._walker, stranger = (_bearer(each, secret) for each in (walker, uuid.uuid4()))
        db.execute(_ADD_CONTACT, [walker, CONTACT])
        self.press(message=worst.text("prose", 1000))
        query = f"{_LINK} and user_id = '{walker}' limit 1".encode()
        wait(lambda: db.execute(query).rowcount > 0, 30, "The SOS was not sent")
        link = one(db, query.decode()).partition("#")[2]
        tracker = {"tracker_id": str(uuid.uuid4()), "name": "Phone"}
        key = client.post("/rpc/add_tracker", json=tracker, headers=stranger).json()["key"]
        self.requests = worst.requests(str(client.base_url), CONTACT, link, stranger, key)

    def press(self, **arguments: str) -> None:
        """Press SOS."""
        self._client.post("/rpc/raise_sos", json=arguments, headers=self._walker).raise_for_status()

    def slowest_press(self, request: worst.Request) -> float:
        """Send a request, and press SOS until it is answered. Return the longest wait."""
        waits: list[float] = []
        with ThreadPoolExecutor(1) as thread:
            sent = thread.submit(self._client.request, **request)
            time.sleep(0.005)
            while not (waits and sent.done()):
                waits.append(seconds_of(self.press))
                time.sleep(_PRESSES_EVERY_S)
        sent.result().raise_for_status()
        return max(waits)

    def reply_cpu(self, text: str) -> float:
        """Return the CPU seconds of the database for a text of the contact."""
        with self._db.transaction(force_rollback=True):
            before = exact_cpu_seconds(self._db.info.backend_pid)
            one(self._db, "select tasks.note_reply('twilio', %s, %s)", CONTACT, text)
            time.sleep(0.002)  # The kernel adds a process's last time slice when it sleeps.
            return exact_cpu_seconds(self._db.info.backend_pid) - before


def _bearer(person: uuid.UUID, secret: str) -> dict[str, str]:
    claims = {"role": "authenticated", "sub": str(person), "exp": time.time() + 3600}
    return {"authorization": f"Bearer {jwt.encode(claims, jwt.Key.load(secret, 'HS256'))}"}


def replies(scene: Scene) -> Iterator[Result]:
    """Compare the longest SMS of each kind with one of a tenth of its length."""
    for kind in worst.TEXT_KINDS:
        texts = {"long": worst.text(kind, worst.LONGEST_SMS), "short": worst.text(kind, 160)}
        scene.reply_cpu(texts["short"])
        rounds = [{name: scene.reply_cpu(texts[name]) for name in texts} for _ in range(ROUNDS)]
        long, short = median_round(rounds, "long", "short")
        measure = f"CPU of a reply of 1,600 characters: {kind}"
        yield Result(measure, long * 1000, "ms", "160 characters", long / short, "<= 15", ROUNDS)


def waits(scene: Scene) -> Iterator[Result]:
    """Measure the slowest SOS beside each request, in turns with an SOS beside a trivial one."""
    alone = []
    for name, request in scene.requests.items():
        beside = []
        for _ in range(ROUNDS):
            alone.append(scene.slowest_press({"method": "GET", "url": "/rpc/cities"}))
            beside.append(scene.slowest_press(request()))
        yield Result(f"SOS while {name}", median(beside) * 1000, "ms", None, None, "<= 250", ROUNDS)
    yield Result("SOS alone", median(alone) * 1000, "ms", rounds=len(alone))


def main() -> None:
    """Run both measurements on a private local profile."""
    settings = process_ports()
    gateway = f"http://127.0.0.1:{settings['SAFEROUTE_GATEWAY_PORT']}"
    settings |= {"SAFEROUTE_PUBLIC_URL": gateway, "SAFEROUTE_TWILIO_AUTH_TOKEN": TOKEN}
    with local_profile(settings) as environment:
        known = dotenv_values(environment["SAFEROUTE_ENV_FILE"])
        primary = environment["SAFEROUTE_DATABASE_HOSTS"].partition(",")[0]
        owner = f"saferoute_owner:{known['SAFEROUTE_OWNER_PASSWORD']}"
        with (
            psycopg.connect(f"postgresql://{owner}@{primary}/saferoute", autocommit=True) as db,
            httpx.Client(base_url=gateway, timeout=60) as client,
        ):
            db.execute("set jit = off")
            scene = Scene(client, db, known["SAFEROUTE_JWT_SECRET"] or "")
            results = [*replies(scene), *waits(scene)]
    write_result(Path(__file__).parent, "An SOS beside the worst input", results)


if __name__ == "__main__":
    main()
