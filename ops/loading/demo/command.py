"""`saferoute demo`: generate the demo city and load it with the ordinary importers."""

from pathlib import Path
from typing import Annotated

from typer import Context, Option

from common.settings import settings
from common.system.paths import STATE
from ops.database.partitions.regions import fill_after_import
from ops.loading.crimes import loading as crime
from ops.loading.crimes.loading import Request
from ops.loading.demo import city as demo_city
from ops.loading.demo import crimes as demo_crimes
from ops.loading.demo import layers, past
from ops.loading.streets import command as osm
from ops.shared.trial import is_trial

DIRECTORY = STATE / "demo"
STREETS, STREET_CRIMES, INCIDENTS = "wexbourne.osm.pbf", "wexshire-street.csv", "incidents.csv"
AREA = "gcne"
"""The geohash in which the city's centre lies."""
# The time zone confirms the hours, which the import would doubt: made-up burglars work until dawn.
INCIDENT_LOG = Request(
    demo_city.NAME,
    mapping="id=id,time=time,lon=lon,lat=lat,category=category",
    source="wexbourne.example/incidents",
    time_zone="Europe/London",
)


def command(
    context: Context,
    directory: Annotated[
        Path, Option(help="Where the files are written.", show_default=".local/demo")
    ] = DIRECTORY,
    seed: Annotated[int, Option(help="Each seed generates a different city.")] = 1,
    write_only: Annotated[bool, Option("--write-only", help="Write the files; load nothing.")] = (
        False
    ),
) -> None:
    """Write a made-up city and its crimes as files, and load them through the importers."""
    if context.invoked_subcommand is None:
        demo(directory, seed, write_only)


def demo(directory: Path, seed: int = 1, write_only: bool = False) -> None:
    """Write the city's files and, unless `write_only`, load them. A trial also gets a past."""
    streets, street_crimes, incidents = write(directory, seed)
    if write_only:
        print(f"wrote {', '.join(str(path) for path in (streets, street_crimes, incidents))}")
        return
    # The importers' summaries are left out, because they advise on files that we have made up.
    conninfo = settings().owner_conninfo
    osm.load(conninfo, streets, demo_city.NAME)
    fill_after_import()
    for file, request in ((street_crimes, Request(demo_city.NAME)), (incidents, INCIDENT_LOG)):
        crime.load(conninfo, file, request)
        fill_after_import()
    layers.add(conninfo, demo_city.draw(seed))
    print(f"Loaded the streets and crimes of the made-up city {demo_city.NAME} from {directory}.")
    if is_trial(settings()):
        past.add()
        print(f"To see its region split by geohash, run `saferoute partitions split {AREA}`.")


def write(directory: Path, seed: int) -> tuple[Path, Path, Path]:
    """Write the map and both crime files. The same seed gives the same bytes."""
    directory.mkdir(parents=True, exist_ok=True)
    streets, crimes = directory / STREETS, directory / STREET_CRIMES
    incidents = directory / INCIDENTS
    city = demo_city.draw(seed)
    demo_city.write(city, streets)
    demo_crimes.write_street_crimes(city, crimes, seed)
    demo_crimes.write_incidents(city, incidents, seed)
    return streets, crimes, incidents
