"""Each concern about a feed ends with a command that it names."""

import shlex

import pytest

from tests.support.remedies import commands, concerns


def test_a_feed_that_has_failed_is_refreshed(db, portal, run):
    run("cities", "add", "Town")
    whole = portal.rows
    portal.rows, portal.edition = whole[:30], portal.edition + 1
    run("feeds", "refresh", code=2)
    portal.rows = whole
    run(*shlex.split(commands(db, "feeds", "The last refresh failed")[0])[1:])
    assert concerns(db, "feeds") == {}


@pytest.mark.parametrize(
    ("column", "words", "choice"),
    [("checked_at", "has not been refreshed", 0), ("grown_at", "has brought nothing new", 1)],
)
def test_a_feed_that_is_overdue_or_abandoned(db, run, column, words, choice):
    run("cities", "add", "Town")
    db.execute(f"update core.feeds set {column} = now() - interval '101 days' where bounds is null")
    _, *command = shlex.split(commands(db, "feeds", words)[choice])
    run(*command, *(["--yes"] if "remove" in command else []))
    assert concerns(db, "feeds") == {}
