"""Tests how text messages and voice calls describe the walker's location."""

from worker.channels import phrases

ALERT = {
    "raised_at": "2026-12-18T20:12:00-05:00",
    "time_zone": "America/New_York",
    "place": "Washington",
    "place_in_words": "Monroe Street NW near 13th Street, Washington",
    "lon": -77.0289,
    "lat": 38.9327,
}


def test_a_text_message_gives_the_street_name_as_well_as_the_coordinates() -> None:
    expected = "Monroe Street NW near 13th Street, Washington; 38.93270,-77.02890"
    assert phrases.where(ALERT, "en") == expected
    assert phrases.where(ALERT | {"place_in_words": None}, "en") == "38.93270,-77.02890"


def test_a_text_message_mentions_a_low_battery() -> None:
    assert phrases.where(ALERT | {"battery_pct": 3.4}, "en").endswith("-77.02890; battery 3 %")


def test_the_start_of_a_walk_is_not_given_as_her_position() -> None:
    start = ALERT | {
        "only_start": True,
        "position_at": "2026-12-18T19:40:00-05:00",
        "destination": "Ogden Street NW, Washington",
    }
    since = "no position since leaving Monroe Street NW near 13th Street at"
    assert phrases.where(start, "en") == f"{since} 19:40, destination: Ogden Street NW"
    assert phrases.when(start, "en", is_spoken=True).endswith(f"{since} 7:40 PM")


def test_a_call_says_the_street_and_how_old_the_position_is() -> None:
    spoken = "At 8:12 PM in Washington. Monroe Street NW near 13th Street"
    assert phrases.when(ALERT, "en", is_spoken=True) == spoken
    old = ALERT | {"position_at": "2026-12-18T19:40:00-05:00"}
    assert phrases.when(old, "en", is_spoken=True) == f"{spoken} (as of 7:40 PM)"
    far = ALERT | {"place_in_words": "Washington"}
    assert phrases.when(far, "en", is_spoken=True) == "At 8:12 PM in Washington"
