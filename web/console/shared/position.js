// @ts-check
// This device's position.

import { now } from "./clock.js";
import { bearing, metresBetween } from "./geometry.js";
import { recall, remember } from "./preferences.js";

/**
 * @typedef {{lon: number, lat: number, accuracy: number, speed: number | null, heading: number | null, at: number}} Fix
 * `at` is in server time, and `heading` in degrees clockwise from north.
 */

const SEND_EVERY_MS = 5000;
const SEND_EVERY_M = 15;
export const USABLE_MS = 10 * 60000;
/** An older position would mislead those who read it in a text message. */
const KEPT_MS = 60 * 60000;
/** A shorter move may be noise, and gives no heading. */
const HEADING_M = 10;

/** @type {Fix | null} */
let last = null;
/** The position from which the next heading is measured. @type {Fix | null} */
let anchor = null;

/** Return the newest position that this page has seen, or null if there is none or it is older than `maxAge` milliseconds. */
export const lastFix = (maxAge = Infinity) => (last && now() - last.at <= maxAge ? last : null);

/** Return the newest position of the last hour that any page has seen, or null. It says nothing about the GPS now. @returns {Fix | null} */
export function lastKnownFix() {
  const stored = recall("position");
  if (stored && now() - stored.at > KEPT_MS) {
    remember("position", null);
    return last;
  }
  return stored?.at > (last?.at ?? 0) ? stored : last;
}

/** @param {GeolocationPosition} position */
export function noteFix({ coords, timestamp }) {
  const at = timestamp - (Date.now() - now());
  last = { lon: coords.longitude, lat: coords.latitude, accuracy: coords.accuracy, speed: coords.speed, heading: null, at };
  // Many phones report no heading at a walking pace, so fall back on the direction in which she has last moved.
  anchor ??= last;
  if (metresBetween(anchor, last) > Math.max(HEADING_M, last.accuracy)) {
    anchor = { ...last, heading: bearing(anchor, last) };
  }
  last.heading = Number.isFinite(coords.heading) ? coords.heading : anchor.heading;
  remember("position", last);
  return last;
}

/**
 * Ask the browser for the position once. Resolve to null if it refuses, or finds no position within `limit` milliseconds.
 * The browser may answer with a position that is `maximumAge` milliseconds old.
 * @returns {Promise<Fix | null>}
 */
export function whereAmI(limit = 10000, maximumAge = 15000) {
  return new Promise((resolve) => {
    const options = { timeout: limit, maximumAge, enableHighAccuracy: true };
    navigator.geolocation?.getCurrentPosition?.(
      (position) => resolve(noteFix(position)),
      () => resolve(null),
      options,
    );
    // Add our own timeout, because the browser's timeout does not run while its permission prompt is open.
    setTimeout(resolve, limit, null);
  });
}

/** Return a fresh position, or else one of the last ten minutes, so that a walker without GPS still gets a way to help. */
export async function bestFix() {
  return lastFix(30000) ?? (await whereAmI(lastFix(USABLE_MS) ? 3000 : undefined)) ?? lastFix(USABLE_MS);
}

/** Return whether a position is new enough, or far enough from the last one sent, to be sent. @param {Fix} fix @param {Fix | null} sent */
export const isDue = (fix, sent) => !sent || fix.at - sent.at >= SEND_EVERY_MS || metresBetween(fix, sent) >= SEND_EVERY_M;

/** Return a position as the API takes it, with the battery level if the browser reveals it. @param {Fix} fix */
export async function pointOf(fix) {
  const battery = await /** @type {any} */ (navigator).getBattery?.().catch(() => null);
  return {
    lon: fix.lon,
    lat: fix.lat,
    recorded_at: new Date(fix.at).toISOString(),
    accuracy_m: fix.accuracy,
    speed_mps: fix.speed ?? undefined,
    battery_pct: battery ? battery.level * 100 : undefined,
  };
}
