// @ts-check
// These functions change a running watch. They move its deadline, replace its route, begin a ride, set the note and create share links.

import { rpc } from "./call.js";
import { now } from "./clock.js";
import { deadline } from "./deadline.js";
import { outbox } from "./outbox.js";
import { personalLink } from "./own-account.js";
import { changeWalk, changeWatch, refreshWatch, tracking } from "./tracking.js";
import { wishes } from "./wishes.js";

const MINUTE_MS = 60000;
/** The arrival deadline is the expected duration times SPARE_FACTOR, plus SPARE_MINUTES, because people stop and wait at traffic lights. */
const SPARE_FACTOR = 1.25;
const SPARE_MINUTES = 5;
const EXTENSION_MINUTES = 10;
/** The server accepts deadlines of up to 24 hours. */
export const MOST_MINUTES = 1440;

/** Return after how many minutes a walker on this route counts as late. @param {any} feature */
export const minutesAllowed = (feature) => (feature.properties.duration_s / 60) * SPARE_FACTOR + SPARE_MINUTES;

/** @param {number} minutes */
export const inMinutes = (minutes) => new Date(now() + minutes * MINUTE_MS).toISOString();

/** Return the minutes until the arrival deadline, or 0 if it has passed or there is none. */
export function minutesLeft(watch = tracking.watch) {
  const at = tracking.queuedDeadline || (watch ? watch.expected_at : deadline());
  return Math.max(0, (Date.parse(at) - now()) / MINUTE_MS || 0);
}

/** @param {number[][]} coordinates */
const lineString = (coordinates) => JSON.stringify({ type: "LineString", coordinates });

/**
 * Return the route and check settings for `watch_journey`. If the walker chose to be watched by arrival time only, the checks for leaving
 * the route, for standing still and for missing positions are turned off, so that the phone can be locked.
 * @param {import("./tracking.js").Walk} walk
 */
export const checksOf = ({ watchBy, line }) => ({
  route: line.length ? lineString(line) : null,
  walking_speed_mps: wishes().walking_speed_mps,
  ...(watchBy === "time" ? { silence_after: null, deviation_m: null } : { still_after: "5 minutes" }),
});

export const checkIn = () => changeWatch("check_in");

/** Fetch the watch, because another device may have changed it since the last poll. */
const currentWatch = () => rpc("my_watch", { journey_id: tracking.walk?.journey_id });

/** Send a new deadline, or queue it if the server does not answer. @param {number} minutes From now. */
async function sendDeadline(minutes) {
  const given = { journey_id: tracking.walk?.journey_id ?? "", expected_at: inMinutes(minutes) };
  // A deadline must not overtake a queued one, which would then replace it.
  if (!tracking.queuedDeadline) {
    try {
      return await changeWatch("extend_watch", given);
    } catch (error) {
      if (!error.isPassing) {
        throw error;
      }
    }
  }
  await outbox.add("extend_watch", given);
  tracking.queuedDeadline = given.expected_at;
  refreshWatch();
}

/** @param {number} minutes From now. */
export async function moveDeadline(minutes) {
  await sendDeadline(minutes);
  await changeWalk({ hasOwnTime: true });
}

export async function extendWalk() {
  const watch = await currentWatch().catch(() => tracking.watch);
  await sendDeadline(Math.min(MOST_MINUTES, minutesLeft(watch) + EXTENSION_MINUTES));
}

/** @param {number} minutes The time until she expects to arrive. */
export const beginRide = (minutes) => changeWatch("set_ride", { expected_at: inMinutes(minutes) });

/** @param {string} note An empty note removes the old one. */
export async function setNote(note) {
  if (note !== (tracking.watch?.note ?? "")) {
    await changeWatch("set_walk_note", { note: note || null });
  }
}

/**
 * Switch the walk to another route, which ends a ride. A deadline that she has chosen for this destination stays. Any other allows for the
 * new route, and on foot it never moves earlier.
 * @param {any} feature
 * @param {import("./tracking.js").Place} to
 */
export async function replaceRoute(feature, to) {
  const { walk } = tracking;
  const watch = await currentWatch();
  const left = watch.is_riding || to !== walk?.to ? 0 : minutesLeft(watch);
  const hasOwnTime = Boolean(walk?.hasOwnTime) && left > 0;
  const minutes = hasOwnTime ? left : Math.max(left, minutesAllowed(feature));
  await setChecks(watch, minutes, { line: feature.geometry.coordinates, route: feature.properties, to, hasOwnTime });
}

/** Change how the walk is watched, or drop its route. This ends a ride. @param {Partial<import("./tracking.js").Walk>} changes */
export async function changeChecks(changes) {
  const watch = await currentWatch();
  await setChecks(watch, Math.max(minutesLeft(watch), SPARE_MINUTES), changes);
}

/** @param {any} watch @param {number} minutes @param {Partial<import("./tracking.js").Walk>} changes */
async function setChecks({ check_in_every, tell_arrival }, minutes, changes) {
  const { walk } = tracking;
  if (walk) {
    await changeWatch("watch_journey", {
      expected_at: inMinutes(minutes),
      check_in_every,
      tell_arrival,
      ...checksOf({ ...walk, ...changes }),
    });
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
