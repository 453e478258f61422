"""Search for real addresses in six ordinary spellings each."""

from collections.abc import Iterator, Mapping, Sequence

import psycopg

from bench.places.queries import SHORT, Case, plain
from bench.report import Result

PER_CITY = 100
SPELLINGS = {
    "Baltimore": (
        "{number} {street}",
        "{number}, {street}",
        "#{number} {short}",
        "No. {number}, {street}, Baltimore",
        "{number} {short}., Apt. 2, Baltimore, MD",
        "Jane Doe, {number} {street}, Baltimore, Maryland, USA",
    ),
    "Helsinki": (
        "{street} {number}",
        "{street}, {number}",
        "{short} {number} helsinki",
        "{street} nro {number}, Helsinki, Finland",
        "{number}, {street}",
        "Helsinki, {street} {number}",
    ),
    "Monaco": (
        "{number} {street}",
        "{number}, {street}",
        "n° {number}, {short}",
        "{number}, {street}, 98000 Monaco",
        "{street}, n°{number}",
        "Appt 3, {number} {street} - Monaco",
    ),
}


def misses(connection: psycopg.Connection, city: str, houses: Sequence[Case]) -> Iterator[str]:
    """Yield the queries whose first result is not the house."""
    for house in houses:
        short = " ".join(SHORT.get(word, word) for word in plain(house.name).split())
        number = (house.house_number or "").partition(";")[0]
        for spelling in SPELLINGS[city]:
            query = spelling.format(number=number, street=house.name, short=short)
            arguments = [query, house.lon, house.lat]
            [(found,)] = connection.execute("select api.search_places(%s, %s, %s)", arguments)
            if not found or not house.is_right(found[0]):
                yield query


def results(
    connection: psycopg.Connection, drawn: Mapping[str, Sequence[Case]]
) -> Iterator[Result]:
    """Yield for each city the share of queries that find their house first."""
    for city, cases in drawn.items():
        houses = [case for case in cases if case.house_number][:PER_CITY]
        missed = len(list(misses(connection, city, houses)))
        share = 1 - missed / (len(houses) * len(SPELLINGS[city]))
        measure = f"{city}: {len(houses)} addresses in six spellings, the house is first"
        yield Result(measure, 100 * share, "%", goal=">= 98")
