// @ts-check
// The list of places nearby where somebody can help.

import { closureSentences } from "../plan/closures.js";
import { unmetWishes, wishes } from "../plan/wishes.js";
import { rpc } from "../shared/call.js";
import { byId, dialogById, make, say } from "../shared/dom.js";
import { bestFix } from "../shared/position.js";
import { distance, minutes, reason, t } from "../shared/words.js";
import { drawEmergencyLinks } from "../sos/emergency.js";

/** Return what she must know of the walk to a place. @param {any} place An entry of help_nearby that has a walk. */
function walkWarning({ walk: { properties }, start_obstacle, end_obstacle }) {
  // Nearly every walk is partly unknown, and saying so in each entry would bury the known barriers.
  const cautions = properties.cautions.filter((caution) => caution !== "step_free_unknown");
  return [...unmetWishes({ ...properties, cautions }, { start_obstacle, end_obstacle }), ...closureSentences(properties)].join(" ");
}

/** @param {any} place An entry of help_nearby, with or without a walk. */
function entry(place) {
  const { name, kind, lon, lat, address, status, open_until, length_m, duration_s, walk, end_obstacle, wheelchair } = place;
  const warning = walk ? walkWarning(place) : t("nearby_no_walk", { distance: distance(place.distance_m) });
  const title = name ?? t(`nearby_${kind}`);
  const open = open_until ? t("open_until", { time: open_until.slice(11) }) : t("open_always");
  const close = () => {
    dialogById("nearby").close();
    dialogById("help").close();
  };
  const link = make(
    "a",
    { href: `/walk#${new URLSearchParams({ to: `${lon},${lat}`, name: title })}`, onclick: close },
    make("strong", {}, title),
    walk ? make("span", {}, `${minutes(duration_s)} · ${distance(length_m)}`) : null,
    make("span", { class: "soft" }, [name && t(`nearby_${kind}`), address].filter(Boolean).join(" · ")),
    make("span", { class: status === "open" ? "open" : "soft" }, status === "open" ? open : t("open_unknown")),
    wheelchair === "yes" && !end_obstacle ? make("span", { class: "open" }, t("nearby_accessible")) : null,
    warning ? make("span", { class: "unmet" }, warning) : null,
  );
  return make("li", {}, link);
}

export async function showHelpNearby() {
  const state = byId("nearby-state");
  byId("nearby-list").replaceChildren();
  say(state, t("nearby_searching"));
  drawEmergencyLinks();
  dialogById("nearby").showModal();
  const here = await bestFix();
  if (!here) {
    say(state, t("position_refused"));
    return;
  }
  try {
    const wished = wishes();
    const answer = await rpc("help_nearby", { lon: here.lon, lat: here.lat, ...wished }, { bearer: null });
    const places = [...answer.places, ...(answer.places_without_walk ?? [])];
    byId("nearby-list").replaceChildren(...places.map(entry));
    const sentences = [!places.length && t("nearby_none"), (wished.step_free || wished.keep_away) && t("nearby_left_out")];
    say(state, sentences.filter(Boolean).join(" "));
  } catch (error) {
    say(state, reason(error));
  }
}
