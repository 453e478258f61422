"""Tests which details of PostgreSQL's errors are returned to the API's caller."""

import asyncpg
import pytest

from api.catalogue.refusals import refusal


def answer(code: str, function: str = "errfinish", **fields: str) -> dict[str, str | None]:
    error = asyncpg.PostgresError.new(
        {"C": code, "M": 'could not open file "base/1/2": no such file', "R": function, **fields}
    )
    return refusal(error, {}, is_known=True).body


@pytest.mark.parametrize(
    "code", ["53100", "54001", "53300", "53400", "58P01", "58030", "F0000", "XX001"]
)
def test_internal_server_errors_reveal_only_their_code(code: str) -> None:
    body = answer(code, D="/var/lib/postgresql", H="Check the disk.")
    assert body["code"] == code
    assert "file" not in str(body["message"])
    assert (body["details"], body["hint"]) == (None, None)


def test_a_message_raised_by_a_function_is_returned() -> None:
    assert answer("XX000", "exec_stmt_raise", M="raised", D="why")["message"] == "raised"


def test_the_failing_row_is_not_returned() -> None:
    row = "Failing row contains (1, secret)."
    assert answer("23502", M="null value", D=row)["details"] is None
    assert answer("23505", M="there", D="Key (id)=(1) exists.")["details"] == "Key (id)=(1) exists."
