// @ts-check
// These functions change a running watch. They move its deadline, replace its route, begin a ride, set the note and create share links.

import { personalLink } from "../account/own-account.js";
import { rpc } from "../shared/call.js";
import { now } from "../shared/clock.js";
import { outbox } from "../shared/outbox.js";
import { recall, remember } from "../shared/preferences.js";
import { read, write } from "../shared/store.js";
import { change, refresh, state } from "../state/state.js";
import { deadline } from "./deadline.js";
import { changeWalk, changeWatch, refreshWatch, tracking } from "./tracking.js";

const MINUTE_MS = 60000;
const EXTENSION_MINUTES = 10;
/** The server accepts deadlines of up to 24 hours. */
export const MOST_MINUTES = 1440;
/** A locked phone sends no positions, so a walk that is watched by its arrival time has these checks turned off. */
export const WITHOUT_POSITIONS = { silence_after: null, deviation_m: null, still_after: null };
/** A check that has been turned off needs a value to come on again. */
const WITH_POSITIONS = { silence_after: "10 minutes", deviation_m: 100, still_after: "5 minutes" };

/** Return after how many minutes the server would count a walker on this route as late. @param {any} feature */
export const minutesAllowed = (feature) => feature.properties.allowed_s / 60;

/** @param {number} minutes */
export const inMinutes = (minutes) => new Date(now() + minutes * MINUTE_MS).toISOString();

/** Return the minutes until the arrival deadline, or 0 if it has passed or there is none. */
export function minutesLeft(watch = tracking.watch) {
  const at = tracking.queuedDeadline || (watch ? watch.expected_at : deadline());
  return Math.max(0, (Date.parse(at) - now()) / MINUTE_MS || 0);
}

export const checkIn = () => changeWatch("check_in");

/** Fetch the watch, because another device may have changed it since the last poll. */
const currentWatch = () => rpc("my_watch", { journey_id: tracking.walk?.journey_id });

/** Send a new deadline, or queue it if the server does not answer. @param {number} minutes From now. */
export async function moveDeadline(minutes) {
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

export async function extendWalk() {
  const watch = await currentWatch().catch(() => tracking.watch);
  await moveDeadline(Math.min(MOST_MINUTES, minutesLeft(watch) + EXTENSION_MINUTES));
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
 * Switch the walk to another route, which ends a ride.
 * @param {any} feature
 * @param {import("./tracking.js").Place} to
 * @param {number} walking_speed_mps The pace for which the route was found.
 */
export async function replaceRoute(feature, to, walking_speed_mps) {
  const watch = await currentWatch();
  const isForOldRoute = Date.parse(watch.expected_at) === Date.parse(tracking.walk?.routeDeadline ?? "");
  // A time that she chose for a ride or for another destination says nothing about this route, and neither does one that has passed.
  const needsNewTime = isForOldRoute || watch.is_riding || to !== tracking.walk?.to || minutesLeft(watch) === 0;
  // Null leaves the deadline to the server, but with check-ins it would remove the deadline.
  const expected_at = watch.check_in_every ? inMinutes(minutesAllowed(feature)) : null;
  await changeWatch("watch_journey", { route: feature.geometry, walking_speed_mps, ...(needsNewTime && { expected_at }) });
  await changeWalk({ line: feature.geometry.coordinates, route: feature.properties, to, routeDeadline: needsNewTime ? expected_at : null });
}

/** Go on without a route, which ends a ride. */
export async function dropRoute() {
  await changeWatch("watch_journey", { route: null });
  await changeWalk({ line: [], route: undefined });
}

/** @param {import("./tracking.js").WatchBy} watchBy */
export async function changeWatchBy(watchBy) {
  await changeWatch("watch_journey", watchBy === "time" ? WITHOUT_POSITIONS : WITH_POSITIONS);
  await changeWalk({ watchBy });
}

/** Take a walk over from another device, which stops sending positions at its next poll. */
export async function continueHere() {
  const device_id = (await read("device")) ?? crypto.randomUUID();
  await write("device", device_id);
  await changeWatch("continue_walk", { device_id }).finally(refreshWatch);
}

/** Return whether the server still lists the link that Share has given out last. */
export const isLinkWorking = () => state.shares.some(({ share_id }) => share_id === recall("share")?.share_id);

/** Return a link by which a friend follows the walk. The last one is reused while it works and shows the same. @param {boolean} showRoute */
export async function shareWalk(showRoute) {
  const journey_id = tracking.walk?.journey_id;
  const fits = recall("share")?.journey_id === journey_id && recall("share").show_route === showRoute;
  await refresh(fits ? ["who_can_see_me"] : []);
  const share = fits && isLinkWorking() ? recall("share") : await change("share_journey", { journey_id, show_route: showRoute });
  remember("share", share);
  return personalLink(share.link);
}
