"""Phrases for times and positions, in each language that messages support."""

import re
from collections.abc import Mapping
from datetime import UTC, datetime, tzinfo
from typing import Any, NamedTuple
from unicodedata import normalize
from zoneinfo import ZoneInfo


class _Words(NamedTuple):
    """The phrases of one language.

    The English, Spanish, French and German phrases use only the GSM alphabet, the basic character
    set of SMS. A single other letter, such as ó or ç, would switch the SMS to an encoding that
    needs more than twice as many parts.
    """

    here: str
    """The template for a local time and its city, such as "22:15 in London"."""
    day: str
    """The template for a time and its date, used if the date is not today's."""
    late: str
    """The template for an SOS that reached us late because the phone was offline."""
    old: str
    """The template for an outdated position and the time at which it was recorded."""
    start: str
    """The template for a position that is only the walk's start, and the time of setting out."""
    bound: str
    """The template that adds the walk's destination to an old position."""
    poor: str
    """The template for an inaccurate position and its accuracy in metres."""
    battery: str
    """The template for a position and the level of a battery that is nearly empty."""
    unknown: str
    """The phrase for a missing position."""
    spoken: str
    """The template for a spoken time. Text-to-speech would read "05:10" unpredictably."""
    spoken_hour: str
    """The template for a spoken time on the full hour."""
    said: str
    """The template that turns a spoken time into a sentence ("At ...").

    Without it, the time of day "5 hours and 26 minutes" would sound like a duration.
    """
    months: str


_WORDS = {
    "en": _Words(
        here="{time} in {place}",
        day="{time} on {day} {month}",
        late="Pressed at {pressed}, reached us only at {received}",
        old="{position} (as of {time})",
        start="no position since leaving {position} at {time}",
        bound="{start}, heading for {destination}",
        poor="{position} (to within {metres} m)",
        battery="{position}; battery {percent} %",
        unknown="position not known",
        spoken="{hour_of_12}:{minute:02} {half}",
        spoken_hour="{hour_of_12} {half}",
        said="At {time}",
        months="January February March April May June July August September October November"
        " December",
    ),
    "es": _Words(
        here="{time} en {place}",
        day="{time} del {day} de {month}",
        late="Pulsado a las {pressed}, no nos ha llegado hasta las {received}",
        old="{position} (a las {time})",
        start="sin noticias de su lugar desde la salida de {position} a las {time}",
        bound="{start}, rumbo a {destination}",
        poor="{position} (margen de {metres} m)",
        battery="{position}; carga {percent} %",
        unknown="lugar desconocido",
        spoken="{hour} horas y {minute} minutos",
        spoken_hour="{hour} horas",
        said="A las {time}",
        months="enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre"
        " diciembre",
    ),
    "fr": _Words(
        here="{time} à {place}",
        day="{time} le {day} {month}",
        late="Appel lancé à {pressed}, arrivé seulement à {received}",
        old="{position} (à {time})",
        start="aucune position depuis le départ de {position} à {time}",
        bound="{start}, vers {destination}",
        poor="{position} (à {metres} m près)",
        battery="{position} ; batterie {percent} %",
        unknown="position inconnue",
        spoken="{hour} heures {minute}",
        spoken_hour="{hour} heures",
        said="À {time}",
        months="janvier février mars avril mai juin juillet aout septembre octobre novembre"
        " décembre",
    ),
    "de": _Words(
        here="{time} in {place}",
        day="{time} am {day}. {month}",
        late="Ausgelöst um {pressed}, erst um {received} bei uns angekommen",
        old="{position} (um {time})",
        start="keine Position seit dem Start bei {position} um {time}",
        bound="{start}, Ziel: {destination}",
        poor="{position} (auf {metres} m genau)",
        battery="{position}; Akku {percent} %",
        unknown="Position nicht bekannt",
        spoken="{hour} Uhr {minute}",
        spoken_hour="{hour} Uhr",
        said="Um {time}",
        months="Januar Februar März April Mai Juni Juli August September Oktober November Dezember",
    ),
    "pt": _Words(
        here="{time} em {place}",
        day="{time} de {day} de {month}",
        late="Acionado às {pressed}, só chegou a nós às {received}",
        old="{position} (às {time})",
        start="sem posição desde a saída de {position} às {time}",
        bound="{start}, rumo a {destination}",
        poor="{position} (margem de {metres} m)",
        battery="{position}; bateria {percent} %",
        unknown="local desconhecido",
        spoken="{hour} horas e {minute} minutos",
        spoken_hour="{hour} horas",
        said="Às {time}",
        months="janeiro fevereiro março abril maio junho julho agosto setembro outubro novembro"
        " dezembro",
    ),
    "hi": _Words(
        here="{place} में {time}",
        day="{day} {month} को {time}",
        late="{pressed} पर बटन दबाया गया, हम तक {received} पर ही पहुँचा",
        old="{position} ({time} पर)",
        start="{time} पर {position} से निकलने के बाद कोई स्थान नहीं मिला",
        bound="{start}, मंज़िल: {destination}",
        poor="{position} ({metres} मीटर के दायरे में)",
        battery="{position}; बैटरी {percent} %",
        unknown="स्थान पता नहीं",
        spoken="{hour} बजकर {minute} मिनट",
        spoken_hour="{hour} बजे",
        said="{time}",
        months="जनवरी फ़रवरी मार्च अप्रैल मई जून जुलाई अगस्त सितंबर अक्टूबर नवंबर दिसंबर",
    ),
}
_ONE_HOUR = re.compile(r"\b([Aa] las|[Àà]s) 1 hora\b")
_AT_ONE = {"A las": "A la", "a las": "a la", "Às": "À", "às": "à"}
_GSM = frozenset("ÄÅÆÉÑÖØÜßàäåæèéìñòöøùü")
"""The accented letters of the GSM alphabet."""


def where(parameters: Mapping[str, Any], language: str) -> str:
    """Format the position as "latitude,longitude" for a message.

    The place's name (`place_in_words`), the accuracy (`accuracy_m`), the time of the position
    (`position_at`) and the battery level (`battery_pct`) are added if they are given. With
    `only_start`, the phrase says that the position is unknown, and from where to where she walked.
    """
    words = _WORDS.get(language, _WORDS["en"])
    lon, lat = parameters.get("lon"), parameters.get("lat")
    if lon is None or lat is None:
        return words.unknown
    position = f"{lat:.5f},{lon:.5f}"
    is_only_start = parameters.get("only_start")
    # Leave out `place_in_words` if it is only the city's name, because the message already names
    # the city next to the time.
    if (place := parameters.get("place_in_words")) and place != parameters.get("place"):
        # Phones turn coordinates into a link to directions, which must not lead to the start.
        place = _street(place, parameters) if is_only_start else f"{place}; {position}"
        position = _plain(place, language)
    if (accuracy_m := parameters.get("accuracy_m")) is not None and not is_only_start:
        position = words.poor.format(position=position, metres=round(accuracy_m))
    position = _dated(position, parameters, words, is_spoken=False)
    if destination := _plain(_street(parameters.get("destination"), parameters), language):
        position = words.bound.format(start=position, destination=destination)
    if (battery_pct := parameters.get("battery_pct")) is not None:
        position = words.battery.format(position=position, percent=round(battery_pct))
    return position


def _street(place_in_words: str | None, parameters: Mapping[str, Any]) -> str:
    """Return a place's name without the city, which the message names next to the time."""
    return (place_in_words or "").removesuffix(parameters.get("place") or "").rstrip(", ")


def _dated(position: str, parameters: Mapping[str, Any], words: _Words, *, is_spoken: bool) -> str:
    """Append the time at which the position was recorded, if the parameters include `position_at`,
    which marks an outdated position.
    """
    at = _moment(parameters, "position_at")
    if at is None:
        return position
    today = _moment(parameters, "received_at") or _moment(parameters, "raised_at")
    pattern = words.start if parameters.get("only_start") else words.old
    return pattern.format(position=position, time=_time(at, today, words, is_spoken=is_spoken))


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
        time = words.here.format(time=time, place=_plain(place, language))
    if received is not None:
        time = words.late.format(
            pressed=time, received=_time(received, received, words, is_spoken=is_spoken)
        )
    elif is_spoken and parameters.get("raised_at") is not None:
        time = words.said.format(time=time)
    # Voice templates have no `{position}` placeholder, so append the street's name to the spoken
    # time.
    street = _street(parameters.get("place_in_words"), parameters)
    if is_spoken and street:
        time += ". " + _dated(street, parameters, words, is_spoken=True)
    return _ONE_HOUR.sub(lambda found: _AT_ONE[found[1]] + " 1 hora", time)


def _moment(parameters: Mapping[str, Any], name: str) -> datetime | None:
    """Return the named timestamp in the message's time zone, or None if it is missing."""
    text = parameters.get(name)
    return None if text is None else datetime.fromisoformat(text).astimezone(_zone(parameters))


def _zone(parameters: Mapping[str, Any]) -> tzinfo:
    try:
        return ZoneInfo(parameters["time_zone"])
    except (KeyError, TypeError, ValueError):
        # Fall back to UTC if the zone is missing or unknown to Python, so that the alert is sent.
        return UTC


def _time(at: datetime, today: datetime | None, words: _Words, *, is_spoken: bool) -> str:
    """Format hours and minutes, and add the date if it differs from `today`."""
    pattern = "{hour:02}:{minute:02}"
    if is_spoken:
        pattern = words.spoken if at.minute else words.spoken_hour
    time = pattern.format(
        hour=at.hour,
        hour_of_12=at.hour % 12 or 12,
        half="AM" if at.hour < 12 else "PM",
        minute=at.minute,
    )
    time = re.sub(r"\b1 (hora|heure|minuto)s\b", r"1 \1", time)
    if today is None or at.date() == today.date():
        return time
    return words.day.format(time=time, day=at.day, month=words.months.split()[at.month - 1])


def _plain(name: str, language: str) -> str:
    """Strip accents outside the GSM alphabet, which would make the SMS need more parts.

    Names in Portuguese and Hindi messages keep their accents, because those messages need Unicode
    anyway.
    """
    if language in ("pt", "hi"):
        return name
    letters = normalize("NFC", name)
    return "".join(each if each in _GSM else normalize("NFD", each)[0] for each in letters)
