// Tell of an incident, and see what became of it. Moderators decide on the same page.

import { rpc } from "../shared/call.js";
import { centreOf, currentCity } from "../shared/city.js";
import { now } from "../shared/clock.js";
import { showForm } from "../shared/dialog.js";
import { byId, make, say } from "../shared/dom.js";
import { begin, onPerson, reason, signedIn } from "../shared/frame.js";
import { onPersonLeft } from "../state/person.js";
import { openMap } from "../map/map.js";
import { beginModerating } from "./moderate.js";
import { PlaceField, whereAmI } from "../plan/places.js";
import { clock, t } from "../shared/words.js";

let map = null;
// The id stays until the server has answered for it, so that pressing Send again after a lost response files no second report.
let reportId = crypto.randomUUID();
begin();
const city = await currentCity();
const near = () => city && centreOf(city);
const place = new PlaceField("place", { near, onplace: showPlace });

function showPlace(at) {
  map?.mark("to", at);
  if (at) {
    map?.goTo(at);
  }
}

function showOnMap(at) {
  map?.show([[at.lon, at.lat]]);
  byId("map").scrollIntoView({ block: "nearest" });
}

// What the field of a time shows: the clock of this device, without a zone.
const local = (moment) => new Date(moment - new Date(moment).getTimezoneOffset() * 60000).toISOString().slice(0, 16);

const isMarked = ({ state }) => state === "waiting" || state === "accepted";
const showTrouble = (error) => say(byId("trouble"), reason(error));

function row(report) {
  const { report_id, kind, state, reason: answer, occurred_at: at, note } = report;
  const action = () => rpc("withdraw_incident_report", { report_id });
  const takeBack = async () => {
    const which = make("p", {}, make("strong", {}, t(`kind_${kind}`)), ` · ${clock(at)}`);
    if (await showForm(t("take_back_title"), [which, make("p", {}, t("take_back_why"))], { label: t("take_back"), action })) {
      await showMine().catch(showTrouble);
    }
  };
  return make("li", {},
    make("div", { class: "who" },
      make("strong", {}, t(`kind_${kind}`)), make("span", { class: "soft" }, clock(at)), make("span", { class: `tag ${state}` }, t(`state_${state}`)),
      note ? make("q", {}, note) : null, answer ? make("span", { class: "why" }, t("answer", { text: answer })) : null),
    make("div", { class: "row" },
      state === "withdrawn" ? null : make("button", { type: "button", class: "quiet", onclick: takeBack }, t("take_back")),
      isMarked(report) ? make("button", { type: "button", class: "quiet on-map", onclick: () => showOnMap(report) }, t("show_on_map")) : null));
}

// The map's tiles leave out people's reports to protect their authors, so her own are marked here.
function drawMine(reports) {
  byId("mine").hidden = !reports.length;
  byId("reports").replaceChildren(...reports.map(row));
  opening.then((opened) => opened?.markAll("report", reports.filter(isMarked)));
}

async function showMine() {
  drawMine(await rpc("my_incident_reports"));
}

async function tell() {
  const kind = document.querySelector("[name=kind]:checked")?.value;
  if (!kind || !place.place) {
    say(byId("trouble"), t(kind ? "say_where" : "say_what"));
    return;
  }
  if (!(await signedIn(t("why_sign_in")))) {
    return;
  }
  const { lon, lat } = place.place;
  byId("at").value ||= local(now());
  const occurred_at = new Date(byId("at").value).toISOString();
  try {
    await rpc("report_incident", { report_id: reportId, kind, lon, lat, occurred_at, note: byId("note").value });
  } catch (error) {
    // An earlier press has arrived after all, and she has changed the form since.
    if (error.code === "SR151") {
      await showMine();
      reportId = crypto.randomUUID();
    }
    throw error;
  }
  reportId = crypto.randomUUID();
  byId("incident").reset();
  byId("at").value = local(now());
  place.set(null);
  say(byId("thanks"), t("thanks"));
  await showMine();
}

byId("incident").onsubmit = async (event) => {
  event.preventDefault();
  byId("send").disabled = true;
  say(byId("trouble"), "");
  say(byId("thanks"), "");
  await tell().catch(showTrouble);
  byId("send").disabled = false;
};
byId("place-here").onclick = async () => {
  const here = await whereAmI();
  if (here) {
    await place.setPoint(here);
  } else {
    say(byId("trouble"), t("position_refused"));
  }
};

beginModerating((at) => {
  map?.mark("to", at);
  showOnMap(at);
});
byId("at").value = local(now());
const opening = openMap(byId("map"), { label: t("map_label"), city: city?.name, bounds: city?.bounds, centre: city?.centre, onclick: (at) => place.setPoint(at) }).catch(() => null);
onPersonLeft(() => {
  byId("at").value = local(now());
  place.set(null);
  map?.resetView();
});
onPerson((person) => {
  drawMine([]);
  if (person) {
    showMine().catch(showTrouble);
  }
});
map = await opening;
document.body.classList.toggle("has-map", map !== null);
say(byId("no-map"), map ? "" : t("no_map"));
showPlace(place.place);
// Start from where she is, if the browser already allows that and she has not begun to name another place.
if ((await navigator.permissions?.query({ name: "geolocation" }).catch(() => null))?.state === "granted") {
  const here = await whereAmI();
  if (here && !place.place && !byId("place").value) {
    await place.setPoint(here);
  }
}
