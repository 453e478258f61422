// @ts-check
// What an SOS tells the server.

import { phoneTimeZone } from "../shared/city.js";
import { now } from "../shared/clock.js";
import { outbox } from "../shared/outbox.js";
import { lastKnownFix, pointOf, USABLE_MS } from "../shared/position.js";
import { ownWalk } from "../walk/tracking.js";

/**
 * Return the arguments of an SOS.
 * @param {import("../shared/position.js").Fix | null} fix
 * @param {boolean} silent
 */
export function newCall(fix, silent) {
  const position = fix && { lon: fix.lon, lat: fix.lat, accuracy_m: fix.accuracy };
  const call = { alert_id: crypto.randomUUID(), raised_at: new Date(now()).toISOString(), journey_id: ownWalk()?.journey_id };
  return { ...call, ...position, time_zone: phoneTimeZone(), ...(silent && { silent }) };
}

/** Queue the last known position with its time. In the SOS itself, contacts would take it for her current position. */
export async function queueOldPosition() {
  const fix = lastKnownFix();
  if (fix && now() - fix.at <= USABLE_MS) {
    await outbox.add("record_alert_points", { points: [await pointOf(fix)] });
  }
}
