// @ts-check
// The map's style. Each line style has one meaning. The wider and more purple a street is, the more
// crime was reported there. Dashes mean that there is no crime data, yellow is the chosen route,
// blue is an alternative route, and dots mark an isolated stretch, where nobody is likely to be
// near. The style has no `glyphs`, so labels use the fonts of the reader's device.

import { baseLayers } from "./base-map.js";

const DAY = {
  ground: "#e7ecef",
  edge: "#9fadb8",
  street: "#ffffff",
  name: "#3c4c59",
  halo: "#ffffff",
  risk: ["#ffffff", "#e6d8f1", "#c8a8de", "#a474c6", "#8348ad"],
  unknown: "#8b9aa6",
  other: "#1673b8",
  casing: "#14202b",
  chosen: "#ffc42e",
  incident: "#6f2f97",
  water: "#b4d2e6",
  park: "#cfe3cc",
  wood: "#b9d6b6",
  building: "#d8dee3",
  rail: "#a3afb9",
};
const NIGHT = {
  ground: "#0a1016",
  edge: "#0a1016",
  street: "#3a4957",
  name: "#b6c3ce",
  halo: "#0a1016",
  risk: ["#3a4957", "#4c4268", "#67478a", "#8a56a8", "#ab6cc6"],
  unknown: "#5e6e7b",
  other: "#6db8ee",
  casing: "#04070a",
  chosen: "#ffc42e",
  incident: "#cf86ea",
  water: "#0f2638",
  park: "#10231b",
  wood: "#0e2a1c",
  building: "#151e27",
  rail: "#3a4855",
};
const LARGE = ["primary", "primary_link", "secondary", "secondary_link", "trunk", "trunk_link"];
const MIDDLE = ["tertiary", "tertiary_link", "residential", "unclassified", "living_street", "pedestrian"];

export const paint = (isNight) => (isNight ? NIGHT : DAY);

const byZoom = (...stops) => ["interpolate", ["exponential", 1.6], ["zoom"], ...stops];
const risk = ["coalesce", ["get", "risk"], 0];

/** @param {any} ownStyle The operator's map style, if there is one. It replaces our base map and streets. */
export function styleOf(colours, { streets, risk: risks, incidents, base }, { walks, way }, ownStyle = null) {
  const round = { "line-cap": "round", "line-join": "round" };
  const kind = (large, middle, small) => ["match", ["get", "kind"], LARGE, large, MIDDLE, middle, small];
  const line = (id, source, rest) => ({ id, type: "line", source, layout: round, ...rest });
  const width = (extra) =>
    byZoom(11, kind(1.2, 0.5, 0.3), 14, kind(3 + extra, 2 + extra, 1 + extra), 18, kind(18 + extra, 13 + extra, 6 + extra));
  const part = (name) => ["==", ["get", "part"], name];
  /** @type {any[]} */
  const layers = [{ id: "ground", type: "background", paint: { "background-color": colours.ground } }];
  const sources = { walks: { type: "geojson", data: walks }, way: { type: "geojson", data: way } };
  const drawn = base && !ownStyle ? baseLayers(colours) : null;
  if (drawn) {
    sources.base = base;
    layers.push(...drawn.shapes);
  }
  if (incidents) {
    sources.incidents = incidents;
    layers.push({
      id: "incidents",
      type: "circle",
      source: "incidents",
      "source-layer": "incidents",
      minzoom: 16.5,
      paint: {
        "circle-color": colours.incident,
        "circle-opacity": 0.18,
        "circle-stroke-color": colours.incident,
        "circle-stroke-opacity": 0.5,
        "circle-stroke-width": 1,
        "circle-radius": ["interpolate", ["linear"], ["sqrt", ["get", "incidents"]], 1, 4, 10, 22],
      },
    });
  }
  if (streets && !ownStyle) {
    sources.streets = streets;
    layers.push(
      line("edges", "streets", { "source-layer": "streets", paint: { "line-color": colours.edge, "line-width": width(1.5) } }),
      line("streets", "streets", { "source-layer": "streets", paint: { "line-color": colours.street, "line-width": width(0) } }),
    );
  }
  if (risks) {
    sources.risk = risks;
    const shades = colours.risk.flatMap((colour, i) => [i / (colours.risk.length - 1), colour]);
    const strength = (least, most) => ["+", least, ["*", most - least, risk]];
    layers.push(
      line("unknown", "risk", {
        "source-layer": "risk",
        filter: ["!", ["has", "risk"]],
        layout: { "line-cap": "butt" },
        paint: { "line-color": colours.unknown, "line-width": byZoom(12, 0.5, 18, 2), "line-dasharray": [2, 3] },
      }),
      line("risk", "risk", {
        "source-layer": "risk",
        filter: ["has", "risk"],
        paint: {
          "line-color": ["interpolate", ["linear"], risk, ...shades],
          "line-width": byZoom(11, strength(0.4, 1.6), 14, strength(0.8, 3.2), 18, strength(5, 11)),
        },
      }),
    );
  }
  layers.push(
    line("other-casing", "walks", { filter: part("other"), paint: { "line-color": colours.halo, "line-width": 7, "line-opacity": 0.9 } }),
    line("other", "walks", { filter: part("other"), paint: { "line-color": colours.other, "line-width": 4 } }),
    line("chosen-casing", "walks", { filter: part("chosen"), paint: { "line-color": colours.casing, "line-width": 12 } }),
    line("chosen", "walks", { filter: part("chosen"), paint: { "line-color": colours.chosen, "line-width": 8 } }),
    line("chosen-risky", "walks", {
      filter: part("risky"),
      paint: { "line-color": "#6f2f97", "line-width": 3 },
    }),
    line("chosen-isolated", "walks", {
      filter: part("isolated"),
      paint: { "line-color": "#14202b", "line-width": 4, "line-dasharray": [0.1, 2] },
    }),
    line("way-casing", "way", { paint: { "line-color": colours.casing, "line-width": 9 } }),
    line("way", "way", { paint: { "line-color": colours.chosen, "line-width": 5 } }),
  );
  if (ownStyle) {
    // The operator has supplied a custom map style. Prefix its layer ids and source names, because
    // they may collide with ours.
    const theirs = ownStyle.layers.map((layer) => ({
      ...layer,
      id: `own-${layer.id}`,
      ...(layer.source && { source: `own-${layer.source}` }),
    }));
    const theirSources = Object.fromEntries(Object.entries(ownStyle.sources).map(([name, source]) => [`own-${name}`, source]));
    const [ground, ...ours] = layers;
    return { ...ownStyle, sources: { ...theirSources, ...sources }, layers: [ground, ...theirs, ...ours] };
  }
  if (streets) {
    layers.push({
      id: "names",
      type: "symbol",
      source: "streets",
      "source-layer": "streets",
      minzoom: 11,
      filter: ["has", "name"],
      layout: {
        "symbol-placement": "line",
        "text-field": ["get", "name"],
        "text-font": ["system-ui"],
        "text-size": byZoom(14, 11, 18, 15),
        "text-max-angle": 35,
        "symbol-sort-key": kind(0, 1, 2),
        "symbol-spacing": 250,
        "text-offset": [0, -0.9],
      },
      paint: { "text-color": colours.name, "text-halo-color": colours.halo, "text-halo-width": 1.6 },
    });
  }
  // Draw the labels below the route lines, so that the labels do not hide the routes.
  const isWalk = ({ source }) => source === "walks" || source === "way";
  return { version: 8, sources, layers: [...layers.filter((layer) => !isWalk(layer)), ...(drawn?.labels ?? []), ...layers.filter(isWalk)] };
}
