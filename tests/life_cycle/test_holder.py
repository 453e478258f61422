"""Whoever holds the phone, but has no code, can neither silence an alert nor guess the code."""

import json
from collections import Counter
from datetime import UTC, datetime
from random import Random
from typing import Any

import httpx
import psycopg
import pytest

from tests.life_cycle import SEED
from tests.life_cycle import walker as openings
from tests.life_cycle.calls import CODE_ARGUMENTS, NEW_CODES, Call, Dice, calls_of, deal
from tests.life_cycle.phone import MANNERS, Phone
from tests.life_cycle.town import Town
from tests.life_cycle.walker import CANCEL_CODE, CONTACTS, HER_WORDS, WRONG_CODE, Walker, begin
from tests.life_cycle.worlds import facts
from tests.support.thorough import IS_THOROUGH

OPENINGS = (
    openings.sos,
    openings.alarm,
    openings.countdown,
    openings.acknowledged,
    openings.hidden,
    openings.silent_sos_without_a_walk,
)
GUESSES = (None, WRONG_CODE, *NEW_CODES)
TRIES = 5
REASSURING = ("cancelled", "resolved", "acknowledged", "arrived", "last_seen", "lapsed")
SECONDS = (61, 61, 120, 420, 300, 900, 600, 61, 120, 420)
"""The pauses in which an escalation runs to its end, even after an acknowledgement."""
EFFECTS = "select o from unnest(life_cycle.outcome()) as o where o not like 'alert_settings %'"
"""The rows that a guess must not change. Her settings may count the guess."""


def writes_of_the_phone(town: Town) -> list[Call]:
    return [call for call in calls_of(town, "phone") if not call.is_read(town)]


def told(walker: Walker, alert_id: str) -> tuple[Counter[str], Counter[str]]:
    """Count the calls for help about an alert, and the reassuring messages, of each contact."""
    alarming, reassuring = Counter[str](), Counter[str]()
    for name in CONTACTS:
        for message in walker.town.sent_to(walker.address(name)):
            how = f"{name} by {message['channel']} in {message['language']}"
            if message["template"].startswith(REASSURING):
                reassuring[f"{message['template']} to {how}"] += 1
            # A reminder only asks a helper for news, and is not needed once the tiers restart.
            elif message["event"].get("alert_id") == alert_id and message["kind"] != "reminder":
                about = "duress" if message["kind"] == "duress" else "an alert"
                alarming[f"{about} of {message['parameters']['from_name']} to {how}"] += 1
    return alarming, reassuring


def seen(walker: Walker, alert_id: str) -> dict[str, Any]:
    """Return what the contacts can read of an alert, with None for a call that is refused."""
    town = walker.town
    questions = {
        f"{name}'s link": (
            "api.alert_by_link",
            None,
            {"token": walker.link(name, alert_id=alert_id)},
        )
        for name in CONTACTS
    }
    questions["Mum's app"] = ("api.alert_status", walker.mum_id, {"alert_id": alert_id})
    found = {}
    for where, (name, user_id, arguments) in questions.items():
        try:
            found[where] = town.call(name, user_id, **arguments)
        except psycopg.DatabaseError:
            found[where] = None
    walk = (found["Mum's app"] or {}).get("journey_id")
    [may] = town.column("select live.may_watch(%s, %s)", walker.mum_id, walk)
    return {**found, "Mum's live map": may or None}


def losses(left_alone: Any, held: Any, path: str = "") -> list[str]:
    """List what the contacts see if the phone is left alone, but not if somebody holds it."""
    if left_alone is None or path.endswith("acknowledged_at"):  # A further SOS asks for help anew.
        return []
    if held is None:
        return [f"{path} is gone"]
    if isinstance(left_alone, dict):
        if held.get("first_walk"):  # The alarm of a later walk has moved hers to this field.
            held = held | {"walk": held["first_walk"]}
        return [
            loss
            for key, value in left_alone.items()
            for loss in losses(value, held.get(key), f"{path} {key}".strip())
        ]
    if isinstance(left_alone, list) and len(held) < len(left_alone):
        return [f"{path} is shorter"]
    is_fixed = path.endswith((" duress", " drill", " from_name", " language"))
    if (is_fixed and held != left_alone) or (path.endswith(" state") and held in REASSURING[:2]):
        return [f"{path} is {held}"]
    return []


def harm(alone: Walker, held: Walker, alert_ids: dict[Walker, str]) -> list[str]:
    alarming, reassuring = told(alone, alert_ids[alone])
    still_alarming, now_reassuring = told(held, alert_ids[held])
    assert alarming
    found = [f"missing: {what}" for what in alarming - still_alarming]
    found += [f"sent: {what}" for what in now_reassuring - reassuring if what not in reassuring]
    before, after = (seen(walker, alert_ids[walker]) for walker in (alone, held))
    assert all(before[f"{name}'s link"] for name in CONTACTS)
    found += losses(before, after)
    found += [
        f"{where} has lost her words"
        for where in before
        if HER_WORDS in json.dumps(before[where]) and HER_WORDS not in json.dumps(after[where])
    ]
    return found


def stops_following(phone: Phone, alert_id: str) -> list[str]:
    """Send a position from her tracker app, and report if the contacts do not see it."""
    walker = phone.walker
    at = walker.position()
    now = max(datetime.now(UTC), datetime.fromisoformat(at["recorded_at"]))
    given = {"lon": at["lon"], "lat": at["lat"], "timestamp": now.isoformat()}
    if phone.client.post("/track", data={"id": walker.ids["key"], **given}).status_code == 401:
        return []  # He has removed the tracker, which does no more than switching the phone off.
    try:
        shown = walker.town.call("api.alert_by_link", token=walker.link("Joe", alert_id=alert_id))
    except psycopg.DatabaseError:
        return []  # `harm` reports this.
    return [] if shown["lon"] == at["lon"] else ["her newest position is not shown"]


@pytest.mark.parametrize("number", range(20 if IS_THOROUGH else 1))
def test_the_holder_cannot_reduce_what_contacts_learn(town: Town, client: httpx.Client, number):
    """Compare each walker whose phone is held with one whose phone is left alone.

    Every call is made after each opening, and one call in three is made in a random manner.
    """
    random = Random(f"{SEED} {number}")
    alone = {opening: Walker(town) for opening in OPENINGS}
    evenings = [
        (Walker(town), opening, hand)
        for opening in OPENINGS
        for hand in deal(writes_of_the_phone(town), 2, random.random())
    ]
    everybody = [(w, opening) for opening, w in alone.items()] + [one[:2] for one in evenings]
    begin(town, everybody)
    alert_ids = {walker: walker.ids["alert_id"] for walker, _ in everybody}
    phones = {walker: Phone(client, walker) for walker, _ in everybody}
    stories: dict[Walker, list[str]] = {walker: [] for walker in phones}

    for part in range(3):
        for walker, opening, hand in evenings:
            for call in hand[part::3]:
                if call.name == "DELETE /auth/account" and opening is openings.hidden:
                    continue  # This takes a second, so it has its own test.
                manner = random.choice(list(MANNERS)) if random.random() < 1 / 3 else "plain"
                if random.random() < 0.5:
                    walker.ids["alert_id"] = alert_ids[walker]
                arguments = call.arguments(walker, Dice(random.random(), GUESSES))
                status, _ = phones[walker].send(call, arguments, manner)
                stories[walker].append(f"{call.name} {arguments}, {manner}: {status}")
        town.wait(20)
    for seconds in SECONDS:
        town.wait(seconds)

    reports = []
    for walker, opening, _ in evenings:
        found = harm(alone[opening], walker, alert_ids)
        found += stops_following(phones[walker], alert_ids[walker])
        if found:
            reports += [f"{opening.__name__}: {'; '.join(found)}", *stories[walker]]
    assert not reports, "\n  ".join(reports)


def test_deleting_the_account_does_not_silence_a_hidden_alert(town: Town, client: httpx.Client):
    alone, held = Walker(town), Walker(town)
    begin(town, [(alone, openings.hidden), (held, openings.hidden)])
    [call] = [call for call in writes_of_the_phone(town) if call.name == "DELETE /auth/account"]
    assert Phone(client, held).send(call, {"password": held.password})[0] == 204
    for seconds in SECONDS:
        town.wait(seconds)
    found = harm(alone, held, {walker: walker.ids["alert_id"] for walker in (alone, held)})
    # The phone number belongs to the account, which is deleted at once.
    assert [loss for loss in found if "from_phone" not in loss] == []


def guess(phone: Phone, call: Call, code: str, manner: str = "plain", **spoiled: Any) -> Any:
    """Try a code in a call that is valid but for `spoiled`, and return the answer."""
    arguments = call.arguments(phone.walker, Dice(0, [code]))
    if call.name == "api.set_alert_settings":
        arguments = {"cancel_code": "", "current_code": code}
    return phone.send(call, {**arguments, **spoiled}, manner)


def ways_to_guess(town: Town) -> list[tuple[Call, str, dict[str, Any]]]:
    """List each call that takes her code, in each manner and with each argument that it refuses.

    An error rolls back the count of wrong codes, so it must not depend on the code.
    """
    unknown = "00000000-0000-7000-8000-000000000000"
    bad = {"uuid": unknown, "integer": 999, "text": "?", "timestamp with time zone": "1999-01-01Z"}
    ways = []
    for call in calls_of(town, "phone"):
        if call.takes_her_code(town):
            ways += [(call, manner, {}) for manner in MANNERS]
            ways += [
                (call, "plain", {name: bad[kind]})
                for name, kind in town.functions[call.name].types.items()
                if kind in bad and name not in CODE_ARGUMENTS
            ]
    return ways


@pytest.mark.parametrize("opening", [openings.sos, openings.late], ids=lambda one: one.__name__)
def test_after_five_tries_the_right_code_is_like_a_wrong_one(town: Town, client, opening):
    walker = Walker(town)
    begin(town, [(walker, opening)])
    phone = Phone(client, walker)
    town.save()
    found = []
    for call, manner, spoiled in ways_to_guess(town):
        is_basic = manner in ("plain", "dry run") and not spoiled
        if opening is openings.late and not (is_basic or IS_THOROUGH):
            continue
        for n in range(TRIES):
            guess(phone, call, f"900{n}", manner, **spoiled)
        wrong, right = (
            facts([guess(phone, call, code, manner, **spoiled), town.column(EFFECTS)])
            for code in (WRONG_CODE, CANCEL_CODE)
        )
        if right != wrong:
            found.append(f"{call.name}, {manner} {spoiled or ''}: {list(right - wrong)[:2]}")
        town.restore()
    assert not found, "\n".join(["The right code is recognised after five wrong ones:", *found])


def test_all_calls_share_the_five_tries_and_none_gives_new_ones(town: Town, client: httpx.Client):
    walker = Walker(town)
    begin(town, [(walker, openings.sos)])
    phone, alert_id, random = Phone(client, walker), walker.ids["alert_id"], Random(SEED)
    writes = writes_of_the_phone(town)
    for call in random.sample([call for call in writes if call.takes_her_code(town)], TRIES):
        guess(phone, call, WRONG_CODE)

    for call in random.sample(writes, len(writes)):
        phone.send(call, call.arguments(walker, Dice(random.random(), [None])))
        with town.database.transaction(force_rollback=True):
            walker.town.call("api.cancel_sos", walker.user_id, alert_id=alert_id, code=CANCEL_CODE)
            ended = town.column("select ended_at from core.alerts where alert_id = %s", alert_id)
        assert ended == [None], f"The right code works again after {call.name}."


def test_the_code_of_an_invitation_has_five_tries_too(town: Town, client: httpx.Client):
    walker = Walker(town)
    phone = Phone(client, walker)
    [call] = [call for call in writes_of_the_phone(town) if call.name == "api.verify_contact"]
    right = int(walker.invitations["Invited"]["code"])
    town.save()

    def attempt(offset: int, manner: str) -> Any:
        code = f"{(right + offset) % 10**6:06}"
        return phone.send(call, {"contact_id": walker.contacts["Invited"], "code": code}, manner)

    for manner in MANNERS:
        wrong = [attempt(n + 1, manner) for n in range(TRIES + 1)]
        assert attempt(0, manner) == wrong[-1], manner
        town.restore()
