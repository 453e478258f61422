"""Reading crimes from workbooks, whose cells hold typed dates, times and numbers."""

from collections.abc import Sequence
from datetime import date, datetime, time
from pathlib import Path

import pytest
from openpyxl import Workbook
from openpyxl.utils.datetime import CALENDAR_MAC_1904

from ops.loading.crimes.formats import FormatName, wanted
from ops.loading.files.contents import rows
from ops.shared.errors import OperatorError

MAP = "id=Incident,time=Date,time_of_day=Time,lon=Longitude,lat=Latitude,category=Offence"
FORMATS = wanted(FormatName.AUTO, MAP, "test")
HEADER = ["Incident", "Date", "Time", "Longitude", "Latitude", "Offence"]
CELLS = [201800123456, datetime(2019, 3, 5, 22, 40), time(22, 40), -0.00005, 51.5, "Robbery"]
TEXT = ["201800123456", "2019-03-05 22:40:00", "22:40:00", "-0.00005", "51.5", "Robbery"]


def book(sheets: dict[str, Sequence[Sequence[object]]]) -> Workbook:
    made = Workbook()
    made.remove(made.active)
    for name, cells in sheets.items():
        sheet = made.create_sheet(name)
        for row in cells:
            sheet.append(list(row))
    return made


def read(made: Workbook, folder: Path) -> list[tuple[int, list[str]]]:
    path = folder / "crimes.csv"  # The content decides the format, not the suffix.
    made.save(path)
    with path.open("rb") as stream:
        return list(rows(path, stream, FORMATS))


def test_typed_cells_are_converted_to_text(tmp_path: Path) -> None:
    day = [7, date(2019, 3, 5), None, "-0.1", 51, "Robbery"]
    assert read(book({"Sheet1": [HEADER, CELLS, day]}), tmp_path) == [
        (1, HEADER),
        (2, TEXT),
        (3, ["7", "2019-03-05 00:00:00", "", "-0.1", "51", "Robbery"]),
    ]


def test_the_1904_date_system_is_read_correctly(tmp_path: Path) -> None:
    made = Workbook()
    made.epoch = CALENDAR_MAC_1904
    for row in (HEADER, CELLS):
        made.active.append(row)
    assert read(made, tmp_path)[1][1] == TEXT


def test_a_title_and_an_empty_column_are_skipped(tmp_path: Path) -> None:
    sheet = [["", "Crimes"], [], ["", *HEADER], ["", *CELLS], ["", "Total", None, None, None, 1]]
    found = read(book({"Sheet1": sheet}), tmp_path)
    assert [line for line, _ in found] == [3, 4, 5]
    assert found[1][1] == TEXT


def test_the_sheet_with_the_header_is_read(tmp_path: Path) -> None:
    notes = [["Exported by the police"], ["Dates are local"]]
    made = book({"Notes": notes, "Data": [HEADER, CELLS], "Old": [HEADER, CELLS]})
    made["Old"].sheet_state = "hidden"
    assert read(made, tmp_path)[1][1] == TEXT


@pytest.mark.parametrize(
    ("sheets", "message"),
    [
        ({"2018": [HEADER, CELLS], "2019": [HEADER, CELLS]}, r"several sheets \(2018, 2019\)"),
        ({"Notes": [["a", "b"], ["c", "d"]]}, "has no column Incident"),
        ({"Empty": []}, "is empty"),
        (
            {"Data": [HEADER, CELLS, [7, "13/04/2019 10:00", None, "-0.1", 51, "Robbery"]]},
            "may have swapped day and month: line 3 has the text 13/04/2019 10:00",
        ),
        ({"Data": [HEADER]}, "no rows"),
    ],
)
def test_an_unusable_workbook_is_refused_with_the_reason(
    sheets: dict[str, Sequence[Sequence[object]]], message: str, tmp_path: Path
) -> None:
    with pytest.raises(OperatorError, match=message):
        read(book(sheets), tmp_path)


def test_a_sheet_that_spans_too_many_cells_is_refused(tmp_path: Path) -> None:
    made = book({"Data": [HEADER, CELLS]})
    for column in range(1, 1000):
        made["Data"].cell(1_048_576, column, "x")
    with pytest.raises(OperatorError, match=r"cannot be read .*Cell limit.* save the sheet as CSV"):
        read(made, tmp_path)


@pytest.mark.parametrize("cell", ["XFD1", "XFD2", "ZZ150", "H150", "XFD5000"])
def test_a_stray_cell_does_not_widen_the_table(cell: str, tmp_path: Path) -> None:
    made = book({"Data": [HEADER, *[CELLS] * 200]})
    made["Data"][cell] = "x"
    assert [fields for _, fields in read(made, tmp_path)] == [HEADER, *[TEXT] * 200]


def test_a_stray_cell_does_not_make_a_long_sheet_too_large(tmp_path: Path) -> None:
    made = book({"Data": [HEADER, CELLS]})
    made["Data"]["XFD100000"] = "x"
    assert read(made, tmp_path) == [(1, HEADER), (2, TEXT)]
