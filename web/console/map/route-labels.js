// @ts-check
// The labels of the routes that are being compared on the map. This file is loaded when there first are any.

import { byId, make } from "../shared/dom.js";
import { cut, locate } from "../shared/geometry.js";

/** @typedef {import("../shared/geometry.js").Point} Point */
/** @typedef {{line: number[][], time: string, name: string, isChosen: boolean, choose: () => void}} Choice */

/** @typedef {{x: number, y: number, width: number, height: number}} Box Its centre and its size, in pixels. */

/** A label stands at one of these shares of its route. The ends are left to the start and the destination. */
const SHARES = [0.5, 0.45, 0.55, 0.4, 0.6, 0.35, 0.65, 0.3, 0.7, 0.25, 0.75, 0.2, 0.8];
/** The room between a label and its line, in which its tip stands, and the least room between two labels. */
const GAP_PX = 8;

/** @param {number[]} position @returns {Point} */
const point = ([lon, lat]) => ({ lon, lat });

/** @param {Choice} choice @returns {HTMLElement} */
function labelElement({ time, name, isChosen, choose }) {
  const onclick = (/** @type {Event} */ event) => {
    // The map would take the same tap for one on the line below the label.
    event.stopPropagation();
    choose();
  };
  // The cards offer the same choice to keyboards and screen readers.
  const attributes = { class: `route-label${isChosen ? " chosen" : ""}`, "aria-hidden": "true", onclick };
  return make("div", attributes, make("b", {}, time), make("span", {}, name));
}

/** Measure a label. Its size depends on the language, the screen and the size of her text. @param {HTMLElement} element */
function sizeOf(element) {
  byId("map").append(element);
  const { offsetWidth: width, offsetHeight: height } = element;
  element.remove();
  return { width, height };
}

/** @param {Box} a @param {Box} b */
const areApart = (a, b) =>
  Math.abs(a.x - b.x) >= (a.width + b.width + GAP_PX) / 2 || Math.abs(a.y - b.y) >= (a.height + b.height + GAP_PX) / 2;

/** Return the points at which a route's label may stand, those furthest from the other routes first. @param {Choice} choice @param {Choice[]} all */
function pointsOn({ line }, all) {
  const { length } = locate(line, point(line[0]));
  const others = all.filter((other) => other.line !== line);
  return SHARES.map((share) => point(cut(line, share * length, length)[0] ?? line[0]))
    .map((at) => ({ at, room: Math.min(length, ...others.map((other) => locate(other.line, at).aside)) }))
    .sort((a, b) => b.room - a.room)
    .map(({ at }) => at);
}

/**
 * Return the labels of the routes, placed so that none covers another. If the map is too small for all, only the chosen route has
 * one.
 * @param {Choice[]} choices
 * @param {(at: Point) => {x: number, y: number}} project Returns where a point is on the screen.
 * @returns {{at: Point, isBelow: boolean, element: HTMLElement}[]}
 */
export function routeLabels(choices, project) {
  const options = choices.map((choice) => {
    const element = labelElement(choice);
    const size = sizeOf(element);
    const points = pointsOn(choice, choices);
    const spot = (/** @type {Point} */ at, /** @type {boolean} */ isBelow) => {
      const { x, y } = project(at);
      return { at, isBelow, element, box: { x, y: y + (isBelow ? 1 : -1) * (GAP_PX + size.height / 2), ...size } };
    };
    return points.flatMap((at) => [spot(at, false), spot(at, true)]);
  });
  /** Return the first spots, one for each of these routes, that fit beside those that are taken. @returns {typeof options[0] | undefined} */
  const fit = (/** @type {typeof options} */ [spots, ...rest], /** @type {typeof options[0]} */ taken = []) => {
    for (const spot of spots?.filter(({ box }) => taken.every((other) => areApart(box, other.box))) ?? []) {
      const found = fit(rest, [...taken, spot]);
      if (found) {
        return found;
      }
    }
    return spots ? undefined : taken;
  };
  const labels = fit(options) ?? fit(options.filter((_, i) => choices[i].isChosen)) ?? [];
  for (const { element, isBelow } of labels) {
    element.classList.toggle("below", isBelow);
  }
  return labels;
}
