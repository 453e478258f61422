// @ts-check
// The headline of a running watch: the time at which the walker is checked on.

import { byId, say } from "../shared/dom.js";
import { recall } from "../shared/preferences.js";
import { clock, fromNow, t } from "../shared/words.js";
import { deadlineOf } from "./due.js";
import { tracking } from "./tracking.js";

/** Return the last deadline that the server has confirmed, also after a reload without a network. @returns {string | null} */
export function deadline() {
  const { walk, watch } = tracking;
  if (watch) {
    return deadlineOf(watch);
  }
  const stored = recall("deadline");
  return walk && stored?.journey_id === walk.journey_id ? stored.at : null;
}

export function drawDeadline() {
  const { watch, queuedDeadline } = tracking;
  const at = deadline();
  byId("deadline").hidden = watch ? watch.state === "alarm" && !watch.isSilent : !at;
  byId("watch-times").hidden = !at;
  if (at) {
    say(byId("deadline-time"), clock(at));
    say(byId("deadline-left"), fromNow(at));
  }
  say(byId("deadline-queued"), queuedDeadline && t("time_not_sent", { time: clock(queuedDeadline) }));
}
