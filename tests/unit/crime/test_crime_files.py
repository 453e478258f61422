"""Reading crime files in the many forms in which they are saved, and rejecting broken ones."""

import bz2
import gzip
import lzma
from pathlib import Path

import pytest

from ops.loading.crimes.formats import FormatName, wanted
from ops.loading.files.contents import rows
from ops.shared.errors import OperatorError

FORMATS = wanted(
    FormatName.AUTO, "id=Incident,time=Date,lon=Longitude,lat=Latitude,category=Offence", "test"
)
HEADER = "Incident,Date,Longitude,Latitude,Offence"
ROBBERY = "C1,2019-03-05 22:40,-0.096814,51.512952,Robbery"
BURGLARY = "C2,2019-04-16 09:15,-0.087760,51.517149,Café, burglary"
PLAIN = "\n".join([HEADER, ROBBERY, BURGLARY.replace("Café, burglary", '"Café, burglary"'), ""])
ROWS = [HEADER.split(","), ROBBERY.split(","), [*BURGLARY.split(",")[:4], "Café, burglary"]]
DATA = PLAIN.encode()


def read(
    tmp_path: Path, content: bytes | str, encoding: str | None = None
) -> list[tuple[int, list[str]]]:
    path = tmp_path / "file.csv"
    path.write_bytes(content if isinstance(content, bytes) else content.encode())
    with path.open("rb") as stream:
        found = list(rows(path, stream, FORMATS, encoding))
        stream.tell()  # The progress bar needs tell(), so `rows` must leave the file open.
        return found


def lines(*more: str, header: str = HEADER, end: str = "\n") -> str:
    return end.join([header, ROBBERY, *more]) + end


def separated_by(separator: str) -> str:
    return (
        PLAIN.replace('"Café, burglary"', "CAFE")
        .replace(",", separator)
        .replace("CAFE", '"Café, burglary"')
    )


SAME = {
    "plain": PLAIN,
    "no last newline": PLAIN.rstrip(),
    "windows line ends": PLAIN.replace("\n", "\r\n"),
    "mac line ends": PLAIN.replace("\n", "\r"),
    "mixed line ends": PLAIN.replace("\n", "\r\n", 1),
    "doubled line ends": PLAIN.replace("\n", "\r\r\n"),
    "byte order mark": "\ufeff" + PLAIN,
    "a mark that was encoded twice": "\ufeff".encode().decode("cp1252") + PLAIN,
    "gzip": gzip.compress(DATA),
    "bzip2": bz2.compress(DATA),
    "xz": lzma.compress(DATA),
    "semicolons": separated_by(";"),
    "tabs": separated_by("\t"),
    "bars": separated_by("|"),
    "a line for Excel": "sep=;\r\n" + separated_by(";"),
    "a line for Excel in quotes": '"sep=;"\n' + separated_by(";"),
    "a separator that only that line tells": "sep=^\n" + separated_by("^"),
    "spaces after separators": separated_by(", "),
    "quotes everywhere": PLAIN.replace('"', "")
    .replace("Café, burglary", "Café\t burglary")
    .replace(",", '","')
    .replace("\n", '"\n"')
    .replace("\t", ",")
    .join(['"', ""])[:-1],
    "quoted whole lines": "".join(
        '"' + line.replace('"', '""') + '"\n' for line in PLAIN.splitlines()
    ),
    "only lines with quotes quoted": PLAIN.replace(
        PLAIN.splitlines()[2], '"' + PLAIN.splitlines()[2].replace('"', '""') + '"'
    ),
    "a title": "Incidents 2019,,,,\n" + PLAIN,
    "a title with a comma": "Incidents, 2019\n" + PLAIN,
    "titles and empty rows": "Crimes\nExported: 2019-05-01, by J. Doe\n\n,,,,\n" + PLAIN,
    "comments": "# Source: police\n# Licence: open\n" + PLAIN,
    "groups of columns": "Details,,Values,,\n" + PLAIN,
    "empty rows": PLAIN.replace("\n", "\n\n,,,,\n   \n"),
    "an empty column at the right": PLAIN.replace("\n", ",\n"),
    "rows that end in a separator": PLAIN.replace("\n", ",\n").replace("Offence,", "Offence"),
    "a header that ends in separators": PLAIN.replace("Offence", "Offence,,"),
    "joined files": PLAIN + "\ufeff" + HEADER + "\r\n\n",
    "joined files, another letter case": PLAIN + HEADER.upper() + "\n",
}


@pytest.mark.parametrize("content", SAME.values(), ids=SAME.keys())
def test_every_variant_yields_the_same_rows(content: bytes | str, tmp_path: Path) -> None:
    found = [[field.strip() for field in fields] for _, fields in read(tmp_path, content)]
    assert found == ROWS


@pytest.mark.parametrize("encoding", ["windows-1252", "utf-16", "utf-16-be", "utf-32", "utf-8"])
def test_a_named_encoding_yields_the_same_rows(encoding: str, tmp_path: Path) -> None:
    content = gzip.compress(separated_by("\t").replace("\n", "\r\n").encode(encoding))
    assert [fields for _, fields in read(tmp_path, content, encoding)] == ROWS


@pytest.mark.parametrize(
    ("content", "encoding", "message"),
    [
        (PLAIN.encode("utf-16")[:-1], "utf-16", "encoding utf-16: see line 3"),
        (PLAIN.encode("utf-16-le"), "utf-16", "--encoding utf-16-le"),
        (DATA + b"C3,\xe9", "utf-16", "see line 1.*--encoding windows-1252"),
        (PLAIN.encode("utf-16"), "windows-1252", "--encoding utf-16"),
        (DATA + b"C3,\x81", "windows-1252", "encoding windows-1252: see line 4"),
    ],
    ids=[
        "half a character",
        "no byte order mark",
        "narrow text",
        "wide text",
        "an unassigned byte",
    ],
)
def test_a_file_in_another_than_the_named_encoding_is_refused(
    content: bytes, encoding: str, message: str, tmp_path: Path
) -> None:
    with pytest.raises(OperatorError, match=message):
        read(tmp_path, content, encoding)


@pytest.mark.parametrize(
    "header",
    [
        HEADER.lower(),
        "INCIDENT,DATE,LONGITUDE,LATITUDE,OFFENCE",
        "Incident ,Date , Longitude,\u00a0Latitude,Offence\u200b",
        "[Incident],[Date],[Longitude],[Latitude],[Offence]",
        "'Incident','Date','Longitude','Latitude','Offence'",
        '"Incident","Date","Longitude"," Latitude","Offence\n"',
    ],
)
def test_header_names_are_normalised(header: str, tmp_path: Path) -> None:
    assert read(tmp_path, lines(header=header))[1][1] == ROWS[1]


def test_line_numbers_include_blank_lines_and_line_breaks_inside_fields(tmp_path: Path) -> None:
    two_lines = ROBBERY.replace("Robbery", '"Robbery,\nof a shop"')
    content = f"A title\n\n{HEADER}\n{two_lines}\n\n{ROBBERY}\n"
    assert [line for line, _ in read(tmp_path, content)] == [3, 5, 7]


def test_a_footnote_is_not_mistaken_for_a_truncated_last_row(tmp_path: Path) -> None:
    for footnote in ("Total: 2", "\nprovisional", "Source: police.example, 2019", "* provisional"):
        found = read(tmp_path, lines(footnote))
        assert found[1][1] == ROWS[1]
        # The reader returns the footnote as a row. The importer rejects that row later and reports
        # it in its summary.
        assert len(found) == 3


def test_rows_whose_trailing_empty_fields_excel_omitted_are_padded(tmp_path: Path) -> None:
    header = HEADER + ",Outcome,Context"
    full, short = f"{ROBBERY},none,", f"{ROBBERY},none"
    found = read(tmp_path, "\n".join([header, full, short, ROBBERY, full, ROBBERY]))
    assert [len(fields) for _, fields in found] == [7] * 6
    assert found[2][1] == found[1][1]


def test_a_row_with_a_stray_comma_keeps_its_extra_field(tmp_path: Path) -> None:
    header = HEADER + ",Outcome"
    wide = ROBBERY.replace("C1", "C1, again") + ","
    found = read(tmp_path, "\n".join([header, ROBBERY + ",none", wide, ROBBERY + ","]))
    assert [len(fields) for _, fields in found] == [6, 6, 7, 6]


REFUSED = {
    "nothing": ("", "is empty"),
    "blank lines": ("\n\n", "is empty"),
    "packed nothing": (gzip.compress(b""), "is empty"),
    "a header alone": (HEADER + "\n", "no rows"),
    "no header": (f"{ROBBERY}\n{ROBBERY}\n", "has no header: line 1 is C1, 2019-03-05 22:40"),
    "no separator": (PLAIN.replace(",", " "), "has no columns: line 1 is Incident Date"),
    "other columns": (
        lines(header=HEADER.replace("Offence", "Offense")),
        "has no column Offence; its header is Incident.*Did you mean Offense",
    ),
    "a row that ends early": (lines("C2,2019-04-"), "cut off: its last line, 3, has 2 of 5 fields"),
    "blank lines between rows": (
        lines(ROBBERY, "C2,2019-04-").replace("\n", "\n\n"),
        "cut off: its last line, 7, has 2 of 5 fields",
    ),
    "the only row": (f"{HEADER}\nC1,2019-03", "cut off: its last line, 2, has 2 of 5 fields"),
    "quotes that stay open": (lines(ROBBERY.replace("Rob", '"Rob')), "cut off at line 3"),
    "text after quotes": (lines(ROBBERY.replace("Robbery", '"Rob"bery')), "CSV: correct line 3"),
    "half a gzip file": (gzip.compress(DATA * 99)[:-12], "cut off"),
    "a damaged gzip file": (gzip.compress(DATA)[:15] + b"?" * 20, "cut off"),
    "columns that change": (
        lines(HEADER.replace("Longitude,Latitude", "Latitude,Longitude"), ROBBERY),
        "line 3 is a header with its columns in another order",
    ),
    "bytes": (b"\x00\x01" * 50, "not a text file"),
    "a hole": (DATA + b"\0" * 512 + DATA, "line 4 has NUL bytes"),
    "Windows-1252": (PLAIN.encode("cp1252"), "UTF-8: see line 3.*--encoding windows-1252"),
    "one late byte": (lines(*[ROBBERY] * 5000).encode() + b"C3,\xa35", "see line 5003"),
    "mac line ends": (PLAIN.replace("\n", "\r").encode("mac-roman"), "see line 3"),
    "UTF-16": (PLAIN.encode("utf-16"), "see line 1.*--encoding utf-16"),
    "UTF-16 without a mark": (PLAIN.encode("utf-16-le"), "line 1 .*--encoding utf-16"),
    "japanese": (lines(ROBBERY.replace("Robbery", "ひったくり")).encode("cp932"), "see line 3"),
    "JSON": ('[{"Incident": 1}]', "is JSON"),
    "a web page": ("<!DOCTYPE html>\n<html><body>404</body></html>", "is a web page"),
    "XML": ('<?xml version="1.0"?><rows></rows>', "is XML"),
    "a map": ('<?xml version="1.0"?>\n<osm version="0.6"/>', "is a map: load it with"),
    "a shapefile": (b"\x00\x00\x27\x0a" + bytes(96), "is a shapefile"),
    "the table of a shapefile": (b"\x03\x77\x07\x1a" + bytes(60), "is a dBASE table"),
    "a PDF": (b"%PDF-1.7\n%\xe2\xe3\xcf\xd3", "is a PDF"),
    "half a workbook": (b"PK\x03\x04" + bytes(60), "cut off"),
    "an old Word document": (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + bytes(600), "cannot be read"),
    "one line without end": (lines("x" * 1_000_001), "line 3 is longer than"),
    "a bomb": (gzip.compress(lines(*["C1," + " " * 900_000] * 100).encode()), "suspiciously large"),
}


@pytest.mark.parametrize(("content", "message"), REFUSED.values(), ids=REFUSED.keys())
def test_an_unreadable_file_is_refused_with_the_reason(
    content: bytes | str, message: str, tmp_path: Path
) -> None:
    with pytest.raises(OperatorError, match=message) as caught:
        read(tmp_path, content)
    assert str(caught.value).startswith("file.csv ")
    assert "\n" not in str(caught.value)


def test_a_table_may_have_2000_columns(tmp_path):
    more = "".join(f",c{number}" for number in range(1995))
    assert len(read(tmp_path, f"{HEADER}{more}\n{ROBBERY}{more}\n")[1][1]) == 2000
    with pytest.raises(OperatorError, match="more than 2,000 columns"):
        read(tmp_path, f"{HEADER}{more},x\n{ROBBERY}{more},x\n")
