// @ts-check
// The MapLibre layers that draw the city's closures and help points from the tile set `local`.

const isHelp = ["==", ["get", "kind"], "help_point"];

/** Return a filter for the closures that apply at a time, in milliseconds since 1970. @param {number} time */
function isClosedAt(time) {
  const seconds = Math.floor(time / 1000);
  return [
    "all",
    ["==", ["get", "kind"], "closure"],
    ["<=", ["coalesce", ["get", "starts_at"], seconds], seconds],
    [">", ["coalesce", ["get", "ends_at"], seconds + 1], seconds],
  ];
}

/** Return the layers, with the closures of that time. @param {Record<string, any>} colours @param {number} time */
export function localLayers(colours, time) {
  const layer = (id, type, filter, rest) => ({ id: `local-${id}`, type, source: "local", "source-layer": "local", filter, ...rest });
  const byZoom = (far, near) => ["interpolate", ["exponential", 1.6], ["zoom"], 12, far, 18, near];
  const label = (id, filter, colour, text) =>
    layer(id, "symbol", filter, {
      minzoom: 15,
      layout: { "text-field": text, "text-font": ["system-ui"], "text-size": 12, "text-anchor": "top", "text-offset": [0, 1] },
      paint: { "text-color": colour, "text-halo-color": colours.halo, "text-halo-width": 1.6 },
    });
  const isClosed = isClosedAt(time);
  // The hours are in the label, because nobody should run to a help point that is shut.
  const nameAndHours = ["concat", ["get", "name"], "\n", ["get", "opening_hours"]];
  return {
    shapes: [
      // Stripes and a cross set these apart for people who cannot tell red from green.
      layer("closures", "line", isClosed, { paint: { "line-color": colours.closed, "line-width": byZoom(4, 14) } }),
      layer("closure-stripes", "line", isClosed, {
        paint: { "line-color": "#ffffff", "line-width": byZoom(2, 9), "line-dasharray": [1, 1] },
      }),
      layer("help", "circle", isHelp, {
        minzoom: 12,
        paint: {
          "circle-color": colours.help,
          "circle-radius": byZoom(6, 11),
          "circle-stroke-color": colours.halo,
          "circle-stroke-width": 2,
        },
      }),
    ],
    labels: [
      label("closure-names", isClosed, colours.closed, ["concat", ["get", "name"], "\n", ["get", "closed_hours"]]),
      label("help-names", isHelp, colours.help, nameAndHours),
      layer("help-crosses", "symbol", isHelp, {
        minzoom: 12,
        layout: {
          "text-field": "+",
          "text-font": ["system-ui"],
          "text-size": byZoom(13, 22),
          "text-allow-overlap": true,
          "text-ignore-placement": true,
        },
        paint: { "text-color": colours.halo, "text-halo-color": colours.halo, "text-halo-width": 0.5 },
      }),
    ],
  };
}
