// @ts-check
// The SOS section of /settings: the countdown, and the cancel and duress codes.

import { rpc } from "./call.js";
import { byId, inputById, make, say } from "./dom.js";
import { attempt, onSubmit } from "./forms.js";
import { refreshHelp } from "./help.js";
import { Refusal } from "./http.js";
import { preference, setPreference } from "./preferences.js";
import { t } from "./words.js";

const COUNTDOWNS_S = [0, 5, 10, 20, 30, 60];
const CODE = /^\d{4,8}$/;

let settings = { countdown_s: 0, has_code: false };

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
  say(byId("codes-state"), t(settings.has_code ? "codes_on" : "codes_off"));
  say(byId("codes-open"), t(settings.has_code ? "codes_change" : "codes_set"));
  byId("current-code-field").hidden = byId("codes-remove").hidden = !settings.has_code;
  /** @type {HTMLFormElement} */ (byId("codes")).reset();
  byId("codes").hidden = true;
}

/** @param {object} codes */
async function save(codes) {
  settings = await rpc("set_alert_settings", { ...codes, current_code: inputById("current-code").value.trim() || null });
  draw();
  byId("codes-open").focus();
  await refreshHelp();
}

export async function showSos() {
  drawCountdown(); // Draw before the request, so that the countdown can be changed even when offline.
  settings = await rpc("my_alert_settings");
  draw();
}

byId("countdown").onchange = () => setPreference("countdown", Number(inputById("countdown").value));
byId("codes-open").onclick = () => {
  byId("codes-open").hidden = true;
  byId("codes").hidden = false;
  byId(settings.has_code ? "current-code" : "new-cancel-code").focus();
};
byId("codes-remove").onclick = () => attempt("codes-trouble", () => save({ cancel_code: "" }));
onSubmit("codes", async () => {
  const [cancel, duress] = ["new-cancel-code", "new-duress-code"].map((id) => inputById(id).value.trim());
  // Validate here, because the server would read an empty cancel code as a request to remove both codes.
  if (!CODE.test(cancel) || (duress && !CODE.test(duress)) || cancel === duress) {
    throw new Refusal(422, { code: "codes" });
  }
  await save({ cancel_code: cancel, duress_code: duress || null });
});
