// @ts-check
// The planner on /walk, where the walker chooses a destination, compares the routes, and starts a walk, a ride or a timer.

import { onPerson, signedIn } from "../account/account.js";
import { unreachableText } from "../account/unreachable.js";
import { scene } from "../map/scene.js";
import { buttonsReportingTo } from "../shared/buttons.js";
import { centreOf, covers, currentCity } from "../shared/city.js";
import { buttonById, byId, inputById, make, say } from "../shared/dom.js";
import { lastFix, whereAmI } from "../shared/position.js";
import { preference, recall, setPreference } from "../shared/preferences.js";
import { clock, reason, t } from "../shared/words.js";
import { knownContacts, refreshHelp } from "../sos/emergency.js";
import { lacksGuidance } from "../walk/maneuvers.js";
import { askForScreen } from "../walk/screen.js";
import { mayStart, startWalk } from "../walk/start-walk.js";
import { askForTime } from "../walk/time-form.js";
import { tracking } from "../walk/tracking.js";
import { inMinutes, minutesAllowed } from "../walk/watch-changes.js";
import { chooseWatch } from "../walk/watch-choice.js";
import { invitedNames, whoIsTold } from "../walk/watch-state.js";
import { isUnmapped, showCity } from "./coverage.js";
import { MODES, mode, showMode, timeAndNote } from "./modes.js";
import { PlaceField } from "./places.js";
import { chooseOptions, drawOptionCount } from "./route-options.js";
import { isHome, refreshPlaces, savedPlaces, saveHome } from "./saved-places.js";
import { cards, facts, fetchGuidance, findWalks, mapLines, steps } from "./walks.js";
import { Week } from "./week.js";

const SLIDER_PAUSE_MS = 250;
/** A position older than this is not used as the start of a route, because the walker may have moved since. */
const FRESH_FIX_MS = 30000;
/** A timer waits at most this long for a position, because it works without one. */
const TIMER_FIX_MS = 1000;
/**
 * The pauses before each retry of a search. The first is the Retry-After of an overloaded server. Each is made up to half longer at random,
 * so that phones do not all retry at once.
 */
const RETRY_PAUSES_MS = [2000, 4000, 8000, 16000];

/** The last response of the API function `safe_routes`, or null if no routes are shown. @type {any} */
let answer = null;
let chosen = 0;
/** The routes whose guidance is being fetched. */
const fetching = new Set();
/** The minutes until the arrival deadline, if the walker has set them herself. @type {number | null} */
let ownMinutes = null;
let timer = 0;
/** @type {AbortController | null} */
let request = null;
/** The starting point of the routes that are shown. @type {import("./places.js").Place | null} */
let origin = null;
/** @type {import("../shared/city.js").City | undefined} */
let city;
let isSignedIn = false;
let shownPlaces = "";

/** @returns {{lon: number, lat: number} | undefined} */
const near = () => from.place ?? (isUnmapped ? null : lastFix()) ?? (city && centreOf(city));
// If the "From" field is empty, routes start at the walker's current position.
const from = new PlaceField("from", { near, onplace: () => replan() });
const to = new PlaceField("to", { near, onplace: () => changeDestination() });
const week = new Week((hour) => {
  scene.setHour(hour, week.departure);
  if (to.place) {
    replan(SLIDER_PAUSE_MS);
  }
});

function changeDestination() {
  ownMinutes = null;
  replan();
}

function replan(pause = 0) {
  clearTimeout(timer);
  request?.abort();
  say(byId("plan-trouble"), "");
  drawPlaces();
  if (to.place && mode === "walk") {
    byId("ended").hidden = true;
    byId("plan").setAttribute("aria-busy", "true");
    buttonById("start").disabled = true;
    timer = setTimeout(search, pause, to.place);
  } else {
    showWalks(null);
  }
}

/**
 * Search for routes and show them. Retry after a temporary failure, because route searches are the first calls that a busy server refuses.
 * @param {import("./places.js").Place} destination
 * @param {number} failures How often this search has already failed.
 */
async function search(destination, failures = 0) {
  request = new AbortController();
  const { signal } = request;
  const start = from.place ?? lastFix(FRESH_FIX_MS) ?? (await whereAmI());
  try {
    const found = start && (await findWalks(start, destination, { departure: week.departure, signal, guided: "safest" }));
    if (signal.aborted) {
      return;
    }
    origin = start && { name: "", lon: start.lon, lat: start.lat };
    showWalks(found);
    say(byId("plan-trouble"), start ? "" : t("choose_start"));
  } catch (error) {
    if (signal.aborted) {
      return;
    }
    // Clear the routes only once, because that also closes the options and moves the map.
    if (failures === 0) {
      showWalks(null);
    }
    const needsStart = isUnmapped && !from.place && !error.isPassing;
    origin = needsStart ? null : origin;
    say(byId("plan-trouble"), needsStart ? t("start_unmapped") : reason(error));
    // After a 429, retries would only use up more of the walker's rate limit.
    if (error.isPassing && error.status !== 429 && failures < RETRY_PAUSES_MS.length) {
      timer = setTimeout(search, RETRY_PAUSES_MS[failures] * (1 + Math.random() / 2), destination, failures + 1);
    }
  }
  byId("from-field").hidden = Boolean(answer) && !from.place && !isExpanded();
}

/** @param {any} found */
function showWalks(found) {
  answer = found;
  byId("plan").removeAttribute("aria-busy");
  buttonById("start").disabled = false;
  byId("found").hidden = byId("directions").hidden = !answer;
  byId("more").hidden = mode === "timer";
  byId("go").hidden = !answer && mode === "walk";
  if (!answer) {
    expand(false);
  }
  drawComparing();
  if (answer) {
    chosen = answer.features.length - 1;
    byId("cards").replaceChildren(...cards(answer.features, chosen, choose));
    choose(chosen);
    week.in(answer.time_zone);
  } else {
    drawScene();
  }
  if (!tracking.walk && to.place) {
    const ends = [answer && origin, to.place].filter(Boolean).map(({ lon, lat }) => [lon, lat]);
    scene.fit([...ends, ...(answer?.features ?? []).flatMap(({ geometry }) => geometry.coordinates)]);
  }
}

/** @param {number} i */
function choose(i) {
  chosen = i;
  const { properties } = answer.features[i];
  const { summary, details } = facts(properties, answer);
  byId("facts").replaceChildren(...summary);
  byId("details").replaceChildren(...details);
  byId("steps").replaceChildren(...steps(properties));
  drawDeadline();
  drawScene();
  addGuidance(answer.features[i]);
}

/** Fetch a route's guidance if it has none. "Start" does not wait for it. @param {any} feature */
async function addGuidance(feature) {
  if (!lacksGuidance(feature.properties) || fetching.has(feature)) {
    return;
  }
  fetching.add(feature);
  const guidance = await fetchGuidance(feature.properties, feature.geometry.coordinates).catch(() => undefined);
  fetching.delete(feature);
  // Make a copy, because a walk that has started meanwhile would not notice a change to its route.
  feature.properties = { ...feature.properties, guidance };
  if (feature === answer?.features[chosen]) {
    byId("steps").replaceChildren(...steps(feature.properties));
    if (!guidance) {
      byId("details").append(make("li", { class: "soft" }, t("brief_directions")));
    }
  }
}

const plannedMinutes = () => ownMinutes ?? minutesAllowed(answer.features[chosen]);

function drawDeadline() {
  say(byId("plan-times"), answer ? t("asks_at", { time: clock(inMinutes(plannedMinutes())) }) : "");
}

function changeDeadline() {
  return askForTime({ title: t("timer_title"), label: t("done"), minutes: plannedMinutes() }, (minutes) => {
    ownMinutes = minutes;
    drawDeadline();
  });
}

/** @param {import("./modes.js").Mode} chosenMode */
export function chooseMode(chosenMode) {
  if (chosenMode !== mode) {
    showMode(chosenMode);
    showWalks(null);
    replan();
  }
}

/** Show a city and start from its centre, so that one tap on the map finds a walk. @param {import("../shared/city.js").City} chosenCity */
export function chooseCity(chosenCity) {
  city = chosenCity;
  if (!to.place || !covers(city, to.place)) {
    to.set(null);
  }
  origin = { ...centreOf(city), name: t("city_centre", { city: city.display_name }) };
  from.set(origin);
  week.in(city.time_zone);
  showCity(city);
}

function drawScene() {
  if (!tracking.walk) {
    const lines = (answer?.features ?? []).map(({ geometry }) => geometry.coordinates);
    const others = lines.filter((_, i) => i !== chosen);
    scene.draw(answer ? mapLines(lines[chosen], answer.features[chosen].properties, others) : [], from.place, to.place);
  }
}

function drawPlaces() {
  const places = savedPlaces();
  const chips = places.map((place) =>
    make("button", { type: "button", class: isHome(place) ? "first" : null, onclick: () => to.set(place) }, place.name),
  );
  // Redraw the buttons for the saved places only if those places have changed, because a tap is
  // lost if its button is replaced while the finger is on it.
  if (JSON.stringify(places) !== shownPlaces) {
    shownPlaces = JSON.stringify(places);
    byId("saved").replaceChildren(...chips);
  }
  byId("saved").hidden = Boolean(to.place) || !places.length;
  byId("clear").hidden = !to.place;
  byId("save-home").hidden = !to.place || mode === "timer" || places.some(isHome);
}

function drawWatch() {
  const [contacts, watchBy] = [knownContacts(), preference("watchBy")];
  const isAlone = isSignedIn && contacts?.length === 0;
  say(byId("plan-told"), isSignedIn && contacts ? whoIsTold(contacts) : "");
  byId("plan-told").className = isAlone ? "urgent" : "";
  say(byId("plan-unreachable"), unreachableText(recall("unreachable")));
  byId("plan-invite").hidden = !isAlone || invitedNames().length > 0;
  byId("arrival-choice").hidden = isAlone;
  say(byId("plan-watch-by"), isSignedIn && watchBy ? t(`by_${watchBy}_short`) : "");
}

const isExpanded = () => !byId("options").hidden;

/** While routes are compared, the styles leave more of a phone's screen to the map. */
const drawComparing = () => byId("plan").classList.toggle("comparing", Boolean(answer) && !isExpanded());

/** @param {boolean} isOpen */
function expand(isOpen) {
  byId("options").hidden = !isOpen;
  byId("from-field").hidden = !isOpen && !from.place;
  byId("more").setAttribute("aria-expanded", String(isOpen));
  drawComparing();
  drawDeadline();
}

const chosenEnd = () => to.place && { name: to.place.name, lon: to.place.lon, lat: to.place.lat };

function leavePlanner() {
  byId("way-to").focus();
  from.set(null);
  to.set(null);
  week.toNow();
  chooseMode("walk");
}

async function startOnRoute() {
  askForScreen();
  const plan = {
    feature: answer.features[chosen],
    from: origin,
    to: chosenEnd(),
    minutes: ownMinutes,
  };
  const watchBy = (await mayStart()) && (preference("watchBy") ?? (await chooseWatch("start")));
  if (watchBy) {
    await startWalk({ ...plan, watchBy, checkInEvery: inputById("check-in-every").value });
    leavePlanner();
  }
}

/** Start a timer or a ride. Neither needs a route, a destination or a position. @param {{minutes: number, note: string}} form */
async function startByTime(form) {
  const isRide = mode === "ride";
  if (await mayStart()) {
    const here = lastFix(FRESH_FIX_MS) ?? (await whereAmI(TIMER_FIX_MS));
    const ride = isRide && { to: chosenEnd(), isRide, checkInEvery: inputById("check-in-every").value };
    await startWalk({ ...form, from: here, to: null, ...ride });
    leavePlanner();
  }
}

function start() {
  const form = timeAndNote();
  return form ? startByTime(form) : startOnRoute();
}

/**
 * Fill in the start and the destination that a link gives, which triggers the route search.
 * @param {{lon: number, lat: number} | null} begin
 * @param {{lon: number, lat: number, name?: string}} end
 */
export function planTrip(begin, end) {
  chooseMode("walk");
  if (begin) {
    from.setPoint(begin);
  }
  if (end.name) {
    to.set({ ...end, name: end.name });
  } else {
    to.setPoint(end);
  }
}

/**
 * Use a tapped point of the map as the destination. If there is a destination but no known start, use the point as the start.
 * @param {{lon: number, lat: number}} at
 */
export function pickOnMap(at) {
  // Ignore taps once routes are shown, so that a stray tap does not replace the destination.
  if (mode === "walk" && !answer) {
    (to.place && !origin ? from : to).setPoint(at);
  } else if (mode === "ride" && !to.place) {
    to.setPoint(at);
  }
}

export async function beginPlan() {
  const onPress = buttonsReportingTo(byId("plan-trouble"));
  byId("trip").onsubmit = (event) => event.preventDefault();
  // Keep the text field focused until the click has happened. On a phone, losing the focus shrinks the bottom panel, which would move the
  // button away from under the finger.
  byId("plan").onmousedown = (event) => {
    const field = document.activeElement;
    if (field instanceof HTMLInputElement && event.target instanceof Element && event.target.closest("button, .card")) {
      event.preventDefault();
      addEventListener("click", () => field.blur(), { once: true });
    }
  };
  byId("more").onclick = () => {
    expand(!isExpanded());
    if (!isExpanded()) {
      // The bottom panel has shrunk, so fit the routes to the larger visible area of the map.
      scene.refit();
    }
  };
  byId("from-here").onclick = () => from.set(null);
  byId("clear").onclick = () => to.set(null);
  inputById("tell-arrival").checked = preference("tellArrival");
  byId("tell-arrival").onchange = () => setPreference("tellArrival", inputById("tell-arrival").checked);
  onPress("plan-route-options", async () => (await chooseOptions(near)) && replan());
  onPress("start", start);
  for (const name of MODES) {
    byId(`mode-${name}`).onclick = () => chooseMode(name);
  }
  onPress("plan-time", changeDeadline);
  onPress("plan-watch-by", () => chooseWatch("change").then(drawWatch));
  onPress("save-home", async () => {
    const { place } = to;
    if (place && (await signedIn(t("save_why")))) {
      await saveHome(place);
      place.name = inputById("to").value = t("home");
      drawPlaces();
    }
  });
  drawPlaces();
  onPerson(async (who) => {
    isSignedIn = who !== null;
    drawOptionCount();
    drawPlaces();
    drawWatch();
    if (who) {
      await Promise.all([refreshHelp().then(drawWatch), refreshPlaces().then(drawPlaces, () => null)]);
    }
  });
  city = await currentCity();
  if (city) {
    week.in(answer?.time_zone ?? city.time_zone);
  } else if (!navigator.onLine) {
    say(byId("plan-trouble"), t("no_connection"));
  }
}

/** Show the planner again after a walk. */
export function resumePlan() {
  drawWatch();
  drawScene();
}
