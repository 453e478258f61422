// @ts-check
// The contents of the map on /walk. They are stored here and not in the map itself, because the page must also work before the map has
// loaded, or if it cannot load.

import { showRecords } from "../plan/show-records.js";
import { lacksCrimeData } from "../shared/city.js";
import { byId, say } from "../shared/dom.js";
import { locate, metresBetween } from "../shared/geometry.js";
import { onLanguage, t } from "../shared/words.js";
import { openMap } from "./map.js";

/** @typedef {import("../shared/geometry.js").Point | null} Mark */
/** @typedef {import("./route-labels.js").Choice} Choice */

/** At this zoom the map shows every street and the next few corners. */
const ZOOM = 16;
/** A tap this near to a line is meant for it. */
const FINGER_PX = 22;
/** A tap opens no dialog until it is clear that it is not half of a double tap, which zooms. */
const DOUBLE_TAP_MS = 350;

/** @type {any} */
let map = null;
let tapTimer = 0;
/** @type {{lines: any[], choices: Choice[], from: Mark, to: Mark, here: Mark, hour: number | null, departure: string | null, view: number[][] | null, zoom: number, isComplete: boolean}} */
const state = {
  lines: [],
  choices: [],
  from: null,
  to: null,
  here: null,
  hour: null,
  departure: null,
  view: null,
  zoom: ZOOM,
  isComplete: true,
};

/** Return the map's padding, which keeps routes clear of the bottom panel (#sheet), its buttons and the panel with the next turn. */
function padding() {
  const [whole, sheet, turn, button] = ["map", "sheet", "turn", "find-help"].map((id) => byId(id).getBoundingClientRect());
  if (sheet.width < whole.width * 0.7) {
    // The SOS buttons float over the lower right corner.
    return { top: 72, bottom: 130, left: sheet.right - whole.left + 56, right: 150 };
  }
  // The destination's pin needs room above the route.
  const top = turn.height + 58;
  const bottom = Math.min(sheet.height + button.height + 28, whole.height - top - 40);
  return { top, bottom: Math.max(0, bottom), left: 36, right: 36 };
}

function drawNotice() {
  const isAbsent = document.body.classList.contains("no-map");
  say(byId("no-map"), isAbsent ? t("no_map") : state.isComplete ? "" : t("map_incomplete"));
}

function showAbsence() {
  document.body.classList.toggle("no-map", !map);
  drawNotice();
}

async function drawLabels() {
  // The cards offer the same choice, so she can do without labels whose code does not load.
  const labels = map && state.choices.length ? await import("./route-labels.js").catch(() => null) : null;
  map?.setLabels(labels?.routeLabels(state.choices, (at) => map.project(at)) ?? []);
}

/**
 * Return the route that a tap has hit, if any. Where routes share a street, the chosen one stays chosen.
 * @param {Choice[]} choices
 * @param {import("../shared/geometry.js").Point} at
 * @param {number} metresPerPixel
 */
function tappedRoute(choices, at, metresPerPixel) {
  const pixels = (/** @type {Choice} */ { line, isChosen }) => locate(line, at).aside / metresPerPixel - Number(isChosen);
  return choices.filter((choice) => pixels(choice) < FINGER_PX).sort((a, b) => pixels(a) - pixels(b))[0];
}

/**
 * Return the place whose records a tap asks for, if any. That is the destination or a risky stretch, and while she compares routes, any
 * place. During a walk, a stray tap elsewhere must not cover the next turn.
 * @param {import("../shared/geometry.js").Point} at
 */
function askedAbout(at) {
  const finger = FINGER_PX * map.metresPerPixel;
  if (state.to && metresBetween(state.to, at) < finger) {
    return state.to;
  }
  const isHit = ({ properties, geometry }) => properties.part === "risky" && locate(geometry.coordinates, at).aside < finger;
  return state.choices.length || state.lines.some(isHit) ? at : null;
}

export const scene = {
  get hasView() {
    return state.view !== null;
  },

  /** @param {object[]} lines @param {Mark} from @param {Mark} to @param {Choice[]} choices The routes between which a tap chooses. */
  draw(lines, from, to, choices = []) {
    Object.assign(state, { lines, from, to, choices });
    map?.setWalks(lines);
    drawLabels();
    map?.mark("from", from);
    map?.mark("to", to);
  },

  /** @param {Mark} here */
  setHere(here) {
    state.here = here;
    map?.mark("here", here);
  },

  /** Show the risk of this hour of the week, and the closures at the departure. @param {number} hour @param {string | null} departure */
  setHour(hour, departure) {
    Object.assign(state, { hour, departure });
    map?.setHour(hour);
    map?.setDeparture(departure);
  },

  /** Move and zoom the map so that all these [lon, lat] points are visible. @param {number[][]} view */
  fit(view, zoom = ZOOM) {
    Object.assign(state, { view, zoom });
    map?.show(view, { padding: padding(), zoom });
  },

  resetView() {
    state.view = null;
    map?.resetView();
  },

  /** Fit the map to the points of the last `fit` again. Call this after the bottom panel has changed its height. */
  refit() {
    if (state.view) {
      scene.fit(state.view, state.zoom);
    }
  },

  /** @param {{city?: string, bounds?: number[], centre?: number[], onclick: (at: any) => void, ondrag: () => void}} options */
  async open(options) {
    // Pass the height of the turn panel to CSS, which keeps the map's attribution visible below it.
    new ResizeObserver(() => byId("map").style.setProperty("--turn-height", `${byId("turn").offsetHeight}px`)).observe(byId("turn"));
    /** @param {import("../shared/geometry.js").Point} at */
    const onclick = (at) => {
      const route = tappedRoute(state.choices, at, map.metresPerPixel);
      const place = askedAbout(at);
      clearTimeout(tapTimer);
      if (route && !route.isChosen) {
        route.choose();
      } else if (place) {
        tapTimer = setTimeout(() => map.isMoving || showRecords(place), DOUBLE_TAP_MS);
      } else {
        options.onclick(at);
      }
    };
    const onstate = (/** @type {boolean} */ isComplete) => {
      state.isComplete = isComplete;
      drawNotice();
    };
    /** Plain streets would look safe, so the map's key says that data are missing. @param {import("../shared/geometry.js").Point} centre */
    const isPlain = (centre) => document.body.classList.toggle("no-crime-data", lacksCrimeData(centre));
    map = await openMap(byId("map"), {
      label: t("map_label"),
      hour: state.hour,
      ...options,
      onclick,
      isPlain,
      onstate,
      onfail: showAbsence,
    }).catch(() => null);
    map?.onZoom(drawLabels);
    showAbsence();
    onLanguage(drawNotice);
    scene.draw(state.lines, state.from, state.to, state.choices);
    scene.setHere(state.here);
    if (state.hour !== null) {
      scene.setHour(state.hour, state.departure);
    }
    if (state.view) {
      map?.show(state.view, { padding: padding(), zoom: state.zoom, isInstant: true });
    }
  },
};
