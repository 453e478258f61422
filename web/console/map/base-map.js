// @ts-check
// The MapLibre layers that draw the background map from the tile set `base`. Shapes such as parks
// and water are drawn below the streets, and labels above them.

const isArea = ["==", ["geometry-type"], "Polygon"];
const SETTLEMENTS = ["city", "town", "village", "suburb", "borough", "quarter", "neighbourhood", "hamlet"];
const GREENS = ["park", "wood", "cemetery"];
/** Tram stops and subway entrances are so many that they appear only from zoom 17. */
const isStation = ["any", [">=", ["zoom"], 17], ["match", ["get", "kind"], ["tram_stop", "subway_entrance"], false, true]];

export function baseLayers(colours) {
  const layer = (id, type, sourceLayer, rest) => ({ id: `base-${id}`, type, source: "base", "source-layer": sourceLayer, ...rest });
  const byZoom = (...stops) => ["interpolate", ["exponential", 1.6], ["zoom"], ...stops];
  const byKind = (...cases) => ["match", ["get", "kind"], ...cases];
  const label = (id, sourceLayer, layout) =>
    layer(id, "symbol", sourceLayer, {
      layout: { "text-field": ["get", "name"], "text-font": ["system-ui"], "text-max-width": 8, "text-padding": 6, ...layout },
      paint: {
        "text-color": byKind(GREENS, colours.parkName, SETTLEMENTS, colours.district, colours.name),
        "text-halo-color": colours.halo,
        "text-halo-width": 1.6,
      },
    });
  // Turn antialiasing off, because large areas are split into several polygons and antialiasing
  // would show the seams between them.
  const fill = (colour) => ({ "fill-color": colour, "fill-antialias": false });
  return {
    shapes: [
      layer("parks", "fill", "parks", { paint: fill(byKind("wood", colours.wood, colours.park)) }),
      layer("water", "fill", "water", { filter: isArea, paint: fill(colours.water) }),
      layer("waterways", "line", "water", {
        filter: ["!", isArea],
        paint: { "line-color": colours.water, "line-width": byZoom(11, byKind("stream", 0.5, 1.5), 18, byKind("stream", 4, 16)) },
      }),
      layer("buildings", "fill", "buildings", {
        paint: { "fill-color": colours.building, "fill-opacity": byZoom(15, 0.4, 16, 1), "fill-outline-color": colours.buildingEdge },
      }),
      // Trams are left out, because their tracks run in the streets and would clutter every junction.
      layer("railways", "line", "railways", {
        filter: ["!=", ["get", "kind"], "tram"],
        paint: { "line-color": colours.rail, "line-width": byZoom(11, 0.5, 18, 1.5) },
      }),
    ],
    labels: [
      label("places", "place_names", {
        "text-size": byKind(SETTLEMENTS, 12, 11),
        "text-transform": byKind(SETTLEMENTS, "uppercase", "none"),
        "text-letter-spacing": byKind(SETTLEMENTS, 0.12, 0),
        "text-padding": 14,
        "symbol-sort-key": byKind(SETTLEMENTS, 0, ["hospital", "police"], 1, 2),
      }),
      layer("stations", "circle", "stations", {
        filter: isStation,
        paint: { "circle-color": colours.station, "circle-radius": 3.5, "circle-stroke-color": colours.halo, "circle-stroke-width": 1.5 },
      }),
      {
        ...label("station-names", "stations", { "text-size": 11, "text-anchor": "top", "text-offset": [0, 0.6] }),
        filter: ["all", isStation, ["!=", ["get", "kind"], "subway_entrance"]],
      },
    ],
  };
}
