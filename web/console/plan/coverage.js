// @ts-check
// Offer the imported cities to a visitor who is in none of them, or whose position is unknown.

import { scene } from "../map/scene.js";
import { currentCity, knownCities, refreshLocalFacts } from "../shared/city.js";
import { byId, make, say } from "../shared/dom.js";
import { lastFix, whereAmI } from "../shared/position.js";
import { t } from "../shared/words.js";

/** @typedef {import("../shared/city.js").City} City */

/** From further away, the map leaves out residential streets. */
const CITY_ZOOM = 13.5;

/** Whether there is no map of the place where she is. */
export let isUnmapped = false;

/** Wait for her position and say so, because that can take many seconds indoors. */
export function locate() {
  say(byId("plan-locating"), t("locating"));
  return whereAmI().finally(() => say(byId("plan-locating"), ""));
}

/** Mark the button of the city that the map shows. @param {City} city */
function markCity(city) {
  for (const button of byId("city-list").querySelectorAll("button")) {
    button.setAttribute("aria-current", String(button.value === city.name));
  }
}

/** @param {City} city */
export function showCity(city) {
  markCity(city);
  scene.fit([city.centre], CITY_ZOOM);
}

/** Say so if there is no map of the place where she is, and list the cities unless she is in one. @param {(city: City) => void} onchoose */
export async function drawCoverage(onchoose) {
  const here = lastFix();
  const [facts, nearest] = await Promise.all([refreshLocalFacts(), currentCity()]);
  if (!here && lastFix()) {
    return;
  }
  isUnmapped = Boolean(facts) && (here ? !facts.is_mapped : !nearest);
  byId("unmapped").hidden = !isUnmapped;
  byId("cities").hidden = !nearest || (here !== null && !isUnmapped);
  if (nearest && !byId("city-list").hasChildNodes()) {
    /** @param {City} city */
    const button = (city) => make("button", { type: "button", value: city.name, onclick: () => onchoose(city) }, city.display_name);
    byId("city-list").append(...[nearest, ...knownCities().filter((city) => city !== nearest)].map(button));
    markCity(nearest);
  }
}
