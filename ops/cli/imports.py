"""`saferoute import` and its subcommands."""

import typer

from ops.loading import areas
from ops.loading.crimes import command as crime
from ops.loading.streets import command as osm

app = typer.Typer(help="Load a map, a crime file, or areas for analysts.", no_args_is_help=True)
app.command("osm")(osm.import_osm)
app.command("crime")(crime.import_crime)
app.command("areas")(areas.import_areas)
