"""The choice of a boundary file's column of names, and the names of namesakes."""

import pytest

from ops.loading.areas.columns import Column
from ops.loading.areas.guessing import given_column, guess_column
from ops.loading.areas.naming import name_areas
from ops.loading.files.errors import FileError

WARDS, TWINS = "Abbey,Bridge,Castle,Dock", "Abbey,Bridge,Castle,Abbey"
PEOPLE, NUMBERS, CODES = "Al Roe,Bo Doe,Cy Poe,Di Loe", "1,2,3,4", "X01,X02,X03,X04"
BANKS = "South,South,North,North"


def names(table, given=None):
    columns = [Column(key, dict(enumerate(text.split(",")))) for key, text in table.items()]
    column = given_column(columns, given) if given else guess_column(columns, 4)
    return ",".join(name for _, name in sorted(name_areas(column, columns).by_row.items()))


@pytest.mark.parametrize(
    "heading",
    [
        *("Name", "Ward Name", "WARDNAME", "WD24NM", "nameoftheward", "NM_BAIRRO", "NOM_BARRI"),
        *("Stadtteil", "buurtnaam", "BARRIO", "NÁZEV", "Район", "名称", "shapeName", "ADM3_EN"),
        *("community", "AREA_NAME", "name_en", "NAME_3", "नाम", "이름"),
    ],
)
def test_a_heading_of_names_is_recognised(heading):
    assert names({"ward_no": NUMBERS, "sarpanch_name": PEOPLE, heading: WARDS}) == WARDS


@pytest.mark.parametrize(
    ("table", "due"),
    [
        ({"nameofthecorporator": PEOPLE, "WardLevelOfficer": PEOPLE, "wardno": CODES}, CODES),
        ({"ward_parshad": PEOPLE, "ward": NUMBERS, "zone_name": BANKS}, NUMBERS),
        ({"LSOA21CD": CODES, "LSOA21NM": WARDS}, WARDS),
        ({"Name": "kml_1,kml_2,kml_3,kml_4", "ED_DESC": WARDS}, WARDS),
        ({"Name": NUMBERS, "ward_name": WARDS}, WARDS),
        ({"name": "Abbey,<Null>, ,Dock"}, "Abbey,Dock"),
        ({"Ward Name": "Abbey,,Elm,Dock", "Ward No": NUMBERS}, "Abbey,Ward No 2,Elm,Dock"),
    ],
)
def test_the_areas_get_their_own_names(table, due):
    assert names(table) == due


@pytest.mark.parametrize(
    "more",
    [
        {"nameofthec": PEOPLE},
        {"ward_sarpanch_name": PEOPLE},
        {"NAME": PEOPLE, "PARTY": "A,B,A,A"},
        {"name": PEOPLE, "ward_name": WARDS},
        {"school_name": WARDS, "school_id": CODES},
        {"name": "Abbey,,,"},
        {"Name": "Smt. Rekha Rao,Anil Kumar,Ravi Jain,Mohd. Arif"},
        {"Name": "Cllr Ann Lee,Cllr Bo Ray,Vacant,Cllr Cy Fox"},
    ],
)
def test_a_doubtful_column_gets_a_question(more):
    with pytest.raises(FileError, match=rf"--name {next(iter(more))} .*--name 'Ward No' \(1\)"):
        names({"Ward No": NUMBERS, **more})


@pytest.mark.parametrize(
    ("more", "first", "second"),
    [
        ({"ward_code": CODES, "LAD24NM": BANKS}, "South", "North"),
        ({"borough": BANKS}, "South", "North"),
        ({"ward_no": "1,2,3,1", "borough": BANKS, "gss_code": CODES}, "South", "North"),
        ({"ward_no": "1,2,2,1", "borough": BANKS}, "South", "North"),
        ({"ward": NUMBERS}, "1", "4"),
        ({"GEOID": CODES}, "X01", "X04"),
        ({"DICOFRE": CODES}, "X01", "X04"),
        ({"id": "7,19,23,104"}, "7", "104"),
    ],
)
def test_namesakes_stay_apart(more, first, second):
    assert names({"ward_name": TWINS, **more}) == f"Abbey ({first}),Bridge,Castle,Abbey ({second})"


@pytest.mark.parametrize(
    "more",
    [
        {"OBJECTID": NUMBERS, "id": NUMBERS, "GlobalID": CODES},
        {"Shape_Area": "101,102,103,104", "population": "201,202,203,204"},
        {"ward_code": "X01,X02,X03,X01", "id": CODES, "district": BANKS},
        {"ward_code": "X01,X02,X03,"},
    ],
)
def test_the_parts_of_a_ward_keep_one_name(more):
    assert names({"ward_name": TWINS, **more}) == TWINS


def test_small_areas_can_be_joined_into_larger_ones():
    assert names({"precinct_id": CODES, "ward_name": BANKS}, "ward_name") == BANKS
    assert names({"WD24CD": CODES, "WD24NM": WARDS, "LAD24NM": BANKS}, "lad24nm") == BANKS


def test_each_borough_may_number_its_own_wards():
    found = names({"ward": "1,2,1,2", "borough": BANKS}, "ward")
    assert found == "1 (South),2 (South),1 (North),2 (North)"


def test_a_namesake_does_not_take_the_name_of_another_area():
    found = names({"name": "Abbey,Abbey (1),Elm,Abbey", "code": NUMBERS})
    assert found == "Abbey (1) (shape 1),Abbey (1),Elm,Abbey (4)"
