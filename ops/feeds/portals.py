"""Read the data sets of Socrata, CKAN, Carto and Opendatasoft portals."""

import csv
import io
import json
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import httpx

from ops.feeds.datasets import Ask, Dataset, Row, by_key, by_offset, newest
from ops.feeds.web import FeedError, Query, downloads, not_data

_PAGE = 10_000
"""The number of rows to ask for. A portal may send fewer without saying so."""


def socrata(ask: Ask) -> list[Dataset]:
    """Read a data set by SODA 2.1. Pages are CSV, because rows in JSON omit their null fields."""
    url = f"{ask.parts['site']}/resource/{ask.parts['id']}"
    where = {"$where": ask.where} if ask.where else {}

    def page(offset: int, limit: int = _PAGE) -> list[Row]:
        query: Query = {**where, "$order": ":id", "$limit": limit, "$offset": offset}
        rows: list[Row] = ask.web.get(f"{url}.csv", query, _csv_rows)
        return rows

    def totals() -> Any:
        select = "count(*) as total, max(:updated_at) as updated"
        return ask.web.get(f"{url}.json", {**where, "$select": select})[0]

    columns = [name for row in page(0, 1) for name in row if not name.startswith(":")]
    version = json.dumps(totals(), sort_keys=True)
    return [Dataset(columns, lambda: by_offset(page), lambda: int(totals()["total"]), version)]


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
    rest = f"from {ask.parts['table']} where ({ask.where or 'true'})"

    def sql(query: str) -> Any:
        return ask.web.get(f"{ask.parts['site']}/api/v2/sql", {"q": query})

    def page(after: int) -> list[Row]:
        order = f"order by cartodb_id limit {_PAGE}"
        return list(sql(f"select * {rest} and cartodb_id > {after} {order}")["rows"])

    def count() -> int:
        return int(sql(f"select count(*) as total {rest}")["rows"][0]["total"])

    own = ("cartodb_id", "objectid", "the_geom", "the_geom_webmercator")
    columns = [name for name in sql(f"select * {rest} limit 0")["fields"] if name not in own]
    return [Dataset(columns, lambda: by_key(page, "cartodb_id"), count)]


def opendatasoft(ask: Ask) -> list[Dataset]:
    """Read a data set by its export, because the paged API ends at row 10,000."""
    url = f"{ask.parts['site']}/api/explore/v2.1/catalog/datasets/{ask.parts['id']}"
    where = {"where": ask.where} if ask.where else {}

    def rows() -> Iterator[Row]:
        with tempfile.TemporaryDirectory(dir=downloads()) as folder:
            export = Path(folder, "export.csv")
            address = httpx.URL(f"{url}/exports/csv", params={**where, "delimiter": ","})
            ask.web.download(str(address), export)
            with export.open(encoding="utf-8-sig", newline="") as file:
                yield from csv.DictReader(file)

    def count() -> int:
        return int(ask.web.get(f"{url}/records", {**where, "limit": 0})["total_count"])

    about = ask.web.get(url)
    columns = [field["name"] for field in about["fields"]]
    return [Dataset(columns, rows, count, about["metas"]["default"].get("data_processed"))]
