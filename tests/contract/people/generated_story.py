"""Go from sign-up to deletion with the package `generated`, built by openapi-python-client.

The script runs in the generator's environment. When it needs something from the test, such as the
code of an SMS, it prints a prompt and reads the reply from standard input.
"""

import importlib
import sys
import uuid
from datetime import UTC, datetime
from pathlib import Path

from generated import AuthenticatedClient, Client, models

URL, PHONE = sys.argv[1:]
PASSWORD, NEW_PASSWORD = "correct horse battery", "staple battery horse"


def call(client, name, body=None, **parameters):
    """Call an API operation through the generated client, wrapping the arguments in the generated
    request body class.
    """
    [path] = Path("generated/api").glob(f"*/{name}.py")
    if body is not None:
        parameters["body"] = getattr(models, f"{name.title().replace('_', '')}Body")(**body)
    module = importlib.import_module(".".join(path.with_suffix("").parts))
    answer = module.sync_detailed(client=client, **parameters)
    assert answer.status_code < 300, (name, answer.content)
    return answer.parsed


anybody = Client(URL)
call(anybody, "request_code", {"phone": PHONE, "purpose": models.RequestCodeBodyPurpose.SIGN_UP})
call(anybody, "sign_up", {"phone": PHONE, "code": input("code\n"), "password": PASSWORD})
tokens = call(anybody, "sign_in", {"phone": PHONE, "password": PASSWORD})
tokens = call(anybody, "refresh", {"refresh_token": tokens.refresh_token})
me = AuthenticatedClient(URL, tokens.access_token)
assert call(me, "my_account").phone == PHONE
assert call(me, "set_language", {"language": "es"}).language == "es"
call(me, "change_password", {"password": PASSWORD, "new_password": NEW_PASSWORD})
assert [session.is_current for session in call(me, "my_sessions")] == [True]
layer = call(anybody, "tile_layers").layers[0].layer
assert call(anybody, "tile_json", layer=layer).name == layer

home = call(me, "save_place", {"place_id": uuid.uuid4(), "name": "Home", "lon": -77, "lat": 38.91})
contact = {"name": "Sam", "address": "sam@mail.example", "from_name": "Robin"}
channel = models.AddContactBodyChannel.EMAIL
call(me, "add_contact", {"contact_id": uuid.uuid4(), "channel": channel, **contact})
walk = {"journey_id": uuid.uuid4()}
trip = {"from_lon": -77, "from_lat": 38.9, "to_lon": home.lon, "to_lat": home.lat}
call(me, "start_journey", {**walk, **trip})
route = models.LineString("LineString", [[-77, 38.9], [-77, 38.91]])
watch = call(me, "watch_journey", {**walk, "route": route, "silence_after": None})
assert watch.silence_after is None
points = [models.Point(datetime.now(UTC), -77, 38.9)]
assert call(me, "record_points", {**walk, "points": points}).accepted == 1
alert = call(me, "raise_sos", {})
assert alert.left_out == []
call(me, "resolve_alert", {"alert_id": alert.alert_id})
assert [one.state for one in call(me, "get_my_alerts", state="eq.resolved")] == ["resolved"]
call(me, "end_journey", walk)

report = {"report_id": uuid.uuid4()}
call(me, "request_report", {**report, "kind": models.RequestReportBodyKind.EXPORT})
input("export\n")
assert call(me, "download_report", **report).payload.read() == b"PK"
call(me, "remove_journey", walk)
assert call(me, "my_journeys", {}) == []
call(me, "delete_account", {"password": NEW_PASSWORD})
