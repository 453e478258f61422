// @ts-check
// The map's style. A street's width says how large it is, and its colour says how much crime was reported there: the more, the more purple.
// A grey street with dashed edges has no crime data. Yellow is kept for the chosen route, pale blue is an alternative route, and dots mark an
// isolated stretch. The style has no `glyphs`, so labels use the fonts of the reader's device.

import { baseLayers } from "./base-map.js";
import { localLayers } from "./local-map.js";

const DAY = {
  ground: "#e3e7ea",
  edge: "#b4bec7",
  mainEdge: "#8c99a5",
  street: "#ffffff",
  mainStreet: "#ffffff",
  path: "#a3aeb8",
  name: "#2f3b47",
  district: "#4d5a66",
  parkName: "#2c5c33",
  station: "#4d7399",
  halo: "#f6f8f9",
  risk: ["#f0e4fa", "#d5b8ee", "#ab7cd4"],
  precinct: "#f4f6f7",
  unknown: "#6f7c89",
  unknownMain: "#c0c9d4",
  unknownStreet: "#d3d9e0",
  unknownPrecinct: "#d5dae0",
  other: "#8fbbe6",
  otherCasing: "#2f5f8f",
  casing: "#3a2c05",
  incident: "#6f2f97",
  closed: "#c1121f",
  help: "#0b6e4f",
  water: "#9ccbec",
  park: "#c3e0bb",
  wood: "#aed3a6",
  building: "#d6dbe0",
  buildingEdge: "#c6cdd4",
  rail: "#aab2ba",
};
const NIGHT = {
  ground: "#171f28",
  edge: "#171f28",
  mainEdge: "#10161d",
  street: "#364555",
  mainStreet: "#4a5c6f",
  path: "#35424e",
  name: "#aab7c3",
  district: "#93a1ae",
  parkName: "#86b594",
  station: "#8fb0cf",
  halo: "#171f28",
  risk: ["#414b63", "#50496f", "#66508a"],
  precinct: "#2e3b49",
  unknown: "#6c7b89",
  unknownMain: "#333c45",
  unknownStreet: "#272f38",
  unknownPrecinct: "#232b34",
  other: "#6f97bd",
  otherCasing: "#0c1218",
  casing: "#0c1218",
  incident: "#cf86ea",
  closed: "#ff6b6b",
  help: "#4fd1a1",
  water: "#12304a",
  park: "#1a3028",
  wood: "#19352a",
  building: "#1f2933",
  buildingEdge: "#242f3a",
  rail: "#2d3843",
};
const CHOSEN = "#ffc42e";

const MAIN = ["trunk", "primary", "secondary"];
const THROUGH = ["tertiary", "trunk_link", "primary_link", "secondary_link", "tertiary_link"];
const LOCAL = ["residential", "unclassified", "living_street", "pedestrian", "road"];
/** The widths in pixels of main, through and local streets, service roads and paths, by zoom. @type {[number, number[]][]} */
const WIDTHS = [
  [11, [1.4, 0.8, 0.4, 0, 0]],
  [13, [3.6, 2.5, 1.4, 0.4, 0.3]],
  [15, [9, 6.5, 4.2, 1.4, 0.8]],
  [18, [40, 30, 22, 8, 2.4]],
];
/** Below this zoom a sidewalk is left out, because its street stands for it and three parallel lines would look like a tangle. */
const SIDEWALKS_FROM = 17;
/** A street below this risk keeps its plain colour. The directions call it "low risk". */
const LOW_RISK = 0.2;

/** The layers that mark streets without crime data. In a city that has none at all, they would turn the whole map grey. */
export const UNKNOWN_LAYERS = ["unknown-paths", "unknown-precincts", "unknown", "unknown-streets"];

export const paint = (isNight) => (isNight ? NIGHT : DAY);

const byZoom = (...stops) => ["interpolate", ["exponential", 1.6], ["zoom"], ...stops];
const byKind = (main, through, local, service, path) => [
  "match",
  ["get", "kind"],
  MAIN,
  main,
  THROUGH,
  through,
  LOCAL,
  local,
  "service",
  service,
  path,
];
/** Return the width of a street, changed by `change`. @param {(pixels: number) => number} change */
const width = (change = (pixels) => pixels) =>
  byZoom(...WIDTHS.flatMap(([zoom, [a, b, c, d, e]]) => [zoom, byKind(change(a), change(b), change(c), change(d), change(e))]));
const isRoad = byKind(true, true, true, true, false);
/** A square consists of many ways that lead across it. They are drawn wide, pale and without edges, so that they merge. */
const isPrecinct = ["==", ["get", "kind"], "pedestrian"];
const isStreet = byKind(true, true, true, false, false);
/** Sidewalks and underground passages are shown only from close by, and other paths and service roads from a little further away. */
const isShown = [">=", ["zoom"], ["case", isStreet, 0, ["any", ["has", "sidewalk"], ["==", ["get", "level"], -1]], SIDEWALKS_FROM, 15]];
const rank = byKind(4, 3, 2, 1, 0);

const line = (id, source, filter, paint, layout = {}) => ({
  id,
  type: "line",
  source,
  ...(["streets", "risk"].includes(source) && { "source-layer": source }),
  filter,
  layout: { "line-cap": "round", "line-join": "round", ...layout },
  paint,
});

/**
 * Return the layers of the streets and their risk, from the bottom up. The dashes for unknown risk run along a street's edges and lie below
 * its surface, so that they do not cross at junctions.
 */
function streetLayers(colours) {
  const [roads, paths, precincts] = [["all", isRoad, ["!", isPrecinct]], ["!", isRoad], isPrecinct].map((kinds) => ["all", isShown, kinds]);
  const unknown = (ways) => ["all", ways, ["!", ["has", "risk"]]];
  const dashes = { "line-cap": "butt" };
  const edge = byKind(colours.mainEdge, colours.mainEdge, colours.edge, colours.edge, colours.edge);
  const fill = byKind(colours.mainStreet, colours.mainStreet, colours.street, colours.street, colours.street);
  const [some, high, highest] = colours.risk;
  return [
    line("paths", "streets", paths, { "line-color": colours.path, "line-width": width() }),
    line(
      "unknown-paths",
      "risk",
      unknown(paths),
      { "line-color": colours.ground, "line-width": width(), "line-dasharray": [2, 3] },
      dashes,
    ),
    line("precincts", "streets", precincts, { "line-color": colours.precinct, "line-width": width((pixels) => pixels * 1.5) }),
    line("unknown-precincts", "risk", unknown(precincts), {
      "line-color": colours.unknownPrecinct,
      "line-width": width((pixels) => pixels * 1.5),
    }),
    line("edges", "streets", roads, { "line-color": edge, "line-width": width((pixels) => pixels + Math.min(pixels / 2, 1.6)) }),
    line(
      "unknown",
      "risk",
      unknown(roads),
      {
        "line-color": colours.unknown,
        "line-gap-width": width(),
        "line-width": byZoom(12, 0.5, 15, 1, 18, 1.6),
        "line-dasharray": [3, 3],
        "line-opacity": byZoom(12, 0.4, 16, byKind(0.9, 0.9, 0.9, 0.4, 0.4)),
      },
      dashes,
    ),
    line("streets", "streets", roads, { "line-color": fill, "line-width": width() }, { "line-sort-key": rank }),
    line(
      "unknown-streets",
      "risk",
      unknown(roads),
      { "line-color": byKind(colours.unknownMain, colours.unknownMain, ...Array(3).fill(colours.unknownStreet)), "line-width": width() },
      { "line-sort-key": rank },
    ),
    line(
      "risk",
      "risk",
      ["all", isShown, [">=", ["coalesce", ["get", "risk"], 0], LOW_RISK]],
      { "line-color": ["interpolate", ["linear"], ["get", "risk"], LOW_RISK, some, 0.55, high, 1, highest], "line-width": width() },
      { "line-sort-key": ["+", rank, ["get", "risk"]] },
    ),
  ];
}

function walkLayers(colours) {
  const part = (name) => ["==", ["get", "part"], name];
  const stroke = (colour, pixels) => ({ "line-color": colour, "line-width": byZoom(12, pixels * 0.7, 15, pixels, 18, pixels * 1.6) });
  return [
    {
      id: "keep-away-area",
      type: "fill",
      source: "walks",
      filter: part("keep-away"),
      paint: { "fill-color": colours.closed, "fill-opacity": 0.18 },
    },
    line("keep-away-casing", "walks", part("keep-away"), stroke(colours.halo, 5)),
    line("keep-away", "walks", part("keep-away"), { ...stroke(colours.closed, 3), "line-dasharray": [1.5, 2] }),
    line("other-casing", "walks", part("other"), stroke(colours.otherCasing, 6.5)),
    line("other", "walks", part("other"), stroke(colours.other, 4.5)),
    line("chosen-casing", "walks", part("chosen"), stroke(colours.casing, 11)),
    line("chosen", "walks", part("chosen"), stroke(CHOSEN, 8)),
    line("chosen-risky", "walks", part("risky"), stroke("#7a3ba3", 2.5)),
    line("chosen-isolated", "walks", part("isolated"), { ...stroke("#14202b", 3), "line-dasharray": [0.1, 2.2] }),
    line("way-casing", "way", true, stroke(colours.casing, 8)),
    line("way", "way", true, stroke(CHOSEN, 5.5)),
  ];
}

const streetNames = (colours) => ({
  id: "names",
  type: "symbol",
  source: "streets",
  "source-layer": "streets",
  filter: ["all", ["has", "name"], isShown, [">=", ["zoom"], byKind(12, 13, 13, 16, 16)]],
  layout: {
    "symbol-placement": "line",
    "text-field": ["get", "name"],
    "text-font": ["system-ui"],
    "text-size": byZoom(13, byKind(10.5, 10, 10, 10, 10), 18, byKind(15, 14, 13, 12, 12)),
    "text-max-angle": 30,
    "text-padding": 6,
    "symbol-sort-key": ["-", rank],
    "symbol-spacing": 320,
  },
  paint: { "text-color": colours.name, "text-halo-color": colours.halo, "text-halo-width": 1.5 },
});

/** Invisible symbols along the routes. Labels avoid them, so that no label lies half hidden below a route. */
const KEEP_CLEAR = {
  id: "keep-clear",
  type: "symbol",
  source: "walks",
  layout: {
    "symbol-placement": "line",
    "symbol-spacing": 12,
    "text-field": "o",
    "text-font": ["system-ui"],
    "text-size": 8,
    "text-padding": 0,
    "text-allow-overlap": true,
  },
  paint: { "text-opacity": 0 },
};

/**
 * @param {number} time The time whose closures are shown, in milliseconds since 1970.
 * @param {any} ownStyle The operator's map style, if there is one. It replaces our base map and streets.
 */
export function styleOf(colours, { streets, risk, incidents, base, local }, { walks, way }, time, ownStyle = /** @type {any} */ (null)) {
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
      minzoom: 17,
      paint: {
        "circle-color": colours.incident,
        "circle-opacity": 0.1,
        "circle-stroke-color": colours.incident,
        "circle-stroke-opacity": 0.3,
        "circle-stroke-width": 1,
        "circle-radius": ["interpolate", ["linear"], ["sqrt", ["get", "incidents"]], 1, 4, 10, 22],
      },
    });
  }
  if (streets && !ownStyle) {
    sources.streets = streets;
  }
  if (risk) {
    sources.risk = risk;
  }
  layers.push(...streetLayers(colours).filter(({ source }) => source in sources));
  if (local) {
    sources.local = local;
  }
  const { shapes: localShapes = [], labels: localLabels = [] } = local ? localLayers(colours, time) : {};
  // These lie on top, because a route often passes a help point, and must hide neither it nor its hours.
  const top = [...localShapes, ...localLabels];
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
    return { ...ownStyle, sources: { ...theirSources, ...sources }, layers: [ground, ...theirs, ...ours, ...walkLayers(colours), ...top] };
  }
  const labels = [...(streets ? [streetNames(colours)] : []), ...(drawn?.labels ?? [])];
  return { version: 8, sources, layers: [...layers, ...labels, ...walkLayers(colours), KEEP_CLEAR, ...top] };
}
