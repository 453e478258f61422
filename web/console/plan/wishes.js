// @ts-check
// The walker's pace, her need for step-free ways, and the places that she keeps away from. Only this browser stores them.

import { preference, recall, recallList } from "../shared/preferences.js";
import { distance, t } from "../shared/words.js";

/** @typedef {{name: string, lon: number, lat: number, radius_m: number, kind?: string, missing_house_number?: string, notice?: string}} AvoidedPlace */

/** The paces on offer, in metres per second. */
export const PACES = { very_slow: 0.6, slow: 1, usual: 1.33, fast: 1.6 };

/** @returns {AvoidedPlace[]} */
export const avoidedPlaces = () => recallList("keepAway") ?? [];

/** Return a number that grows with each change of the options. A route notes it, and so needs no copy of the places. @returns {number} */
export const optionsVersion = () => Number(recall("optionsVersion")) || 0;

/** Return whether she has changed the options since a route was found. @param {any} route */
export const isOutdated = (route) => Boolean(route) && (route.optionsVersion ?? 0) < optionsVersion();

/** Return a text's key for each way in which a route falls short of her options. @param {any} walk @param {any} answer @returns {string[]} */
export function unmetWishKeys(walk, { needsSteps = false, start_obstacle, end_obstacle }) {
  const caution = (/** @type {string} */ name) => walk.cautions.includes(name) && name;
  return [
    caution("inside_keep_away"),
    caution("approaches_keep_away"),
    (preference("avoidSteps") || preference("stepFree")) && (needsSteps || caution("steps")) && "has_steps",
    start_obstacle === "steps" && "begins_steps",
    end_obstacle === "steps" && "ends_steps",
    end_obstacle === "inaccessible" && "ends_inaccessible",
    end_obstacle === "partly_accessible" && "ends_partly_accessible",
    caution("step_free_carriageway"),
    caution("step_free_old_map"),
    caution("step_free_unknown"),
  ].filter((key) => key !== false);
}

/** Put a route's unmet wishes into words. @param {any} walk @param {string[]} keys */
export function wishSentences(walk, keys = walk?.unmetWishes ?? []) {
  const metres = (/** @type {string} */ key) => (key === "inside_keep_away" ? walk.keep_away_m : walk.step_free_unknown_m);
  return keys.map((key) => t(key, { distance: distance(Math.max(10, metres(key))) }));
}

/** Return a sentence for each way in which a route falls short of her options. @param {any} walk @param {any} answer */
export const unmetWishes = (walk, answer) => wishSentences(walk, unmetWishKeys(walk, answer));

/** Return the arguments that every search for a walk needs. A default is undefined, and so is not sent. */
export function wishes() {
  const circles = avoidedPlaces().map(({ lon, lat, radius_m }) => ({ lon, lat, radius_m }));
  return {
    walking_speed_mps: preference("pace") ?? undefined,
    step_free: preference("stepFree") || undefined,
    keep_away: circles.length ? circles : undefined,
  };
}
