// @ts-check
// The moderators' view of /report: people's reports, grouped by place, each with its signs of abuse.

import { asOperator, enter, isOperator, isRefusal, leave, manual, whyRefused } from "../operate/operator.js";
import { byId, inputById, make, say } from "../shared/dom.js";
import { clock, number, reason } from "../shared/words.js";

const STATES = { waiting: "Waiting", accepted: "Accepted", refused: "Refused" };
const PAGE_SIZE = 50;
/** The part of the list that is shown. */
let view = { state: "waiting", skip: 0 };
/** The reasons that are typed but not yet sent, by report. They outlast the rows, which each decision draws again. */
const drafts = new Map();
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
    drafts.delete(incident.report_id);
    await show();
  } catch (error) {
    if (error.code === "SR155") {
      await show(`Your decision was not saved. ${error.details}`);
    } else if (error.code === "SR163") {
      await show("Your decision was not saved. The report has meanwhile been withdrawn or deleted.");
    } else if (isRefusal(error)) {
      showFailure(error);
    } else {
      say(trouble, reason(error));
    }
  }
}

function row(incident) {
  const { kind, meaning, note, city, local_time: at, doubts, crimes_nearby: nearby, lon, lat } = incident;
  const answer = make("input", {
    maxlength: 500,
    "aria-label": `Reason, which the person reads (${meaning})`,
    placeholder: "Reason: the person reads it",
    value: drafts.get(incident.report_id),
    oninput: () => drafts.set(incident.report_id, answer.value),
  });
  const trouble = make("p", { class: "trouble", role: "alert", hidden: true });
  const press = (label, decision, more = {}) =>
    make("button", { type: "button", onclick: () => decide(incident, decision, answer, trouble), ...more }, label);
  const counts = Object.entries(nearby ?? {}).map(([what, n]) => `${what} ${number(n)}`);
  const crimes = nearby ? counts.join(", ") || "none" : "not known";
  const place = incident.place_name ?? city ?? "Outside every city";
  const together = `${number(incident.reports_at_place)} ${incident.state} reports are about this place.`;
  const facts = make(
    "div",
    { class: "who" },
    make("strong", {}, meaning ?? kind),
    make("span", { class: "soft" }, `${place} · ${clock(at)}`),
    incident.reports_at_place > 1 ? make("span", { class: "soft" }, together) : null,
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

/** @param {typeof view} wanted */
async function turnTo(wanted) {
  view = wanted;
  await show();
}

/** Return the line that says which reports are shown, with the buttons that lead to the others. */
function pager(shown, total) {
  const { state, skip } = view;
  const turn = (label, by) => {
    const onclick = async () => {
      await turnTo({ state, skip: Math.max(0, skip + by) });
      byId("moderate").scrollIntoView();
    };
    return make("button", { type: "button", onclick }, label);
  };
  const order = state === "waiting" ? "the oldest place first" : "the newest decision first";
  return make(
    "div",
    {},
    make("p", { class: "soft" }, `${number(skip + 1)} to ${number(skip + shown)} of ${number(total)}, ${order}`),
    make("div", { class: "tabs" }, skip > 0 ? turn("Previous", -PAGE_SIZE) : null, skip + shown < total ? turn("Next", PAGE_SIZE) : null),
  );
}

function drawList({ incidents, waiting, total, manual: page }) {
  const tab = (name) => {
    const onclick = () => turnTo({ state: name, skip: 0 });
    const label = name === "waiting" ? `${STATES[name]} (${number(waiting)})` : STATES[name];
    return make("button", { type: "button", "aria-pressed": String(name === view.state), onclick }, label);
  };
  const list = make("ul", { class: "plain rows" }, incidents.map(row));
  byId("incidents").replaceChildren(
    make("p", {}, make("a", { href: manual(page) }, "How to moderate")),
    make("div", { class: "tabs" }, Object.keys(STATES).map(tab)),
    ...(total > incidents.length ? [pager(incidents.length, total), list, pager(incidents.length, total)] : [list]),
    ...(total ? [] : [make("p", { class: "note" }, `Nothing is ${view.state}.`)]),
  );
}

/** Load and draw the wanted part of the list, or the last part if decisions have emptied it. */
async function loadList() {
  const asked = view;
  const found = await asOperator("incidents_to_moderate", { ...asked, most: PAGE_SIZE });
  if (asked !== view) {
    return; // The moderator has turned to another part meanwhile.
  }
  if (asked.skip > 0 && !found.incidents.length) {
    view = { state: asked.state, skip: Math.max(0, found.total - PAGE_SIZE) };
    await loadList();
  } else {
    drawList(found);
  }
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
      await loadList();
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
