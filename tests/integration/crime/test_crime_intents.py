"""The operator says what a file is, and one odd file does not spoil a command's others."""

import bz2
import json
import random
import re
import zipfile

import psycopg
import pytest

from tests.support.command import owners_environment, saferoute_here

COLUMNS = "id=id,time=time,lon=lon,lat=lat,category=kind"
NO_VIOLENCE = "no usable violent crime"


def crimes(count, kind="Robbery", first_id=0, west=7.4, south=43.7):
    dice = random.Random(first_id)
    return [
        (
            first_id + number,
            f"2024-05-{1 + number % 28:02} {dice.randrange(9, 24):02}:{dice.randrange(60):02}",
            round(west + dice.random() / 50, 6),
            round(south + dice.random() / 50, 6),
            kind,
        )
        for number in range(count)
    ]


def text(rows):
    return "id,time,lon,lat,kind\n" + "".join(",".join(map(str, row)) + "\n" for row in rows)


@pytest.fixture(scope="module", autouse=True)
def town(shared_database):
    with psycopg.connect(shared_database) as db:
        db.execute(
            "insert into core.cities (name, time_zone, utm_srid, walkable_bounds) values ('Town',"
            " 'Europe/Paris', 32632, st_makeenvelope(7.4, 43.7, 7.42, 43.72, 4326))"
        )


@pytest.fixture
def bring(own_db, tmp_path):
    """Return a function that imports lists of rows and paths, and returns what was printed."""

    def bring(*files, flags=(), source="police", columns=COLUMNS, code=0):
        paths = list(files)
        for number, file in enumerate(files):
            if isinstance(file, list):
                paths[number] = tmp_path / f"{number}.csv"
                paths[number].write_text(text(file))
        options = ["--city", "Town", "--source", source, "--map", columns, *flags]
        done = saferoute_here("import", "crime", *paths, *options, **owners_environment(own_db))
        assert done.returncode == code, done.stdout + done.stderr
        return done.stdout + done.stderr

    return bring


def total(db):
    [(count,)] = db.execute("select count(*) from core.crime_data")
    db.rollback()
    return count


def test_a_cut_download_names_the_number_that_replace_removes(own_db, bring):
    bring(rows := crimes(300))
    said = bring(rows[:270] + crimes(2, first_id=1000))
    assert "30 crimes of May 2024 are not in this file and were kept" in said
    assert "--replace" in said
    assert total(own_db) == 302
    assert "were kept" not in bring(rows[:299], flags=["--add"])
    assert total(own_db) == 302
    assert "only one" in bring(rows, flags=["--add", "--replace"], code=2)
    bring(rows[:270], flags=["--replace"])
    assert total(own_db) == 270


def test_the_files_of_one_command_replace_their_period_together(own_db, bring):
    robberies, thefts = crimes(100), crimes(100, "Theft", 1000)
    bring(robberies, thefts)
    bring(robberies[:90], thefts[:80], flags=["--replace"])
    assert total(own_db) == 170


@pytest.mark.parametrize("columns", [COLUMNS, COLUMNS.removeprefix("id=id,")])
def test_the_pages_of_a_download_remove_only_what_all_of_them_lack(own_db, bring, columns):
    bring(rows := crimes(200), columns=columns)
    for flags in (["--replace", "--dry-run"], ["--replace"]):
        said = bring(rows[:100], rows[100:190], flags=flags, columns=columns)
        assert re.search(r"removed +10\b", said), said
    assert total(own_db) == 190


def test_replace_removes_nothing_if_one_of_its_files_is_damaged(own_db, bring, tmp_path):
    bring(rows := crimes(200))
    (damaged := tmp_path / "page-2.csv.bz2").write_bytes(bz2.compress(text(rows).encode())[:200])
    assert "--replace is ignored" in bring(rows[:100], damaged, flags=["--replace"], code=2)
    assert total(own_db) == 200


@pytest.mark.parametrize("flags", [[], ["--replace"]])
def test_a_crime_whose_row_is_damaged_is_not_missing(own_db, bring, flags):
    bring(rows := crimes(200))
    damaged = [(row[0], "n/a", *row[2:]) for row in rows[150:]]
    assert "not in this file" not in bring(rows[:150] + damaged, flags=flags)
    assert total(own_db) == 200


@pytest.mark.parametrize("columns", [COLUMNS, COLUMNS.removeprefix("id=id,")])
def test_a_second_download_under_another_source_gets_a_warning(bring, columns):
    assert "count twice" not in bring(rows := crimes(50), columns=columns)
    assert "count twice" in " ".join(bring(rows[::-1], source="plice", columns=columns).split())


def test_a_file_of_another_source_needs_add(own_db, bring):
    bring(rows := crimes(50))
    for flags in ([], ["--replace"]):
        said = bring(rows, source="plice", flags=flags, code=2)
        assert "already loaded as the source police" in said
        assert "--add" in said
    assert total(own_db) == 50
    bring(rows, source="plice", flags=["--add"])
    bring(rows, source="plice")
    assert total(own_db) == 100


def test_damaged_archives_are_named_and_the_other_files_load(own_db, bring, tmp_path):
    (folder := tmp_path / "download").mkdir()
    packed = bytearray(bz2.compress(text(crimes(50)).encode()))
    packed[60] ^= 255
    (folder / "a.csv.bz2").write_bytes(packed)
    with zipfile.ZipFile(cut := folder / "b.zip", "w") as archive:
        archive.writestr("b.csv", text(crimes(50)))
    cut.write_bytes(cut.read_bytes()[:-30])
    said = bring(folder, crimes(40), code=2)
    assert "a.csv.bz2 is cut off or damaged" in said
    assert "b.zip is cut off or damaged" in said
    assert total(own_db) == 40


def test_coordinates_in_quotes_are_read(own_db, bring, tmp_path):
    rows = crimes(30)
    forms = (lambda x, y: [str(x), str(y)], lambda x, y: [x, f" {y}", "0"], lambda x, y: [x, y])
    features = [
        {
            "type": "Feature",
            "properties": {"id": id, "time": time, "kind": kind},
            "geometry": {"type": "Point", "coordinates": forms[id % 3](x, y) if id else ["", ""]},
        }
        for id, time, x, y, kind in rows
    ]
    path = tmp_path / "crimes.geojson"
    path.write_text(json.dumps({"type": "FeatureCollection", "features": features}, indent=2))
    bring(path, columns="id=id,time=time,lon=x,lat=y,category=kind")
    stored = own_db.execute("select st_x(geom), st_y(geom) from core.crime_data").fetchall()
    assert sorted(stored) == sorted(row[2:4] for row in rows[1:])


@pytest.mark.parametrize("placeholder", [None, (0, 0), (-91.68, 36.61)])
def test_only_hidden_positions_count_as_withheld_violence(own_db, bring, placeholder):
    distant = crimes(300, "Homicide", 2000, west=-3.7, south=40.4)
    if placeholder:
        distant = [(*row[:2], *placeholder, row[4]) for row in distant]
    said = bring(crimes(30, "Homicide") + crimes(70, "Theft", 1000) + distant)
    is_withheld = placeholder is not None
    assert (NO_VIOLENCE in said) == ("lacks this kind" in said) == is_withheld
    [(is_usable,)] = own_db.execute("select is_usable from core.source_violence")
    assert is_usable != is_withheld
