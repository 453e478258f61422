// @ts-check
// The ways to get help that need no account and no internet: a phone call and a text message.

import { rpc } from "../shared/call.js";
import { emergencyNumber } from "../shared/city.js";
import { byId } from "../shared/dom.js";
import { lastFix } from "../shared/position.js";
import { recallList, remember } from "../shared/preferences.js";
import { clock, t } from "../shared/words.js";

export const isIos = () =>
  /iPhone|iPad/.test(navigator.userAgent) || (/Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 1);

/**
 * Return the cached list of accepted contacts, or null if the server has not sent it yet.
 * @returns {{name: string, phone: string | null}[] | null}
 */
export const knownContacts = () => recallList("contacts");

/** Cache the data that an SOS needs when the phone is offline: the contacts' phone numbers, and whether cancelling requires a code. */
export async function refreshHelp() {
  try {
    const [contacts, settings, unreachable] = await Promise.all([
      rpc("my_contacts"),
      rpc("my_alert_settings"),
      rpc("my_unreachable_addresses"),
    ]);
    const accepted = contacts.filter(({ state }) => state === "accepted");
    remember(
      "contacts",
      accepted.map(({ name, channel, address }) => ({ name, phone: channel === "sms" ? address : null })),
    );
    const invited = contacts.filter(({ state }) => state === "invited").map(({ name }) => name);
    remember("invited", invited);
    remember("hasCode", settings.has_code);
    remember("unreachable", unreachable);
  } catch {
    // If the requests fail, keep the previously cached data.
  }
  return knownContacts();
}

function textLink() {
  const fix = lastFix();
  const [lat, lon] = fix ? [fix.lat.toFixed(5), fix.lon.toFixed(5)] : [];
  const position = `${lat},${lon} https://www.openstreetmap.org/?mlat=${lat}&mlon=${lon}`;
  const body = encodeURIComponent(fix ? t("sms_with_position", { time: clock(fix.at), position }) : t("sms_without_position"));
  const numbers = (knownContacts() ?? []).flatMap(({ phone }) => phone ?? []).join(",");
  // Use a different URL format on iOS, which sends a standard sms: link only to the first recipient.
  return isIos() ? `sms://open?addresses=${numbers}&body=${body}` : `sms:${numbers}?body=${body}`;
}

export function drawEmergencyLinks() {
  const number = emergencyNumber();
  for (const link of document.querySelectorAll(".call")) {
    link.setAttribute("href", `tel:${number}`);
    if (link.textContent !== t("call", { number })) {
      link.textContent = t("call", { number });
    }
  }
  byId("help-text").setAttribute("href", textLink());
}
