// The map: streets in the colour of their risk, walks, people. Whoever has no WebGL has the list.

import { localLayers } from "./local-map.js";
import { paint, styleOf, UNKNOWN_LAYERS } from "./map-style.js";

const NEW_DATA_MS = 60000;
const STREETS_FROM = 13;
const OWN_STYLE_MS = 3000;
const TYPING_MS = 700;
const night = matchMedia("(prefers-color-scheme: dark)");
const LIBRARY = "../../vendor/maplibre-gl";
const EMPTY = { type: "FeatureCollection", features: [] };

// The address of tiles changes with their data. It names the public address, which this page may not have.
async function tilesOf(layer, hour, city) {
  const query = new URLSearchParams({ ...(hour !== null && { hour }), ...(city && { city }) });
  const answer = await fetch(`/tiles/${layer}.json?${query}`);
  if (!answer.ok) {
    return null;
  }
  const { tiles, minzoom, maxzoom, attribution } = await answer.json();
  const here = tiles.map((tile) => tile.replace(/^https?:\/\/[^/]+/, location.origin));
  return { type: "vector", tiles: here, minzoom, maxzoom, attribution };
}

// Resolves to the operator's own map style, or to null if there is none or it does not load in time.
async function ownStyle() {
  const { style } = await (await fetch("/tiles")).json();
  const found = style ? await (await fetch(style, { signal: AbortSignal.timeout(OWN_STYLE_MS) })).json() : null;
  return found?.layers && found.sources ? found : null;
}

function loadStyles() {
  return Promise.all(
    [`${LIBRARY}/maplibre-gl.css`, "./map.css"].map((file) => {
      const link = document.createElement("link");
      link.rel = "stylesheet";
      link.href = new URL(file, import.meta.url);
      document.head.append(link);
      return new Promise((resolve) => (link.onload = link.onerror = resolve));
    }),
  );
}

// Somebody may have begun to type before this script was there.
let typedAt = document.activeElement?.matches("input") ? performance.now() : -Infinity;
addEventListener("input", () => (typedAt = performance.now()));

// To begin a map takes a slow phone seconds, in which it answers no key: not while somebody types.
async function typingPauses() {
  for (let left; (left = typedAt + TYPING_MS - performance.now()) > 0; ) {
    await new Promise((resolve) => setTimeout(resolve, left));
  }
}

// Resolves to null if this browser cannot draw one. `isPlain` says for the map's centre whether to leave streets without crime data unmarked.
/** @param {HTMLElement} container @param {{label?: string, city?: string, bounds?: number[], centre?: number[], hour?: number | null, hasRisks?: boolean, onclick?: Function, ondrag?: Function, isPlain?: Function}} options */
export async function openMap(container, { label, city, bounds, centre, hour = null, hasRisks = true, onclick, ondrag, isPlain }) {
  await typingPauses();
  if (!document.createElement("canvas").getContext("webgl2")) {
    return null;
  }
  const [gl, ...sources] = await Promise.all([
    import(`${LIBRARY}/maplibre-gl.mjs`),
    tilesOf("streets", null, city),
    hasRisks ? tilesOf("risk", hour, city) : undefined,
    hasRisks ? tilesOf("incidents", null, city) : undefined,
    tilesOf("base", null, city),
    tilesOf("local", null, city),
    ownStyle().catch(() => null),
    loadStyles(),
  ]);
  await typingPauses();
  return new WalkMap(gl, container, { label, city, bounds, centre, hour, onclick, ondrag, isPlain, sources });
}

class WalkMap {
  #gl;
  #map;
  #city;
  #hour;
  #departure = null;
  #sources;
  #ownStyle;
  #firstView;
  #data = { walks: EMPTY, way: EMPTY };
  #markers = new Map();
  #labels = [];
  #markerLists = new Map();

  constructor(gl, container, { label, city, bounds, centre, hour, onclick, ondrag, isPlain, sources }) {
    const [streets, risk, incidents, base, local, own] = sources;
    this.#gl = gl;
    this.#city = city;
    this.#hour = hour;
    this.#sources = { streets, risk, incidents, base, local };
    this.#ownStyle = own;
    this.#map = new gl.Map({
      container,
      style: this.#style(),
      bounds,
      fitBoundsOptions: { padding: 24 },
      attributionControl: false,
      dragRotate: false,
      pitchWithRotate: false,
      touchPitch: false,
      fadeDuration: 100,
      locale: { "Map.Title": label },
    });
    // From further away, streets where people live are not shown: a phone would begin with an empty map.
    if (centre && this.#map.getZoom() < STREETS_FROM) {
      this.#map.jumpTo({ center: centre, zoom: STREETS_FROM });
    }
    this.#firstView = { center: this.#map.getCenter(), zoom: this.#map.getZoom() };
    this.#map.touchZoomRotate.disableRotation();
    this.#map.keyboard.disableRotation();
    this.#map.addControl(new gl.NavigationControl({ showCompass: false }), "top-right");
    this.#map.addControl(new gl.AttributionControl({ compact: false }), "top-left");
    // What came while the style was still being read.
    this.#map.on("style.load", () => Object.keys(this.#data).forEach((name) => this.#map.getSource(name).setData(this.#data[name])));
    this.#map.on("style.load", () => this.#showClosures());
    if (isPlain) {
      for (const event of ["style.load", "moveend"]) {
        this.#map.on(event, () => this.#showUnknown(!isPlain({ lon: this.#map.getCenter().lng, lat: this.#map.getCenter().lat })));
      }
    }
    if (onclick) {
      this.#map.on("click", (event) => onclick({ lon: event.lngLat.lng, lat: event.lngLat.lat }));
    }
    if (ondrag) {
      this.#map.on("movestart", (event) => event.originalEvent && ondrag());
    }
    night.addEventListener("change", () => this.#map.setStyle(this.#style(), { diff: false }));
    setInterval(() => document.hidden || this.#renew(), NEW_DATA_MS);
  }

  #style() {
    return styleOf(paint(night.matches), this.#sources, this.#data, this.#time(), this.#ownStyle);
  }

  #time() {
    return this.#departure ? Date.parse(this.#departure) : Date.now();
  }

  // Show the closures of this ISO time, or of the present if it is null.
  setDeparture(departure) {
    this.#departure = departure;
    this.#showClosures();
  }

  #showClosures() {
    const { shapes, labels } = localLayers(paint(night.matches), this.#time());
    for (const { id, filter } of [...shapes, ...labels]) {
      if (this.#map.getLayer(id)) {
        this.#map.setFilter(id, filter);
      }
    }
  }

  #showUnknown(isShown) {
    for (const id of UNKNOWN_LAYERS.filter((id) => this.#map.getLayer(id))) {
      this.#map.setLayoutProperty(id, "visibility", isShown ? "visible" : "none");
    }
  }

  async #renew() {
    this.#showClosures();
    for (const layer of Object.keys(this.#sources).filter((name) => this.#sources[name] !== undefined)) {
      const source = await tilesOf(layer, layer === "risk" ? this.#hour : null, this.#city).catch(() => null);
      if (source && source.tiles[0] !== this.#sources[layer]?.tiles[0]) {
        this.#sources[layer] = source;
        this.#map.getSource(layer)?.setTiles(source.tiles);
      }
    }
  }

  // Streets in the colours of this hour of the week.
  async setHour(hour) {
    if (hour === this.#hour) {
      return;
    }
    this.#hour = hour;
    const risk = await tilesOf("risk", hour, this.#city).catch(() => null);
    // Many hours have the same tiles.
    if (risk && this.#hour === hour && risk.tiles[0] !== this.#sources.risk?.tiles[0]) {
      this.#sources.risk = risk;
      this.#map.getSource("risk")?.setTiles(risk.tiles);
    }
  }

  #set(name, features) {
    this.#data[name] = { type: "FeatureCollection", features };
    this.#map.getSource(name)?.setData(this.#data[name]);
  }

  // Features with `part`: other, chosen, risky, isolated.
  setWalks(features) {
    this.#set("walks", features);
  }

  // Replace the routes' labels. Each has an `element`, which stands above the point `at`.
  setLabels(labels) {
    for (const label of this.#labels) {
      label.remove();
    }
    this.#labels = labels.map(({ at, element }) =>
      new this.#gl.Marker({ element, anchor: "bottom", offset: [0, -8] }).setLngLat([at.lon, at.lat]).addTo(this.#map),
    );
  }

  get metresPerPixel() {
    return this.#map.unproject([0, 0]).distanceTo(this.#map.unproject([1, 0]));
  }

  // Where somebody has walked: [lon, lat] each.
  setWay(line) {
    this.#set("way", line.length < 2 ? [] : [{ type: "Feature", properties: {}, geometry: { type: "LineString", coordinates: line } }]);
  }

  #addMarker(kind, at) {
    const element = document.createElement("div");
    element.className = `mark mark-${kind}`;
    element.setAttribute("aria-hidden", "true"); // the list says where it is
    const marker = new this.#gl.Marker({ element, anchor: kind === "to" ? "bottom" : "center" });
    marker.setLngLat([at.lon, at.lat]).addTo(this.#map);
    element.removeAttribute("aria-label");
    element.removeAttribute("role");
    return marker;
  }

  // Replace the marks of this kind (report) with one at each of these places.
  markAll(kind, places) {
    this.#markerLists.get(kind)?.forEach((marker) => marker.remove());
    this.#markerLists.set(kind, places.map((at) => this.#addMarker(kind, at)));
  }

  // A mark of this kind (from, to, here), or none if `at` is null.
  mark(kind, at) {
    let marker = this.#markers.get(kind);
    if (!at) {
      marker?.remove();
      this.#markers.delete(kind);
      return;
    }
    if (!marker) {
      marker = this.#addMarker(kind, at);
      this.#markers.set(kind, marker);
    }
    marker.setLngLat([at.lon, at.lat]);
    if (kind === "here") {
      marker.setRotation(at.heading ?? 0).getElement().classList.toggle("heading", Number.isFinite(at.heading));
    }
  }

  show(line, { zoom = 16, padding = { top: 56, left: 48, bottom: 56, right: 80 }, isInstant = false } = {}) {
    const still = isInstant || matchMedia("(prefers-reduced-motion: reduce)").matches;
    const bounds = line.reduce((box, at) => box.extend(at), new this.#gl.LngLatBounds(line[0], line[0]));
    this.#map.fitBounds(bounds, { padding, maxZoom: zoom, duration: still ? 0 : 500 });
  }

  // Return to the view with which the map opened, because a later one may be centred on somebody's home.
  resetView() {
    this.#map.jumpTo(this.#firstView);
  }

  // Shows a place, unless it is in view among its streets already.
  goTo(at) {
    if (this.#map.getZoom() < 14 || !this.isInView(at)) {
      this.show([[at.lon, at.lat]]);
    }
  }

  isInView(at) {
    return this.#map.getBounds().contains([at.lon, at.lat]);
  }
}
