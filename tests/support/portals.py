"""Stand-ins for open data portals, a geocoder and a map server, on one loopback port.

They answer as the providers' documentation describes, including the silent limits on pages.
"""

import csv
import hashlib
import io
import json
import operator
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler
from urllib.parse import parse_qsl, urlsplit
from zoneinfo import ZoneInfo

from shapely.geometry import box, mapping

from tests.support.http_server import respond, serve_http

ADDRESSES = {
    "arcgis": "/arcgis/rest/services/Crime/FeatureServer/0",
    "arcgis by year": "/arcgis/rest/services/Years/MapServer",
    "socrata": "/Public-Safety/Crimes/abcd-1234/about_data",
    "ckan": "/dataset/crimes",
    "carto": "/api/v2/sql?q=SELECT+*+FROM+crimes",
    "opendatasoft": "/explore/dataset/crimes/table/",
    "file": "/files/crimes.csv",
}
"""For each kind of portal, the path that an operator would paste."""


@dataclass
class Answer:
    body: bytes
    status: int = 200
    headers: dict[str, str] = field(default_factory=dict)
    is_cut: bool = False
    """Whether the connection breaks in the middle of the body."""


def as_json(value, status=200):
    return Answer(json.dumps(value).encode(), status, {"Content-Type": "application/json"})


def as_csv(columns, rows, delimiter=","):
    text = io.StringIO()
    writer = csv.DictWriter(text, columns, delimiter=delimiter, extrasaction="ignore")
    writer.writeheader()
    writer.writerows(rows)
    return text.getvalue().encode()


def place(name, region, bounds, importance=0.5):
    """Return a search result of Nominatim."""
    west, south, east, north = bounds
    return {
        "name": name,
        "display_name": f"{name}, {region}",
        "importance": importance,
        "lon": str((west + east) / 2),
        "lat": str((south + north) / 2),
        "boundingbox": [str(each) for each in (south, north, west, east)],
        "geojson": mapping(box(*bounds)),
    }


class Portals:
    """The data that the stand-ins serve, which a test may change at any time."""

    def __init__(self, url):
        self.url = url
        self.reset([])

    def reset(self, rows, dates=(), zone="UTC", page=50):
        """Serve these rows. `dates` names the columns of local times, which ArcGIS has in UTC."""
        self.rows = [{**row, "_key": key} for key, row in enumerate(rows, 1)]
        self.dates, self.zone, self.page = dates, ZoneInfo(zone), page
        self.edition = 1
        self.sent = 0
        """The number of rows that the portals have sent."""
        self.requests: list[tuple[str, dict[str, str]]] = []
        self.trap: Callable[[str, Answer], Answer | None] = lambda path, answer: None
        self.places, self.extracts, self.files = [], {}, {}

    @property
    def columns(self):
        return [name for name in self.rows[0] if name != "_key"]

    def answer(self, target, headers):
        path, query = urlsplit(target).path, dict(parse_qsl(urlsplit(target).query))
        self.requests.append((target, dict(headers)))
        routes = {
            "/arcgis/": self._arcgis,
            "/resource/abcd-1234.": self._socrata,
            "/api/3/action/": self._ckan,
            "/api/v2/sql": self._carto,
            "/api/explore/v2.1/catalog/datasets/crimes": self._opendatasoft,
            "/api/crime": self._police,
            "/search": self._geocoder,
            "/index-v1.json": self._index,
        }
        route = next((route for start, route in routes.items() if path.startswith(start)), None)
        answer = route(path, query) if route else self._file(path, headers)
        return self.trap(target, answer) or answer

    def _where(self, condition, zone=None):
        """Return the rows that meet the conditions on dates. Other conditions are ignored."""
        rows = self.rows
        for name in re.findall(r"(\w+) is null", condition):
            rows = [row for row in rows if not row[name]]
        for name, sign, day in re.findall(r"(\w+) (<|>=) \D*'([\d-]{10})", condition):
            start = datetime.fromisoformat(day)
            if zone:  # ArcGIS compares in UTC.
                start = start.replace(tzinfo=UTC).astimezone(zone).replace(tzinfo=None)
            meets, limit = operator.lt if sign == "<" else operator.ge, str(start)
            rows = [row for row in rows if row[name] and meets(row[name], limit)]
        return rows

    def _send(self, rows):
        self.sent += len(rows)
        return rows

    def _type(self, name):
        return "date" if name in self.dates else "string"

    def _arcgis(self, path, query):
        service, layer, is_query = re.search(r"(\w+)/\w+Server/?(\d*)(/query)?", path).groups()
        rows = self._where(query.get("where", ""), self.zone)
        if service == "Years":  # The layers' numbers are not in the order of their years.
            years = {"41": 2026, "7": 2025, "6": 2024}
            if not layer:
                layers = [
                    {"id": int(n), "name": f"Crime Incidents - {y}"} for n, y in years.items()
                ]
                return as_json({"layers": [*layers, {"id": 39, "name": "Crimes - Last 30 Days"}]})
            rows = [row for row in rows if row["_key"] % 3 == years[layer] % 3]
        elif service != "Crime":
            return as_json({"error": {"code": 400, "message": "Invalid URL", "details": []}})
        if not is_query:
            kinds = {"OBJECTID": "OID"} | dict.fromkeys(self.columns, "String")
            kinds |= dict.fromkeys(self.dates, "Date")
            fields = [{"name": name, "type": f"esriFieldType{k}"} for name, k in kinds.items()]
            edited = {"lastEditDate": self.edition}
            return as_json({"fields": fields, "maxRecordCount": 2000, "editingInfo": edited})
        if after := re.search(r"OBJECTID > (-?\d+)", query["where"]):
            rows = [row for row in rows if row["_key"] > int(after[1])]
        if query.get("returnCountOnly"):
            return as_json({"count": len(rows)})
        features = [
            {
                "attributes": row
                | {"OBJECTID": row["_key"]}
                | {name: self._milliseconds(row[name]) for name in self.dates}
            }
            for row in self._send(rows[: self.page])
        ]
        return as_json({"features": features, "exceededTransferLimit": len(rows) > self.page})

    def _milliseconds(self, text):
        if not text:
            return None
        # When the clocks change, take the later reading of a time, as PostgreSQL does.
        local = datetime.fromisoformat(text).replace(tzinfo=self.zone)
        return int(max(local.timestamp(), local.replace(fold=1).timestamp()) * 1000)

    def _slice(self, rows, offset, limit):
        return self._send(rows[int(offset) : int(offset) + min(int(limit), self.page)])

    def _socrata(self, path, query):
        rows = self._where(query.get("$where", ""))
        if "count(*)" in query.get("$select", ""):
            return as_json([{"total": str(len(rows)), "updated": str(self.edition)}])
        assert query["$order"] == ":id"
        return Answer(as_csv(self.columns, self._slice(rows, query["$offset"], query["$limit"])))

    def _ckan(self, path, query):
        if path.endswith("package_show"):
            resources = [
                {"id": "guide", "name": "Guide", "datastore_active": False},
                {"id": "table", "name": "Crimes", "datastore_active": True},
            ]
            return as_json({"success": True, "result": {"resources": resources}})
        rows = self._slice(self.rows, query.get("offset", 0), query.get("limit", 100))
        result = {
            "fields": [{"id": name} for name in ("_id", *self.columns)],
            "records": [{**row, "_id": row["_key"]} for row in rows],
            "total": len(self.rows),
        }
        return as_json({"success": True, "result": result})

    def _carto(self, path, query):
        rows = self._where(query["q"])
        if "count(*)" in query["q"]:
            return as_json({"rows": [{"total": len(rows)}]})
        after = re.search(r"cartodb_id > (-?\d+) order by cartodb_id", query["q"])
        rows = self._send([r for r in rows if after and r["_key"] > int(after[1])][: self.page])
        fields = {name: {"type": self._type(name)} for name in ("cartodb_id", *self.columns)}
        return as_json({"fields": fields, "rows": [{**r, "cartodb_id": r["_key"]} for r in rows]})

    def _opendatasoft(self, path, query):
        rows = self._where(query.get("where", ""))
        if path.endswith("/records"):
            return as_json({"total_count": len(rows), "results": []})
        if path.endswith("/exports/csv"):
            export = as_csv(self.columns, self._send(rows), query.get("delimiter", ";"))
            return Answer(b"\xef\xbb\xbf" + export)
        fields = [{"name": name, "type": self._type(name)} for name in self.columns]
        return as_json({"fields": fields, "metas": {"default": {"data_processed": self.edition}}})

    def _police(self, path, query):
        if path.endswith("dates"):
            return as_json([{"date": month} for month in {row["Month"] for row in self.rows}])
        if path.endswith("categories"):
            names = {row["Crime type"] for row in self.rows}
            return as_json([{"url": name[::-1], "name": name} for name in names])
        lats, lons = zip(*(map(float, p.split(",")) for p in query["poly"].split(":")), strict=True)
        found = [
            {
                "id": row["_key"],
                "persistent_id": row["Crime ID"],
                "month": row["Month"],
                "category": row["Crime type"][::-1],
                "location_type": "Force",
                "location": {"longitude": row["Longitude"], "latitude": row["Latitude"]},
            }
            for row in self.rows
            if row["Month"] == query["date"]
            and row["Longitude"]
            and min(lons) <= float(row["Longitude"]) <= max(lons)
            and min(lats) <= float(row["Latitude"]) <= max(lats)
        ]
        return Answer(b"", 503) if len(found) > self.page else as_json(self._send(found))

    def _geocoder(self, path, query):
        asked = query["q"].lower()
        return as_json(
            [one for one in self.places if one["display_name"].lower().startswith(asked)]
        )

    def _index(self, path, query):
        features = [
            {
                "properties": {"urls": {"pbf": f"{self.url}/{name}-latest.osm.pbf"}},
                "geometry": mapping(box(*bounds)),
            }
            for name, (bounds, _) in self.extracts.items()
        ]
        return as_json({"features": features})

    def _file(self, path, headers):
        if path.endswith("-latest.osm.pbf"):
            return Answer(b"", 302, {"Location": path.replace("latest", "261226")})
        if found := re.fullmatch(r"/(\w+)-261226\.osm\.pbf(\.md5)?", path):
            body = self.extracts[found[1]][1]
            if found[2]:
                return Answer(f"{hashlib.md5(body).hexdigest()}  {path[1:-4]}\n".encode())
        elif path == ADDRESSES["file"]:
            body = as_csv(self.columns, self.rows)
        elif (body := self.files.get(path)) is None:
            return Answer(b"<html>Not found</html>", 404)
        etag = f'"{hashlib.md5(body).hexdigest()}"'
        if (asked := headers.get("Range")) and headers.get("If-Range", etag) == etag:
            start = int(asked.removeprefix("bytes=").rstrip("-"))
            part = {"ETag": etag, "Content-Range": f"bytes {start}-{len(body) - 1}/{len(body)}"}
            return Answer(body[start:], 206, part) if start < len(body) else Answer(b"", 416)
        return Answer(body, headers={"ETag": etag})


@contextmanager
def serving(port=None) -> Iterator[Portals]:
    """Run the stand-ins in a thread."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            answer = portals.answer(self.path, self.headers)
            headers = {"Content-Length": len(answer.body), **answer.headers}
            body = answer.body[: len(answer.body) // 2 if answer.is_cut else None]
            respond(self, answer.status, body if self.command == "GET" else b"", headers)

        def do_HEAD(self):
            self.do_GET()

    with serve_http(Handler, port) as url:
        portals = Portals(url)
        yield portals
