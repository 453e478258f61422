"""The Dart that OpenAPI Generator makes writes an evening's requests, and reads its responses."""

import json
import re
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime
from pathlib import Path
from typing import Any

import httpx
import pytest

from api.openapi.__main__ import FILE
from common.security import signing_keys
from tests.contract.people.person import OTHER_PASSWORD, PASSWORD, Person, signed
from tests.contract.story import LAT, LON, ROUTE, TRIP, Story, new_id
from tests.support.serving import serve

pytestmark = [
    pytest.mark.servers,
    pytest.mark.skipif(
        not (shutil.which("dart") and shutil.which("openapi-generator-cli")),
        reason="needs Dart and OpenAPI Generator: run tests/contract/native/run.sh",
    ),
]


@pytest.fixture(scope="module")
def generated(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Generate the client as the manual says, and change only its imports."""
    folder = tmp_path_factory.mktemp("dart")
    command = ["openapi-generator-cli", "generate", "-g", "dart", "-i", FILE, "-o", folder]
    command += ["-p", "enumUnknownDefaultCase=true"]
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    for file in Path(__file__).parent.glob("*.dart"):
        shutil.copy(file, folder)
    library = folder / "lib/api.dart"
    library.write_text(re.sub("'package:.*'", "'../packages.dart'", library.read_text()))
    return folder


class DartClient(httpx.Client):
    """Passes each body through the class that the generated method uses for it."""

    def __init__(self, url: str, generated: Path, dart: subprocess.Popen[str]) -> None:
        super().__init__(base_url=url, timeout=60)
        self.dart = dart
        self.decoded: list[str] = []
        self.problems: set[str] = set()
        self.methods: dict[str, str] = {}
        for file in generated.glob("lib/api/*.dart"):
            for source in file.read_text().split("Future<Response> ")[1:]:
                path, method = re.findall(r"(?s)path = r'(.*?)'.*? path,\s+'(\w+)'", source)[0]
                self.methods[f"{method} {re.sub('{.*?}', '[^/]+', path)}"] = source

    def request(self, method: str, url: str, **options: Any) -> httpx.Response:
        call = f"{method} {url}"
        source = next((text for key, text in self.methods.items() if re.fullmatch(key, call)), "")
        given = options.get("json")
        if body := re.search(r"postBody = (\w)(\w+);", source):
            text = json.dumps(given).replace(json.dumps(ROUTE), ROUTE)
            written = self.recode(body[1].upper() + body[2], text)
            # The story has invalid points on purpose, which the classes cannot hold.
            if "Point[" not in written.get("dart_error", ""):
                options["json"] = written
        response = super().request(method, url, **options)
        if response.is_error:  # Go on with the original body, to find all problems in one run.
            self.problems.add(f"{call} {options.get('json')}: {response.text}")
            response = super().request(method, url, **options | {"json": given})
        if result := re.search(r"deserializeAsync\(.*, '(.*)'", source):
            self.decoded.append(call)
            self.problems.update(lost(response.json(), self.recode(result[1], response.text), url))
        return response

    def recode(self, name: str, text: str) -> Any:
        print(json.dumps([name, text]), file=self.dart.stdin, flush=True)
        line = self.dart.stdout.readline()
        assert line, "The generated code does not compile. Dart's errors are in stderr."
        return json.loads(line)


def lost(sent: Any, read: Any, place: str) -> Iterator[str]:
    """Yield the values that Dart has dropped or changed. It may read null as an empty list."""
    if isinstance(read, dict) and "dart_error" in read:
        yield f"{place}: {read['dart_error']}"
    elif isinstance(sent, dict) and isinstance(read, dict):
        for name, value in sent.items():
            yield from lost(value, read.get(name), f"{place}.{name}")
    elif isinstance(sent, list) and isinstance(read, list) and len(sent) == len(read):
        for pair in zip(sent, read, strict=True):
            yield from lost(*pair, place)
    else:
        with suppress(TypeError, ValueError):
            sent, read = datetime.fromisoformat(sent), datetime.fromisoformat(read)
        if sent != read and not (sent is None and read in ([], {})):
            yield f"{place}: {sent!r:.60} became {read!r:.60}"


@pytest.fixture
def app(generated: Path, city_database, primary, redis_cluster, tmp_path) -> Iterator[DartClient]:
    signing_keys.add(tmp_path)
    settings = redis_cluster.settings | {
        "SAFEROUTE_SESSION_SECRET": "the-session-secret-of-the-contract-tests",
        "SAFEROUTE_SIGNING_KEYS_DIRECTORY": str(tmp_path),
    }
    command = ["dart", "--enable-asserts", generated / "decode.dart"]
    with (
        subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as dart,
        serve([primary.port], "city", primary.password, awaits_redis=True, **settings) as api,
        DartClient(api.url, generated, dart) as client,
    ):
        yield client


def test_no_value_of_an_evening_is_lost(app: DartClient, city_database) -> None:
    Story(app, city_database).tell()
    person = Person(app, city_database)
    person.sign_up()
    tokens = person.refresh(person.sign_in().json()["refresh_token"]).json()
    for path in ("/auth/me", "/auth/sessions", "/rpc/who_can_see_me"):
        app.get(path, headers=signed(tokens))
    walk = {"journey_id": new_id()}
    # Dart sends null or an empty list for each argument that an app omits.
    for path, body in {
        "/rpc/safe_routes": {**TRIP, "via": []},
        "/rpc/safest_departure": TRIP,
        "/rpc/route_safety": {"route": ROUTE},
        "/rpc/risk_at": {"lon": LON, "lat": LAT},
        "/rpc/help_nearby": {"lon": LON, "lat": LAT},
        "/rpc/reachable_safely": {"lon": LON, "lat": LAT},
        "/rpc/start_journey": {**walk, **TRIP},
        "/rpc/end_journey": walk,
        "/rpc/request_report": {"report_id": new_id(), "kind": "gpx", "parameters": walk},
        "/rpc/raise_sos": {},
        "/auth/password": {"password": PASSWORD, "new_password": OTHER_PASSWORD},
        "/auth/sign-out": {"refresh_token": tokens["refresh_token"]},
    }.items():
        app.post(path, json=body, headers=signed(tokens))
    for layer in app.get("/tiles").json()["layers"]:
        app.get(f"/tiles/{layer['layer']}.json")
    extras = ("steps", "annotations", "voice_instructions", "banner_instructions")
    for shape in ("polyline6", "geojson"):
        options = {"geometries": shape, **dict.fromkeys(extras, True)}
        app.get("/route/v1/safest/-1.991,51.213;-1.972,51.226", params=options)
    trip = {"from_lon": -1.991, "from_lat": 51.213, "to_lon": -1.972, "to_lat": 51.226}
    app.post("/outside-routes", json=trip)

    print(f"Decoded {len(app.decoded)} responses.")
    assert not app.problems, "\n".join(sorted(app.problems))
    assert set(app.decoded) >= {
        f"POST {path}"
        for path, item in json.loads(FILE.read_text())["paths"].items()
        if path.startswith("/rpc/") and "200" in item["post"]["responses"]
    }
