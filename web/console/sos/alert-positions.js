// @ts-check
// Send positions to the walker's open alerts while no walk is sending them, and keep an SOS that is waiting at her newest position.
//
// The page cannot know whether a code was the duress code, so it also sends positions for a while after every code. The server discards
// them unless an alert is open. Nothing here may show on the screen. For that reason the positions bypass the outbox, which would hold up
// signing out while it has anything to send. Only those of a waiting SOS are queued, because they must arrive after it.

import { person } from "../account/session.js";
import { rpc } from "../shared/call.js";
import { now } from "../shared/clock.js";
import { isDue, lastFix, noteFix, pointOf, whereAmI } from "../shared/position.js";
import { onTracking, ownWalk } from "../walk/tracking.js";
import { followsCode } from "./codes.js";
import { moveWaitingSos, queuePosition } from "./help-call.js";
import { isUnconfirmed } from "./help-store.js";

const CHECK_MS = 3000;
/** Browsers report no positions while the phone stands still, so request one this often. */
const HEARTBEAT_MS = 30000;
/** The server keeps only this many positions of one call. */
const MOST_POINTS = 100;

/** @type {() => any} */
let ownAlert = () => null;
/** @type {number | null} */
let sensor = null;
/** @type {import("../shared/position.js").Fix | null} */
let lastTaken = null;
let askedAt = 0;
/** @type {object[]} */
let unsent = [];
let isSending = false;

async function isWanted() {
  if (isUnconfirmed(ownAlert())) {
    return true;
  }
  if (!(await person()) || ownWalk()) {
    return false;
  }
  if (ownAlert()) {
    return true;
  }
  if (!(await followsCode())) {
    return false;
  }
  // Never make the browser ask for permission, because its question would give the walker away. Safari may report "prompt" although it
  // has allowed this page to use the location, so a position that the page has already seen counts as permission too.
  const permission = await navigator.permissions?.query({ name: "geolocation" }).catch(() => null);
  return permission?.state === "granted" || (permission?.state !== "denied" && lastFix() !== null);
}

async function send() {
  if (isSending || !unsent.length) {
    return;
  }
  const points = unsent;
  unsent = [];
  isSending = true;
  try {
    await rpc("record_alert_points", { points });
  } catch (error) {
    if (error.isPassing) {
      unsent = [...points, ...unsent].slice(-MOST_POINTS);
    }
  } finally {
    isSending = false;
  }
}

/** @param {import("../shared/position.js").Fix | null} fix */
async function take(fix) {
  if (fix && sensor !== null && isDue(fix, lastTaken)) {
    lastTaken = fix;
    if (isUnconfirmed(ownAlert())) {
      // A walk queues its own positions.
      await (ownWalk() ? moveWaitingSos(fix) : queuePosition(fix)).catch(() => null);
      return;
    }
    const point = await pointOf(fix);
    unsent.push(point);
    await send();
  }
}

async function check() {
  if (!(await isWanted().catch(() => false))) {
    if (sensor !== null) {
      navigator.geolocation?.clearWatch(sensor);
    }
    sensor = lastTaken = null;
    unsent = [];
    return;
  }
  if (sensor === null) {
    askedAt = now();
    sensor = navigator.geolocation?.watchPosition((position) => take(noteFix(position)), null, { enableHighAccuracy: true });
  } else if (now() - Math.max(askedAt, lastTaken?.at ?? 0) > HEARTBEAT_MS) {
    askedAt = now();
    await take(await whereAmI());
  }
  await send();
}

/** @param {() => any} findAlert Returns the open alert that needs this device's position, or null. */
export function beginAlertPositions(findAlert) {
  ownAlert = findAlert;
  onTracking(check);
  setInterval(check, CHECK_MS);
  check();
}
