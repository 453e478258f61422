"""The options that say how to read a layer's file. A layer remembers them for its next file."""

import shlex
from dataclasses import asdict, dataclass, field, fields, replace
from enum import StrEnum
from typing import Any, Self

import psycopg


class Kind(StrEnum):
    """The kinds of core.local_layers."""

    CLOSURES = "closures"
    LAMPS = "lamps"
    HELP = "help"


class DateOrder(StrEnum):
    """How to read a date such as 03/04/2027."""

    DAY_FIRST = "day-first"
    MONTH_FIRST = "month-first"


_REMEMBERED = """
select l.options || jsonb_build_object('kind', l.kind)
from core.local_layers as l inner join core.cities as c using (city_id)
where l.name = %s and c.name = coalesce(%s, c.name) order by l.changed_at desc limit 1
"""


@dataclass(frozen=True)
class Options:
    """The command's options, by their names. One that was not given is None."""

    kind: str | None = None
    where: list[str] | None = None
    ignore: list[str] | None = None
    name: str | None = None
    starts: str | None = None
    ends: str | None = None
    hours: str | None = None
    level: str | None = None
    dates: str | None = None
    lon: str | None = None
    lat: str | None = None
    srid: int | None = None
    encoding: str | None = None
    passed_over: dict[str, list[str]] | None = None
    """The values of each status that `where` has left out so far. It is not an option."""
    remembered: frozenset[str] = field(default=frozenset(), compare=False)
    """The names of the options that come from the layer's last import."""

    def stored(self) -> dict[str, Any]:
        """Return the options that have a value, as core.local_layers.options has them."""
        values = asdict(self).items()
        return {key: value for key, value in values if value is not None and key != "remembered"}

    def with_those_of(self, connection: psycopg.Connection, layer: str, city: str | None) -> Self:
        """Take each option that was not given from the last import of the layer."""
        (earlier,) = connection.execute(_REMEMBERED, [layer, city]).fetchone() or ({},)
        taken = {each.name for each in fields(self)} & earlier.keys() - self.stored().keys()
        return replace(self, **{key: earlier[key] for key in taken}, remembered=frozenset(taken))

    def reminder(self) -> str:
        """Return a sentence that lists the remembered options, or "" if there are none."""
        words = [
            f"--{key} {shlex.quote(str(each))}"
            for key, value in self.stored().items()
            if key in self.remembered - {"kind", "passed_over"}
            for each in (value if isinstance(value, list) else [value])
        ]
        return f"Options of the layer's last import: {' '.join(words)}" if words else ""
