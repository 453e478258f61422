// @ts-check
// Set up the watch of a new walk. The walk is stored before the first call, because the page may be reloaded before the answer arrives.

import { person } from "../account/session.js";
import { rpc } from "../shared/call.js";
import { outbox } from "../shared/outbox.js";
import { read, remove, write } from "../shared/store.js";

/** @typedef {[import("../shared/client.js").Name, object][]} Calls */

/** @param {string} journey_id @param {Calls} calls */
async function queue(journey_id, calls) {
  for (const [name, given] of calls) {
    await outbox.add(name, { journey_id, ...given });
  }
}

/** @param {string} journey_id @param {Calls} calls */
async function send(journey_id, calls) {
  let watch;
  for (const [done, [name, given]] of calls.entries()) {
    try {
      watch = await rpc(name, { journey_id, ...given });
    } catch (error) {
      if (!watch && !error.isPassing) {
        await outbox.add("end_journey", { journey_id, arrived: false });
        throw error;
      }
      await queue(journey_id, calls.slice(done));
      break;
    }
  }
  return watch;
}

/**
 * Send the calls that set up a watch, and resolve to the watch, or to undefined if the server has confirmed none of them.
 *
 * If a response is lost, the server may already be watching. The remaining calls then go to the outbox, because ending the walk instead
 * could tell her contacts that something is wrong.
 * @param {import("./tracking.js").Walk} walk
 * @param {Calls} calls
 */
export async function setUpWatch(walk, calls) {
  await write("set-up", { walk, calls });
  try {
    const watch = await send(walk.journey_id, calls);
    await write("walk", walk);
    return watch;
  } finally {
    await remove("set-up");
  }
}

/** Store the walk whose set-up an earlier page has left unfinished, and queue its calls. Repeating them changes nothing. */
export async function finishSetUp() {
  const left = await read("set-up");
  if (left && left.walk.person === (await person())) {
    await queue(left.walk.journey_id, left.calls);
    await write("walk", left.walk);
    await remove("set-up");
  }
}
