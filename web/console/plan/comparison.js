// @ts-check
// The routes that the planner has found, and the one that the walker has chosen: their cards, warnings, directions and lines.

import { now } from "../shared/clock.js";
import { byId, make } from "../shared/dom.js";
import { minutes, t } from "../shared/words.js";
import { lacksGuidance } from "../walk/maneuvers.js";
import { cards, facts, fetchGuidance, label, mapLines, steps, warningKinds } from "./walks.js";

/** Routes that were found for a time further from now than this are never started, because the safest way changes with the hour. */
const CURRENT_MS = 600000;

export class Comparison {
  #answer;
  #foundFor;
  #onchoose;
  #chosen;
  /** The routes whose guidance is being fetched. */
  #fetching = new Set();

  /**
   * @param {any} answer The response of the API function `safe_routes`.
   * @param {object} options
   * @param {import("../shared/geometry.js").Point} options.start The position from which the routes were requested.
   * @param {string | null} options.departure The time for which the routes were requested, or null for now.
   * @param {number | null} options.aversion The route with this aversion to risk is chosen at first, or else the safest.
   * @param {() => void} options.onchoose
   */
  constructor(answer, { start, departure, aversion, onchoose }) {
    this.start = { lon: start.lon, lat: start.lat };
    this.#answer = answer;
    this.#foundFor = departure ? Date.parse(departure) : now();
    this.#onchoose = onchoose;
    this.#chosen = answer.features.find(({ properties }) => properties.aversions.includes(aversion)) ?? answer.features.at(-1);
    this.translate();
  }

  /** Put the routes into her language. */
  translate() {
    byId("cards").replaceChildren(...cards(this.#answer.features, (feature) => this.#choose(feature)));
    this.draw();
  }

  /** The chosen route, as a GeoJSON feature. */
  get chosen() {
    return this.#chosen;
  }

  get isSafestChosen() {
    return this.#chosen === this.#answer.features.at(-1);
  }

  /** The kinds of warnings that are shown for the chosen route. */
  get warnings() {
    return warningKinds(this.#chosen.properties, this.#answer);
  }

  /** Whether these are the routes for setting out now. */
  get isCurrent() {
    return Math.abs(now() - this.#foundFor) < CURRENT_MS;
  }

  /** The points of all routes. @returns {number[][]} */
  get points() {
    return this.#answer.features.flatMap(({ geometry }) => geometry.coordinates);
  }

  /** The GeoJSON features that draw the routes. */
  get lines() {
    const others = this.#answer.features.filter((feature) => feature !== this.#chosen).map(({ geometry }) => geometry.coordinates);
    return mapLines(this.#chosen.geometry.coordinates, this.#chosen.properties, others);
  }

  /** @returns {import("../map/route-labels.js").Choice[]} */
  get choices() {
    return this.#answer.features.map((feature) => ({
      line: feature.geometry.coordinates,
      time: minutes(feature.properties.duration_s),
      name: label(feature.properties),
      isChosen: feature === this.#chosen,
      choose: () => this.#choose(feature),
    }));
  }

  /** @param {any} feature */
  #choose(feature) {
    this.#chosen = feature;
    this.draw();
    this.#onchoose();
  }

  /** Show the chosen route's warnings and directions, and fetch its guidance if that is missing. */
  draw() {
    const { properties, geometry } = this.#chosen;
    const card = byId("cards").children[this.#answer.features.indexOf(this.#chosen)];
    /** @type {HTMLInputElement} */ (card.querySelector("input")).checked = true;
    byId("chosen-gain").textContent = card.querySelector(".gain")?.textContent ?? "";
    const { summary, details } = facts(properties, this.#answer);
    byId("facts").replaceChildren(...summary);
    byId("details").replaceChildren(...details);
    byId("steps").replaceChildren(...steps(properties, geometry.coordinates));
    this.#addGuidance(this.#chosen);
  }

  /** Fetch a route's guidance if it has none. "Start" does not wait for it. @param {any} feature */
  async #addGuidance(feature) {
    if (!lacksGuidance(feature.properties) || this.#fetching.has(feature)) {
      return;
    }
    this.#fetching.add(feature);
    const card = byId("cards").firstChild;
    const guidance = await fetchGuidance(feature.properties, feature.geometry.coordinates).catch(() => undefined);
    this.#fetching.delete(feature);
    // Make a copy, because a walk that has started meanwhile would not notice a change to its route.
    feature.properties = { ...feature.properties, guidance };
    // A newer search may have replaced these routes.
    if (feature === this.#chosen && card?.isConnected) {
      byId("steps").replaceChildren(...steps(feature.properties, feature.geometry.coordinates));
      if (!guidance) {
        byId("details").append(make("li", { class: "soft" }, t("brief_directions")));
      }
    }
  }
}
