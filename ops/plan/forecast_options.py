"""Parse and hold the options of a forecast, such as `--tier`, `--scenario` and `--set`."""

import re
from collections.abc import Iterable
from dataclasses import dataclass

from ops.plan.formulas import Values
from ops.plan.model import DRAWS, SEED, Forecast, Model, Range, Scenario, Shape, forecast
from ops.shared.errors import OperatorError

_SETTING = re.compile(
    r"([a-z][a-z0-9_]*)=([0-9]+(?:\.[0-9]+)?)(?:\.\.([0-9]+(?:\.[0-9]+)?))?", re.ASCII
)


@dataclass(frozen=True)
class ForecastOptions:
    """The options of a forecast. `given` holds the inputs that the user has overridden."""

    tier: str
    scenario: str
    provider: str
    given: dict[str, Range]
    seed: int = SEED
    shape: str | None = None
    """The name of the deployment shape, such as `cluster`. None selects the default for
    the tier.
    """

    def users(self, model: Model) -> float:
        """Return the number of users in the tier."""
        if self.tier not in model.tiers:
            raise OperatorError(
                f"there is no tier {self.tier}: set --tier to one of {', '.join(model.tiers)}"
            )
        return model.tiers[self.tier]

    def scenario_of(self, model: Model) -> Scenario:
        """Look up the chosen scenario in the model. Raise OperatorError if it does not exist."""
        if self.scenario not in model.scenarios:
            raise OperatorError(
                f"there is no scenario {self.scenario}: choose one of "
                f"{', '.join(sorted(model.scenarios))}"
            )
        return model.scenarios[self.scenario]

    def shape_of(self, model: Model) -> Shape:
        """Return the chosen deployment shape or, if none was chosen, the default shape for the
        tier.
        """
        if self.shape is None:
            defaults = {
                each.default_from_users: each
                for each in model.shapes.values()
                if each.default_from_users is not None
                and each.default_from_users <= self.users(model)
            }
            if not defaults:
                raise OperatorError(
                    f"no default deployment is defined for {self.tier} users: choose one with "
                    "--shape"
                )
            return defaults[max(defaults)]
        if self.shape not in model.shapes:
            raise OperatorError(
                f"there is no shape {self.shape}: set --shape to one of {', '.join(model.shapes)}"
            )
        shape = model.shapes[self.shape]
        if not model.offers(self.provider, shape):
            raise OperatorError(
                f"{self.provider} has no prices for the shape {self.shape}: choose another "
                "--provider, or add its prices to core.plan_prices"
            )
        return shape

    def forecast(
        self, model: Model, *, users: float | Values | None = None, draws: int = DRAWS
    ) -> Forecast:
        """Compute the forecast for these options.

        `users` overrides the tier's number of users. It is a single number, or an array with a
        number for each sample.
        """
        return forecast(
            model.in_shape(self.shape_of(model)),
            self.users(model) if users is None else users,
            self.scenario_of(model),
            self.provider,
            self.given,
            draws=draws,
            seed=self.seed,
        )


def ranges(model: Model, settings: Iterable[str]) -> dict[str, Range]:
    """Parse `name=value` and `name=low..high` into ranges by input name."""
    found = {}
    for setting in settings:
        match = _SETTING.fullmatch(setting.replace(" ", ""))
        if match is None:
            raise OperatorError(
                f"{setting} cannot be read: write name=value or name=low..high, with a point for "
                "decimals"
            )
        name = match[1]
        if name not in model.inputs:
            near = [each for each in model.inputs if name.split("_")[0] in each]
            raise OperatorError(
                f"the forecast has no input {name}"
                + (
                    f": did you mean {' or '.join(near)}?"
                    if near
                    else ": see `saferoute plan inputs`"
                )
            )
        low = float(match[2])
        high = float(match[3]) if match[3] else low
        if low > high:
            raise OperatorError(f"the range {setting} is reversed: put the smaller number first")
        likely = min(max(model.inputs[name].likely, low), high)
        found[name] = Range(low, likely, high)
    return found
