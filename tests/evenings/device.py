"""A phone or tracker that sends positions and calls for help by its own clock."""

import json

from tests.evenings.evening import degrees

_SOS = "select alert from tasks.raise_tracker_sos(%s, %s, %s, %s)"
_REPORT = "select calls from core.store_reports(array[%s::bytea], '{osmand}', '{f}', %s)"


class Device:
    """An app with or without a walk, or a tracker, whose clock is `error` seconds ahead."""

    def __init__(self, family, kind, error=0, name="phone", walk=None):
        self.family, self.server, self.kind, self.error = family, family.server, kind, error
        self.name, self.walk = name, walk
        if kind == "walk" and not walk:
            self.walk = family.evening.new_id()
            start = {f"from_{axis}": value for axis, value in degrees(0j).items()}
            family.ana.rpc("start_journey", journey_id=self.walk, **start)

    def time(self, age=0):
        return self.server.time(self.server.now + self.error - age)

    def point(self, metres, age):
        return {"recorded_at": self.time(age), **degrees(complex(metres)), "accuracy_m": 8}

    def send(self, metres, age=0):
        points, ana = [self.point(metres, age)], self.family.ana
        if self.kind == "tracker":
            self.server.run(_REPORT, ana.tracker(self.name), json.dumps([points]))
        elif self.kind == "walk":
            ana.rpc("record_points", self.name, journey_id=self.walk, points=points)
        else:
            ana.rpc("record_alert_points", self.name, points=points)

    def keep_sending(self, age=0):
        for step in range(9):
            self.send(5 * step, age)
            self.family.wait(4 / 60)

    def press(self, metres, age=0):
        ana, time = self.family.ana, self.time(age)
        if self.kind == "tracker":
            point = json.dumps(self.point(metres, age))
            self.server.run(_SOS, ana.tracker(self.name), time, time, point)
        else:
            ana.rpc("raise_sos", self.name, raised_at=time, **degrees(complex(metres)))
        return self.family.wait(0.1)
