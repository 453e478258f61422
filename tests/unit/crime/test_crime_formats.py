"""Recognising a crime file's format from its header, and parsing `--map`."""

import pytest

from ops.loading.crimes.formats import DC_MPD, POLICE_UK, FormatName, mapped, wanted
from ops.loading.files.layouts import choose
from ops.shared.errors import OperatorError

POLICE_HEADER = [
    *("Crime ID", "Month", "Reported by", "Falls within", "Longitude", "Latitude", "Location"),
    *("LSOA code", "LSOA name", "Crime type", "Last outcome category", "Context"),
]
DC_HEADER = ["REPORT_DAT", "OFFENSE", "CCN", "XBLOCK", "YBLOCK", "START_DATE", "END_DATE", "PSA"]
KNOWN = wanted(FormatName.AUTO, None, None)
MAP = "id=no,time=when,lon=x,lat=y,category=what,srid=2913"


def test_published_formats_are_recognised_by_their_header() -> None:
    assert choose(KNOWN, POLICE_HEADER) is POLICE_UK
    assert choose(KNOWN, DC_HEADER) is DC_MPD
    assert choose(KNOWN, [name.lower() for name in reversed(DC_HEADER)]) is DC_MPD


def test_a_data_row_is_not_taken_for_a_header() -> None:
    with pytest.raises(OperatorError, match="not of a known format"):
        choose(
            KNOWN, ["", "2017-10", "Police Service of Northern Ireland", "-6.389075", "54.193919"]
        )


def test_columns_are_numbered_from_one_and_matched_regardless_of_case() -> None:
    positions = POLICE_UK.positions([name.upper() for name in POLICE_HEADER])
    assert positions == {
        **{"id": 1, "time": 2, "force": 3, "lon": 5, "lat": 6, "area": 9},
        "category": 10,
    }


def test_optional_columns_may_be_missing() -> None:
    header = [name for name in POLICE_HEADER if name not in ("Crime ID", "LSOA name")]
    assert "id" not in POLICE_UK.positions(header)
    assert header[POLICE_UK.positions(header)["area"] - 1] == "LSOA code"
    with pytest.raises(OperatorError, match="no column Month"):
        choose([POLICE_UK], ["Crime ID", *POLICE_HEADER[2:]])


def test_the_first_of_two_columns_with_one_name_is_used() -> None:
    header = ["when", "x", "y", "what", "when"]
    assert mapped("time=when,lon=x,lat=y,category=what", "a").positions(header)["time"] == 1


def test_the_map_option_sets_the_column_names_and_the_epsg_code() -> None:
    format_ = choose(wanted(FormatName.AUTO, MAP, "example.org"), ["no", "when", "x", "y", "what"])
    assert (format_.publisher, format_.srid) == ("example.org", 2913)
    assert format_.columns["category"] == "what"


@pytest.mark.parametrize(
    ("mapping", "message"),
    [
        ("time=when,lon=x", "lacks lat, category"),
        (MAP + ",when=1", "does not take when"),
        (MAP + ",id=2", "each once"),
        (MAP.replace("2913", "feet"), "srid=feet is not an EPSG code"),
        ("", "lacks time, lon, lat, category"),
    ],
)
def test_an_invalid_map_option_is_rejected(mapping: str, message: str) -> None:
    with pytest.raises(OperatorError, match=message):
        mapped(mapping, "example.org")


@pytest.mark.parametrize(
    ("name", "mapping", "source", "message"),
    [
        (FormatName.MAPPED, None, "a", "needs --map"),
        (FormatName.DC_MPD, MAP, "a", "cannot be combined with"),
        (FormatName.AUTO, MAP, None, "needs --source"),
    ],
)
def test_incompatible_options_are_rejected(
    name: FormatName, mapping: str | None, source: str | None, message: str
) -> None:
    with pytest.raises(OperatorError, match=message):
        wanted(name, mapping, source)


def test_a_given_source_name_replaces_the_formats_default_publisher() -> None:
    mirrored = choose(wanted(FormatName.AUTO, None, "a mirror"), DC_HEADER)
    assert mirrored.publisher == "a mirror"
    assert wanted(FormatName.DC_MPD, None, None) == (DC_MPD,)
