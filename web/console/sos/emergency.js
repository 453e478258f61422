// @ts-check
// The ways to get help that need no account and no internet: a phone call and a text message.

import { emergencyNumber } from "../shared/city.js";
import { byId } from "../shared/dom.js";
import { lastKnownFix } from "../shared/position.js";
import { ago, clock, t } from "../shared/words.js";
import { state } from "../state/state.js";

export const isIos = () =>
  /iPhone|iPad/.test(navigator.userAgent) || (/Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 1);

/** Draw "Text my contacts". @param {boolean} isSilent Whether a call could give her away. */
export function drawTextLink(isSilent) {
  const fix = lastKnownFix();
  const [lat, lon] = fix ? [fix.lat.toFixed(5), fix.lon.toFixed(5)] : [];
  const position = `${lat},${lon} https://www.openstreetmap.org/?mlat=${lat}&mlon=${lon}`;
  const text = fix ? t("sms_with_position", { time: clock(fix.at), ago: ago(fix.at), position }) : t("sms_without_position");
  const body = encodeURIComponent(isSilent ? `${t("sms_do_not_call")} ${text}` : text);
  const numbers = (state.contacts ?? []).flatMap(({ phone }) => phone ?? []).join(",");
  // Use a different URL format on iOS, which sends a standard sms: link only to the first recipient.
  byId("help-text").setAttribute("href", isIos() ? `sms://open?addresses=${numbers}&body=${body}` : `sms:${numbers}?body=${body}`);
}

export function drawEmergencyLinks() {
  const number = emergencyNumber();
  for (const link of document.querySelectorAll(".call")) {
    link.setAttribute("href", `tel:${number}`);
    if (link.textContent !== t("call", { number })) {
      link.textContent = t("call", { number });
    }
  }
}
