"""Evaluate the formulas of `core.plan_quantities`, which are valid in both SQL and Python."""

import ast
from collections.abc import Mapping
from functools import cache
from types import CodeType
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ops.shared.errors import OperatorError

Values = NDArray[np.float64]

_FUNCTIONS: Mapping[str, Any] = {
    "greatest": lambda *values: np.maximum.reduce(np.broadcast_arrays(*values)),
    "least": lambda *values: np.minimum.reduce(np.broadcast_arrays(*values)),
    "ceil": np.ceil,
}
_ALLOWED = (
    *(ast.Expression, ast.BinOp, ast.Add, ast.Sub, ast.Mult, ast.Div, ast.UnaryOp, ast.USub),
    *(ast.Name, ast.Load, ast.Constant, ast.Call),
)


def names(formula: str) -> frozenset[str]:
    """Return the inputs, prices and quantities that a formula refers to."""
    return _compile(formula)[1]


def value(formula: str, known: Mapping[str, Values]) -> Values:
    """Evaluate a formula element by element. `known` maps each name to its array of samples."""
    found = eval(_compile(formula)[0], {"__builtins__": {}}, {**_FUNCTIONS, **known})  # noqa: S307
    return np.asarray(found, dtype=np.float64)


@cache
def _compile(formula: str) -> tuple[CodeType, frozenset[str]]:
    """Compile a formula and list its names. Reject any syntax that is not in `_ALLOWED`."""
    try:
        tree = ast.parse(formula.strip(), mode="eval")
    except SyntaxError as error:
        raise OperatorError(
            f"the forecast formula {formula} is invalid ({error.msg}): correct it in "
            "core.plan_quantities"
        ) from None
    called = set()
    for node in ast.walk(tree):
        is_known = isinstance(node, _ALLOWED)
        if isinstance(node, ast.Call):
            is_known = isinstance(node.func, ast.Name) and node.func.id in _FUNCTIONS
            called.add(node.func)
        if isinstance(node, ast.Constant):
            is_known = type(node.value) in (int, float)
        if not is_known:
            raise OperatorError(
                f"the forecast formula {formula} may only use arithmetic: correct it in "
                "core.plan_quantities"
            )
    found = {
        node.id for node in ast.walk(tree) if isinstance(node, ast.Name) and node not in called
    }
    return compile(tree, "<formula>", "eval"), frozenset(found)
