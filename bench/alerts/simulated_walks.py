"""Simulate reproducible walks on real streets, and the positions that the walkers' phones send."""

import math
import random
import uuid
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import numpy as np
import psycopg
from numpy.typing import NDArray

Array = NDArray[np.float64]

ENDINGS = {"phone put away": 0.4, "phone stays on": 0.3, "walk ended in the app": 0.3}
TROUBLES = ("phone dies", "driven away", "driven away, masts only", "stops", "round trip, dies")
_METRES = 111_195.0  # Metres in a degree of latitude.
_ROUND_TRIPS = 0.1
_LONGEST_GAP_S = 900
_ROUTE = "select api.safe_routes(%s, %s, %s, %s, aversions => '{0}') -> 'features' -> 0"


@dataclass(frozen=True)
class Position:
    """One position; its times are seconds since the start of the walk."""

    recorded_s: float
    received_s: float
    lon: float
    lat: float
    accuracy_m: float


@dataclass
class Walk:
    """A simulated walk, with its route, scenario and positions."""

    journey_id: uuid.UUID
    user_id: uuid.UUID
    route: list[list[float]]
    expected_s: float
    story: str
    """The scenario: one of ENDINGS if the walker gets home, or else one of TROUBLES."""
    is_round_trip: bool
    event_s: float = 0
    """Seconds from the start until the walker arrives, or until the trouble begins."""
    ended_s: float | None = None
    """Seconds from the start until the walker ends the walk in the app. None if they never do."""
    positions: list[Position] = field(default_factory=list)


def recorded_noise(gpx: Path) -> Array:
    """Extract the GPS noise from a recorded track, as metres east and north for each second.

    The noise is the offset of a position from the mean position of the surrounding minute. Only
    minutes at walking pace are used, because at higher speeds braking and bends would be mistaken
    for noise.
    """
    points = ElementTree.parse(gpx).findall(".//{*}trkpt")
    times = [datetime.fromisoformat(p.findtext("{*}time", "")).timestamp() for p in points]
    degrees = np.array([[float(p.attrib["lon"]), float(p.attrib["lat"])] for p in points])
    metres = (degrees - degrees[0]) * _scale(degrees[0, 1])
    seconds = np.arange(times[0], times[-1])
    track = [np.interp(seconds, times, axis) for axis in metres.T]
    minutes = np.lib.stride_tricks.sliding_window_view(np.array(track), 61, axis=1)
    is_slow = np.hypot(*np.diff(minutes[:, :, ::10])).max(axis=1) <= 25
    noise: Array = (minutes[:, is_slow, 30] - minutes[:, is_slow].mean(axis=2)).T
    return noise


def simulate(db: psycopg.Connection, noise: Array, safe: int, missing: int) -> list[Walk]:
    """Simulate walks in this database's city: `safe` walks that get home, and `missing` walks that
    do not.
    """
    chance = random.Random(20261226)
    routes = _routes(db, chance)
    stories = chance.choices(list(ENDINGS), list(ENDINGS.values()), k=safe)
    stories += [TROUBLES[number % len(TROUBLES)] for number in range(missing)]
    walks = []
    for story in stories:
        route, seconds = next(routes)
        is_round_trip = story == "round trip, dies" or (
            story in ENDINGS and chance.random() < _ROUND_TRIPS
        )
        if is_round_trip:
            route, seconds = route + route[-2::-1], 2 * seconds
        journey_id, user_id = (uuid.UUID(int=chance.getrandbits(128), version=4) for _ in "ju")
        walk = Walk(journey_id, user_id, route, allowed_seconds(seconds), story, is_round_trip)
        walk.positions = list(_positions(walk, _true_path(walk, chance), noise, chance))
        walks.append(walk)
    return walks


def walking_speed(chance: random.Random) -> float:
    """Draw a walker's speed in metres a second."""
    return min(max(chance.gauss(1.35, 0.15), 1.0), 1.8)


def allowed_seconds(walking_s: float) -> float:
    """Return the time until the deadline that the web console sets for a walk."""
    return walking_s * 1.25 + 300


def drifted(metres: float, sigma: float, seconds: float, chance: random.Random) -> float:
    """Return the GPS error on one axis, `seconds` after it was `metres`."""
    keeps = math.exp(-seconds / 60)
    return metres * keeps + chance.gauss(0, sigma) * math.sqrt(1 - keeps**2)


def _scale(lat: float) -> Array:
    return np.array([_METRES * math.cos(math.radians(lat)), _METRES])


def _routes(db: psycopg.Connection, chance: random.Random) -> Iterator[tuple[Any, float]]:
    """Return shortest walks of 400 to 2,500 m between street corners, with their durations in
    seconds.
    """
    query = """select st_x(v.geom), st_y(v.geom) from core.road_vertices as v
        where v.vertex_id in (select source from core.road_edges where is_connected)
        order by 1, 2"""
    corners = np.array(db.execute(query).fetchall())
    scale = _scale(corners[0, 1])
    while True:
        start, end = (corners[chance.randrange(len(corners))] for _ in "se")
        if 400 <= np.hypot(*((end - start) * scale)) <= 1800:
            [[walk]] = db.execute(_ROUTE, [*start.tolist(), *end.tolist()])
            if walk["properties"]["length_m"] <= 2500:
                yield walk["geometry"]["coordinates"], walk["properties"]["duration_s"]


def _true_path(walk: Walk, chance: random.Random) -> Array:
    """Return the walker's true position for each second, in metres from the start.

    Also set `walk.event_s` and `walk.ended_s`.
    """
    corners = (np.array(walk.route) - walk.route[0]) * _scale(walk.route[0][1])
    along = np.concatenate([[0], np.cumsum(np.hypot(*np.diff(corners, axis=0).T))])
    speed = walking_speed(chance)
    steps = np.full(int(along[-1] / speed) + 1, speed)
    # Waits at traffic lights.
    waits = [chance.randint(10, 45) for _ in range(int(along[-1] / 400))]
    waits += [chance.randint(60, 300)] if chance.random() < 0.1 else []  # A stop in a shop.
    for wait in waits:
        steps = np.insert(steps, chance.randrange(len(steps)), np.zeros(wait))
    at_door = 90 if walk.is_round_trip else 20
    walked = np.cumsum(np.concatenate([np.zeros(chance.randint(0, at_door)), steps]))
    path = np.column_stack([np.interp(walked, along, axis) for axis in corners.T])
    if walk.story in ENDINGS:
        walk.event_s = len(path)
        stays = 900 if walk.story == "phone stays on" else chance.randint(0, 30)
        if walk.story == "walk ended in the app":
            walk.ended_s = walk.event_s + stays
        return np.vstack([path, np.tile(path[-1], (stays, 1))])
    # The trouble begins during the walk, at least 150 m from the destination.
    on_the_way = np.flatnonzero((np.hypot(*(path - path[-1]).T) > 150) & (walked > 50))
    walk.event_s = int(on_the_way[chance.randrange(len(on_the_way))])
    path = path[: int(walk.event_s)]
    if walk.story.endswith("dies"):
        return path
    # The walker is driven away from the destination at 10 m/s for five minutes. In the scenario
    # "stops", they stay where they are instead.
    heading = (path[-1] - corners[-1]) / np.hypot(*(path[-1] - corners[-1]))
    driven = np.minimum(np.arange(3600), 300) * (0 if walk.story == "stops" else 10)
    return np.vstack([path, path[-1] + np.outer(driven, heading)])


def _positions(walk: Walk, path: Array, noise: Array, chance: random.Random) -> Iterator[Position]:
    """Turn the true path into the noisy positions that a phone would send."""
    every = chance.choice((5, 10, 15, 30))
    replayed = chance.randrange(len(noise))
    sigma = chance.choice((4, 4, 8, 8, 15))  # Add a slow drift, which the recorded noise lacks.
    drift = np.array([chance.gauss(0, sigma), chance.gauss(0, sigma)])
    gaps = [_episode(walk, chance) for _ in range(chance.choices((0, 1, 2), (7, 2, 1))[0])]
    is_buffered = chance.random() < 0.5
    canyon = _episode(walk, chance) if chance.random() < 0.15 else range(0)
    scale = _scale(walk.route[0][1])
    for second in range(chance.randrange(every), len(path), every):
        drift = np.array([drifted(metres, sigma, every, chance) for metres in drift])
        error, accuracy = noise[(replayed + second) % len(noise)] + drift, 1.5 * sigma + 3.0
        is_after = second > walk.event_s
        if is_after and walk.story == "driven away, masts only":
            accuracy = chance.uniform(300, 1500)
        elif second > walk.event_s + 30 and walk.story == "phone stays on":
            # The phone is indoors, where accuracy is poor.
            accuracy = chance.choice((20, 35, 65, 65, 150, 1400))
        elif second in canyon:
            accuracy = chance.uniform(40, 250)
        if accuracy != 1.5 * sigma + 3.0:
            # A phone's reported accuracy is the radius that contains 68 % of its errors, which is
            # 1.5 standard deviations.
            error = np.array([chance.gauss(0, accuracy / 1.5), chance.gauss(0, accuracy / 1.5)])
        if chance.random() < 0.002:
            error = np.array([chance.uniform(-3000, 3000), chance.uniform(-3000, 3000)])
        gap = next((gap for gap in gaps if second in gap), None)
        if gap is None or is_buffered:
            lon, lat = walk.route[0] + (path[second] + error) / scale
            yield Position(second, second if gap is None else gap.stop, lon, lat, accuracy)


def _episode(walk: Walk, chance: random.Random) -> range:
    """Pick a random period in which positions are missing or inaccurate.

    Its median length is 90 s. It ends at least a minute before `walk.event_s`.
    """
    seconds = int(min(chance.lognormvariate(math.log(90), 1.2), _LONGEST_GAP_S))
    end = chance.randint(0, max(int(walk.event_s) - 60, 0))
    return range(max(end - seconds, 0), end)
