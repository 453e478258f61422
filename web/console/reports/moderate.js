// What people report, for moderators: those near each other together, each with what suggests abuse.

import { byId, make, say } from "../shared/dom.js";
import { reason } from "../shared/frame.js";
import { asOperator, isOperator, manual } from "../operate/operator.js";
import { clock, number } from "../shared/words.js";

const STATES = { waiting: "Waiting", accepted: "Accepted", refused: "Refused" };
let state = "waiting";
let mapNow = () => null;

async function decide(incident, decision, answer, trouble) {
  try {
    await asOperator("decide_incidents", { report_ids: [incident.report_id], state: decision, reason: answer.value.trim() || null });
    await show();
  } catch (error) {
    say(trouble, reason(error));
  }
}

function point(at) {
  mapNow()?.mark("to", at);
  mapNow()?.show([[at.lon, at.lat]]);
}

function row(incident) {
  const { kind, meaning, note, city, local_time: at, doubts, crimes_nearby: nearby, lon, lat, place } = incident;
  const answer = make("input", { maxlength: 500, "aria-label": `Reason, which the person reads (${meaning})`, placeholder: "Reason: the person reads it" });
  const trouble = make("p", { class: "trouble", role: "alert", hidden: true });
  const press = (label, decision, more) => make("button", { type: "button", onclick: () => decide(incident, decision, answer, trouble), ...more }, label);
  const crimes = nearby ? Object.entries(nearby).map(([what, n]) => `${what} ${number(n)}`).join(", ") || "none" : "not known";
  return make("li", { class: "incident" },
    make("div", { class: "who" },
      make("strong", {}, meaning ?? kind), make("span", { class: "soft" }, `${city}, place ${place} · ${clock(at)}`),
      note ? make("q", {}, note) : null,
      make("span", { class: "soft" }, `Crimes nearby in a year: ${crimes}`),
      doubts.map((doubt) => make("span", { class: "why" }, doubt)),
      incident.reason ? make("span", { class: "soft" }, `Answer: ${incident.reason}`) : null),
    answer, trouble,
    make("div", { class: "row" },
      state === "waiting" ? [press("Accept", "accepted", { class: "first" }), press("Refuse", "refused")] : press("Reopen", "waiting"),
      make("button", { type: "button", class: "quiet on-map", onclick: () => point({ lon, lat }) }, "Show on the map")));
}

async function show() {
  const { incidents, waiting, manual: page } = await asOperator("incidents_to_moderate", { state });
  const choice = (name) => make("button", { type: "button", "aria-pressed": String(name === state), onclick: () => { state = name; show(); } },
    name === "waiting" ? `${STATES[name]} (${number(waiting)})` : STATES[name]);
  byId("moderate").replaceChildren(
    make("h1", {}, "Incident reports"),
    make("p", {}, make("a", { href: manual(page) }, "How to moderate")),
    make("div", { class: "tabs" }, Object.keys(STATES).map(choice)),
    incidents.length ? make("ul", { class: "plain rows" }, incidents.map(row)) : make("p", { class: "note" }, `Nothing is ${state}.`));
}

// `map` answers the map, once there is one. Nothing happens for whoever has not opened the operators' page with a token.
export function beginModerating(map) {
  mapNow = map;
  if (isOperator() && location.hash === "#moderate") {
    byId("tell").hidden = true;
    byId("moderate").hidden = false;
    show().catch((error) => byId("moderate").replaceChildren(make("p", { class: "trouble", role: "alert" }, reason(error))));
  }
}
