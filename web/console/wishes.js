// @ts-check
// The walker's pace, her need for step-free ways, and the places that she keeps away from. Only this browser stores them.

import { preference, recall, recallList } from "./preferences.js";

/** @typedef {{name: string, lon: number, lat: number, radius_m: number, kind?: string, missing_house_number?: string, notice?: string}} AvoidedPlace */

/** The paces on offer, in metres per second. */
export const PACES = { very_slow: 0.6, slow: 1, usual: 1.33, fast: 1.6 };

/** @returns {AvoidedPlace[]} */
export const avoidedPlaces = () => recallList("keepAway") ?? [];

/** Return a number that grows with each change of the options. A route notes it, and so needs no copy of the places. @returns {number} */
export const optionsVersion = () => Number(recall("optionsVersion")) || 0;

/** Return whether she has changed the options since a route was found. @param {any} route */
export const isOutdated = (route) => Boolean(route) && (route.optionsVersion ?? 0) < optionsVersion();

/** Return the arguments that every search for a walk needs. A default is undefined, and so is not sent. */
export function wishes() {
  const circles = avoidedPlaces().map(({ lon, lat, radius_m }) => ({ lon, lat, radius_m }));
  return {
    walking_speed_mps: preference("pace") ?? undefined,
    step_free: preference("stepFree") || undefined,
    keep_away: circles.length ? circles : undefined,
  };
}
