// @ts-check
// API calls that carry the walker's cancel code or duress code.

import { person } from "../account/session.js";
import { rpc } from "../shared/call.js";
import { now } from "../shared/clock.js";
import { read, write } from "../shared/store.js";
import { state } from "../state/state.js";

/** After a code, alert-positions.js sends positions for this long. */
const FOLLOW_MS = 1800000;

/** Store until when positions must be sent. @param {number} at When the code was used. */
async function followAfterCode(at) {
  await write("after-code", { person: await person(), until: at + FOLLOW_MS });
}

/** Return whether she has lately used a code, which may have been the duress code. */
export async function followsCode() {
  const code = await read("after-code");
  return Boolean(code) && code.person === (await person()) && now() <= code.until;
}

/**
 * Keep sending positions after a walk or an alert was ended somewhere else, such as on the page of a warning. The duress code may have
 * been used there.
 * @param {string} endedAt
 */
export async function followAfterEnd(endedAt) {
  if (state.hasCode) {
    await followAfterCode(Date.parse(endedAt));
  }
}

/**
 * If a call was given a code and did not refuse it, store until when positions must be sent. A call that got no response counts too,
 * because the server may have received it.
 * @param {any} given
 * @param {any} [error]
 */
export async function noteCode(given, error) {
  if (given.code && error?.code !== "SR093") {
    await followAfterCode(now());
  }
}

/** Call an API function that may be given a code. @param {string} name @param {any} given */
export async function rpcWithCode(name, given) {
  try {
    const answer = await rpc(name, given);
    await noteCode(given);
    return answer;
  } catch (error) {
    await noteCode(given, error);
    throw error;
  }
}
