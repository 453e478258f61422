// The map: streets in the colour of their risk, walks, people. Whoever has no WebGL has the list.

import { localLayers } from "./local-map.js";
import { paint, styleOf, UNKNOWN_LAYERS } from "./map-style.js";
import { TileSources } from "./tile-sources.js";

const CLOSURES_MS = 60000;
const RETRY_MS = 3000;
const LONGEST_RETRY_MS = 60000;
const STREETS_FROM = 13;
const OWN_STYLE_MS = 3000;
const TYPING_MS = 700;
const night = matchMedia("(prefers-color-scheme: dark)");
const LIBRARY = "../../vendor/maplibre-gl";
const EMPTY = { type: "FeatureCollection", features: [] };

// Resolves to the operator's own map style, or to null if there is none or it does not load in time.
async function ownStyle() {
  const { style } = await (await fetch("/tiles", { signal: AbortSignal.timeout(OWN_STYLE_MS) })).json();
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
      return new Promise((resolve, reject) => Object.assign(link, { onload: resolve, onerror: reject }));
    }),
  );
}

// Load MapLibre and its styles. With `onfail`, call that after each failure and try again.
async function loadLibrary(onfail) {
  for (let failures = 0; ; failures++) {
    try {
      // A browser remembers a failed import, so each retry needs another address.
      const [gl] = await Promise.all([import(`${LIBRARY}/maplibre-gl.mjs${failures ? `?retry=${failures}` : ""}`), loadStyles()]);
      return gl;
    } catch (error) {
      if (!onfail) {
        throw error;
      }
      onfail();
      await new Promise((resolve) => setTimeout(resolve, Math.min(RETRY_MS * 2 ** failures, LONGEST_RETRY_MS)));
    }
  }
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
/** @param {HTMLElement} container @param {{label?: string, city?: string, bounds?: number[], centre?: number[], hour?: number | null, hasRisks?: boolean, onclick?: Function, ondrag?: Function, isPlain?: Function, onstate?: (isComplete: boolean) => void, onfail?: () => void}} options */
export async function openMap(container, { label, city, bounds, centre, hour = null, hasRisks = true, onclick, ondrag, isPlain, onstate, onfail }) {
  await typingPauses();
  if (!document.createElement("canvas").getContext("webgl2")) {
    return null;
  }
  const layers = ["streets", "base", "local", ...(hasRisks ? ["risk", "incidents"] : [])];
  const sources = new TileSources(layers, { city, hour, onstate });
  const [gl, own] = await Promise.all([loadLibrary(onfail), ownStyle().catch(() => null), sources.renew()]);
  await typingPauses();
  return new WalkMap(gl, container, { label, bounds, centre, onclick, ondrag, isPlain, sources, own });
}

class WalkMap {
  #gl;
  #map;
  #departure = null;
  #sources;
  #ownStyle;
  #firstView;
  #data = { walks: EMPTY, way: EMPTY };
  #markers = new Map();
  #labels = [];
  #failedTiles = {};
  #markerLists = new Map();

  constructor(gl, container, { label, bounds, centre, onclick, ondrag, isPlain, sources, own }) {
    this.#gl = gl;
    this.#sources = sources;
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
    setInterval(() => document.hidden || this.#showClosures(), CLOSURES_MS);
    sources.onchange = (layer) => this.#showSource(layer);
    this.#map.on("error", (event) => this.#noteError(event));
    this.#map.on("idle", () => sources.noteIdle());
  }

  #style() {
    return styleOf(paint(night.matches), this.#sources.all, this.#data, this.#time(), this.#ownStyle);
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

  #noteError({ sourceId, tile, error }) {
    if (tile) {
      (this.#failedTiles[sourceId] ??= []).push(tile.tileID.canonical);
      this.#sources.noteFailure(sourceId);
    } else {
      console.error(error);
    }
  }

  #showSource(layer) {
    const [source, { tiles }] = [this.#map.getSource(layer), this.#sources.all[layer]];
    const failed = this.#failedTiles[layer]?.splice(0) ?? [];
    if (source?.serialize().tiles[0] === tiles[0]) {
      // Load only those that have failed. Without a network, she would otherwise lose the streets that she has.
      this.#map.refreshTiles(layer, failed);
      this.#map.triggerRepaint(); // The event "idle" follows, even if no tile had failed.
    } else if (source) {
      source.setTiles(tiles);
    } else if (!(this.#ownStyle && ["streets", "base"].includes(layer))) {
      // The style has no layers for a source that was missing.
      this.#map.setStyle(this.#style(), { diff: false });
    }
  }

  // Streets in the colours of this hour of the week.
  setHour(hour) {
    this.#sources.setHour(hour);
  }

  #set(name, features) {
    this.#data[name] = { type: "FeatureCollection", features };
    this.#map.getSource(name)?.setData(this.#data[name]);
  }

  // Features with `part`: other, chosen, risky, isolated.
  setWalks(features) {
    this.#set("walks", features);
  }

  // Replace the routes' labels. Each has an `element`, which stands above the point `at`, or below it if `isBelow`.
  setLabels(labels) {
    for (const label of this.#labels) {
      label.remove();
    }
    this.#labels = labels.map(({ at, element, isBelow }) =>
      new this.#gl.Marker({ element, anchor: isBelow ? "top" : "bottom", offset: [0, isBelow ? 8 : -8] }).setLngLat([at.lon, at.lat]).addTo(this.#map),
    );
  }

  // Where a point is on the screen: {x, y} in pixels.
  project({ lon, lat }) {
    return this.#map.project([lon, lat]);
  }

  // Call `listener` whenever the map has come to rest at another zoom.
  onZoom(listener) {
    this.#map.on("zoomend", listener);
  }

  get isMoving() {
    return this.#map.isMoving();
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
