"""Read the layers of an ArcGIS feature or map service."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from typing import Any

import httpx

from ops.loading.feeds.datasets import Ask, Dataset, Row, by_key, newest
from ops.loading.feeds.months import Table
from ops.loading.feeds.web import PASSING, FeedError, PassingError, as_json

_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_NOT_DATA = {f"esriFieldType{kind}" for kind in ("OID", "GlobalID", "Geometry", "Blob", "Raster")}
_POINT = ("geometry_x", "geometry_y")
_TOKEN_NEEDED = (498, 499)


def read(ask: Ask) -> list[Dataset]:
    """Return the layer in the address. Without one, choose among the layers of the service."""
    service = ask.parts["service"]
    if ask.parts["layer"]:
        return [_layer(ask, f"{service}/{ask.parts['layer']}")]
    layers = ask.web.get(service, {"f": "json"}, _answer)["layers"]
    named = [(f"{layer['name']} (/{layer['id']})", layer["id"]) for layer in layers]
    return [_layer(ask, f"{service}/{number}") for number in newest(named, "layer")]


def _layer(ask: Ask, url: str) -> Dataset:
    layer = ask.web.get(url, {"f": "json"}, _answer)
    kinds = {field["name"]: field["type"] for field in layer["fields"]}
    [key] = [name for name, kind in kinds.items() if kind == "esriFieldTypeOID"]
    dates = [name for name, kind in kinds.items() if kind == "esriFieldTypeDate"]
    columns = [name for name, kind in kinds.items() if kind not in _NOT_DATA]
    if layer.get("geometryType") == "esriGeometryPoint":
        columns += _POINT

    def query(**more: str | int) -> Any:
        return ask.web.get(f"{url}/query", {"f": "json", **more}, _answer)

    def rows(where: str | None) -> Iterator[Row]:
        def page(after: int) -> list[Row]:
            # Page by the object id, because not every layer supports offsets. The server sets the
            # size of a page.
            rest = f"({where or '1=1'}) AND {key} > {after}"
            found = query(where=rest, orderByFields=key, outFields="*", outSR=4326)
            return [_row(feature, dates) for feature in found["features"]]

        return by_key(page, key)

    def count(where: str | None) -> int:
        return int(query(where=where or "1=1", returnCountOnly="true")["count"])

    edited = (layer.get("editingInfo") or {}).get("lastEditDate")
    table = Table(url, ask.where, rows, count)
    return table.dataset(columns, edited and str(edited), dates, "TIMESTAMP '{} 00:00:00'")


def _row(feature: dict[str, Any], dates: list[str]) -> Row:
    row: dict[str, Any] = feature["attributes"]
    for name in dates:
        if isinstance(row.get(name), int):
            row[name] = (_EPOCH + timedelta(milliseconds=row[name])).isoformat(" ", "seconds")
    point = feature.get("geometry") or {}
    return row | dict(zip(_POINT, (point.get("x"), point.get("y")), strict=True))


def _answer(response: httpx.Response) -> Any:
    """Return the JSON of a response. ArcGIS reports its errors there, with HTTP status 200."""
    answer = as_json(response)
    if error := answer.get("error"):
        code = error.get("code")
        advice = "the layer is not public" if code in _TOKEN_NEEDED else "check the address"
        kind = PassingError if code in PASSING else FeedError
        text = f"{response.url.host} reports error {code} ({error.get('message')}): {advice}"
        raise kind(text, code)
    return answer
