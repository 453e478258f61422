"""Draw a forecast as PNG charts, with an HTML page that shows them and the main figures."""

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

import numpy as np
from jinja2 import Environment, StrictUndefined

from ops.plan.forecast_options import ForecastOptions
from ops.plan.model import Model, forecast
from ops.plan.shown import number
from ops.shared import optional

_PAGE = Path(__file__).with_name("charts.html")
_INCHES, _DPI = (4.6, 3.2), 200
"""The size of a chart. The labels of a wider one would be unreadable on a phone."""
_DAYS = ("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun")
_DRIVERS = {
    "machines": "machines_cost",
    "disks": "disks_cost",
    "traffic": "egress_cost",
    "texts and calls": "texts_cost",
    "models": "ai_cost",
}


def draw(model: Model, options: ForecastOptions, folder: Path, notes: Sequence[str]) -> Path:
    """Write the charts and the page, and return the page's path."""
    with optional.imports():
        import matplotlib  # Imported late, because importing Matplotlib takes a second.

    matplotlib.use("Agg")
    from matplotlib import pyplot

    folder.mkdir(parents=True, exist_ok=True)
    tiers = {name: replace(options, tier=name).forecast(model) for name in model.tiers}
    users = list(model.tiers.values())
    pictures = {}

    figure, axes = pyplot.subplots(figsize=_INCHES)
    scenario = options.scenario_of(model)
    usual = forecast(
        model, options.users(model), replace(scenario, factors={}), options.provider, options.given
    )
    # The forecast covers only the busiest hour. Estimate the API requests of every other hour in
    # proportion to the number of walks that begin in it.
    of_peak = model.hours / model.hours[scenario.busiest_hour]
    for percent, style in ((90, ":"), (50, "-"), (10, ":")):
        axes.plot(of_peak * usual.share("calls", percent), style, color="tab:blue")
    low, half, high = (options.forecast(model).share("calls", percent) for percent in (10, 50, 90))
    axes.errorbar(
        [scenario.busiest_hour], [half], [[half - low], [high - half]], fmt="o", color="tab:red"
    )
    axes.set(xticks=range(0, 168, 24), xticklabels=_DAYS, ylabel="calls a second", ylim=(0, None))
    axes.grid(alpha=0.3)
    pictures["load.png"] = (
        f"Calls over an ordinary week with {options.tier} users, and in the busiest hour of "
        f"{options.scenario} (red): the line and the point are the median, and the dotted lines "
        "and the bar span p10 to p90."
    )
    figure.savefig(folder / "load.png", dpi=_DPI, bbox_inches="tight")

    figure, axes = pyplot.subplots(figsize=_INCHES)
    bottom = np.zeros(len(tiers))
    for words, name in _DRIVERS.items():
        shares = np.array(
            [np.mean(each.values[name] / each.values["total_cost"]) for each in tiers.values()]
        )
        axes.bar(list(tiers), 100 * shares, bottom=bottom, label=words)
        bottom += 100 * shares
    axes.set(ylabel="% of the cost")
    axes.legend(loc="upper center", bbox_to_anchor=(0.5, -0.1), ncols=3, frameon=False)
    pictures["drivers.png"] = f"Shares of the cost for each tier, on {options.provider}."
    figure.savefig(folder / "drivers.png", dpi=_DPI, bbox_inches="tight")

    figure, axes = pyplot.subplots(figsize=_INCHES)
    bands = [[each.share("cost_a_user", part) for each in tiers.values()] for part in (10, 50, 90)]
    axes.loglog(users, bands[1], "o-")
    axes.fill_between(users, bands[0], bands[2], alpha=0.3)
    axes.set(xlabel="users", ylabel="USD a user and month")
    axes.grid(alpha=0.3)
    pictures["cost-a-user.png"] = "Monthly cost per user, with p10 to p90."
    figure.savefig(folder / "cost-a-user.png", dpi=_DPI, bbox_inches="tight")
    pyplot.close("all")

    page = folder / "index.html"
    environment = Environment(autoescape=True, undefined=StrictUndefined)
    environment.filters["number"] = number
    shapes = {name: replace(options, tier=name).shape_of(model).shape for name in tiers}
    template = environment.from_string(_PAGE.read_text(encoding="utf-8"))
    html = template.render(
        options=options, tiers=tiers, shapes=shapes, pictures=pictures, notes=notes
    )
    page.write_text(html, encoding="utf-8")
    return page
