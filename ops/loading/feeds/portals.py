"""Read the data sets of Socrata, CKAN, Carto and Opendatasoft portals."""

import csv
import io
import json
import re
import tempfile
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

import httpx

from ops.loading.feeds.datasets import Ask, Dataset, Row, by_key, by_offset, newest
from ops.loading.feeds.months import Table
from ops.loading.feeds.web import FeedError, Query, downloads, not_data

_PAGE = 10_000
"""The number of rows to ask for. A portal may send fewer without saying so."""


def socrata(ask: Ask) -> list[Dataset]:
    """Read a data set by SODA 2.1. Pages are CSV, because rows in JSON omit their null fields."""
    url = f"{ask.parts['site']}/resource/{ask.parts['id']}"

    def page(where: str | None, offset: int, limit: int = _PAGE) -> list[Row]:
        query = _given({"$where": where, "$order": ":id", "$limit": limit, "$offset": offset})
        rows: list[Row] = ask.web.get(f"{url}.csv", query, _csv_rows)
        return rows

    def totals(where: str | None) -> Any:
        select = "count(*) as total, max(:updated_at) as updated"
        return ask.web.get(f"{url}.json", _given({"$where": where, "$select": select}))[0]

    first = {name: value for row in page(ask.where, 0, 1) for name, value in row.items()}
    columns = [name for name in first if not name.startswith(":")]
    dates = [name for name in columns if re.match(r"\d{4}-\d\d-\d\d", first[name] or "")]
    table = Table(
        url,
        ask.where,
        lambda where: by_offset(partial(page, where)),
        lambda where: int(totals(where)["total"]),
    )
    return [table.dataset(columns, json.dumps(totals(ask.where), sort_keys=True), dates)]


def _given(query: dict[str, str | int | None]) -> Query:
    return {name: value for name, value in query.items() if value is not None}


def _csv_rows(response: httpx.Response) -> list[Row]:
    if response.text.lstrip().startswith(("<", "{")):
        raise not_data(response)
    return list(csv.DictReader(io.StringIO(response.text, newline="")))


def ckan(ask: Ask) -> list[Dataset]:
    """Read a resource of the datastore. For a package, choose among its resources."""
    if ask.where:
        raise FeedError("CKAN cannot filter rows: leave out --where")

    def action(name: str, **query: str | int) -> Any:
        answer = ask.web.get(f"{ask.parts['site']}/api/3/action/{name}", query)
        if not answer["success"]:
            raise FeedError(f"{ask.parts['site']} reports an error: {answer['error']}")
        return answer["result"]

    def resource(identifier: str) -> Dataset:
        def search(**query: str | int) -> Any:
            return action("datastore_search", resource_id=identifier, **query)

        def page(offset: int) -> list[Row]:
            return list(search(sort="_id", limit=_PAGE, offset=offset)["records"])

        columns = [field["id"] for field in search(limit=0)["fields"] if field["id"] != "_id"]
        return Dataset(columns, lambda: by_offset(page), lambda: int(search(limit=0)["total"]))

    if ask.parts.get("id"):
        return [resource(ask.parts["id"])]
    listed = action("package_show", id=ask.parts["package"])["resources"]
    tables = [(each["name"], each["id"]) for each in listed if each.get("datastore_active")]
    return [resource(identifier) for identifier in newest(tables, "resource or file")]


def carto(ask: Ask) -> list[Dataset]:
    """Read a table by Carto's SQL API."""
    url = f"{ask.parts['site']}/api/v2/sql"

    def select(what: str, where: str | None, rest: str = "") -> Any:
        rows = f"from {ask.parts['table']} where ({where or 'true'})"
        return ask.web.get(url, {"q": f"select {what} {rows} {rest}"})

    def page(where: str | None, after: int) -> list[Row]:
        rest = f"and cartodb_id > {after} order by cartodb_id limit {_PAGE}"
        return list(select("*", where, rest)["rows"])

    own = ("cartodb_id", "objectid", "the_geom", "the_geom_webmercator")
    fields = select("*", ask.where, "limit 0")["fields"]
    columns = [name for name in fields if name not in own]
    table = Table(
        f"{url} {ask.parts['table']}",
        ask.where,
        lambda where: by_key(partial(page, where), "cartodb_id"),
        lambda where: int(select("count(*) as total", where)["rows"][0]["total"]),
    )
    return [table.dataset(columns, None, [name for name in columns if _is_date(fields[name])])]


def _is_date(field: dict[str, Any]) -> bool:
    return field.get("type") in ("date", "datetime")


def opendatasoft(ask: Ask) -> list[Dataset]:
    """Read a data set by its export, because the paged API ends at row 10,000."""
    url = f"{ask.parts['site']}/api/explore/v2.1/catalog/datasets/{ask.parts['id']}"

    def rows(where: str | None) -> Iterator[Row]:
        with tempfile.TemporaryDirectory(dir=downloads()) as folder:
            export = Path(folder, "export.csv")
            query = _given({"where": where, "delimiter": ","})
            ask.web.download(str(httpx.URL(f"{url}/exports/csv", params=query)), export)
            with export.open(encoding="utf-8-sig", newline="") as file:
                yield from csv.DictReader(file)

    def count(where: str | None) -> int:
        query = _given({"where": where, "limit": 0})
        return int(ask.web.get(f"{url}/records", query)["total_count"])

    about = ask.web.get(url)
    columns = [field["name"] for field in about["fields"]]
    dates = [field["name"] for field in about["fields"] if _is_date(field)]
    version = about["metas"]["default"].get("data_processed")
    return [Table(url, ask.where, rows, count).dataset(columns, version, dates, "date'{}'")]
