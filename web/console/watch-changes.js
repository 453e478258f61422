// @ts-check
// These functions change a running watch. They move its deadline, replace its route, begin a ride, set the note and create share links.

import { rpc } from "./call.js";
import { now } from "./clock.js";
import { personalLink } from "./own-account.js";
import { changeWalk, changeWatch, tracking } from "./tracking.js";

const MINUTE_MS = 60000;
/** The arrival deadline is the expected duration times SPARE_FACTOR, plus SPARE_MINUTES, because people stop and wait at traffic lights. */
const SPARE_FACTOR = 1.25;
const SPARE_MINUTES = 5;
const EXTENSION_MINUTES = 10;

/** Return after how many minutes a walker on this route counts as late. @param {any} feature */
export const minutesAllowed = (feature) => (feature.properties.duration_s / 60) * SPARE_FACTOR + SPARE_MINUTES;

/** @param {number} minutes */
export const inMinutes = (minutes) => new Date(now() + minutes * MINUTE_MS).toISOString();

/** Return the minutes until the arrival deadline, or 0 if it has passed or there is none. */
export const minutesLeft = (watch = tracking.watch) => Math.max(0, (Date.parse(watch?.expected_at) - now()) / MINUTE_MS || 0);

/** @param {number[][]} coordinates */
const lineString = (coordinates) => JSON.stringify({ type: "LineString", coordinates });

/**
 * Return the route and check settings for `watch_journey`. If the walker chose to be watched by arrival time only, the checks for leaving
 * the route, for standing still and for missing positions are turned off, so that the phone can be locked.
 * @param {import("./tracking.js").Walk} walk
 */
export const checksOf = ({ watchBy, line }) => ({
  route: line.length ? lineString(line) : null,
  ...(watchBy === "time" ? { silence_after: null, deviation_m: null } : { still_after: "5 minutes" }),
});

export const checkIn = () => changeWatch("check_in");

/** @param {number} minutes From now. */
export const moveDeadline = (minutes) => changeWatch("extend_watch", { expected_at: inMinutes(minutes) });

export const extendWalk = () => moveDeadline(minutesLeft() + EXTENSION_MINUTES);

/** @param {number} minutes The time until she expects to arrive. */
export const beginRide = (minutes) => changeWatch("set_ride", { expected_at: inMinutes(minutes) });

/** @param {string} note An empty note removes the old one. */
export async function setNote(note) {
  if (note !== (tracking.watch?.note ?? "")) {
    await changeWatch("set_walk_note", { note: note || null });
  }
}

/**
 * Switch the walk to another route, and give the watch the new route and arrival deadline. This ends a ride.
 * @param {any} feature
 * @param {import("./tracking.js").Place} to
 */
export async function replaceRoute(feature, to) {
  const line = feature.geometry.coordinates;
  await changeWatch("replace_route", { route: lineString(line), expected_at: inMinutes(minutesAllowed(feature)) });
  await changeWalk({ line, route: feature.properties, to });
}

/** Change how the walk is watched, or drop its route. This ends a ride. @param {Partial<import("./tracking.js").Walk>} changes */
export async function changeChecks(changes) {
  const { walk } = tracking;
  if (walk) {
    const watch = await rpc("my_watch", { journey_id: walk.journey_id });
    const { check_in_every, tell_arrival } = watch;
    const expected_at = inMinutes(Math.max(minutesLeft(watch), SPARE_MINUTES));
    await changeWatch("watch_journey", { expected_at, check_in_every, tell_arrival, ...checksOf({ ...walk, ...changes }) });
    await changeWalk(changes);
  }
}

/** Return a link by which a friend follows the walk. The last link is reused if `showRoute` is unchanged. @param {boolean} showRoute */
export async function shareWalk(showRoute) {
  const { walk } = tracking;
  if (!walk?.link || Boolean(walk.linkShowsRoute) !== showRoute) {
    const { link } = await rpc("share_journey", { journey_id: walk?.journey_id, show_route: showRoute });
    await changeWalk({ link: await personalLink(link), linkShowsRoute: showRoute });
  }
  return tracking.walk?.link ?? "";
}
