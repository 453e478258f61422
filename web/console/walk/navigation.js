// @ts-check
// The page /walk during a walk: the next turn, the state of the watch (the server's monitoring of
// the walk), and the walker's buttons.

import { signedIn } from "../account/account.js";
import { scene } from "../map/scene.js";
import { closureSentences } from "../plan/closures.js";
import { chooseOptions } from "../plan/route-options.js";
import { fetchGuidance, findWalks, mapLines, steps } from "../plan/walks.js";
import { isOutdated, optionsVersion, PACES, wishSentences } from "../plan/wishes.js";
import { buttonsReportingTo } from "../shared/buttons.js";
import { covers, knownCities } from "../shared/city.js";
import { byId, inputById, say } from "../shared/dom.js";
import { metresBetween } from "../shared/geometry.js";
import { panels } from "../shared/panels.js";
import { bestFix, lastFix } from "../shared/position.js";
import { preference, recall, remember, setPreference } from "../shared/preferences.js";
import { distance, language, minutes, t } from "../shared/words.js";
import { isSilenced, mayMakeSound } from "../sos/silence.js";
import { onState, state } from "../state/state.js";
import { drawDeadline } from "./deadline.js";
import { askToEndWalk } from "./end-walk.js";
import { Guide } from "./guidance.js";
import { lacksGuidance, maneuverIcon, maneuvers } from "./maneuvers.js";
import { askForNote, askForTime, USUAL_MINUTES } from "./time-form.js";
import { changeWalk, onTracking, tracking } from "./tracking.js";
import {
  beginRide,
  changeWatchBy,
  continueHere,
  dropRoute,
  extendWalk,
  isLinkWorking,
  minutesLeft,
  moveDeadline,
  replaceRoute,
  setNote,
  shareWalk,
} from "./watch-changes.js";
import { chooseWatch } from "./watch-choice.js";
import { walkTitle, watchState } from "./watch-state.js";

const AT_DESTINATION_M = 30;
const GUIDANCE_RETRY_MS = 30000;
/** @type {number[][]} */
const NO_LINE = [];

/** It is null without a route, during a ride, and for the walk of another device. @type {Guide | null} */
let guide = null;
/** The line on the map. @type {number[][] | null} */
let guidedLine = null;
/** @type {import("../shared/position.js").Fix | null} */
let guidedFix = null;
/**
 * A new destination that a link has proposed during the walk, such as a nearby place to get help.
 * @type {import("./tracking.js").Place | null}
 */
let proposed = null;
let isFollowing = true;
/** What the banner said last in place of a turn. */
let shownNotice = "";
let shownDeadline = "";
let guidanceTimer = 0;

const openPanel = panels(byId("under-way"), () => {
  inputById("show-route").checked = preference("showRoute");
  scene.refit();
});

/** Give a direction to the screen reader and the voice. Both would give away a walker who is hiding. @param {string | null} text */
async function announce(text) {
  if (text && (await mayMakeSound())) {
    // A new node is announced even if it repeats the last text.
    byId("turn-spoken").replaceChildren(text);
    speak(text);
  }
}

/** @param {string} text */
function speak(text) {
  // Stay silent after any SOS, because the walker may be hiding.
  if (preference("speech") && !byId("sos").dataset.state && !isSilenced() && "speechSynthesis" in window) {
    speechSynthesis.cancel();
    speechSynthesis.speak(Object.assign(new SpeechSynthesisUtterance(text), { lang: language }));
  }
}

/** Set whether the map stays centred on the walker. Dragging the map turns this off. @param {boolean} follows */
export function followWalker(follows) {
  isFollowing = follows;
}

/** @param {import("./tracking.js").Place | null} place */
export function proposeDestination(place) {
  proposed = place;
  draw();
}

/** @param {Guide | null} guide @param {import("./tracking.js").Walk} walk */
function drawTurn(guide, walk) {
  const next = guide?.next;
  const fix = walk.isElsewhere ? null : lastFix();
  const isThere =
    Boolean(fix && walk.to && metresBetween(fix, walk.to) < AT_DESTINATION_M) ||
    Boolean(guide && !guide.isOffRoute && guide.metresLeft < AT_DESTINATION_M);
  const isOffRoute = Boolean(guide?.isOffRoute) && !isThere;
  // A device that sends no positions may be far from her, so it offers no route until she continues here.
  const isAsking = isOffRoute || (proposed !== null && !walk.isElsewhere);
  const isLast = isThere || next?.maneuver.type === "arrive";
  const question = proposed ? t("walk_instead", { place: proposed.name }) : t("off_route");
  byId("turn").hidden = !next && !isAsking;
  byId("turn").dataset.kind = isAsking ? "question" : isLast ? "arrive" : "turn";
  byId("turn-arrow").replaceChildren(maneuverIcon(isLast ? { type: "arrive" } : (next?.maneuver ?? {})));
  // The directions begin with the step that she is on.
  for (const [i, step] of byId("way-steps").querySelectorAll("li").entries()) {
    step.hidden = i < (next?.stepsBehind ?? 0);
  }
  say(byId("turn-distance"), isAsking || isThere || !next ? "" : distance(next.metres));
  const notice = isAsking ? question : isThere ? t("at_destination") : "";
  say(byId("turn-text"), notice || (isLast ? walk.to?.name : next?.maneuver.instruction));
  const ignoresOptions = Boolean(guide) && !isThere && isOutdated(walk.route);
  say(byId("way-outdated"), ignoresOptions ? t("route_outdated") : "");
  byId("reroute").hidden = !isAsking && !ignoresOptions;
  byId("keep-route").hidden = !proposed;
  byId("arrived").classList.toggle("first", isThere);
  say(
    byId("way-left"),
    !guide || isOffRoute || isThere
      ? ""
      : `${minutes(guide.metresLeft / (preference("pace") ?? PACES.usual))} · ${distance(guide.metresLeft)}`,
  );
  const news = [guide?.takeAnnouncement(), notice !== shownNotice && notice];
  shownNotice = notice;
  announce(news.filter(Boolean).join(" "));
}

/** @param {import("./tracking.js").Walk} walk */
function drawWatch(walk) {
  const { watch, failure } = tracking;
  const { told = "", text, isFine } = watchState();
  if (watch && watch.expected_at !== shownDeadline) {
    // A change has arrived even if its response was lost, so an error would now invite her to repeat it.
    shownDeadline = watch.expected_at;
    say(byId("way-trouble"), "");
  }
  say(byId("way-to"), walkTitle(walk));
  say(byId("watch-told"), told);
  say(byId("watch-text"), text);
  byId("watch-state").classList.toggle("fine", isFine);
  drawDeadline();
  say(byId("way-watch-by"), t(`by_${walk.watchBy ?? "screen"}_short`));
  byId("way-watch-by").hidden = Boolean(walk.isElsewhere || watch?.is_riding);
  say(byId("way-ride"), walk.isElsewhere ? "" : t(watch?.is_riding ? "ride_end" : "ride"));
  say(byId("way-note"), watch?.note ? `${t("note")}: ${watch.note}` : t("note"));
  say(byId("arrived"), t(walk.isElsewhere || !walk.to ? "i_am_home" : "arrived"));
  byId("continue").hidden = !walk.isElsewhere || !watch;
  const mayLackOptions = walk.to && !walk.isElsewhere && !optionsVersion() && recall("continuedWalk") === walk.journey_id;
  say(byId("way-no-options"), mayLackOptions ? t("options_elsewhere") : "");
  byId("way-invite").hidden = watch?.would_tell.length !== 0 || state.invited.length > 0;
  byId("way-sign-in").hidden = failure?.status !== 401;
}

/** Fetch the guidance of a route on which she has started without it, and retry after a temporary failure. */
async function addGuidance() {
  const { walk } = tracking;
  if (!walk || !guide || !lacksGuidance(walk.route)) {
    return;
  }
  try {
    const guidance = await fetchGuidance(walk.route, walk.line);
    if (guidance && tracking.walk?.line === walk.line) {
      // The copy of the line makes the page rebuild its directions.
      await changeWalk({ line: [...walk.line], route: { ...walk.route, guidance } });
    }
  } catch (error) {
    if (error.isPassing) {
      clearTimeout(guidanceTimer);
      guidanceTimer = setTimeout(addGuidance, GUIDANCE_RETRY_MS);
    }
  }
}

function draw() {
  const { walk } = tracking;
  if (!walk) {
    if (guidedLine) {
      guide = guidedLine = proposed = null;
      openPanel("");
      byId("turn-spoken").textContent = shownNotice = "";
    }
    byId("turn").hidden = byId("link-field").hidden = true;
    return;
  }
  const line = tracking.watch?.is_riding ? NO_LINE : walk.line;
  const isNew = guidedLine !== line;
  if (isNew) {
    const route = line.length ? walk.route : undefined;
    guide = line.length && !walk.isElsewhere ? new Guide(line, maneuvers(route)) : null;
    guidedLine = line;
    guidedFix = null;
    isFollowing = true;
    byId("way-steps").replaceChildren(...steps(route, line));
    byId("way-show-steps").hidden = !route;
    if (!route && !byId("way-directions").hidden) {
      openPanel("");
    }
    const notices = [...wishSentences(route), ...closureSentences(route), ...(lacksGuidance(route) ? [t("brief_directions")] : [])];
    say(byId("way-notices"), notices.join(" "));
    addGuidance();
    scene.draw(mapLines(line, route), null, walk.to);
  }
  const fix = walk.isElsewhere ? null : lastFix();
  const hasMoved = fix && fix !== guidedFix;
  if (hasMoved) {
    guidedFix = fix;
    guide?.move(fix);
    scene.setHere(fix);
  }
  drawWatch(walk);
  drawTurn(guide, walk);
  // Outside every city the map is empty, so it stays on the route.
  const isOffMap = fix && line.length > 0 && knownCities().length > 0 && !knownCities().some((city) => covers(city, fix));
  if (hasMoved && isFollowing && !isOffMap) {
    scene.fit([[fix.lon, fix.lat]]);
  } else if (isNew && line.length) {
    scene.fit(line);
  }
}

/**
 * Find a new route from the current position. This runs only when the walker taps the button. If rerouting were automatic, the walker would
 * always be on the route, and the server could not notice that they are being led away.
 */
async function reroute() {
  const { walk } = tracking;
  const here = await bestFix();
  const to = proposed ?? walk?.to;
  if (!walk || !to || !here) {
    say(byId("way-trouble"), t("position_refused"));
    return;
  }
  const { features, walking_speed_mps } = await findWalks(here, to);
  // Pick the new route with the same risk aversion (shortest, balanced or safest) as the route that the walker chose before.
  const aversion = walk.route?.aversions.at(-1);
  await replaceRoute(features.find(({ properties }) => properties.aversions.includes(aversion)) ?? features.at(-1), to, walking_speed_mps);
  proposeDestination(null);
}

/** Let her change the options, and replace a route that was found with the earlier ones. */
async function changeOptions() {
  const hasChanged = await chooseOptions(() => lastFix() ?? tracking.walk?.to);
  const { walk } = tracking;
  if (walk && guide && (hasChanged || isOutdated(walk.route))) {
    openPanel("");
    // Show the new circles and the warning now, because the search may fail.
    scene.draw(mapLines(walk.line, walk.route), null, walk.to);
    draw();
    await reroute();
  }
}

const changeTime = () => askForTime({ title: t("timer_title"), label: t("done"), minutes: minutesLeft() || USUAL_MINUTES }, moveDeadline);

/** Go on on foot after a ride: along a new route if one can be found, and otherwise by a time that she sets. */
async function endRide() {
  if (tracking.walk?.to && lastFix()) {
    // Ignore a failed search, which is normal outside the imported cities. If the connection is down, `dropRoute` throws below.
    await reroute().catch(() => null);
  }
  if (tracking.watch?.is_riding) {
    await dropRoute();
    await changeTime();
  }
}

async function toggleRide() {
  const { watch } = tracking;
  if (watch?.is_riding) {
    await endRide();
  } else {
    const form = { title: t("ride_title"), why: t("timer_why"), label: t("done"), minutes: USUAL_MINUTES, note: watch?.note ?? "" };
    await askForTime(form, (minutes, note) => setNote(note).then(() => beginRide(minutes)));
  }
  openPanel("");
}

function hideLink() {
  byId("link-field").hidden = true;
  inputById("link").value = "";
}

async function share() {
  const showRoute = preference("showRoute");
  const url = await shareWalk(showRoute);
  say(byId("link-shows"), t(showRoute ? "link_with_route" : "link"));
  inputById("link").value = url;
  byId("link-field").hidden = false;
  inputById("link").select();
  byId("link").scrollIntoView({ block: "center" });
  // `navigator.share` rejects if the walker closes the phone's share dialog. That is not an error, so ignore it.
  await navigator.share?.({ url }).then(hideLink, () => null);
}

export function beginNavigation() {
  const onPress = buttonsReportingTo(byId("way-trouble"));
  onPress("reroute", reroute);
  onPress("way-route-options", changeOptions);
  onPress("share", share);
  onPress("longer", extendWalk);
  onPress("way-time", changeTime);
  onPress("way-ride", toggleRide);
  onPress("way-note", () => askForNote(tracking.watch?.note ?? "", setNote));
  onPress("continue", async () => {
    remember("continuedWalk", tracking.walk?.journey_id);
    await continueHere();
    byId("way-to").focus();
  });
  onPress("arrived", () => askToEndWalk(true));
  onPress("stop", () => askToEndWalk(false));
  onPress("way-sign-in", () => signedIn(""));
  onPress("way-watch-by", async () => {
    const watchBy = await chooseWatch("change", tracking.walk?.watchBy);
    if (watchBy) {
      await changeWatchBy(watchBy);
    }
  });
  byId("show-route").onchange = () => {
    setPreference("showRoute", inputById("show-route").checked);
    // Hide the share link, because it was created with the previous value of `showRoute`.
    hideLink();
  };
  // Once the link is copied, its field gives the room back to the map. The browser copies only after this event.
  byId("link").oncopy = () => setTimeout(hideLink);
  byId("keep-route").onclick = () => proposeDestination(null);
  byId("speech").hidden = !("speechSynthesis" in window);
  byId("speech").setAttribute("aria-pressed", String(preference("speech")));
  byId("speech").onclick = () => {
    setPreference("speech", !preference("speech"));
    byId("speech").setAttribute("aria-pressed", String(preference("speech")));
    speechSynthesis.cancel();
    speak(shownNotice || (guide?.nextInWords ?? ""));
  };
  addEventListener("online", addGuidance);
  onState(["shares"], () => isLinkWorking() || hideLink());
  onTracking(draw);
}
