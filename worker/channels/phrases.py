"""Phrases for times and positions, in each language that messages support."""

import re
from collections.abc import Mapping
from datetime import UTC, datetime, tzinfo
from typing import Any
from zoneinfo import ZoneInfo

from common import languages
from common.languages import Texts
from common.providers import gsm

_WORDS = languages.read("language")


def where(parameters: Mapping[str, Any], language: str) -> str:
    """Format the position as "latitude,longitude" for a message.

    The place's name (`place_in_words`), the accuracy (`accuracy_m`), the time of the position
    (`position_at`) and the battery level (`battery_pct`) are added if they are given. With
    `only_start`, the phrase says that the position is unknown, and from where to where she walked.
    """
    words = _WORDS.get(language, _WORDS["en"])
    lon, lat = parameters.get("lon"), parameters.get("lat")
    if lon is None or lat is None:
        return _phrase(words, "unknown")
    position = f"{lat:.5f},{lon:.5f}"
    is_only_start = parameters.get("only_start")
    # Leave out `place_in_words` if it is only the city's name, because the message already names
    # the city next to the time.
    if (place := parameters.get("place_in_words")) and place != parameters.get("place"):
        # Phones turn coordinates into a link to directions, which must not lead to the start.
        place = _street(place, parameters) if is_only_start else f"{place}; {position}"
        position = gsm.simplified(place, language)
    if (accuracy_m := parameters.get("accuracy_m")) is not None and not is_only_start:
        position = _phrase(words, "poor", position=position, metres=round(accuracy_m))
    position = _dated(position, parameters, words, is_spoken=False)
    if destination := gsm.simplified(_street(parameters.get("destination"), parameters), language):
        position = _phrase(words, "bound", start=position, destination=destination)
    if (battery_pct := parameters.get("battery_pct")) is not None:
        position = _phrase(words, "battery", position=position, percent=round(battery_pct))
    return position


def _phrase(words: Texts, key: str, /, **values: object) -> str:
    return str(words["phrases"][key]).format(**values)


def _street(place_in_words: str | None, parameters: Mapping[str, Any]) -> str:
    """Return a place's name without the city, which the message names next to the time."""
    return (place_in_words or "").removesuffix(parameters.get("place") or "").rstrip(", ")


def _dated(position: str, parameters: Mapping[str, Any], words: Texts, *, is_spoken: bool) -> str:
    """Append the time at which the position was recorded, if the parameters include `position_at`,
    which marks an outdated position.
    """
    at = _moment(parameters, "position_at")
    if at is None:
        return position
    today = _moment(parameters, "received_at") or _moment(parameters, "raised_at")
    key = "start" if parameters.get("only_start") else "old"
    return _phrase(words, key, position=position, time=_time(at, today, words, is_spoken=is_spoken))


def dated_note(note: str, parameters: Mapping[str, Any], language: str) -> str:
    """Append the time at which the walker wrote her note, if `note_at` marks it as old."""
    at = _moment(parameters, "note_at")
    if at is None:
        return note
    words = _WORDS.get(language, _WORDS["en"])
    time = _time(at, _moment(parameters, "raised_at"), words, is_spoken=False)
    return _phrase(words, "old", position=note, time=time)


def quotation(
    author: str | None, words: str, at: str | None, parameters: Mapping[str, Any], language: str
) -> str:
    """Say who wrote these words, and when if `at` marks them as old."""
    texts = _WORDS.get(language, _WORDS["en"])
    line = _phrase(texts, "wrote", author=author or _phrase(texts, "a_contact"), words=words)
    return dated_note(line, {**parameters, "note_at": at}, language)


def when(parameters: Mapping[str, Any], language: str, *, is_spoken: bool) -> str | None:
    """Format the time of an event for a message, or return None if it has no time.

    The time is the parameter `raised_at`, or `due_at` if that is missing. It is shown in
    `time_zone`, or in UTC if the zone is unknown. If `received_at` is present, the SOS reached us
    late, and the phrase gives both times.
    """
    words = _WORDS.get(language, _WORDS["en"])
    at = _moment(parameters, "raised_at") or _moment(parameters, "due_at")
    if at is None:
        return None
    received = _moment(parameters, "received_at")
    time = _time(at, received, words, is_spoken=is_spoken)
    if at.tzinfo is UTC:
        time += " UTC"
    elif place := parameters.get("place"):
        time = _phrase(words, "here", time=time, place=gsm.simplified(place, language))
    elif parameters.get("raised_at") is not None and not is_spoken:
        # Outside the imported cities, nothing else tells a contact abroad whose clock this is.
        time += " " + re.sub(r"^(?=[+-])", "UTC", at.tzname() or "")
    if received is not None:
        time = _phrase(
            words,
            "late",
            pressed=time,
            received=_time(received, received, words, is_spoken=is_spoken),
        )
    elif is_spoken and parameters.get("raised_at") is not None:
        time = _phrase(words, "said", time=time)
    # Voice templates have no `{position}` placeholder, so append the street's name to the spoken
    # time.
    street = _street(parameters.get("place_in_words"), parameters)
    if is_spoken and street:
        time += ". " + _dated(street, parameters, words, is_spoken=True)
    for wrong, right in words["corrections"].items():
        time = right.join(re.split(rf"\b{re.escape(wrong)}\b", time))
    return time


def _moment(parameters: Mapping[str, Any], name: str) -> datetime | None:
    """Return the named timestamp in the message's time zone, or None if it is missing."""
    text = parameters.get(name)
    return None if text is None else datetime.fromisoformat(text).astimezone(_zone(parameters))


def _zone(parameters: Mapping[str, Any]) -> tzinfo:
    try:
        return ZoneInfo(parameters["time_zone"])
    except KeyError, TypeError, ValueError:
        # Fall back to UTC if the zone is missing or unknown to Python, so that the alert is sent.
        return UTC


def _time(at: datetime, today: datetime | None, words: Texts, *, is_spoken: bool) -> str:
    """Format hours and minutes, and add the date if it differs from `today`."""
    pattern = "{hour:02}:{minute:02}"
    if is_spoken:
        pattern = words["spoken"]["time" if at.minute else "full_hour"]
    time = pattern.format(
        hour=at.hour,
        hour_of_12=at.hour % 12 or 12,
        half="AM" if at.hour < 12 else "PM",
        minute=at.minute,
    )
    if today is not None and at.utcoffset() != today.utcoffset():
        # The clocks have changed in between, so the earlier time could look like the later one.
        time += f" {at.tzname()}"
    if today is None or at.date() == today.date():
        return time
    return _phrase(words, "day", time=time, day=at.day, month=words["months"][at.month - 1])
