"""The analysts' view that an export reads, and the SQL that selects from it."""

from collections.abc import Sequence
from dataclasses import dataclass

from psycopg import sql


@dataclass(frozen=True)
class View:
    """An analysts' view with a row filter."""

    name: str
    columns: Sequence[str]
    where: sql.Composable

    def select(self, geometry: str) -> sql.Composed:
        """Return the query. `geometry` is the SQL expression that replaces the column `geom`."""
        columns = [
            sql.SQL(geometry) if column == "geom" else sql.Identifier(column)
            for column in self.columns
        ]
        return sql.SQL("select {} {}").format(sql.SQL(", ").join(columns), self.source)

    @property
    def source(self) -> sql.Composed:
        """The FROM and WHERE clauses."""
        return sql.SQL("from analytics.{} as v {}").format(sql.Identifier(self.name), self.where)
