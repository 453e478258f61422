// @ts-check
// The dialog that asks whether the phone will be locked, and so how the walk is watched: by arrival time only, through this page with
// the screen on, or through a tracker app. The walker is about to leave, so it has at most 40 words.

import { person } from "../account/session.js";
import { rpc } from "../shared/call.js";
import { showDialog } from "../shared/dialog.js";
import { make, say } from "../shared/dom.js";
import { preference, setPreference } from "../shared/preferences.js";
import { pushPanel, pushState } from "../shared/push.js";
import { ago, t } from "../shared/words.js";
import { setUpTracker } from "./tracker-setup.js";

/** @typedef {import("./tracking.js").WatchBy} WatchBy */

/** Resolve to the time of the last message from any of the person's tracker apps. @returns {Promise<string | undefined>} */
async function trackerHeardAt() {
  const trackers = (await person()) ? await rpc("my_trackers").catch(() => []) : [];
  return trackers
    .flatMap(({ last_heard_at }) => last_heard_at ?? [])
    .sort()
    .at(-1);
}

/**
 * Ask how the walk should be watched. Save the choice and resolve to it, or resolve to null if the dialog was dismissed.
 * @param {"start" | "change"} purpose Whether the walk starts with the answer.
 * @param {WatchBy} chosen
 * @returns {Promise<WatchBy | null>}
 */
export async function chooseWatch(purpose, chosen = preference("watchBy") ?? "time") {
  const trackerState = make("span", { class: "soft", hidden: true });
  const options = /** @type {const} */ (["time", "screen", "tracker"]).map((value) => {
    const onchange = () => {
      chosen = value;
    };
    const words = [make("strong", {}, t(`by_${value}`)), make("span", { class: "soft" }, t(`by_${value}_more`))];
    const input = make("input", { type: "radio", name: "watch-by", checked: value === chosen, onchange });
    return make("label", { class: "option" }, input, make("span", {}, words, value === "tracker" ? trackerState : null));
  });
  const heard = trackerHeardAt();
  heard.then((at) => say(trackerState, at ? t("tracker_last_heard", { ago: ago(at) }) : t("tracker_none")));
  const content = [make("fieldset", { "aria-label": t("lock_title") }, options), pushState() === "off" ? pushPanel(true) : null];
  // "Not now" would read as an answer to the question, and she might walk off unwatched.
  const [confirm, decline] = purpose === "start" ? [t("start"), t("dont_start")] : [t("done"), t("close")];
  const buttons = [{ label: confirm, value: "yes", isMain: true }, { label: decline }];
  if (!(await showDialog(t("lock_title"), content, buttons))) {
    return null;
  }
  if (chosen === "tracker" && !(await heard)) {
    await setUpTracker();
    if (!(await trackerHeardAt())) {
      return chooseWatch(purpose, chosen);
    }
  }
  setPreference("watchBy", chosen);
  return chosen;
}
