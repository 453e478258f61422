"""`saferoute plan calibrate` and `validate`: compare the model with the running software."""

from collections.abc import Iterable, Sequence
from typing import Annotated

from typer import Option

from common.settings import settings
from ops.plan import calibration, model, runs, validation
from ops.plan.cli_options import AsCsv, AsJson, OfScenario, Settings, Tier, chosen
from ops.plan.forecast_options import ForecastOptions, ranges
from ops.plan.load import CLASSES, START_S
from ops.plan.shown import show
from ops.shared.errors import OperatorError
from ops.shared.progress import bar

_TOO_BUSY = 0.9
_FAILURES = 0.01

Seconds = Annotated[float, Option(min=1, help="How long to measure each load.")]
BesideOthers = Annotated[
    bool,
    Option("--beside-others", help="Measure even if people are walking or the machine is busy."),
]


def calibrate(
    rounds: Annotated[int, Option(min=1, help="How many times to measure each load.")] = 2,
    seconds: Seconds = 10,
    dry_run: Annotated[
        bool, Option("--dry-run", help="List the loads without applying them.")
    ] = False,
    beside_others: BesideOthers = False,
    as_json: AsJson = False,
    as_csv: AsCsv = False,
) -> None:
    """Measure what requests, positions and messages cost on this machine.

    The command creates simulated people who walk on the imported streets, and uses them to apply
    several loads to the local installation. It erases them afterwards. Later forecasts use the
    measured costs. Run nothing else on the machine meanwhile.
    """
    known = model.read(settings().owner_conninfo)
    loads = calibration.LOADS
    if dry_run:
        rows = [
            {
                "load": name,
                **{kind: wanted.rates.get(kind, 0) for kind in CLASSES},
                "positions_a_call": wanted.positions_a_post,
                "watchers": wanted.watchers,
                "walks": wanted.walks,
            }
            for name, wanted in loads.items()
        ]
        minutes = rounds * len(loads) * (START_S + seconds + 3) / 60 + 1
        title = f"Loads, in calls a second; {rounds} rounds take about {minutes:.0f} minutes"
        show(rows, title, chosen(as_json, as_csv), ["Dry run: nothing was measured."])
        return
    found, complaints = [], []
    with (
        runs.platform(calibration.WALKS, beside_others=beside_others) as platform,
        bar("Loads measured", rounds * len(loads)) as advance,
    ):
        for run, complaint in calibration.measure(platform, rounds, seconds):
            found.append(run)
            complaints.append(complaint)
            advance(1)
    costs = calibration.fit(known, found)
    rows = [
        {
            "input": name,
            "before": known.inputs[name].likely,
            "low": each.low,
            "likely": each.likely,
            "high": each.high,
            "unit": known.inputs[name].unit,
            "meaning": known.inputs[name].meaning,
        }
        for name, each in costs.items()
    ]
    doubts = _reliability_warnings(found, complaints)
    show(rows, "Unit costs measured", chosen(as_json, as_csv), doubts)
    if doubts and not beside_others:
        raise OperatorError(
            "the measurements are unreliable and were not saved: repeat them on an idle machine, "
            f"or add --beside-others to save them anyway. {' '.join(doubts)}"
        )
    calibration.save(costs, found)


def validate(
    tier: Tier = "100k",
    scenario: OfScenario = "ordinary-day",
    given: Settings = None,
    users: Annotated[
        float | None, Option(min=1, help="A number of users instead of a tier.")
    ] = None,
    seconds: Seconds = 20,
    beside_others: BesideOthers = False,
    as_json: AsJson = False,
    as_csv: AsCsv = False,
) -> None:
    """Test a forecast: apply its peak load to the local profile, and show the forecast's errors."""
    known = model.read(settings().owner_conninfo)
    options = ForecastOptions(tier, scenario, known.providers[0], ranges(known, given or []))
    number = options.users(known) if users is None else users
    compared, run, complaint = validation.validate(
        known, options, number, seconds, beside_others=beside_others
    )
    title = (
        f"Load test of {seconds:.0f} s against the likeliest forecast for {number:,.0f} users, "
        f"{scenario}"
    )
    show(
        validation.rows(compared),
        title,
        chosen(as_json, as_csv),
        _reliability_warnings([run], [complaint]),
    )


def _reliability_warnings(found: Sequence[runs.Run], complaints: Iterable[str]) -> list[str]:
    """Return the reasons, if any, why these measurements are unreliable."""
    busy = max(run["utilisation"] for run in found)
    failures = sum(run["failures"] for run in found)
    calls = sum(run["calls"] * run["seconds"] for run in found)
    notes = []
    if busy > _TOO_BUSY:
        notes.append(
            f"The machine was up to {busy:.0%} busy, so the measured CPU costs and waiting times "
            "are too high. Measure again on an idle machine, or with fewer users."
        )
    if failures > _FAILURES * calls:
        why = next(filter(None, complaints), "the load generator was too slow")
        notes.append(f"{failures:.0f} of {calls:.0f} calls failed or came too late: {why}.")
    return notes
