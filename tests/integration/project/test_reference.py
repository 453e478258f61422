"""The generated pages of the manual are up to date, and everything that they list is explained."""

import psycopg
from typer.main import get_command

from common.settings import Settings
from ops.cli.reference import commands, environment
from ops.cli.reference.command import pages
from ops.command import app


def test_generated_pages_are_up_to_date(db: psycopg.Connection) -> None:
    outdated = [
        page.name
        for page, text in pages(db, get_command(app))
        if not page.exists() or page.read_text() != text
    ]
    assert not outdated, "run `make generate`"


def test_every_setting_has_a_description_and_a_section_in_the_reference() -> None:
    bare = [name for name, field in Settings.model_fields.items() if not field.description]
    assert not bare, "describe them in common/settings"
    assert "## More" not in environment.page(), "edit ops/cli/reference/environment.py"


def test_every_option_has_a_help_text() -> None:
    unexplained = [
        f"{path} {each.name}"
        for path, command in commands.leaves(get_command(app))
        for each in command.params
        if not getattr(each, "help", None) and not getattr(each, "hidden", False)
    ]
    assert not unexplained, "give these options a `help` in ops/cli"


def test_the_page_of_commands_lists_every_option() -> None:
    page = commands.page(get_command(app))
    rows = dict(row.split("`", 1) for row in page.split("\n|`")[1:])
    missing = [
        f"{path} {name}"
        for path, command in commands.leaves(get_command(app))
        for option in command.params
        if option.param_type_name == "option" and not option.hidden
        for name in option.opts
        if f"`{name}`" not in rows[path]
    ]
    assert not missing
    assert "`--lock-timeout`=`0.1`" in rows["saferoute migrate"]
