// @ts-check
// The MapLibre layers that draw the background map from the tile set `base`. Shapes such as parks
// and water are drawn below the streets, and labels above them.

const isArea = ["==", ["geometry-type"], "Polygon"];
const SETTLEMENTS = ["city", "town", "village", "suburb", "borough", "quarter", "neighbourhood", "hamlet"];

export function baseLayers(colours) {
  const layer = (id, type, sourceLayer, rest) => ({ id: `base-${id}`, type, source: "base", "source-layer": sourceLayer, ...rest });
  const byZoom = (...stops) => ["interpolate", ["exponential", 1.6], ["zoom"], ...stops];
  const byKind = (...cases) => ["match", ["get", "kind"], ...cases];
  const label = (id, sourceLayer, layout) =>
    layer(id, "symbol", sourceLayer, {
      layout: { "text-field": ["get", "name"], "text-font": ["system-ui"], "text-max-width": 8, "text-padding": 6, ...layout },
      paint: { "text-color": colours.name, "text-halo-color": colours.halo, "text-halo-width": 1.6 },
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
      layer("buildings", "fill", "buildings", { paint: { "fill-color": colours.building } }),
      layer("railways", "line", "railways", { paint: { "line-color": colours.rail, "line-width": byZoom(11, 0.5, 18, 2) } }),
    ],
    labels: [
      label("places", "place_names", { "text-size": byKind(SETTLEMENTS, 14, 11), "symbol-sort-key": byKind(SETTLEMENTS, 0, 1) }),
      layer("stations", "circle", "stations", {
        paint: {
          "circle-color": colours.name,
          "circle-radius": byKind("station", 5, 3),
          "circle-stroke-color": colours.halo,
          "circle-stroke-width": 1.5,
        },
      }),
      {
        ...label("station-names", "stations", { "text-size": 12, "text-anchor": "top", "text-offset": [0, 0.6] }),
        filter: ["!=", ["get", "kind"], "subway_entrance"],
      },
    ],
  };
}
