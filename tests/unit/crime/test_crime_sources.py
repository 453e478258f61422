"""Selecting the files to import from folders and ZIP archives."""

import zipfile
from pathlib import Path

import pytest

from ops.loading.crimes.formats import FormatName, wanted
from ops.loading.crimes.sources import find
from ops.loading.files import contents
from ops.shared.errors import OperatorError

STREET = (
    "Crime ID,Month,Reported by,Longitude,Latitude,Crime type\n"
    "a1,{},City of London Police,-0.096814,51.512952,Other theft\n"
)
DOWNLOAD = {
    "2018-07/2018-07-city-of-london-outcomes.csv": "Crime ID,Month\na1,2018-07\n",
    "2018-07/2018-07-city-of-london-stop-and-search.csv": "Type,Date\nPerson,2018-07-01\n",
    "2018-07/2018-07-city-of-london-street.csv": STREET.format("2018-07"),
    "2018-08/2018-08-city-of-london-street.csv": STREET.format("2018-08"),
}
LEFT_OUT = [name.rpartition("/")[2] for name in list(DOWNLOAD)[:2]]


def pack(path: Path, files: dict[str, str], method: int = zipfile.ZIP_DEFLATED) -> Path:
    with zipfile.ZipFile(path, "w", method) as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return path


def months(sources: list[contents.Source]) -> list[str]:
    """Return the month in each file's only row."""
    found = []
    for path in sources:
        with path.open("rb") as stream:
            rows = list(contents.rows(path, stream, wanted(FormatName.AUTO, None, None)))
        assert len(rows) == 2
        found.append(rows[1][1][1])
    return found


def test_a_zip_archive_and_its_extracted_folder_yield_the_same_files(tmp_path: Path) -> None:
    archive = pack(tmp_path / "download.zip", {**DOWNLOAD, "__MACOSX/2018-07/._x.csv": "?"})
    folder = tmp_path / "download"
    with zipfile.ZipFile(archive) as packed:
        packed.extractall(folder)
    wildcard = sorted((folder / "2018-07").glob("*.csv"))
    for paths, expected in (
        ([archive], ["2018-07", "2018-08"]),
        ([folder], ["2018-07", "2018-08"]),
        (wildcard, ["2018-07"]),
    ):
        sources, left_out = find(paths)
        assert (months(sources), left_out) == (expected, LEFT_OUT)


def test_a_zip_member_has_the_digest_of_the_extracted_file(tmp_path: Path) -> None:
    text = STREET.format("2018-07")
    plain = tmp_path / "crimes.csv"
    plain.write_text(text)
    (member,), _ = find([pack(tmp_path / "crimes.zip", {"crimes.csv": text})])
    assert member.name == plain.name
    assert contents.digest(member) == contents.digest(plain)
    assert contents.size(member) == contents.size(plain)


def test_files_are_sorted_in_natural_order(tmp_path: Path) -> None:
    names = ["part 10.csv", "part 2.csv", "part 1.csv", "read me.txt"]
    for name in names:
        (tmp_path / name).write_text("a")
    assert [path.name for path in find([tmp_path])[0]] == [names[2], names[1], names[0]]
    given = [tmp_path / "part 2.csv", tmp_path / "part 1.csv", tmp_path / "part 2.csv"]
    assert find(given)[0] == given[:2]


def test_a_single_file_is_imported_whatever_its_name(tmp_path: Path) -> None:
    path = tmp_path / "2018-07-city-of-london-outcomes.csv"
    path.write_text("a")
    assert find([path]) == ([path], [])
    assert len(find([pack(tmp_path / "a.zip", {"export": "a"})])[0]) == 1


def test_the_error_names_the_path_that_cannot_be_imported(tmp_path: Path) -> None:
    outcomes = dict(list(DOWNLOAD.items())[:2])
    bomb = pack(tmp_path / "bomb.zip", {"zeros.csv": "0" * 60_000_000})
    half = tmp_path / "half.zip"
    half.write_bytes(pack(tmp_path / "whole.zip", DOWNLOAD).read_bytes()[:-40])
    (tmp_path / "nothing").mkdir()
    for path, message in (
        (pack(tmp_path / "outcomes.zip", outcomes), "no street crimes in 2018-07-city"),
        (pack(tmp_path / "map.zip", {"a.prj": "", "a.dbf": ""}), "map.zip holds no crime file"),
        (
            pack(tmp_path / "letters.zip", {"a.doc": "", "b.doc": ""}),
            "holds no crime file; it has a",
        ),
        (pack(tmp_path / "empty.zip", {}), "holds no crime file; it has no files"),
        (bomb, "zeros.csv in bomb.zip expands to 0.1 GB"),
        (half, "half.zip is cut off"),
        (tmp_path / "nothing", "nothing holds no crime file"),
    ):
        with pytest.raises(OperatorError, match=message):
            find([path])


def test_a_member_that_unpacks_to_more_than_it_says_is_refused(tmp_path: Path) -> None:
    path = tmp_path / "download.zip"
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("crimes.csv", STREET * 1000)
        archive.getinfo("crimes.csv").file_size = 100
    [member], _ = find([path])
    with pytest.raises(OperatorError, match=r"crimes\.csv is cut off or damaged"):
        contents.digest(member)
