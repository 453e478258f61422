// @ts-check
// Send the positions of a walk. While all is well they go in pairs, which halves a phone's calls.

import { metresBetween } from "../shared/geometry.js";
import { sendPoints } from "../shared/outbox.js";
import { pointOf } from "../shared/position.js";
import { followsCode } from "../sos/codes.js";
import { isSilenced } from "../sos/silence.js";
import { state } from "../state/state.js";
import { isCalm } from "./current-walk.js";

/** @typedef {import("../shared/position.js").Fix} Fix */

/** A position is held back only if the server's last one is newer and nearer than this. */
const PAIR_MS = 10000;
const PAIR_M = 30;
/** A position waits this long for the next, which never comes if she stands still. */
const HOLD_MS = 6500;

/** @type {{journey_id: string, fix: Fix} | null} */
let lastSent = null;
/** @type {{journey_id: string, fix: Fix, resolve: (isConfirmed: Promise<boolean> | boolean) => void}[]} */
let held = [];
let timer = 0;
let hasOwnAlert = () => false;

/** Name the function that knows of an alert on this page, which the server may not have yet. @param {() => boolean} isOpen */
export function hurryWhile(isOpen) {
  hasOwnAlert = isOpen;
}

/** Return whether an alert is open, or may be open and hidden. */
const mayHaveAlert = async () => hasOwnAlert() || isSilenced() || state.alerts.length > 0 || (await followsCode());

/** Queue the positions that are held back, and resolve once they are in the outbox. */
export async function releasePositions() {
  const pair = held;
  held = [];
  clearTimeout(timer);
  if (pair.length) {
    lastSent = pair[pair.length - 1];
    const { journey_id } = lastSent;
    const points = await Promise.all(pair.map(({ fix }) => pointOf(fix)));
    const { confirmed } = await sendPoints(journey_id, points).catch(() => ({ confirmed: false }));
    for (const { resolve } of pair) {
      resolve(confirmed);
    }
  }
}

/**
 * Send a position, and resolve to whether the server confirms it in time.
 * @param {string} journey_id
 * @param {Fix} fix
 * @returns {Promise<boolean>}
 */
export async function sendPosition(journey_id, fix) {
  const mayWait = isCalm() && !(await mayHaveAlert());
  if (held.some((other) => other.journey_id !== journey_id)) {
    releasePositions();
  }
  const addsLittle = lastSent?.journey_id === journey_id && fix.at - lastSent.fix.at < PAIR_MS && metresBetween(fix, lastSent.fix) < PAIR_M;
  return new Promise((resolve) => {
    held.push({ journey_id, fix, resolve });
    if (mayWait && addsLittle && held.length === 1) {
      timer = setTimeout(releasePositions, HOLD_MS);
    } else {
      releasePositions();
    }
  });
}

// A page that is hidden may never run again.
document.addEventListener("visibilitychange", releasePositions);
