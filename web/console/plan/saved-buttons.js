// @ts-check
// The planner's buttons for the saved places.

import { byId, make } from "../shared/dom.js";

/** @typedef {import("./places.js").Place} Place */

let shownPlaces = "";

/**
 * Redraw the buttons only if the places have changed, because a tap is lost if its button is replaced while the finger is on it.
 * @param {Place[]} places
 * @param {(place: Place) => void} onchoose
 */
export function drawSavedButtons(places, onchoose) {
  if (JSON.stringify(places) !== shownPlaces) {
    shownPlaces = JSON.stringify(places);
    const button = (/** @type {Place} */ place) =>
      make("button", { type: "button", class: place.nameKey === "home" ? "first" : null, onclick: () => onchoose(place) }, place.name);
    byId("saved").replaceChildren(...places.map(button));
  }
}
