// @ts-check
// The moderators' view of /report: people's reports, grouped by place, each with its signs of abuse.

import { asOperator, enter, isOperator, isRefusal, leave, manual, whyRefused } from "../operate/operator.js";
import { byId, inputById, make, say } from "../shared/dom.js";
import { clock, number, reason } from "../shared/words.js";

const STATES = { waiting: "Waiting", accepted: "Accepted", refused: "Refused" };
let state = "waiting";
/** @type {(at: {lon: number, lat: number}) => void} */
let showOnMap;

/** Send a decision, with the number of earlier ones that the list has. The server refuses it if a colleague has added one since. */
async function decide(incident, decision, answer, trouble) {
  try {
    await asOperator("decide_incidents", {
      report_ids: [incident.report_id],
      decisions_seen: [incident.decisions.length],
      state: decision,
      reason: answer.value.trim() || null,
    });
    await show();
  } catch (error) {
    if (error.code === "SR155") {
      await show(`Your decision was not saved. ${error.details}`);
    } else if (isRefusal(error)) {
      showFailure(error);
    } else {
      say(trouble, reason(error));
    }
  }
}

function row(incident) {
  const { kind, meaning, note, city, local_time: at, doubts, crimes_nearby: nearby, lon, lat, place } = incident;
  const answer = make("input", {
    maxlength: 500,
    "aria-label": `Reason, which the person reads (${meaning})`,
    placeholder: "Reason: the person reads it",
  });
  const trouble = make("p", { class: "trouble", role: "alert", hidden: true });
  const press = (label, decision, more = {}) =>
    make("button", { type: "button", onclick: () => decide(incident, decision, answer, trouble), ...more }, label);
  const counts = Object.entries(nearby ?? {}).map(([what, n]) => `${what} ${number(n)}`);
  const crimes = nearby ? counts.join(", ") || "none" : "not known";
  const facts = make(
    "div",
    { class: "who" },
    make("strong", {}, meaning ?? kind),
    make("span", { class: "soft" }, `${city}, place ${place} · ${clock(at)}`),
    note ? make("q", {}, note) : null,
    make("span", { class: "soft" }, `Crimes nearby in a year: ${crimes}`),
    doubts.map((doubt) => make("span", { class: "why" }, doubt)),
    incident.reason ? make("span", { class: "soft" }, `Answer: ${incident.reason}`) : null,
  );
  const buttons = make(
    "div",
    { class: "row" },
    incident.state === "waiting"
      ? [press("Accept", "accepted", { class: "first" }), press("Refuse", "refused")]
      : press("Reopen", "waiting"),
    make("button", { type: "button", class: "quiet on-map", onclick: () => showOnMap({ lon, lat }) }, "Show on the map"),
  );
  return make("li", { class: "incident" }, facts, answer, trouble, buttons);
}

function drawList({ incidents, waiting, manual: page }) {
  const tab = (name) => {
    const onclick = () => {
      state = name;
      show();
    };
    const label = name === "waiting" ? `${STATES[name]} (${number(waiting)})` : STATES[name];
    return make("button", { type: "button", "aria-pressed": String(name === state), onclick }, label);
  };
  byId("incidents").replaceChildren(
    make("p", {}, make("a", { href: manual(page) }, "How to moderate")),
    make("div", { class: "tabs" }, Object.keys(STATES).map(tab)),
    incidents.length ? make("ul", { class: "plain rows" }, incidents.map(row)) : make("p", { class: "note" }, `Nothing is ${state}.`),
  );
}

/** Show the list or the request for a token, below this message. @param {string} trouble */
function draw(trouble) {
  byId("moderator").hidden = isOperator();
  byId("incidents").hidden = !isOperator();
  say(byId("moderate-trouble"), trouble);
  if (trouble) {
    byId("moderate-trouble").scrollIntoView({ block: "center" });
  }
}

function showFailure(error) {
  if (isRefusal(error)) {
    leave();
  }
  draw(isRefusal(error) ? whyRefused(error) : reason(error));
}

/** Load the list, and show it below this message. */
async function show(trouble = "") {
  try {
    if (isOperator()) {
      drawList(await asOperator("incidents_to_moderate", { state }));
    }
    draw(trouble);
  } catch (error) {
    showFailure(error);
  }
}

function followAddress() {
  const isModerating = location.hash === "#moderate";
  byId("tell").hidden = isModerating;
  byId("moderate").hidden = !isModerating;
  if (isModerating) {
    show();
  }
}

/** Show the moderators' view whenever the address ends with #moderate. @param {typeof showOnMap} onShow */
export function beginModerating(onShow) {
  showOnMap = onShow;
  byId("moderator").onsubmit = (event) => {
    event.preventDefault();
    const token = inputById("token").value;
    inputById("token").value = "";
    enter(token).then(() => show(), showFailure);
  };
  addEventListener("hashchange", followAddress);
  followAddress();
}
