"""The functions for routes take few arguments."""

from pglast import ast, parse_sql
from pglast.enums import FunctionParameterMode

from common.system.paths import REPOSITORY

MOST_ARGUMENTS = 8
RESULTS = {FunctionParameterMode.FUNC_PARAM_OUT, FunctionParameterMode.FUNC_PARAM_TABLE}


def test_no_inner_function_for_routes_has_more_than_eight_arguments() -> None:
    """Values that travel together belong in a type, such as core.trip, hop or time_window."""
    counts = {
        function.funcname[1].sval: sum(p.mode not in RESULTS for p in function.parameters or ())
        for path in REPOSITORY.glob("sql/functions/routes/*/*.sql")
        for raw in parse_sql(path.read_text())
        if isinstance(function := raw.stmt, ast.CreateFunctionStmt)
        and function.funcname[0].sval == "core"
    }
    assert counts["find_path"] > 0
    assert {name: count for name, count in counts.items() if count > MOST_ARGUMENTS} == {}
