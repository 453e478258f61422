// @ts-check
// The search that Start makes. Since the routes were shown, the walker may have moved, a way may have been closed, the hour may have
// changed, and she may have signed in to an account with another language.

import { metresBetween } from "../shared/geometry.js";
import { lastFix, USABLE_MS, whereAmI } from "../shared/position.js";
import { findWalks } from "./walks.js";

/** @typedef {import("../shared/geometry.js").Point} Point */

/** Start waits at most this long for a new position, and for a search whose earlier result can stand in. */
const PATIENCE_MS = 3000;
/** From further away, the walk would begin with "You have left the route". */
const SAME_START_M = 40;

/** Resolve to where she is, or else to where she was a few minutes ago, or to null. */
export const presentPosition = async () => (await whereAmI(PATIENCE_MS, 0)) ?? lastFix(USABLE_MS);

/**
 * Resolve to the response of `safe_routes` for now. Resolve to null if the server is too busy or too slow, and the shown routes can stand
 * in: a busy server refuses searches first, and a walker must not go unwatched because of that.
 * @param {Point} start
 * @param {Point} destination
 * @param {import("./comparison.js").Comparison} shown
 */
export async function searchForNow(start, destination, shown) {
  const search = findWalks(start, destination, { guided: shown.isSafestChosen ? "safest" : "all" });
  if (!shown.isCurrent || metresBetween(start, shown.start) > SAME_START_M) {
    return search;
  }
  const answer = search.catch((error) => (error.isPassing ? null : Promise.reject(error)));
  return Promise.race([answer, new Promise((resolve) => setTimeout(resolve, PATIENCE_MS, null))]);
}
