// @ts-check
// The walk in progress and its watch, which is the server's monitoring of the walk. Every page of
// the console runs this module, so positions are sent whichever page is open.

import { onPerson } from "./account.js";
import { rpc } from "./call.js";
import { now } from "./clock.js";
import { followAfterEnd, rpcWithCode } from "./codes.js";
import { outbox } from "./outbox.js";
import { personalLink } from "./own-account.js";
import { isDue, noteFix, pointOf, whereAmI } from "./position.js";
import { keepScreenOn } from "./screen.js";
import { person } from "./session.js";
import { read, remove, write } from "./store.js";

/** @typedef {"screen" | "tracker" | "time"} WatchBy */
/** @typedef {{lon: number, lat: number, name: string}} Place */
/**
 * @typedef {object} Walk
 * @property {string} journey_id
 * @property {string} [person] The walker's id. It is missing, as are `route` and `watchBy`, if an earlier release stored the walk.
 * @property {Place} to
 * @property {number[][]} line
 * @property {any} [route] The GeoJSON properties of the chosen route, as `safe_routes` returned them.
 * @property {WatchBy} [watchBy]
 * @property {string} [link]
 * @property {boolean} [linkShowsRoute]
 */

const POLL_MS = 5000;
const GOOD_ACCURACY_M = 70;
/**
 * Request a position at least this often. Browsers report no positions while the phone stands still, and the server raises an alarm if it
 * receives none for too long.
 */
const HEARTBEAT_MS = 30000;
/** The arrival deadline is the expected duration times SPARE_FACTOR, plus SPARE_MS, because people stop and wait at traffic lights. */
const SPARE_FACTOR = 1.25;
const SPARE_MS = 300000;
const EXTENSION_MS = 600000;
/** The end of a walk with a code waits at most this long for the queued positions to be sent. */
const FLUSH_MS = 2000;

export const tracking = {
  /** @type {Walk | null} */
  walk: null,
  /** The last response of my_watch. @type {any} */
  watch: null,
  /** The error of the last my_watch call, or null. @type {any} */
  failure: null,
  isLocationDenied: false,
  /**
   * The time of the newest accurate position that the server has accepted from this page. It is tracked here because `my_watch` can lag
   * behind by up to 15 s.
   */
  deliveredAt: 0,
  /** The time of the newest position that a tracker app has added to a walk. */
  trackedAt: 0,
  /** The alert that she has just ended. The watch takes some seconds to follow. */
  endedAlertId: "",
  /** The walk that has just ended. @type {{journey_id: string, to: Place, hasArrived: boolean, at: number} | null} */
  ended: null,
};

/** @type {(() => unknown)[]} */
const listeners = [];
/** @type {number | null} */
let sensor = null;
/** @type {import("./position.js").Fix | null} */
let lastSent = null;
/** Counts changes to the watch. If the count changes during a poll, the poll's response may be out of date and is ignored. */
let writes = 0;
let isPolling = false;

/** Call `listener` whenever the walk, its watch or the position changes. @param {() => unknown} listener */
export const onTracking = (listener) => listeners.push(listener);

function announce() {
  for (const listener of listeners) {
    listener();
  }
}

/** Return the deadline for a walk of this many seconds that starts now. @param {number} seconds */
export const deadlineFor = (seconds) => new Date(now() + seconds * 1000 * SPARE_FACTOR + SPARE_MS).toISOString();

/** @param {number[][]} coordinates */
const lineString = (coordinates) => JSON.stringify({ type: "LineString", coordinates });

/**
 * Return the route and check settings for `watch_journey`. If the walker chose to be watched by arrival time only, the checks for leaving
 * the route, for standing still and for missing positions are turned off, so that the phone can be locked.
 * @param {Walk} walk
 */
const checksOf = ({ watchBy, line }) => ({
  route: lineString(line),
  ...(watchBy === "time" ? { silence_after: null, deviation_m: null } : { still_after: "5 minutes" }),
});

/**
 * Call an API function that changes the current walk's watch, and store the updated watch that it returns.
 * @param {string} name
 * @param {object} given
 */
async function changeWatch(name, given = {}) {
  const watch = await rpc(name, { journey_id: tracking.walk?.journey_id, ...given });
  writes++;
  await takeWatch(watch);
}

/** @param {any} watch */
async function takeWatch(watch) {
  if (watch.journey_id !== tracking.walk?.journey_id) {
    return;
  }
  tracking.watch = watch;
  tracking.failure = null;
  if (watch.state === "ended") {
    // The end of a walk needs no code at its destination.
    if (!watch.is_at_destination) {
      await followAfterEnd(watch.ended_at);
    }
    await finish(["arrived", "last_seen_at_destination"].includes(watch.reason), Date.parse(watch.ended_at));
  } else {
    announce();
  }
}

/** @param {Partial<Walk>} changes */
async function keep(changes) {
  if (tracking.walk) {
    tracking.walk = { ...tracking.walk, ...changes };
    await write("walk", tracking.walk);
    announce();
  }
}

/** @param {import("./position.js").Fix} fix */
async function record(fix) {
  const { walk } = tracking;
  tracking.isLocationDenied = false;
  announce();
  if (!walk || !isDue(fix, lastSent)) {
    return;
  }
  lastSent = fix;
  if (!(await person())) {
    return;
  }
  await outbox.add("record_points", { journey_id: walk.journey_id, points: [await pointOf(fix)] });
  if ((await outbox.flush()) && fix.accuracy <= GOOD_ACCURACY_M) {
    tracking.deliveredAt = fix.at;
    announce();
  }
}

function listenToSensor() {
  stopSensor();
  /** @param {GeolocationPositionError} error */
  const failed = (error) => {
    tracking.isLocationDenied = error.code === error.PERMISSION_DENIED;
    announce();
  };
  sensor = navigator.geolocation.watchPosition((position) => record(noteFix(position)), failed, { enableHighAccuracy: true });
}

function stopSensor() {
  if (sensor !== null) {
    navigator.geolocation.clearWatch(sensor);
    sensor = null;
  }
}

/** Keep the screen on if this page is responsible for sending the walk's positions (`watchBy` is "screen"). */
const holdScreen = () => keepScreenOn(tracking.walk !== null && (tracking.walk.watchBy ?? "screen") === "screen", announce);

export async function refreshWatch() {
  const { walk } = tracking;
  if (!walk) {
    return;
  }
  const before = writes;
  try {
    const watch = await rpc("my_watch", { journey_id: walk.journey_id });
    if (walk.watchBy === "tracker") {
      const unused = ["no_walk", "before_walk", "alert", "elsewhere"];
      const sending = (await rpc("my_trackers")).filter(({ last_result }) => !unused.includes(last_result));
      tracking.trackedAt = Math.max(0, ...sending.map(({ last_position_at }) => Date.parse(last_position_at) || 0));
    }
    if (writes === before) {
      await takeWatch(watch);
    }
  } catch (error) {
    if (walk.journey_id !== tracking.walk?.journey_id) {
      return;
    }
    // A 404 from our API means that the walk was deleted on another device, so end it here too.
    if (error.status === 404 && error.code) {
      await finish(false, now());
      return;
    }
    tracking.failure = error;
    announce();
  }
}

/** @param {Walk | null} walk */
function follow(walk) {
  Object.assign(tracking, { walk, watch: null, failure: null, deliveredAt: 0, trackedAt: 0 });
  lastSent = null;
  if (walk) {
    listenToSensor();
  } else {
    stopSensor();
  }
  holdScreen();
  announce();
}

/** @param {boolean} hasArrived @param {number} at */
async function finish(hasArrived, at) {
  if (tracking.walk) {
    tracking.ended = { journey_id: tracking.walk.journey_id, to: tracking.walk.to, hasArrived, at };
    follow(null);
    await remove("walk");
  }
}

/**
 * Start a journey and its watch.
 * @param {any} feature The chosen route: a GeoJSON feature from the response of `safe_routes`.
 * @param {{from: Place, to: Place, watchBy: WatchBy, checkInEvery: string, tellArrival: boolean}} plan
 */
export async function startWalk(feature, { from, to, watchBy, checkInEvery, tellArrival }) {
  const journey_id = crypto.randomUUID();
  const walk = { journey_id, person: await person(), to, line: feature.geometry.coordinates, route: feature.properties, watchBy };
  await rpc("start_journey", { journey_id, from_lon: from.lon, from_lat: from.lat, to_lon: to.lon, to_lat: to.lat });
  const expected_at = deadlineFor(feature.properties.duration_s);
  let watch;
  try {
    const settings = { expected_at, check_in_every: checkInEvery || null, tell_arrival: tellArrival, ...checksOf(walk) };
    watch = await rpc("watch_journey", { journey_id, ...settings });
  } catch (error) {
    // Queue a call that ends the journey, in case the failed request succeeded and only its
    // response was lost. The server would otherwise watch a walk that this page does not show, and
    // would eventually alert the contacts.
    await outbox.add("end_journey", { journey_id, arrived: false });
    throw error;
  }
  await write("walk", walk);
  tracking.ended = null;
  follow(walk);
  await takeWatch(watch);
}

/**
 * End a walk. When offline, the call stays in the outbox, and the server keeps watching the walk until the call arrives.
 *
 * A call with a code is queued only if it cannot be sent at once, so that the code is normally never stored. If the server refuses that
 * first attempt, this function throws and the walk goes on.
 * @param {boolean} arrived
 * @param {string} [code]
 * @param {Walk | null} walk
 */
export async function endWalk(arrived, code, walk = tracking.walk) {
  const given = { journey_id: walk?.journey_id, ended_at: new Date(now()).toISOString(), arrived, code };
  let isSent = false;
  if (code) {
    // Send the last positions first, because older ones may contradict the arrival.
    await Promise.race([outbox.flush(), new Promise((resolve) => setTimeout(resolve, FLUSH_MS))]);
    try {
      await rpcWithCode("end_journey", given);
      isSent = true;
    } catch (error) {
      if (!error.isPassing && error.status !== 401) {
        throw error;
      }
    }
  }
  if (!isSent) {
    await outbox.add("end_journey", given, { walk });
  }
  if (walk?.journey_id === tracking.walk?.journey_id) {
    await finish(arrived, now());
  }
  outbox.flush().then(announce);
}

/** Take up a walk again whose end the server has refused. Resolves to false if another walk has begun meanwhile. @param {Walk} walk */
export async function restoreWalk(walk) {
  if (((await read("walk")) ?? walk).journey_id !== walk.journey_id) {
    return false;
  }
  await write("walk", walk);
  tracking.ended = null;
  follow(walk);
  refreshWatch();
  return true;
}

export const checkIn = () => changeWatch("check_in");

export function extendWalk() {
  const from = Math.max(now(), Date.parse(tracking.watch?.expected_at) || 0);
  return changeWatch("extend_watch", { expected_at: new Date(from + EXTENSION_MS).toISOString() });
}

/** Switch the walk to another route, and give the watch the new route and arrival deadline. @param {any} feature @param {Place} to */
export async function replaceRoute(feature, to) {
  const line = feature.geometry.coordinates;
  const expected_at = deadlineFor(feature.properties.duration_s);
  await changeWatch("replace_route", { route: lineString(line), expected_at });
  await keep({ line, route: feature.properties, to });
}

/** @param {WatchBy} watchBy */
export async function changeWatchBy(watchBy) {
  const { walk } = tracking;
  if (walk) {
    const { expected_at, check_in_every, tell_arrival } = await rpc("my_watch", { journey_id: walk.journey_id });
    const later = new Date(Math.max(Date.parse(expected_at), now() + SPARE_MS)).toISOString();
    await changeWatch("watch_journey", { expected_at: later, check_in_every, tell_arrival, ...checksOf({ ...walk, watchBy }) });
    await keep({ watchBy });
    await holdScreen();
  }
}

/** Return a link by which a friend follows the walk. The last link is reused if `showRoute` is unchanged. @param {boolean} showRoute */
export async function shareWalk(showRoute) {
  const { walk } = tracking;
  if (!walk?.link || Boolean(walk.linkShowsRoute) !== showRoute) {
    const { link } = await rpc("share_journey", { journey_id: walk?.journey_id, show_route: showRoute });
    await keep({ link: await personalLink(link), linkShowsRoute: showRoute });
  }
  return tracking.walk?.link ?? "";
}

/** Load the current walk from the browser's storage, because another tab may have started or ended it, and refresh its watch. */
async function resume() {
  const [stored, me] = await Promise.all([read("walk"), person()]);
  // Ignore a stored walk of another person. If nobody is signed in because the session has expired, keep showing the walk, with a request
  // to sign in.
  const walk = stored && (!me || (stored.person ?? me) === me) ? stored : null;
  if (walk?.journey_id !== tracking.walk?.journey_id) {
    follow(walk);
  } else if (walk) {
    listenToSensor();
    holdScreen();
  }
  await refreshWatch();
}

export function beginTracking() {
  onPerson(resume);
  document.addEventListener("visibilitychange", () => document.hidden || resume());
  addEventListener("online", refreshWatch);
  navigator.serviceWorker?.addEventListener("message", refreshWatch);
  setInterval(async () => {
    if (!isPolling) {
      isPolling = true;
      await refreshWatch().finally(() => {
        isPolling = false;
      });
    }
  }, POLL_MS);
  setInterval(async () => {
    const isQuiet = tracking.walk && !tracking.isLocationDenied && now() - (lastSent?.at ?? 0) > HEARTBEAT_MS;
    const fix = isQuiet && (await whereAmI());
    if (fix) {
      await record(fix);
    }
  }, HEARTBEAT_MS / 2);
}
