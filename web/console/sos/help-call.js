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

/**
 * Write her position into an SOS that is still waiting, because she may have run from where she pressed. The first message to her contacts
 * can leave before any later call arrives.
 * @param {import("../shared/position.js").Fix} fix
 */
export const moveWaitingSos = ({ lon, lat, accuracy, at }) =>
  outbox.amend(({ name }) => name === "raise_sos", { lon, lat, accuracy_m: accuracy, position_at: new Date(at).toISOString() });

/** Queue a position for her alert. The SOS may be on its way already, so changing it is not enough. @param {import("../shared/position.js").Fix} fix */
export async function queuePosition(fix) {
  await moveWaitingSos(fix);
  await outbox.add("record_alert_points", { points: [await pointOf(fix)] });
}

/** Queue the last known position with its time. In the SOS itself, contacts would take it for her current position. */
export async function queueOldPosition() {
  const fix = lastKnownFix();
  if (fix && now() - fix.at <= USABLE_MS) {
    await outbox.add("record_alert_points", { points: [await pointOf(fix)] });
  }
}
