"""The check that a commit changes only comments."""

import pytest

from tests.same_code import is_same_code

FUNCTION = "create function f() returns text as $$ select {} $$; comment on function f() is {};"


@pytest.mark.parametrize(
    ("name", "before", "after", "is_same"),
    [
        ("a.py", 'def f():\n    """Old."""\n    return 1', "def f():\n    return 1  # New.", True),
        ("a.py", 'class A:\n    """Old."""', "class A:\n    pass", True),
        ("a.py", 'print("old")', 'print("new")', False),
        ("a.sql", FUNCTION.format("1 -- it's\n", "'Old.'"), FUNCTION.format("1", "'New.'"), True),
        ("a.sql", FUNCTION.format("'-- a'", "'A.'"), FUNCTION.format("'-- b'", "'A.'"), False),
        ("a.sql", "comment on table a is 'A.';", "comment on table b is 'A.';", False),
        (
            "a.sql",
            "comment on table a is ''; select 'a'",
            "comment on table a is ''; select 'b'",
            False,
        ),
        ("a.js", "// Old.", "// New.", False),
    ],
)
def test_only_comments_may_differ(name, before, after, is_same):
    assert is_same_code(name, before, after) == is_same
