"""Where a walker truly is, and what her devices report."""

import json
import math
from functools import partial
from itertools import pairwise
from random import Random

from bench.alerts.simulated_walks import allowed_seconds, drifted, walking_speed
from tests.evenings.contact import Contact
from tests.evenings.evening import degrees
from tests.evenings.record import ALARMS

START, HOME = -450 + 20j, 0j
"""Places are metres east and north of her home."""
_PAST_HOME = [200 + 20j, 200 - 20j, HOME]
_DORMITORY = (-170 - 150j, -12 - 12j)
"""Two corners of a large building. The second is its door."""
_ROOM = -25 - 110j
_BUILD = """
with outline (geom) as (select st_makeenvelope(%s, %s, %s, %s, 4326)),
drawn as (
    insert into core.map_features (city_id, layer, kind, min_zoom, geom)
    select 0, 'buildings', 'building', 15, st_transform(geom, 3857) from outline
    where not exists (select from core.ways_in)
)
insert into core.ways_in (city_id, main_doors, doors, geom)
select 0, door, door, geom from outline, st_point(st_xmax(geom), st_ymax(geom), 4326) as door
where not exists (select from core.ways_in)
"""
_FIX_S, _UPLOAD_S = 20, 60
_TRACK = "select calls[1] from core.store_reports(array[%s], '{osmand}', '{f}', %s)"


class Walker(Contact):
    def __init__(self, *given, **traits) -> None:
        super().__init__(*given, **traits)
        self.place, self.ahead, self.walks = START, [], []
        self.is_missing = self.is_dead = self.is_locked = False
        self._chance, self._error, self._fixes = Random(0), 0j, []
        self._rests_until = self._moved_at = 0
        self._is_timer = self._is_in_taxi = False
        self.last_fix_at = None
        """The place at which her phone will lose the signal."""
        self.evening.note("was_at", self.name, place=START)

    @property
    def is_home(self):
        return self.place == HOME and not self.ahead

    def clock(self):
        return self.server.time(self.evening.now + self.traits.get("clock", 0))

    def fix(self, place):
        error = (
            drifted(axis, 4, _FIX_S, self._chance) for axis in (self._error.real, self._error.imag)
        )
        self._error = complex(*error)
        return {"recorded_at": self.clock(), **degrees(place + self._error), "accuracy_m": 10}

    def sets_out(
        self,
        route="straight",
        checks=False,
        locked=False,
        overshoots=False,
        pace=0,
        dormitory=False,
        timer=False,
        minutes=0,
        every=0,
        planned=False,
    ):
        """Start for home. She may allow so many `minutes`, and check in `every` so many seconds."""
        self._allowed_s, self._every, self._is_planned = 60 * minutes, every, planned
        self._address, self._room = (sum(_DORMITORY) / 2, _ROOM) if dormitory else (HOME, HOME)
        if dormitory:
            corners = [axis for corner in _DORMITORY for axis in degrees(corner).values()]
            self.server.database.execute(_BUILD, corners)
        self._chance.seed(pace)
        self._speed, self.is_locked = walking_speed(self._chance), locked or timer
        self._is_timer = timer
        self.ahead = list(_PAST_HOME) if route == "past_home" else [HOME]
        self._has_route, self._checks = route != "none", checks
        self._start("phone")
        if overshoots:  # She is followed, and does not dare to stop at her door.
            self.ahead.append(-300j if route == "past_home" else 300)
        self.evening.plan(self.evening.now + _FIX_S, self._move)

    def walked_before(self, left_alarm=False):
        """Walk to the start before the evening begins, and perhaps forget to say so."""
        walk, evening = self.evening.new_id(), self.evening
        ends = [*degrees(START + 900j).values(), *degrees(START).values()]
        named = dict(zip(("from_lon", "from_lat", "to_lon", "to_lat"), ends, strict=True))
        self.rpc("start_journey", journey_id=walk, **named)
        due = self.server.time(evening.now + 600)
        self.rpc("watch_journey", journey_id=walk, expected_at=due, silence_after=None)
        end = partial(self.rpc, "end_journey", journey_id=walk, code=self.code)
        evening.send(lambda: None)
        evening.send(partial(end, arrived=not left_alarm), -evening.now - 1 if left_alarm else 500)
        evening.note("walked_before", self.name)

    def starts_again(self, minutes=0):
        if self._is_timer or self._is_in_taxi:  # Her laptop continues these instead.
            return
        if self.walks and HOME in self.ahead and abs(self.place) > 150 and not self.is_missing:
            self._upload()
            self._allowed_s = 60 * minutes or self._allowed_s
            self._start("laptop")

    def _start(self, device):
        if not self.evening.is_online:
            return
        walk, corners = (
            self.evening.new_id(),
            [self.place, *self.ahead[: self.ahead.index(HOME) + 1]],
        )
        metres = sum(abs(b - a) for a, b in pairwise(corners))
        due = self.evening.now + (self._allowed_s or allowed_seconds(metres / 1.35))
        line = [list(degrees(corner).values()) for corner in corners]
        goal = list(degrees(self._address).values())
        ends = dict(zip(("from_lon", "from_lat", "to_lon", "to_lat"), line[0] + goal, strict=True))
        route = json.dumps({"type": "LineString", "coordinates": line})
        if self._is_timer:
            ends, route = {"from_lon": 0, "from_lat": 0}, None
        self.rpc("start_journey", device, journey_id=walk, **ends)
        watch = self.rpc(
            "watch_journey", device, journey_id=walk, expected_at=self.server.time(due),
            route=route if self._has_route else None,
            silence_after="6 minutes" if self._checks else None,
            still_after="5 minutes" if self._checks else None,
            deviation_m=100 if self._checks else None,
            grace=f"{self.grace_s} seconds", tell_arrival=True,
            check_in_every=f"{self._every} seconds" if self._every else None,
            starts_at=self.server.time(self.evening.now + 20) if self._is_planned else None,
        )  # fmt: skip
        if self.has_bare_app:
            # She expects whatever deadline her app shows, but never more than thrice the walk.
            due = self.evening.now + allowed_seconds(3 * metres / 1.35) + 600
            if watch.get("expected_at"):
                due = min(due, self.server.seconds(watch["expected_at"]))
        self.walks.append(walk)
        self.evening.note("set_out", self.name, due=due)
        self.evening.last_until(due + 2 * self.grace_s + 100)
        self.evening.send(lambda: None)

    def extends(self, minutes=15, by="extend_watch"):
        """Expect to be home in so many minutes, which may be sooner than she had thought."""
        evening, walks = self.evening, self.record.of(self.name, "set_out")
        is_in_time = len(walks) == 1 and evening.now < walks[0].due + self.grace_s
        can_call = evening.is_online and not self.is_dead and abs(self.place) > 120
        if not (is_in_time and can_call) or self.record.sent(self.name, ALARMS):
            return
        if self.has_bare_app:  # No other call needs the time.
            by = "extend_watch"
        due, line = evening.now + 60 * minutes, [self.place, HOME]
        given = {"journey_id": self.walks[0], "expected_at": self.server.time(due)}
        if by == "replace_route":
            corners = [list(degrees(corner).values()) for corner in line]
            given["route"] = json.dumps({"type": "LineString", "coordinates": corners})
        elif by == "watch_journey":
            given |= {
                "silence_after": None,
                "grace": f"{self.grace_s} seconds",
                "tell_arrival": True,
            }
        self.rpc(by, **given)
        walks[0].due = due
        evening.last_until(due + 2 * self.grace_s + 100)
        evening.send(lambda: None)

    def watches_again(self):
        """Repeat the call that began her watch, without its route."""
        if self.walks and self.has_bare_app:
            self.evening.send(partial(self.rpc, "watch_journey", journey_id=self.walks[-1]))

    def takes_other_route(self):
        """Walk round a block, and give the watch that route without a new time."""
        if self.walks and self.ahead == [HOME] and self.evening.is_online:
            self.ahead = [self.place + 250j, HOME]
            line = [list(degrees(corner).values()) for corner in (self.place, *self.ahead)]
            route = json.dumps({"type": "LineString", "coordinates": line})
            self.rpc("replace_route", journey_id=self.walks[-1], route=route)

    def _move(self):
        now = self.evening.now
        if self.ahead and now >= self._rests_until:
            metres = self._speed * _FIX_S
            while self.ahead and abs(way := self.ahead[0] - self.place) <= metres:
                self.place, metres = self.ahead.pop(0), metres - abs(way)
            if self.ahead:
                self.place += way / abs(way) * metres
            self._moved_at = now
            self.evening.note("was_at", self.name, place=self.place)
            if self.is_home:
                self.evening.note("got_home", self.name)
        indoors = min(1, (now - self._moved_at) / 80) if self.is_home else 0
        self._fixes.append(self.fix(self.place + indoors * (self._room - HOME)))
        if self.place == self.last_fix_at:
            self._upload()
            return
        if len(self._fixes) * _FIX_S >= _UPLOAD_S:
            self._upload()
        if self.ahead or self._fixes or now < self._moved_at + 100:
            self.evening.plan(now + _FIX_S, self._move)
        elif self.is_home and self.evening.is_online and not (self.is_dead or self.is_locked):
            self.evening.note("went_in", self.name)

    def _upload(self):
        fixes, self._fixes = self._fixes, []
        if fixes and self.walks and not self.is_dead:
            if not self.is_locked:
                self.evening.send(
                    partial(self.rpc, "record_points", journey_id=self.walks[-1], points=fixes)
                )
                if self._is_in_taxi and abs(self.place) > 2200:
                    self.evening.note("seen_far_away", self.name)
            if self.traits.get("tracker"):
                self.evening.send(partial(self._track, "pocket", fixes))
        self.hear_spare_tracker()

    def hear_spare_tracker(self):
        if where := self.traits.get("tracker_at"):
            place = degrees(HOME if where == "home" else START)
            fix = {"recorded_at": self.server.time(self.evening.now + 2), **place, "accuracy_m": 10}
            self.evening.send(partial(self._track, "spare", [fix]), late=2)

    def _track(self, name, fixes):
        if left := self.server.run(_TRACK, self.tracker(name), json.dumps([fixes]))[0]:
            self.rpc("record_points", **left)

    def _is_at_door(self):
        """Return whether no position could tell her from a walker who is about to go in."""
        is_passing = self.walks and self._has_route and _PAST_HOME[0] in self.ahead
        return abs(self.place) < 120 and not is_passing

    def stops(self):
        if abs(self.place) > 120:
            self._rests_until = self.evening.now + 400

    def rides(self):
        if self.ahead == [HOME] and abs(self.place) > 120 and not self._is_in_taxi:
            self.ahead, self._speed = [self.place + 1200j, HOME], 8

    def takes_taxi(self, wrong_way=False):
        """Ride home with a detour of 600 m, or be driven 4 km away."""
        can_ride = self.walks and self.ahead == [HOME] and abs(self.place) > 120
        if not can_ride or self.is_dead or not self.evening.is_online:
            return
        self._upload()
        due = max(self.evening.now + 600, *(f.due for f in self.record.of(self.name, "set_out")))
        self.ahead = [self.place - 4000] if wrong_way else [self.place + 600j, HOME]
        self._speed, self._rests_until, self._is_in_taxi = 10, 0, True
        ride = {"journey_id": self.walks[-1], "expected_at": self.server.time(due)}
        self.evening.send(partial(self.rpc, "set_ride", **ride))
        self.evening.note("set_out", self.name, due=due, is_ride=True, is_wrong_way=wrong_way)
        self.evening.last_until(due + 2 * self.grace_s + 100)

    def loses_battery(self):
        if not self._is_at_door() or self.ahead in ([], [HOME]):
            self._upload()
            self.is_dead = True

    def gps_jumps(self, to_door=False):
        if self.ahead and abs(self.place) > 200 and self._speed < 2:
            place = HOME if to_door else self.place + 2000j
            self._fixes.append(self.fix(place))
            self.evening.note("jumped", self.name, place=place)

    def goes_missing(self):
        if self.ahead and not self._is_at_door():
            self.loses_battery()
            self.ahead, self.is_missing = [], True
            if self._allowed_s and (self._every or self._checks):
                self._be_noticed(self._every or 360)

    def goes_quiet(self):
        if self.walks and self._every and not self.ahead:
            self._be_noticed(self._every)

    def collapses(self):
        """Lie still, while her phone goes on sending."""
        if self.ahead and abs(self.place) > 120 and self._checks:
            self._rests_until, self.is_missing = math.inf, True
            self._be_noticed(300 + _UPLOAD_S)

    def is_led_away(self, fence=False):
        """Leave her route, or an area that she has marked."""
        if self.ahead and self.walks and (self._checks or fence):
            if fence:
                area = {"kind": "leave", **degrees(self.place), "radius_m": 120, "name": "Park"}
                ids = {"journey_id": self.walks[-1], "geofence_id": self.evening.new_id()}
                self.rpc("add_geofence", **ids, **area)
            self.ahead, self.is_missing = [self.place + 1200j], True
            self._be_noticed(150 / self._speed + 2 * _UPLOAD_S)

    def _be_noticed(self, within_s):
        """Record that a check of her own choice must report her, long before her deadline."""
        self.evening.note(
            "failed_check", self.name, due=self.evening.now + within_s + 2 * self.grace_s
        )

    def sleeps_over(self):
        if abs(self.place) > 120:
            self.ahead = []

    def unlocks_phone(self):
        self._fixes.append(self.fix(self.place))
        self._upload()
        self.evening.last_until(self.evening.now + 900)
