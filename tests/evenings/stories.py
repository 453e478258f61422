"""Draws an evening from a seed, and writes and reads it as a story of one step a line.

A step that makes no sense when its time comes does nothing, so any step can be left out.
"""

import re
from collections.abc import Callable, Iterator
from pathlib import Path
from random import Random
from typing import NamedTuple

NAMES = ("Ana", "Bea", "Mum")
FIRST_HECTIC_SEED = 1_000_000_000
FIRST_SEED_OF_RIDES = 2_000_000_000
PLOTS = (Path(__file__).parent / "plots.txt").read_text().split("\n\n")[1:]


class Step(NamedTuple):
    """Something that a person does. `how` has only the circumstances that are unusual."""

    at: int
    who: str
    does: str
    how: dict[str, str | int]

    def __str__(self) -> str:
        how = "".join(f", {key}" + ("" if v is True else f"={v}") for key, v in self.how.items())
        return f"{clock(self.at)} {self.who} {self.does.replace('_', ' ')}{how}"


def clock(seconds: float) -> str:
    return f"{int(seconds // 60):02}:{int(seconds % 60):02}"


def read(text: str) -> list[Step]:
    """Parse a story. Lines that begin with # are comments."""
    steps = []
    for line in text.splitlines():
        if line and not line.startswith("#"):
            head, *details = line.split(", ")
            time, who, does = head.split(" ", 2)
            minutes, seconds = map(int, time.split(":"))
            pairs = (detail.partition("=") for detail in details)
            how = {key: int(v) if v.lstrip("-").isdigit() else v or True for key, _, v in pairs}
            steps.append(Step(60 * minutes + seconds, who, does.replace(" ", "_"), how))
    return steps


def shrink(steps: list[Step], fails: Callable[[list[Step]], bool]) -> list[Step]:
    """Leave out steps and circumstances for as long as the story still fails."""
    before = None
    while steps != before:
        before = steps
        for n in reversed(range(len(steps))):
            if fails(shorter := steps[:n] + steps[n + 1 :]):
                steps = shorter
        for n, key in [(n, key) for n, step in enumerate(steps) for key in step.how]:
            how = {k: v for k, v in steps[n].how.items() if k != key}
            if fails(plainer := [*steps[:n], steps[n]._replace(how=how), *steps[n + 1 :]]):
                steps = plainer
    return steps


def plotted(number: int) -> list[Step]:
    """Return a plot. Its alternatives take turns at first, and are later combined by chance."""
    turn, nth = divmod(number, len(PLOTS))
    chance = Random(number)

    def choose(found: re.Match) -> str:
        choices = found[1].split("|")
        return choices[turn % len(choices)] if turn < 4 else chance.choice(choices)

    steps = read(re.sub(r"\(([^)]*)\)", choose, PLOTS[nth]))
    named = {step.who for step in steps if step.does == "joins"}
    # Another second gives other words.
    delay = chance.randint(0, 59)
    return [Step(0, who, "joins", {}) for who in NAMES if who not in named] + [
        step._replace(at=step.at and step.at + delay) for step in steps
    ]


def draw(seed: int) -> list[Step]:
    if seed < FIRST_HECTIC_SEED and seed % 3:
        return plotted(seed - seed // 3 - 1)
    author = _Author if seed < FIRST_HECTIC_SEED else _HecticAuthor
    if seed >= FIRST_SEED_OF_RIDES:
        author = _AuthorOfRides
    drawing = author(seed)
    steps = [*drawing.evening(), *drawing.troubles()]
    if drawing.random() < 0.3:
        steps = [each for step in steps for each in drawing.with_bare_app(step)]
    return sorted(steps, key=lambda step: step.at)


class _Author(Random):
    def maybe(self, share, *values):
        return self.choice(values or [True]) if self.random() < share else None

    def step(self, at, who, does, **how) -> Step:
        return Step(at, who, does, {key: value for key, value in how.items() if value})

    def call(self, at, who, does, **how) -> Step:
        """Return a step whose call may come late or twice."""
        late, twice = self.maybe(0.2, 3, 20, 90, 240), self.maybe(0.1, 1, 30, 200)
        return self.step(at, who, does, **how, late=late, again_after=twice)

    def with_bare_app(self, step: Step) -> Iterator[Step]:
        """Yield a step as it goes if Ana's app sends only the required arguments."""
        how = dict(step.how)
        if step.who != "Ana":
            pass
        elif step.does == "joins":
            how["bare_app"] = True
        elif step.does == "walked_before":
            return
        elif step.does == "sets_out":
            # Such an app has no timer, and cannot turn off a check while the phone is locked.
            how = {key: how[key] for key in ("route", "pace", "dormitory") if key in how}
            how |= {} if how.get("route") == "none" else {"checks": True}
            yield self.step(step.at + self.randint(5, 300), "Ana", "watches_again")
            if self.maybe(0.2):
                yield self.step(step.at + self.randint(30, 200), "Ana", "collapses")
        elif step.does in ("presses_sos", "cancels", "says_safe", "says_home"):
            # No server could date a first copy that comes late and has no time.
            how.pop("countdown", None)
            if again_after := how.pop("late", None) or self.maybe(0.5, 20, 90, 240, 600):
                how["again_after"] = again_after
            if step.does == "says_safe" and self.maybe(0.6):
                how["ends_all"] = True
        yield step._replace(how=how)

    def gap(self) -> int:
        return self.randint(2, self.choice((15, 60, 60, 400)))

    def evening(self) -> Iterator[Step]:
        self.people = NAMES if self.maybe(0.6) else NAMES[:2]
        walkers = NAMES[:2] if self.maybe(0.25) else NAMES[:1]
        for who in self.people:
            yield self.step(
                0, who, "joins",
                code=who in walkers and self.maybe(0.2),
                old_app=self.maybe(0.3),
                email=self.maybe(0.2),
                undecided=(undecided := self.maybe(0.1)),
                tracker=self.maybe(0.25),
                tracker_at=self.maybe(0.12, "home", "home", "start"),
                clock=self.maybe(0.15, -300, -40, 20, 300),
            )  # fmt: skip
            if undecided:
                yield self.step(self.randint(1, 1500), who, "accepts")
        for who in walkers:
            if walks := self.maybe(0.65):
                yield from self.walk(who)
            if not walks or self.maybe(0.35):
                at = self.randint(20, 1500 if walks and self.maybe(0.5) else 400)
                yield from self.emergency(who, at)
        if self.maybe(0.15):
            seconds = self.choice((100, 300, 1200))
            yield self.step(self.randint(20, 1300), "Server", "is_off", seconds=seconds)
        if self.maybe(0.15):
            yield self.step(self.randint(1, 600), "Provider", "loses", nth=self.randrange(5))

    def troubles(self) -> Iterator[Step]:
        """Yield what keeps messages from people, and an earlier walk."""
        for who in self.people[1:]:
            at = self.choice((0, self.randint(1, 900)))
            if self.maybe(0.1):
                yield self.step(at, who, "switches_off", seconds=self.maybe(0.7, 100, 300, 900))
            elif self.maybe(0.04):
                yield self.step(at, who, "falls_asleep")
        at = self.randint(1, 900)
        if self.maybe(0.08):
            yield self.step(at // 2, "Provider", "loses", nth=self.randrange(5), for_good=True)
        elif self.maybe(0.06):
            yield self.step(at, "Provider", "is_down", seconds=self.choice((30, 200, 720)))
        elif self.maybe(0.1):
            yield self.step(1, "Provider", "is_crowded" if self.maybe(0.1) else "is_slow")
        if self.maybe(0.06):
            yield self.step(0, "Ana", "walked_before", left_alarm=self.maybe(0.6))

    def walk(self, who: str) -> Iterator[Step]:
        by_time = self.maybe(0.6)
        yield self.step(
            self.randint(1, 60), who, "sets_out",
            route=self.maybe(0.35, "past_home", "none"),
            checks=not by_time,
            locked=by_time and self.maybe(0.7),
            overshoots=self.maybe(0.08),
            pace=(pace := self.randrange(50)),
            dormitory=pace % 4 == 0,
        )  # fmt: skip
        for _ in range(self.choice((0, 0, 1, 1, 2))):
            does = self.choice(("stops", "rides", "starts_again", "loses_battery", "gps_jumps"))
            yield self.step(self.randint(60, 400), who, does)
        if self.maybe(0.35):
            at = self.randint(60, 450)
            if self.maybe(0.25):
                yield self.step(at, who, "gps_jumps", to_door=True)
            yield self.step(at, who, "goes_missing")
            if self.maybe(0.5):
                yield self.step(self.randint(750, 1200), who, "is_robbed")
        elif self.maybe(0.1):
            yield self.step(self.randint(60, 300), who, "sleeps_over")
            yield self.step(self.randint(900, 1800), who, "unlocks_phone")
        elif self.maybe(0.85):
            by = self.maybe(0.7, "laptop", "link", "sms", "key")
            yield self.call(self.randint(400, 1300), who, "says_home", by=by)
        for _ in range(self.choice((0, 0, 1, 2))):
            by = self.maybe(0.7, "link", "sms", "key", "more_time")
            yield self.call(self.randint(200, 1100), who, "says_ok", by=by)
        if self.maybe(0.1):
            yield self.step(self.randint(60, 800), who, "extends", minutes=self.choice((5, 15)))
        if self.maybe(0.1):
            yield self.step(self.randint(600, 1100), who, "evades", says_no=self.maybe(0.4))
        at = self.randint(600, 1500)
        for _ in range(self.randint(0, 3)):
            yield self.reaction(who, at := at + self.gap())

    def emergency(self, who: str, at: int) -> Iterator[Step]:
        yield self.press(who, at)
        for _ in range(self.randint(1, 5)):
            at += self.gap()
            yield self.press(who, at) if self.maybe(0.25) else self.reaction(who, at)

    def press(self, who: str, at: int) -> Step:
        by = self.maybe(0.35, "laptop", "tracker", "tracker", "sms")
        silent, countdown = self.maybe(0.25), self.maybe(0.2, 5, 30)
        return self.call(at, who, "presses_sos", by=by, silent=silent, countdown=countdown)

    def reaction(self, walker: str, at: int) -> Step:
        who = self.choice([name for name in self.people if name != walker])
        about = {"about": walker, "old_message": self.maybe(0.25)}
        weights = {"helps": 7, "closes": 4, "ends": 5, "chats": 3, "writes": 2, "withdraws": 1}
        weights |= {"declines": 2, "doubts": 1, "remarks": 3, "objects": 3}
        match self.choices(list(weights), weights.values())[0]:
            case "helps":
                return self.call(at, who, "helps", **about, by=self.maybe(0.6, "sms", "sms", "key"))
            case "closes":
                return self.call(at, who, "closes", **about, by=self.maybe(0.4, "sms"))
            case "declines" | "doubts" | "remarks" as does:
                return self.call(at, who, does, about=walker)
            case "objects":
                return self.call(at, who, "objects", about=walker, by=self.maybe(0.4, "page"))
            case "ends":
                does, by = self.choice(("cancels", "says_safe")), self.maybe(0.2, "laptop")
                return self.call(at, walker, does, by=by, forced=self.maybe(0.5))
            case "writes":
                return self.call(at, walker, "writes")
            case "chats":
                return self.call(at, who, "chats", about=walker, shaken=self.maybe(0.5))
        return self.step(at, who, "withdraws", about=walker)


class _HecticAuthor(_Author):
    """Makes rare circumstances common, shortens the pauses, and often adds a second emergency."""

    def maybe(self, share, *values):
        return super().maybe(max(share, 0.4) if share > 0.1 else 2 * share, *values)

    def gap(self) -> int:
        return self.randint(1, self.choice((15, 60, 60, 200)))

    def evening(self) -> Iterator[Step]:
        yield from super().evening()
        if self.random() < 0.5:
            yield from self.emergency("Ana", self.randint(20, self.choice((400, 1300))))


class _AuthorOfRides(_Author):
    """Turns every walk into a timer or a ride."""

    def walk(self, who: str) -> Iterator[Step]:
        start, *rest = super().walk(who)
        if self.maybe(0.4):
            yield self.step(start.at, who, "sets_out", timer=True, pace=start.how.get("pace"))
        else:
            yield start
            at = start.at + self.randint(5, 200)
            yield self.step(at, who, "takes_taxi", wrong_way=self.maybe(0.5))
        yield from rest
