"""The cities of the benchmark, their periods and their goals."""

from datetime import date
from typing import NamedTuple

from bench.harness.cities import WASHINGTON_CRIMES, load_map
from bench.harness.postgres import BenchServer
from bench.harness.processes import temporary_folder
from bench.risk import police
from bench.risk.police import Period, PoliceFile, Row
from ops.loading.crimes import loading


class City(NamedTuple):
    """A city. `srid` is its UTM zone, and the goals are ratios to the shortest walk."""

    title: str
    name: str
    srid: int
    crimes: PoliceFile | None = None
    cut_offs: tuple[date, date] = (date.min, date.min)
    """The first days of the period for trials, and of the last period."""
    is_british: bool = False
    violence_goal: float | None = None
    length_goal: float = 1.15
    isolation_goal: float = 0.5
    box: tuple[float, float, float, float] = (-180, -90, 180, 90)
    """The area in which trips begin and end."""
    lamps: str | None = None
    """The file of its street lamps, with which its walks are measured a second time."""

    def period(self, is_trial: bool) -> Period:
        """Return the period on which a model is chosen, or the one on which it is scored."""
        return Period(*self.cut_offs) if is_trial else Period(self.cut_offs[1], date.max)

    def known_rows(self, period: Period) -> list[Row]:
        """Return the crimes before a period, at the positions that the routers get."""
        rows = list(self.crimes.rows(Period(date.min, period.start)))
        return self.crimes.on_shared_points(rows, self.srid) if self.is_british else rows

    def load(self, server: BenchServer, period: Period) -> None:
        """Import the map and the crimes before a period, without options."""
        load_map(server.owner, self.name)
        if self.crimes:
            rows = self.known_rows(period)
            if self.is_british:
                rows = list(map(self.crimes.in_british_form, rows))
            with temporary_folder() as folder:
                police.write(rows, folder / "police.csv")
                loading.load(server.owner, folder / "police.csv", loading.Request(self.name))
        with server.connect() as connection:
            connection.execute("select core.refresh_risk()")
            connection.execute("analyze")


WASHINGTON = City(
    "Washington",
    "Washington",
    32618,
    PoliceFile(
        WASHINGTON_CRIMES.name,
        day="REPORT_DAT",
        clock="START_DATE",
        x="XBLOCK",
        y="YBLOCK",
        kind="OFFENSE",
        violence="ROBBERY|ASSAULT|HOMICIDE|SEX",
        srid=26985,
    ),
    (date(2016, 1, 1), date(2017, 1, 1)),
    violence_goal=0.63,
    lamps="washington-dc-street-lights-2016.geojson.gz",
)
BALTIMORE = City(
    "Baltimore",
    "Baltimore",
    32618,
    PoliceFile(
        "baltimore-bpd-2011-2016.csv.gz",
        day="CrimeDate",
        clock="CrimeTime",
        x="Longitude",
        y="Latitude",
        kind="Description",
        violence="ROBBERY|ASSAULT|HOMICIDE|RAPE|SHOOTING",
    ),
    (date(2014, 9, 1), date(2015, 9, 1)),
    violence_goal=0.72,
)
ATLANTA = City(
    "Atlanta",
    "Atlanta",
    32616,
    PoliceFile(
        "atlanta-apd-2019.csv.gz",
        day="Report Date",
        clock="Occur Time",
        x="Longitude",
        y="Latitude",
        kind="UCR Literal",
        violence="ROBBERY-PEDESTRIAN|ASSAULT|HOMICIDE",
    ),
    (date(2019, 4, 1), date(2019, 7, 1)),
    violence_goal=0.53,
)
CITIES = (
    WASHINGTON,
    BALTIMORE,
    ATLANTA,
    BALTIMORE._replace(title="Baltimore in British form", is_british=True, violence_goal=None),
    City("Baltimore without crimes", "Baltimore", 32618),
    City(
        "Porto",
        "Porto",
        32629,
        length_goal=1.04,
        isolation_goal=0.4,
        box=(-8.69, 41.14, -8.56, 41.185),
    ),
)
