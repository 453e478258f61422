"""The events of the long night, which run beside the crowd's calls.

An event checks its own outcome, and raises an exception if it has not done its work.
"""

import asyncio
import io
import random
import time
import uuid
import zipfile
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

import httpx
import psycopg

from bench.capacity.client import TLS
from bench.capacity.people import Person
from bench.capacity.session import Session
from bench.harness import year
from bench.harness.postgres import one
from common.settings import settings
from tests.support import aged
from worker.runtime import command

Counts = dict[str, int]

_ALARMS, _DELETIONS, _EXPORTS = 20, 50, 5
_TIMEOUT_S = 1800
_ACCOUNTS = "select array(select user_id::text from core.users where user_id = any(%s::uuid[]))"
_ESCALATION = """
select json_build_object(
    'open', (select count(*) from core.alerts where alert_id = any(ids) and state = 'active'),
    'late', (
        select count(*) from core.owed_messages
        where alert_id = any(ids) and due_at < now() - interval '30 s'
    ) + count(*) filter (where coalesce(sent_at, now()) > due_at + interval '30 s'),
    'texts', count(sent_at) filter (where channel = 'sms'),
    'calls', count(sent_at) filter (where channel = 'voice')
)
from (select %s::uuid[]) as a (ids) left join core.alert_deliveries on alert_id = any(ids)
group by ids
"""
_DUE = """
select json_build_object(
    'days', (select count(*) from core.periods('core.journey_points') where upper_bound <= cutoff),
    'walks', (
        select count(*) from core.journeys
        where started_at < cutoff and coalesce(points_until <= cutoff, true)
    ),
    'accounts', (select count(*) from core.deleted_accounts where erased_at is null)
)
from (select %s::timestamptz) as c (cutoff)
"""
_CUTOFF = "select date_trunc('day', now() - kept_for) from ops.retentions where name = 'walks'"
_VIEWS = """
select 'analytics.' || viewname from pg_views where schemaname = 'analytics' order by viewname desc
"""


class Actors:
    """The people and programs that cause the events of a night of `seconds`."""

    def __init__(self, session: Session, seconds: float) -> None:
        self._session, self._seconds = session, seconds
        numbers = {aged.user_id(number): number for number in year.extras(session.contents.users)}
        left = [numbers[each] for each in one(session.db, _ACCOUNTS, list(numbers))]
        self._people = random.sample(left, len(left))

    async def unanswered_alarms(self) -> Counts:
        """Raise alarms that escalate to three contacts for the whole night."""
        alerts, end = [], time.monotonic() + 0.97 * self._seconds
        for _ in range(_ALARMS):
            person = Person(self._people.pop(), self._session.server.port)
            alerts.append(await self._session.crowd.call_for_help(person, time.monotonic()))
            person.client.close()
            await asyncio.sleep(self._seconds / 6 / _ALARMS)
        await asyncio.sleep(end - time.monotonic())
        found: Counts = await self._one(_ESCALATION, alerts)
        assert (found["open"], found["late"]) == (_ALARMS, 0), found
        assert found["calls"], "no contact was called"
        return found

    async def deletions(self) -> Counts:
        """Delete accounts through the API. The maintenance finishes their erasure."""
        for _ in range(_DELETIONS):
            number = self._people.pop()
            body = {"password": aged.credentials(number)["password"]}
            await self._request(number, "DELETE", "/auth/account", body)
            await asyncio.sleep(self._seconds / 30 / _DELETIONS)
        return {"accounts": _DELETIONS}

    async def exports(self) -> Counts:
        """Ask for exports through the API, and download them. The first has 1,000 walks."""
        size = 0
        for number in (aged.HEAVY, *(self._people.pop() for _ in range(_EXPORTS - 1))):
            ids, state = {"report_id": str(uuid.uuid4())}, "queued"
            await self._request(number, "POST", "/rpc/request_report", ids | {"kind": "export"})
            async with asyncio.timeout(_TIMEOUT_S):
                while state in ("queued", "running"):
                    await asyncio.sleep(3)
                    status = (await self._request(number, "POST", "/rpc/report_status", ids)).json()
                    state = status["state"]
            assert state == "ready", status
            content = (await self._request(number, "GET", f"/reports/{ids['report_id']}")).content
            assert "manifest.json" in zipfile.ZipFile(io.BytesIO(content)).namelist()
            size += len(content)
        return {"exports": _EXPORTS, "bytes": size}

    async def analytics(self) -> Counts:
        """Count yesterday's walkers."""
        await _as_a_worker("refresh-analytics")
        return {}

    async def maintenance(self) -> Counts:
        """Retire a day of positions, finish the erasures, and apply the daily retention rules."""
        cutoff = await self._one(_CUTOFF)
        due: Counts = await self._one(_DUE, cutoff)
        await _as_a_worker("partitions", "maintain")
        left = await self._one(_DUE, cutoff)
        # The walks of somebody who is locked at that moment wait for the next night.
        is_done = not left["days"] and not left["accounts"] and left["walks"] < due["walks"] / 100
        assert is_done, f"of {due}, the maintenance has left {left}"
        return {name: count - left[name] for name, count in due.items()}

    async def backup(self) -> Counts:
        """Make the week's full backup."""
        await _as_a_worker("backup", "--full")
        return {}

    async def analyst(self) -> Counts:
        """Read the whole of each view in turn, without a pause, for a twelfth of the night."""
        login = settings().conninfo("analyst", settings().analyst_password, primary=False)
        queries, end = 0, time.monotonic() + self._seconds / 12
        async with await psycopg.AsyncConnection.connect(login, autocommit=True) as db:
            views = [name async for (name,) in await db.execute(_VIEWS)]
            while (left := end - time.monotonic()) > 0:
                await db.execute(f"set statement_timeout = {round(1000 * left) + 1000}")
                with suppress(psycopg.errors.QueryCanceled):
                    await db.execute(f"select count(v) from {views[queries % len(views)]} as v")
                queries += 1
        return {"queries": queries}

    async def _one(self, query: str, *values: object) -> Any:
        return await asyncio.to_thread(one, self._session.db, query, *values)

    async def _request(
        self, number: int, method: str, path: str, body: object = None
    ) -> httpx.Response:
        """Call the server as a person. Retry after a 503, as an app would."""
        port, token = self._session.server.port, self._session.people.access_token(number)
        address = Person(number, port).client.address
        async with (
            asyncio.timeout(300),
            httpx.AsyncClient(
                base_url=f"https://127.0.0.1:{port}",
                headers={"Authorization": f"Bearer {token}"},
                transport=httpx.AsyncHTTPTransport(local_address=address, verify=TLS),
                timeout=None,
            ) as client,
        ):
            while (response := await client.request(method, path, json=body)).status_code == 503:
                self._session.crowd.record.failures[f"event: 503 {response.text[:110]}"] += 1
                await asyncio.sleep(1)
        assert response.is_success, f"{method} {path}: {response.status_code} {response.text}"
        return response


async def _as_a_worker(*words: str) -> None:
    done = await asyncio.to_thread(command.saferoute, *words, timeout_s=_TIMEOUT_S)
    assert not done.returncode, f"{done.stdout[-500:]}{done.stderr[-500:]}"


@dataclass(frozen=True)
class Event:
    """An event begins in its minute of an hour's night, but not before `after` has ended."""

    play: Callable[[Actors], Awaitable[Counts]]
    minute: int
    after: tuple[str, ...] = ()


# The three scheduled commands come in their real order, one at a time as on the one bulk worker.
EVENTS = {
    "alarms": Event(Actors.unanswered_alarms, 0),
    "deletions": Event(Actors.deletions, 10),
    "analytics": Event(Actors.analytics, 12),
    "maintenance": Event(Actors.maintenance, 16, ("deletions", "analytics")),
    "exports": Event(Actors.exports, 16, ("deletions", "analytics")),
    "backup": Event(Actors.backup, 24, ("maintenance",)),
    "analyst": Event(Actors.analyst, 43),
}
