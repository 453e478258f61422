"""Use a platform as two walkers do, and print one JSON line for each call. No call is repeated.

One walker is on a watched walk and has an open alert. The other calls for help and cancels, again
and again. The rates stay below the default rate limits. The script needs only the standard library,
so that it also runs on a bare machine, beside any release.

Arguments: the platform's URL, and the two walkers' tokens. The platform needs `named_town`.
"""

import json
import os
import sys
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from uuid import uuid4

LONGEST_S = 900
HERE = {"lon": -77.034, "lat": 38.9}
TRIP = {"from_lon": -77.034, "from_lat": 38.9, "to_lon": -77.028, "to_lat": 38.906}


def timed(function: str, url: str, token: str | None, arguments: object) -> bytes:
    """Make one request, and return its line of the log. Without arguments, it is a GET."""
    headers = {"Content-Type": "application/json"}
    if token:
        headers["Authorization"] = f"Bearer {token}"
    body = None if arguments is None else json.dumps(arguments).encode()
    request = urllib.request.Request(url, body, headers)
    began, error = time.time(), ""
    try:
        with urllib.request.urlopen(request, timeout=30) as response:
            status = response.status
            response.read()
    except urllib.error.HTTPError as refusal:
        with refusal:
            status, error = refusal.code, refusal.read().decode()
    except OSError as problem:
        status, error = 0, repr(problem)
    line = {"function": function, "status": status, "began": began, "error": error}
    return json.dumps({**line, "seconds": time.time() - began}).encode() + b"\n"


def main(url: str, walker: str, caller: str) -> None:
    def call(token: str, function: str, **arguments: object) -> None:
        os.write(1, timed(function, f"{url}/rpc/{function}", token, arguments))

    def send_position() -> None:
        points = [{"recorded_at": datetime.now(UTC).isoformat(), **HERE}]
        call(walker, "record_points", journey_id=walk, points=points)

    def call_and_cancel() -> None:
        own = str(uuid4())
        call(caller, "raise_sos", alert_id=own, **HERE)
        call(caller, "cancel_sos", alert_id=own)

    walk, alert = str(uuid4()), str(uuid4())
    call(walker, "start_journey", journey_id=walk, **TRIP)
    arrival = (datetime.now(UTC) + timedelta(hours=1)).isoformat()
    call(walker, "watch_journey", journey_id=walk, expected_at=arrival)
    call(walker, "raise_sos", alert_id=alert, journey_id=walk, **HERE)
    for action, pause_s in (
        (send_position, 0.2),
        (lambda: call(walker, "alert_status", alert_id=alert), 0.2),
        (lambda: call(walker, "safe_routes", **TRIP), 1.1),
        (call_and_cancel, 0.6),
    ):
        threading.Thread(target=repeat, args=(action, pause_s), daemon=True).start()
    time.sleep(LONGEST_S)


def repeat(action: Callable[[], None], pause_s: float) -> None:
    while True:
        action()
        time.sleep(pause_s)


if __name__ == "__main__":
    main(*sys.argv[1:])
