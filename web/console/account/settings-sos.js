// @ts-check
// The SOS section of /settings: the countdown, the cancel and duress codes, and the form that ends all alerts.

import { rpc } from "../shared/call.js";
import { SafeRouteError } from "../shared/client.js";
import { now } from "../shared/clock.js";
import { byId, inputById, make, say } from "../shared/dom.js";
import { attempt, onSubmit } from "../shared/forms.js";
import { preference, setPreference } from "../shared/preferences.js";
import { clock, t } from "../shared/words.js";
import { rpcWithCode } from "../sos/codes.js";
import { noteChange } from "../state/state.js";

const COUNTDOWNS_S = [0, 5, 10, 20, 30, 60];
const CODE = /^\d{4,8}$/;

let settings = { countdown_s: 0, has_code: false, reset_due_at: null };

/**
 * Draw the choices for the length of the SOS countdown. Other apps can store a countdown on the account. The server uses the account's or
 * this browser's countdown, whichever is longer, so choices shorter than the account's would have no effect and are left out.
 */
function drawCountdown() {
  const seconds = Math.max(preference("countdown"), settings.countdown_s);
  const choices = [...new Set([...COUNTDOWNS_S, settings.countdown_s, seconds])]
    .filter((n) => n >= settings.countdown_s)
    .sort((a, b) => a - b);
  const option = (n) => make("option", { value: n, selected: n === seconds }, n ? t("seconds", { n }) : t("no_countdown"));
  byId("countdown").replaceChildren(...choices.map(option));
  say(byId("account-countdown"), settings.countdown_s ? t("account_countdown", { n: settings.countdown_s }) : "");
}

function draw() {
  drawCountdown();
  say(
    byId("codes-state"),
    settings.reset_due_at ? t("codes_reset_due", { time: clock(settings.reset_due_at) }) : t(settings.has_code ? "codes_on" : "codes_off"),
  );
  say(byId("codes-open"), t(settings.has_code ? "codes_change" : "codes_set"));
  for (const id of ["current-code-field", "codes-keep", "duress-remove", "codes-remove"]) {
    byId(id).hidden = !settings.has_code;
  }
  /** @type {HTMLFormElement} */ (byId("codes")).reset();
  byId("codes").hidden = true;
}

/** @param {object} codes */
async function save(codes) {
  settings = await rpc("set_alert_settings", { ...codes, current_code: inputById("current-code").value.trim() || null });
  draw();
  say(byId("codes-saved"), t("codes_saved"));
  byId("codes-open").focus();
  await noteChange();
}

export async function showSos() {
  drawCountdown(); // Draw before the request, so that the countdown can be changed even when offline.
  settings = await rpc("my_alert_settings");
  draw();
}

byId("countdown").onchange = () => setPreference("countdown", Number(inputById("countdown").value));
byId("codes-open").onclick = () => {
  byId("codes-open").hidden = true;
  say(byId("codes-saved"), "");
  byId("codes").hidden = false;
  byId(settings.has_code ? "current-code" : "new-cancel-code").focus();
};
byId("codes-remove").onclick = () => attempt("codes-trouble", () => save({ cancel_code: "" }));
byId("duress-remove").onclick = () => attempt("codes-trouble", () => save({ duress_code: "" }));
onSubmit("codes", async () => {
  const [current, cancel, duress] = ["current-code", "new-cancel-code", "new-duress-code"].map((id) => inputById(id).value.trim());
  const isComplete = cancel || (settings.has_code && duress);
  if (!isComplete || [cancel, duress].some((code) => code && !CODE.test(code)) || duress === (cancel || current)) {
    throw new SafeRouteError(422, "codes");
  }
  // Send null for an empty field, which keeps its code. An empty string would remove the code.
  await save({ cancel_code: cancel || null, duress_code: duress || null });
});
// This form is always shown and always gives the same answer, so that it reveals neither a hidden alert nor which code was entered.
onSubmit("all-clear", async () => {
  say(byId("all-clear-state"), "");
  try {
    const said_at = new Date(now()).toISOString();
    await rpcWithCode("end_all_alerts", { code: inputById("all-clear-code").value.trim() || undefined, said_at });
    say(byId("all-clear-state"), t("all_clear_done"));
    byId("all-clear-state").scrollIntoView({ block: "center" });
  } finally {
    inputById("all-clear-code").value = "";
  }
  // The real code also restores settings that were changed with the duress code.
  showSos().then(noteChange, () => null);
});
