"""`saferoute layers`: list, show and remove the layers of closures, lamps and help points."""

from typing import Annotated, Any

import psycopg
import typer
from typer import Argument, Option

from ops.loading.city_names import stored_name
from ops.shared import maintenance
from ops.shared.console import AsJson, DryRun, Yes, confirm, printable, show
from ops.shared.errors import OperatorError

app = typer.Typer(
    help="List and remove layers. `saferoute import layer` loads them.", no_args_is_help=True
)

Name = Annotated[str, Argument(help="The layer's name.")]
City = Annotated[str | None, Option(help="Needed if several cities have a layer of this name.")]

_FEATURES = """
select f.feature_id as id, f.name,
    round(st_x(p)::numeric, 6)::float8 as lon, round(st_y(p)::numeric, 6)::float8 as lat,
    f.level, to_char(f.starts_at at time zone c.time_zone, 'YYYY-MM-DD HH24:MI') as starts_at,
    to_char(f.ends_at at time zone c.time_zone, 'YYYY-MM-DD HH24:MI') as ends_at,
    f.closed_hours, f.opening_hours, f.is_matched
from core.local_features as f
inner join core.local_layers as l using (layer_id)
inner join core.cities as c using (city_id)
cross join lateral st_pointonsurface(f.geom) as p
where c.name = %s and l.name = %s and not (%s and f.is_matched)
order by f.feature_id
"""


@app.command("list")
def list_layers(as_json: AsJson = False) -> None:
    """List the layers, with the number of their features and of those that match nothing."""
    with maintenance.connect() as connection:
        show(
            maintenance.rows(connection, "select * from ops.layers order by city, layer", []),
            as_json,
        )


@app.command("show")
def show_features(
    name: Name,
    city: City = None,
    unmatched: Annotated[
        bool, Option("--unmatched", help="Only the features that match nothing.")
    ] = False,
    as_json: AsJson = False,
) -> None:
    """List a layer's features, with the city's times. `reopen_way` takes the ids of `operator`."""
    with maintenance.connect() as connection:
        layer = _find(connection, name, city)
        show(maintenance.rows(connection, _FEATURES, [layer["city"], name, unmatched]), as_json)


@app.command()
def remove(name: Name, city: City = None, dry_run: DryRun = False, yes: Yes = False) -> None:
    """Remove a layer. Walks become what they would be without it."""
    with maintenance.connect() as connection:
        layer = _find(connection, name, city)
        what = f"the layer {name} of {layer['city']}, with its {layer['features']:,} features"
        if not dry_run:
            confirm(f"Remove {what}?", yes)
            connection.execute("select ops.remove_layer(%s, %s)", [layer["city"], name])
    typer.echo(printable(f"{'Would remove' if dry_run else 'Removed'} {what}."))


def _find(connection: psycopg.Connection, name: str, city: str | None) -> dict[str, Any]:
    query = "select * from ops.layers where layer = %s and city = coalesce(%s, city) order by city"
    found = maintenance.rows(connection, query, [name, city and stored_name(connection, city)])
    if not found:
        raise OperatorError(f"there is no layer {name}: `saferoute layers list` shows them")
    if len(found) > 1:
        choices = " or ".join(f"--city {layer['city']}" for layer in found)
        raise OperatorError(f"several cities have a layer {name}: choose one with {choices}")
    return found[0]
