"""OpenAPI paths and schemas for `/tiles`."""

from api.schemas.operations import Operation, as_file, as_json, in_path, in_query, operation
from api.schemas.shapes import BOUNDS, NUMBER, TEXT, WHOLE, by_name, list_of, record, with_more

_SUBJECT = "Map tiles"
_LAYER = in_path("layer", {**TEXT, "description": "A layer of `/tiles`.", "examples": ["risk"]})
_HOUR = in_query(
    "hour",
    {
        "type": "integer",
        "minimum": 0,
        "maximum": 167,
        "description": "For the layer risk: the hour of the week in the city, from Monday 00:00.",
    },
)
_TILE_JSON = with_more(
    record(
        tilejson=TEXT,
        name=TEXT,
        description=TEXT,
        version=TEXT,
        attribution=TEXT,
        tiles=list_of(TEXT),
        minzoom=WHOLE,
        maxzoom=WHOLE,
        vector_layers=list_of(record(id=TEXT, description=TEXT, fields=by_name(TEXT))),
    ),
    bounds=BOUNDS,
    center=list_of(NUMBER),
)
_LAYERS = record(
    layers=list_of(record(layer=TEXT, description=TEXT, tilejson=TEXT)),
    style={"type": ["string", "null"], "description": "The operator's own map style."},
)

PATHS: dict[str, dict[str, Operation]] = {
    "/tiles": {
        "get": operation("tile_layers", _SUBJECT, "List the layers.", {200: as_json(_LAYERS)})
    },
    "/tiles/{layer}.json": {
        "get": operation(
            "tile_json",
            _SUBJECT,
            "Describe a layer in TileJSON 3.0.",
            {200: as_json(_TILE_JSON)},
            parameters=[_LAYER, _HOUR],
        )
    },
    "/tiles/{layer}/{z}/{x}/{y}.mvt": {
        "get": operation(
            "tile",
            _SUBJECT,
            "Get a vector tile. It is empty if nothing is there.",
            {200: as_file("application/vnd.mapbox-vector-tile")},
            parameters=[
                _LAYER,
                *(in_path(name, {"type": "integer", "minimum": 0}) for name in "zxy"),
                _HOUR,
                in_query("v", {**TEXT, "description": "The version of the data, from TileJSON."}),
            ],
        )
    },
}
