"""Tests `saferoute ai`: costs, budgets and the reconciliation of invoices."""

import csv
import io
import json
from collections.abc import Callable, Iterator
from pathlib import Path

import psycopg
import pytest
from pytest_postgresql.executors import NoopExecutor

from tests.support.command import owners_environment, saferoute_here
from tests.support.postgres import Primary

LITE, FLASH = "gemini-3.5-flash-lite", "gemini-3.8-flash"
CALLS = [
    # Columns: provider, model, tier, state, cost, input tokens, output tokens, time of the call.
    ("gemini", LITE, "standard", "settled", 6.0, 8_000_000, 1_440_000, "2026-11-10 12:00+00"),
    ("gemini", LITE, "batch", "settled", 2.0, 4_000_000, 1_120_000, "2026-11-20 02:00+00"),
    ("gemini", FLASH, "standard", "settled", 4.0, 2_000_000, 666_667, "2026-11-30 12:00+00"),
    ("gemini", FLASH, "standard", "reserved", 0.5, 30_000, 100_000, "2026-11-12 12:00+00"),
    ("gemini", FLASH, "standard", "free", 0.0, 0, 0, "2026-11-12 12:00+00"),
    # The next two calls test the month's boundaries in California time, where the first is still in
    # November and the second is still in October.
    ("gemini", LITE, "standard", "settled", 1.0, 2_000_000, 160_000, "2026-12-01 07:59+00"),
    ("gemini", LITE, "standard", "settled", 50.0, 1, 1, "2026-11-01 06:59+00"),
    (
        "openai",
        "gpt-5-mini",
        "standard",
        "settled",
        3.0,
        4_000_000,
        1_000_000,
        "2026-11-03 12:00+00",
    ),
    ("openai", "gpt-5-mini", "standard", "settled", 9.0, 1, 1, "2026-11-05 00:00+00"),
]
COLUMNS = [
    "Billing account name",
    "Billing account ID",
    "Project name",
    "Project ID",
    "Project hierarchy",
    "Service description",
    "Service ID",
    "SKU description",
    "SKU ID",
    "Consumption model description",
    "Credit type",
    "Cost type",
    "Usage start date",
    "Usage end date",
    "Usage amount",
    "Usage unit",
    "Unrounded cost ($)",
    "Cost ($)",
]
GOOGLE = [
    ("Gemini API", "Generate content input token count gemini 3.5 flash lite text", "", 4.2),
    ("Gemini API", "Generate content output token count gemini 3.5 flash lite text", "", 4.8),
    ("Gemini API", "Generate_content text output token count for Gemini 3.8 Flash", "", 4.0),
    ("Gemini API", "Generate content input token count gemini 3.8 flash text", "", 0.35),
    ("Gemini API", "Generate content input token count gemini 3.8 flash text", "Promotion", -9),
    ("Compute Engine", "E2 Instance Core running in Iowa", "", 1234.5),
]


@pytest.fixture(scope="module")
def operator(primary: Primary, template: NoopExecutor) -> Iterator[Callable[..., tuple[int, str]]]:
    """Provide a function that runs `saferoute ai` and returns its exit code and output."""
    with (
        primary.copy(template, "ai_cost"),
        psycopg.connect(primary.conninfo("ai_cost"), autocommit=True) as db,
    ):
        db.cursor().executemany(
            "insert into core.ai_calls (call_id, feature, provider, model, tier, state, cost,"
            " input_tokens, output_tokens, asked_at, ends_by, ended_at) select gen_random_uuid(),"
            " 'analysis', c.*, c.asked_at,"
            " case when c.state <> 'reserved' then c.asked_at end"
            " from (values (%s, %s, %s, %s, %s::numeric, %s, %s, %s::timestamptz)) as c"
            " (provider, model, tier, state, cost, input, output, asked_at)",
            CALLS,
        )
        db.cursor().executemany(
            "insert into core.segment_texts (cell, week_part, language, version, model,"
            " prompt_version, is_review, provider, is_stand_in, figures, data_period, risk, state,"
            " findings, judgement, due_at)"
            " values ('gcpvj0d', 1, 'en', 'v', %s, 1, %s, 'gemini', false, '{}', 'empty', 0.9,"
            " 'ready', '[]', 2, now())",
            [(LITE, False), (FLASH, True)],
        )
        environment = owners_environment(db)

        def run(*words: object) -> tuple[int, str]:
            done = saferoute_here("ai", *words, **environment)
            return done.returncode, done.stdout + done.stderr

        yield run


def google(currency: str = "USD", rate: str = "1", more: float = 0) -> list[list[str]]:
    """Build the rows of a Cost table, as the Google Cloud console exports it."""
    rows = [
        ["Invoice number", "5512345678"],
        ["Invoice date", "2026-11-30"],
        ["Billing account ID", "0A0A0A-0B0B0B-0C0C0C"],
        ["Currency", currency],
        ["Currency exchange rate", rate],
        ["Total amount due", "$1,238.85"],
        COLUMNS,
    ]
    lines = [*GOOGLE, ("Gemini API", "Generate content output gemini 3.8 flash text", "", more)]
    for service, item, credit, amount in lines:
        cost = amount * float(rate)
        rows.append(
            [
                *("Ours", "0A", "walks", "walks-1", "", service, "S", item, "K", "Default", credit),
                *("Usage", "2026-11-01", "2026-11-30", "20,122,880", "count"),
                *(f"{cost:,.6f}", f"{cost:,.2f}"),
            ]
        )
    rows.append([""] * 11 + ["Tax", "", "", "", "", "2.000000", "2.00"])
    rows.append([""] * 11 + ["Total", "", "", "", "", "1,238.850000", "1,238.85"])
    return rows


def saved(rows: list[list[str]], path: Path, separator: str = ",", encoding: str = "utf-8") -> Path:
    text = io.StringIO()
    csv.writer(text, delimiter=separator).writerows(rows)
    path.write_bytes(text.getvalue().encode(encoding))
    return path


def european(value: str) -> str:
    """Reformat a number or date as Excel does in most of Europe."""
    if value == "2026-11-30":
        return "30.11.2026"
    if (
        not value.replace(",", "").replace(".", "").replace("-", "").isdigit()
        or value.count("-") > 1
    ):
        return value
    return value.translate(str.maketrans(",.", ".,"))


def test_cost_shows_spent_and_remaining_amounts(operator: Callable[..., tuple[int, str]]) -> None:
    code, said = operator("cost", "--month", "2026-11")
    assert code == 0
    assert "Calls of 2026-11" in said
    found = json.loads(operator("cost", "--month", "2026-11", "--json")[1])
    assert found["budgets"] == [
        {
            "feature": "*",
            "period": "month",
            "of": "2026-11",
            "budget": 30.0,
            "spent": 74.0,
            "reserved": 0.5,
            "left": -44.5,
        }
    ]
    calls = {(call["model"], call["tier"]): call for call in found["calls"]}
    assert calls[FLASH, "standard"]["unknown_ends"] == 1
    assert calls[LITE, "batch"]["spent"] == 2
    light, strong = found["reviews"]
    assert (light["model"], light["reviewed_share"], light["agreed_share"]) == (LITE, 1, 1)
    assert (strong["model"], strong["spent"]) == (FLASH, 4)
    assert "What the strong model adds" in said
    found = json.loads(operator("cost", "2026-11-20", "--json")[1])
    assert [call["spent"] for call in found["calls"]] == [2]
    assert "Calls of " in operator("cost")[1]
    assert "Budgets, in US dollars" in operator("cost")[1]
    for words in (["--day", "--month"], ["--month", "2026-11-20"], ["November"]):
        assert operator("cost", *words)[0] == 2


def test_an_operator_can_set_and_remove_budgets(operator: Callable[..., tuple[int, str]]) -> None:
    def budgets(*words: str) -> dict[str, float]:
        code, said = operator("budget", *words, "--json")
        assert code == 0
        return {f"{row['feature']} {row['period']}": row["budget"] for row in json.loads(said)}

    usual = {"* day": 2, "* month": 30}
    assert budgets() == usual
    assert budgets("analysis", "--day", "1.50") == usual | {"analysis day": 1.5}
    assert budgets("--month", "40") == {"* day": 2, "* month": 40, "analysis day": 1.5}
    assert budgets("analysis", "--day", "none") == {"* day": 2, "* month": 40}
    for wrong in ("-1", "2,50", "NaN", "much"):
        code, said = operator("budget", f"--day={wrong}")
        assert (code, "write US dollars" in said) == (2, True)
    assert "Models are off" in operator("budget", "--day", "none", "--month", "none")[1]
    assert budgets("--day", "2", "--month", "30") == usual


@pytest.mark.parametrize("kind", ["as it comes", "excel", "utf-16", "titled", "workbook"])
def test_an_invoice_is_reconciled_in_every_file_format(
    kind: str, operator: Callable[..., tuple[int, str]], tmp_path: Path
) -> None:
    rows, path = google(), tmp_path / "Cost table.csv"
    if kind == "excel":
        saved([[european(value) for value in row] for row in rows], path, ";", "utf-8-sig")
    elif kind == "utf-16":
        saved(rows, path, "\t", "utf-16")
    elif kind == "titled":
        saved([["What Google wants for November"], [], *rows], path)
    elif kind == "workbook":
        openpyxl = pytest.importorskip("openpyxl")
        book = openpyxl.Workbook()
        for row in rows:
            book.active.append(row)
        path = tmp_path / "Cost table.xlsx"
        book.save(path)
    else:
        saved(rows, path)
    encoding = ["--encoding", kind] if kind == "utf-16" else []
    code, said = operator("reconcile", path, "--json", *encoding)
    assert code == 0, said
    assert json.loads(said) == [
        {"model": LITE, "ours": 9, "theirs": 9, "difference": 0, "explained": 0},
        {"model": FLASH, "ours": 4, "theirs": 4.35, "difference": 0.35, "explained": 0.35},
        {"model": "all", "ours": 13, "theirs": 13.35, "difference": 0.35, "explained": 0.35},
    ]


def test_an_invoice_higher_than_the_recorded_costs_is_reported(
    operator: Callable[..., tuple[int, str]], tmp_path: Path
) -> None:
    path = saved(google(more=0.65), tmp_path / "invoice.csv")
    code, said = operator("reconcile", path)
    assert code == 1
    # The invoice is 1.0 US dollar higher than our records. One call that was reserved but never
    # settled can explain 0.5 of that.
    assert "0.5 US dollars of the invoice are not explained" in said


def test_an_invoice_in_another_currency_needs_a_rate(
    operator: Callable[..., tuple[int, str]], tmp_path: Path
) -> None:
    path = saved(google("AUD", "1.4389"), tmp_path / "invoice.csv")
    code, said = operator("reconcile", path)
    assert code == 2
    assert "is in AUD" in said
    assert "--rate 1.4389" in said
    assert operator("reconcile", path, "--rate", "1.4389")[0] == 0
    assert operator("reconcile", path, "--rate", "0")[0] == 2
    assert operator("reconcile", saved(google(), path), "--rate", "1.4389")[0] == 2


OPENAI = (
    "start_time,end_time,start_time_iso,end_time_iso,amount_value,amount_currency,quantity,"
    "quantity_unit,line_item,user_id,api_key_id,project_id,organization_id,project_name"
)


def openai(*lines: str) -> str:
    """Build OpenAI's cost export for 1 to 4 November, which includes days without costs."""
    days = [f"0,0,2026-11-0{day}T00:00:00,2026-11-0{day + 1}T00:00:00" for day in range(1, 5)]
    return "\n".join(
        [OPENAI, *(f"{day},,,,,,,,,," for day in days), *(f"{days[2]},{x}" for x in lines)]
    )


def test_openais_exports_are_reconciled(
    operator: Callable[..., tuple[int, str]], tmp_path: Path
) -> None:
    costs = tmp_path / "cost_2026-11-01_2026-11-04.csv"
    costs.write_text(
        openai(
            '0E-6176,usd,0.0,tokens,"gpt-5-mini-2025-08-07, cached input",,,proj_A,org,Walks',
            '1.0000000000,usd,4000000,tokens,"gpt-5-mini-2025-08-07, input",,,proj_A,org,Walks',
            '2.0000000000,usd,1000000,tokens,"gpt-5-mini-2025-08-07, output",,,proj_A,org,Walks',
            '7.0,usd,1,tokens,"gpt-6-sol, output",,,proj_B,org,Others',
        )
    )
    assert operator("reconcile", costs)[0] == 1
    code, said = operator("reconcile", costs, "--project", "Walks", "--json")
    assert code == 0, said
    assert json.loads(said)[0] == {
        "model": "gpt-5-mini",
        "ours": 3,
        "theirs": 3,
        "difference": 0,
        "explained": 0,
    }
    assert "one of proj_A, proj_B" in operator("reconcile", costs, "--project", "C")[1]
    usage = tmp_path / "completions_usage_2026-11-01_2026-11-04.csv"
    usage.write_text(
        "start_time_iso,end_time_iso,project_id,num_model_requests,model,input_tokens,output_tokens\n"
        "2026-11-01T00:00:00+00:00,2026-11-02T00:00:00+00:00,,,,,\n"
        "2026-11-03T00:00:00+00:00,2026-11-04T00:00:00+00:00,p,9.0,gpt-5-mini-2025-08-07,4000000.0,1000000.0\n"
    )
    code, said = operator("reconcile", usage)
    assert code == 0, said
    assert "in tokens" in said
    assert "5,000,000" in said


@pytest.mark.parametrize(
    ("content", "words", "told"),
    [
        (b"%PDF-1.7 ...", [], "is a PDF document"),
        (b"", [], "is not an invoice"),
        (b"Date,Station\n2026-11-01,7\n", [], "its columns are Date, Station"),
        (b"model,cost\ngpt-5-mini,3\n", [], "add --month"),
        (b"model,cost\ngpt-5-mini,much\n", ["--month", "2026-11"], "numbers, such as much"),
        (
            b'model,cost\ngpt-5-mini,"1,234"\n',
            ["--month", "2026-11"],
            "decimals or thousands",
        ),
        (
            b"model,cost\ngpt-5-mini,3\n",
            ["--month", "2026-10"],
            "no calls to openai are recorded",
        ),
        (b"day,model,cost\n2026-10-02,gpt-5-mini,3\n", ["--month", "2026-11"], "not 2026-11"),
        (b"day,model,cost\n3/4/2026,gpt-5-mini,3\n", [], "write it as 2026-11-30"),
        (b"day,model,cost\n2026-11-02,gpt-5-mini,3\n2026-11-03,gp", [], "is cut off"),
        (b"day,model,cost\n2026-11-02,gpt\n2026-11-03,gpt,3\n", [], "line 2 has too few"),
        (b"model,cost,currency\na,3,EUR\nb,3,USD\n", ["--month", "2026-11"], "is in EUR, USD"),
    ],
)
def test_an_invalid_invoice_is_rejected_with_the_cause(
    content: bytes,
    words: list[str],
    told: str,
    operator: Callable[..., tuple[int, str]],
    tmp_path: Path,
) -> None:
    path = tmp_path / "invoice.csv"
    path.write_bytes(content)
    code, said = operator("reconcile", path, *words)
    assert code == 2
    assert told in said
    assert said.startswith("saferoute: ")
    assert "invoice.csv" in said


def test_a_missing_file_is_reported(
    operator: Callable[..., tuple[int, str]], tmp_path: Path
) -> None:
    code, said = operator("reconcile", tmp_path / "none.csv")
    assert code == 2
    assert "No such file" in said
