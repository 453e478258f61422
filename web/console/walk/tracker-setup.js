// @ts-check
// The dialog that connects a tracker app. It offers a link for an app on this phone, and a QR code for an app on another phone.

import { rpc } from "../shared/call.js";
import { showDialog } from "../shared/dialog.js";
import { make, say } from "../shared/dom.js";
import { recall, remember } from "../shared/preferences.js";
import { reason, t } from "../shared/words.js";

const POLL_MS = 3000;
const QR_LIBRARY = "../../vendor/uqr/uqr.mjs";
const STORES = {
  "App Store": "https://apps.apple.com/app/traccar-client/id843156974",
  "Google Play": "https://play.google.com/store/apps/details?id=org.traccar.client",
};
const OTHER_APPS = { owntracks: "OwnTracks", overland: "Overland", gpslogger: "GPSLogger" };

/** @param {string} text */
async function qrCode(text) {
  const { data, size } = (await import(QR_LIBRARY)).encode(text, { border: 4 });
  const d = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : ""))).join("");
  return make("svg", { class: "qr", viewBox: `0 0 ${size} ${size}`, role: "img", "aria-label": t("tracker_scan") }, make("path", { d }));
}

/** Return the tracker of an earlier set-up if it has never been heard from, or else a new one. The server shows a key only once. */
async function unusedTracker() {
  const known = recall("unusedTracker");
  if (known && (await rpc("my_trackers")).some((tracker) => tracker.tracker_id === known.tracker_id && !tracker.last_heard_at)) {
    return known;
  }
  const { tracker_id, links } = await rpc("add_tracker", { tracker_id: crypto.randomUUID(), name: t("tracker_name") });
  remember("unusedTracker", { tracker_id, links });
  return { tracker_id, links };
}

/** Add a tracker and show how to connect it. Resolves when the dialog is closed. */
export async function setUpTracker() {
  const steps = make("div");
  const state = make("p", { class: "note", role: "status" }, t("tracker_waiting"));
  const closed = showDialog(t("tracker_title"), [steps, state], [{ label: t("done") }]);
  let timer;
  try {
    const { tracker_id, links } = await unusedTracker();
    const others = Object.entries(OTHER_APPS).map(([app, name]) => make("a", { href: links[app] }, name));
    const stores = Object.entries(STORES).map(([name, href]) =>
      make("a", { class: "button", href, target: "_blank", rel: "noreferrer" }, name),
    );
    const code = await qrCode(links.traccar_qr).catch(() => "");
    steps.append(
      make(
        "ol",
        { class: "tracker-steps" },
        make("li", {}, make("p", {}, t("tracker_install")), make("div", { class: "row" }, stores)),
        make(
          "li",
          {},
          make("a", { class: "button", href: links.traccar }, t("tracker_open")),
          make("p", { class: "soft" }, t("tracker_scan")),
          code,
        ),
        make("li", {}, t("tracker_turn_on")),
      ),
      make("p", { class: "row soft" }, t("tracker_others"), others),
    );
    timer = setInterval(async () => {
      const trackers = await rpc("my_trackers").catch(() => []);
      if (trackers.some((tracker) => tracker.tracker_id === tracker_id && tracker.last_heard_at)) {
        remember("unusedTracker", null);
        say(state, t("tracker_heard"));
      }
    }, POLL_MS);
  } catch (error) {
    say(state, reason(error));
  }
  await closed;
  clearInterval(timer);
}
