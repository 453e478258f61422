"""A folder that cannot be listed is an error, and never counts as empty."""

import pytest

from ops.database.schema import migrations, sources
from ops.shared.errors import OperatorError
from tests.support.descriptors import no_descriptor_left


def test_a_migration_does_not_take_unreadable_sql_for_deleted() -> None:
    with pytest.raises(OperatorError, match=r"Cannot read .*sql/schema"), no_descriptor_left():
        sources.files()


def test_unreadable_migrations_are_not_taken_for_none() -> None:
    with pytest.raises(OSError, match="Too many open files"), no_descriptor_left():
        migrations.known()
