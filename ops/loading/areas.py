"""Load wards, districts and other areas for analysts: `saferoute import areas`."""

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Annotated, Any

import psycopg
from typer import Argument, Option, echo

from ops.loading.crimes import files, headings, kinds, layers, sources
from ops.loading.crimes.formats import FileError, plain
from ops.shared import upkeep
from ops.shared.console import DryRun, print_summary, printable
from ops.shared.errors import OperatorError

MOST_AREAS = 50_000
_NAME = re.compile(r"name|\b(label|nom|nombre|nome|naam|bezeichnung)\b|nm$")
_UNIT = re.compile(
    r"ward|district|distrit|neighbo|borough|barrio|bairro|bezirk|quartier|precinct|beat|zone|tract"
)
_PERSON = re.compile(r"\b(rep|representative|member|councill?or|ald|alderman|alderperson)\b")
_KINDS = "GeoJSON, a shapefile or a GeoPackage"


@dataclass(frozen=True)
class Polygons:
    """The polygons of a file in EPSG:4326, and the values of each column for them."""

    layer: str
    shapes: Any
    columns: dict[str, list[str]]
    left_out: int


def import_areas(
    file: Annotated[
        Path,
        Argument(exists=True, metavar="FILE", help=f"{_KINDS}, also in a ZIP archive."),
    ],
    layer: Annotated[
        str | None,
        Option(
            help="What analysts call this set of areas. If the file has several, it also chooses "
            "one. The default is the name of the file, or of its layer in a GeoPackage."
        ),
    ] = None,
    name: Annotated[
        str | None, Option(help="The column that names each area. It is guessed by default.")
    ] = None,
    encoding: Annotated[
        str | None, Option(help="The encoding of a shapefile, such as windows-1250.")
    ] = None,
    dry_run: DryRun = False,
) -> None:
    """Load wards or districts, so that analysts can count crimes in them.

    The areas belong to the city in which they lie. They replace that city's layer of the same name.
    """
    if layer is not None and not layer.strip():
        raise OperatorError("--layer is empty: leave it out, or name the set of areas")
    layer = layer and layer.strip()
    source = _source(file, layer)
    try:
        found = _read(source, layer, encoding)
        column = _name_column(found, name)
    except FileError as error:
        raise FileError(f"{source.name} {error}") from None
    names = list(map(printable, found.columns[column] if column else [found.layer]))
    store = "select * from core.store_areas(%s, %s, %s::text[]::geometry[])"
    shapes = [f"SRID=4326;{shape.wkb_hex}" for shape in found.shapes]
    with upkeep.connect() as connection, connection.transaction(force_rollback=dry_run):
        try:
            [stored] = upkeep.rows(connection, store, [found.layer, names, shapes])
        except psycopg.errors.InvalidParameterValue as error:
            raise OperatorError(error.diag.message_primary or str(error)) from error
    figures = {
        "areas": stored["areas"],
        "joined to an area of the same name": len(names) - stored["areas"],
        "areas replaced": stored["replaced"],
        "beyond the streets, kept": stored["outside"],
        "left out, as they are no polygons": found.left_out,
    }
    rolled_back = " (dry run: rolled back)" if dry_run else ""
    print_summary(f"{stored['city']}, layer {found.layer}{rolled_back}", figures, None)
    if column:
        examples = ", ".join(list(dict.fromkeys(names))[:3])
        echo(printable(f"The names are in {column}: {examples}. --name chooses another column."))
    if stored["overlap"] > 0.01:
        echo(f"The areas overlap by {stored['overlap']:.0%}, so their counts do not add up.")


def _source(path: Path, layer: str | None) -> layers.Source:
    """Return the file to read, which may be one of several in a folder or an archive."""
    try:
        found, _ = sources.find([path])
    except FileError as error:
        raise FileError(str(error).replace("no crime file", "no map of areas")) from None
    if len(found) > 1:
        found = [each for each in found if _kind(each)] or found[:1]
    named = [each for each in found if layer and plain(_stem(each)) == plain(layer)]
    if len(named or found) > 1:
        choices = " or ".join(f"--layer {_stem(each)}" for each in found)
        raise FileError(f"{path.name} holds several maps: choose one with {choices}")
    return (named or found)[0]


def _stem(source: layers.Source) -> str:
    return re.sub(r"(\.[a-z]\w{1,6}){1,2}$", "", source.name, flags=re.IGNORECASE).strip()


def _kind(source: layers.Source) -> str | None:
    with source.open("rb") as stream:
        return layers.kind_of(files.unpacked(stream).read(kinds.HEAD))


def _read(source: layers.Source, layer: str | None, encoding: str | None) -> Polygons:
    import numpy as np
    import shapely

    try:
        if (kind := _kind(source)) is None:
            raise FileError(f"is not {_KINDS}: save it as one of these")
        with source.open("rb") as stream:
            most = files.most_unpacked(files.size(source))
            with layers.opened(source, files.unpacked(stream), kind, most) as copy:
                inner = _layer_of(copy, layer) if kind == layers.GEOPACKAGE else None
                shapes, columns = layers.shapes(copy, kind, encoding, inner, MOST_AREAS)
    except files.BROKEN as error:
        raise FileError(f"is cut off or damaged: {error}. Download it again") from error
    is_polygon = shapely.area(shapely.make_valid(shapes)) > 0
    if not is_polygon.any():
        raise FileError("holds no polygons: wards and districts must be areas, not lines or points")
    kept = shapes[is_polygon]
    if not (np.abs(shapely.total_bounds(kept)) <= (180, 90, 180, 90)).all():
        raise FileError(
            "has coordinates that are not degrees, and does not state their system: put its .prj "
            "file beside it, or save it in WGS 84"
        )
    values = {
        column: [" ".join(text.split()) for text, ok in zip(texts, is_polygon, strict=True) if ok]
        for column, texts in columns.items()
    }
    return Polygons(layer or inner or _stem(source), kept, values, int((~is_polygon).sum()))


def _layer_of(package: Path, wanted: str | None) -> str:
    found = layers.layers_of(package, "Polygon")
    named = [each for each in found if wanted and plain(each) == plain(wanted)]
    if not found:
        raise FileError("holds no polygons: wards and districts must be areas, not lines or points")
    if len(named or found) > 1:
        choices = " or ".join(f"--layer {each}" for each in found)
        raise FileError(f"has several layers of polygons: choose one with {choices}")
    return (named or found)[0]


def _name_column(found: Polygons, given: str | None) -> str | None:
    """Return the column that names the areas. A single polygon needs none, and gives None."""
    if given is not None:
        chosen = [column for column in found.columns if plain(column) == plain(given)]
        if not chosen:
            raise FileError(f"has no column {given}; it has {', '.join(found.columns) or 'none'}")
        if blank := found.columns[chosen[0]].count(""):
            raise FileError(f"has {blank:,} areas without a value in {chosen[0]}: name them first")
        return chosen[0]
    filled = {column: texts for column, texts in found.columns.items() if all(texts)}
    ranks = {column: _rank(column, texts) for column, texts in filled.items()}
    best = [column for column, rank in ranks.items() if rank == max(ranks.values()) > 0]
    if len({tuple(filled[column]) for column in best}) == 1:
        return best[0]
    if len(found.shapes) == 1:
        return None
    if not filled:
        raise FileError("has no column that names every area: add one")
    choices = " or ".join(
        f"--name {column} ({filled[column][0][:30]})" for column in best or filled
    )
    raise FileError(f"does not show which column names its areas: add {choices[:600]}")


def _rank(column: str, texts: list[str]) -> int:
    """Rank a column by how likely it is to name the areas. Zero rules it out."""
    words = headings.words(column)
    # An area may have several rows, as for its islands, but a column of regions repeats more.
    if len(set(texts)) <= 0.7 * len(texts) or headings.ROW_NUMBER.search(words):
        return 0
    if _PERSON.search(words):
        return 0
    is_in_words = sum(any(map(str.isalpha, text)) for text in texts) > len(texts) / 2
    is_named = bool(_NAME.search(words))
    return 8 * (words == "name") + 4 * is_named + 2 * bool(_UNIT.search(words)) + is_in_words
