"""Rendering messages: placeholders, times, places, and calls for help that arrived late."""

import pytest

from worker.channels.texts import names, rendered, shown

AT = "2026-11-23T23:51:07.5+01:00"
DELHI = {"place": "Delhi", "time_zone": "Asia/Kolkata", "lon": 77.209, "lat": 28.6139}


def test_placeholders_with_indexes_attributes_or_conversions_are_not_replaced() -> None:
    template = "{from_name} is asking for help. {0} {from_name.__class__} {from_name!r} {}"
    assert names(template) == {"from_name"}
    told = rendered(template, {"from_name": "{link}", "link": "secret"})
    assert told == "{link} is asking for help. {0} {from_name.__class__} {from_name!r} {}"


def test_a_placeholder_without_a_value_raises() -> None:
    with pytest.raises(KeyError):
        rendered("{code}", {})


def test_a_line_with_an_empty_placeholder_is_left_out() -> None:
    template = "Where: {position}\nMessage: {note}\n\nSee more:\n{link}\n"
    given = shown({"link": "https://walks.example", "note": None}, "en")
    told = "Where: position not known\n\nSee more:\nhttps://walks.example\n"
    assert rendered(template, given) == told
    assert "Message: by the river\n" in rendered(template, given | {"note": "by the river"})
    # A one-line template is never dropped, even if its note is empty.
    assert rendered("{from_name}: {note}", given | {"from_name": "Zoë"}) == "Zoë: "


def test_times_and_positions_are_shown_as_people_read_them() -> None:
    given = {"lon": -0.127761, "lat": 51.507351, "raised_at": AT, "from_name": "Zoë", "note": None}
    assert shown(given, "de") == {
        "position": "51.50735,-0.12776",
        "time": "22:51 UTC",
        "from_name": "Zoë",
        "note": "",
        "lon": "-0.127761",
        "lat": "51.507351",
        "raised_at": AT,
    }
    assert shown({"lon": None, "lat": None}, "de")["position"] == "Position nicht bekannt"
    assert shown({}, "tlh")["position"] == "position not known"


def test_a_time_is_shown_in_the_time_zone_of_the_place() -> None:
    at = {"raised_at": "2026-12-20T23:40:00+00:00"}
    assert shown(DELHI | at, "en")["time"] == "05:10 in Delhi"
    assert shown(DELHI | at, "hi")["time"] == "Delhi में 05:10"
    # Fall back to UTC for a time zone that Python does not know, so that the SOS still goes out.
    assert shown(DELHI | at | {"time_zone": "Mars/Olympus"}, "en")["time"] == "23:40 UTC"


@pytest.mark.parametrize(
    ("language", "time", "position"),
    [
        ("en", "Pressed at 05:10 in Delhi, reached us only at 08:10", "(as of 05:07)"),
        ("es", "Pulsado a las 05:10 en Delhi, no nos ha llegado hasta las 08:10", "(a las 05:07)"),
        ("fr", "Appel lancé à 05:10 à Delhi, arrivé seulement à 08:10", "(à 05:07)"),
        ("de", "Ausgelöst um 05:10 in Delhi, erst um 08:10 bei uns angekommen", "(um 05:07)"),
        ("pt", "Acionado às 05:10 em Delhi, só chegou a nós às 08:10", "(às 05:07)"),
        ("hi", "Delhi में 05:10 पर बटन दबाया गया, हम तक 08:10 पर ही पहुँचा", "(05:07 पर)"),
    ],
)
def test_a_delayed_sos_shows_when_it_was_pressed_and_when_it_arrived(
    language: str, time: str, position: str
) -> None:
    given = DELHI | {
        "raised_at": "2026-12-20T23:40:00+00:00",
        "received_at": "2026-12-21T02:40:00+00:00",
        "position_at": "2026-12-20T23:37:00+00:00",
    }
    told = shown(given, language)
    assert (told["time"], told["position"]) == (time, f"28.61390,77.20900 {position}")


def test_a_time_from_before_the_clocks_changed_names_its_zone() -> None:
    given = DELHI | {
        "time_zone": "Europe/London",
        "raised_at": "2026-10-25T00:50:00+00:00",
        "received_at": "2026-10-25T01:10:00+00:00",
    }
    assert shown(given, "en")["time"].startswith("Pressed at 01:50 BST ")


def test_a_time_on_a_different_day_includes_the_date() -> None:
    given = DELHI | {
        "raised_at": "2026-08-19T17:30:00+00:00",
        "received_at": "2026-08-20T02:30:00+00:00",
        "position_at": "2026-08-19T17:00:00+00:00",
    }
    told = shown(given, "en")
    assert told["time"] == "Pressed at 23:00 on 19 August in Delhi, reached us only at 08:00"
    spoken = shown(given, "en", is_spoken=True)["time"]
    assert spoken == "Pressed at 11 PM on 19 August in Delhi, reached us only at 8 AM"
    assert told["position"] == "28.61390,77.20900 (as of 22:30 on 19 August)"
    # The month is spelled "aout", because the û of "août" is not in the GSM alphabet and would more
    # than double the number of SMS parts.
    assert "23:00 le 19 aout à Delhi" in shown(given, "fr")["time"]


@pytest.mark.parametrize(
    ("language", "past", "sharp"),
    [
        ("en", "At 1:05 PM", "At 12 AM"),
        ("es", "A las 13 horas y 5 minutos", "A las 0 horas"),
        ("fr", "À 13 heures 5", "À 0 heures"),
        ("de", "Um 13 Uhr 5", "Um 0 Uhr"),
        ("pt", "Às 13 horas e 5 minutos", "Às 0 horas"),
        ("hi", "13 बजकर 5 मिनट", "0 बजे"),
    ],
)
def test_times_in_voice_calls_are_written_as_they_are_spoken(
    language: str, past: str, sharp: str
) -> None:
    def spoken(at: str) -> str:
        given = {"raised_at": f"2026-12-20T{at}:00+00:00"}
        return shown(given, language, is_spoken=True)["time"]

    assert (spoken("13:05"), spoken("00:00")) == (f"{past} UTC", f"{sharp} UTC")


def test_spoken_times_use_the_singular_for_one() -> None:
    given = {"raised_at": "2026-12-20T01:01:00+00:00"}
    assert shown(given, "es", is_spoken=True)["time"] == "A la 1 hora y 1 minuto UTC"
    assert shown(given, "pt", is_spoken=True)["time"] == "À 1 hora e 1 minuto UTC"
    late = given | {"received_at": "2026-12-20T03:00:00+00:00"}
    assert "Pulsado a la 1 hora y 1 minuto UTC" in shown(late, "es", is_spoken=True)["time"]


def test_the_spoken_due_time_of_a_warning_is_rendered_without_a_preposition() -> None:
    given = {"due_at": "2026-12-20T13:05:00+00:00"}
    assert shown(given, "en", is_spoken=True)["time"] == "1:05 PM UTC"


@pytest.mark.parametrize(
    ("language", "place"), [("en", "Sao Paulo"), ("pt", "São Paulo"), ("de", "Sao Paulo")]
)
def test_accents_in_a_place_name_are_dropped_if_they_would_lengthen_the_sms(
    language: str, place: str
) -> None:
    given = {"place": "São Paulo", "time_zone": "America/Sao_Paulo", "raised_at": AT}
    assert shown(given, language)["time"].endswith(place)
    assert "Zürich" in shown(given | {"place": "Zürich"}, language)["time"]


@pytest.mark.parametrize(
    ("name", "line"),
    [
        ("Zoë\r\nBcc: all@example.org", "Zoë Bcc: all@example.org"),
        ("Zoë\u202eeoZ\x00\t", "Zoë eoZ"),
        ("ज़ोया", "ज़ोया"),
    ],
)
def test_line_breaks_and_control_characters_are_removed_from_values(name: str, line: str) -> None:
    assert shown({"from_name": name}, "en")["from_name"] == line
