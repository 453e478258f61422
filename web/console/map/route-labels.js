// @ts-check
// The labels of the routes that are being compared on the map, and the route that a tap means.

import { make } from "../shared/dom.js";
import { cut, locate, metresBetween } from "../shared/geometry.js";

/** @typedef {import("../shared/geometry.js").Point} Point */
/** @typedef {{line: number[][], time: string, name: string, isChosen: boolean, choose: () => void}} Choice */

/** A label stands at one of these shares of its route. The ends are left to the start and the destination. */
const SHARES = [0.5, 0.45, 0.55, 0.4, 0.6, 0.35, 0.65, 0.3, 0.7, 0.25, 0.75, 0.2, 0.8];
/** A tap this near to a line is meant for it. */
const FINGER_PX = 22;

/** @param {number[]} position @returns {Point} */
const point = ([lon, lat]) => ({ lon, lat });

/**
 * Return a label for each route, at the point that is furthest from the other routes and from the labels before it.
 * @param {Choice[]} choices
 * @returns {{at: Point, element: HTMLElement}[]}
 */
export function routeLabels(choices) {
  /** @type {Point[]} */
  const taken = [];
  return choices.map(({ line, time, name, isChosen, choose }) => {
    const others = choices.filter((other) => other.line !== line);
    const { length } = locate(line, point(line[0]));
    const room = (/** @type {Point} */ at) =>
      // A label is about three times as wide as the gap that tells two lines apart.
      Math.min(...others.map((other) => 3 * locate(other.line, at).aside + length / 20), ...taken.map((label) => metresBetween(label, at)));
    const spots = SHARES.map((share) => point(cut(line, share * length, length)[0] ?? line[0])).map((at) => ({ at, room: room(at) }));
    const { at } = spots.reduce((best, spot) => (spot.room > best.room ? spot : best));
    taken.push(at);
    const onclick = (/** @type {Event} */ event) => {
      // The map would take the same tap for one on the line below the label.
      event.stopPropagation();
      choose();
    };
    // The cards offer the same choice to keyboards and screen readers.
    const attributes = { class: `route-label${isChosen ? " chosen" : ""}`, "aria-hidden": "true", onclick };
    return { at, element: make("div", attributes, make("b", {}, time), make("span", {}, name)) };
  });
}

/**
 * Return the route that a tap has hit, if any. Where routes share a street, the chosen one stays chosen.
 * @param {Choice[]} choices
 * @param {Point} at
 * @param {number} metresPerPixel
 */
export function tappedRoute(choices, at, metresPerPixel) {
  const pixels = (/** @type {Choice} */ { line, isChosen }) => locate(line, at).aside / metresPerPixel - Number(isChosen);
  return choices.filter((choice) => pixels(choice) < FINGER_PX).sort((a, b) => pixels(a) - pixels(b))[0];
}
