// @ts-check
// Rebuild a walk from the server's watch, after another device has started or changed it.

import { person } from "../account/session.js";
import { metresBetween } from "../shared/geometry.js";
import { refresh, state } from "../state/state.js";

/** @typedef {import("./tracking.js").Walk} Walk */

/** The destination of another device's walk is named after a saved place within this distance. */
const SAME_PLACE_M = 50;

/** Return the walk that a watch describes. @param {any} watch @returns {Promise<Walk>} */
export async function walkOf({ journey_id, to_lon, to_lat, route, silence_after }) {
  const end = to_lon === null ? null : { lon: to_lon, lat: to_lat };
  await refresh(end ? ["my_places"] : []).catch(() => null);
  const to = end && { ...end, name: state.places.find((place) => metresBetween(place, end) < SAME_PLACE_M)?.name ?? "" };
  return { journey_id, person: await person(), to, line: route?.coordinates ?? [], watchBy: silence_after ? "screen" : "time" };
}

/** Return whether a walk's route was erased, or begins or ends elsewhere than that of the watch. @param {Walk | null} walk @param {any} watch */
export function isOutdated(walk, watch) {
  if (walk?.isErased || !watch.route) {
    return Boolean(walk?.isErased);
  }
  const ends = [0, -1].map((end) => [walk?.line.at(end), watch.route.coordinates.at(end)]);
  return ends.some(([ours, theirs]) => !ours || metresBetween({ lon: ours[0], lat: ours[1] }, { lon: theirs[0], lat: theirs[1] }) > 1);
}
