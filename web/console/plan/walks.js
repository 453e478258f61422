// @ts-check
// Request routes from the server, describe them in words, and convert them to lines for the map.

import { rpc } from "../shared/call.js";
import { now } from "../shared/clock.js";
import { make } from "../shared/dom.js";
import { circle, cut } from "../shared/geometry.js";
import { preference } from "../shared/preferences.js";
import { distance, language, list, minutes, month, number, t, units } from "../shared/words.js";
import { isNamed, maneuverIcon, maneuvers } from "../walk/maneuvers.js";
import { closureSentences } from "./closures.js";
import { showRecords } from "./show-records.js";
import { avoidedPlaces, optionsVersion, unmetWishKeys, wishes, wishSentences } from "./wishes.js";

const DAY_MS = 86400000;
/** The name by which `safe_routes` knows flights of steps. */
const STEPS = "the steps";
/** The advantages that a route can have over another, the most important first. */
const ADVANTAGES = ["less_crime", "slightly_less_crime", "less_isolation", "less_traffic", "more_company", "more_step_free"];
/** The parts of guidance that no page reads. */
const UNUSED = { annotations: false, banner_instructions: false, overview: "false", details: false };

/**
 * @param {{lon: number, lat: number}} from
 * @param {{lon: number, lat: number}} to
 * @param {{departure?: string | null, signal?: AbortSignal, guided?: "all" | "safest"}} options
 */
export async function findWalks(from, to, { departure = null, signal, guided = "all" } = {}) {
  const trip = { from_lon: from.lon, from_lat: from.lat, to_lon: to.lon, to_lat: to.lat, depart_at: departure };
  const guidance = { language, voice_units: units(), guided, ...UNUSED };
  /** @param {string[]} [avoid] */
  const search = (avoid) => rpc("safe_routes", { ...trip, ...wishes(), guidance, avoid }, { bearer: null, signal });
  const version = optionsVersion();
  const answer = await (preference("avoidSteps") && !preference("stepFree") ? avoidingSteps(search) : search());
  for (const { properties } of answer.features) {
    properties.optionsVersion = version;
    // This lets the page fetch the guidance later, or in another language. It has the time, because a later hour may have other routes.
    properties.search = { from, to, departure: departure ?? new Date(now()).toISOString() };
    // These stay with the route, so that she also sees them on the way, and after rerouting.
    properties.unmetWishes = unmetWishKeys(properties, answer);
  }
  return answer;
}

/** @param {(avoid?: string[]) => Promise<any>} search */
async function avoidingSteps(search) {
  try {
    return await search([STEPS]);
  } catch (error) {
    // Either the city has no steps, or every way there has some. In that case the route's summary says so.
    if (["SR170", "SR012"].includes(error.code)) {
      return { ...(await search()), needsSteps: error.code === "SR012" };
    }
    throw error;
  }
}

/**
 * Repeat the search that found a route, and resolve to its guidance. Resolves to undefined if that line is no longer offered, as after an
 * import, because the directions of another line would mislead her.
 * @param {any} walk
 * @param {number[][]} line
 */
export async function fetchGuidance({ search: { from, to, departure } }, line) {
  const { features } = await findWalks(from, to, { departure });
  return features.find(({ geometry }) => String(geometry.coordinates) === String(line))?.properties.guidance;
}

/** @param {number | null} risk */
const riskClass = (risk) => (risk === null ? "risk-unknown" : `risk-${Math.round(Math.min(1, Math.max(0, risk)) * 4)}`);
/**
 * Return a step's length and risk. A walk that an earlier release has stored has no levels, and one without crime data has a warning instead.
 * @param {any} step
 * @param {any} walk
 */
const stepFacts = (step, walk) =>
  [distance(step.distance), walk.risk !== null && step.risk_level && t(`risk_${step.risk_level}`)].filter(Boolean).join(" · ");

/**
 * Return a route's translated label. If the route has several labels, use the most cautious one. But if a safer route is compared with
 * this one, or its risk is unknown, call it the shortest.
 * @param {any} walk
 */
export function label(walk) {
  const isShortest = walk.label === "shortest, balanced" || (walk.label.startsWith("shortest") && walk.risk === null);
  return t(`label_${isShortest ? "shortest" : walk.label.split(", ").at(-1)}`);
}

/** Return by how many per cent a route passes less crime than the shortest. @param {any} walk @param {any} shortest */
const crimeAvoided = (walk, shortest) => number(Math.round(100 * (1 - walk.exposure / shortest.exposure)));

/**
 * Return the advantages over the shortest route that a card names: the main one, and the main one that also sets the route apart from the
 * previous card. Only the server decides what counts as an advantage.
 * @param {any} walk
 */
function cardAdvantages({ advantages, advantages_over_previous: overPrevious }) {
  const all = ADVANTAGES.filter((name) => advantages.includes(name));
  const distinctive = all.find((name) => overPrevious?.includes(name));
  return all.filter((name, i) => i === 0 || name === distinctive);
}

/** Return the words of a card that say what a route gains over the shortest, or "". @param {any} walk @param {any} shortest */
function cardGain(walk, shortest) {
  const words = (/** @type {string} */ name) =>
    name === "less_crime" ? t("card_less_crime", { n: crimeAvoided(walk, shortest) }) : t(`gain_${name}`);
  return walk === shortest ? "" : cardAdvantages(walk).map(words).join(", ");
}

/**
 * Return a selectable card for each route, with its cost and its gain.
 * The cards are radio buttons, so the arrow keys move between them.
 * @param {any[]} features
 * @param {(feature: any) => void} onchoose
 */
export function cards(features, onchoose) {
  const shortest = features[0].properties;
  return features.map((feature, i) => {
    const walk = feature.properties;
    // A low screen has room for only this figure on each card. The words for it stand below the cards.
    const saving = walk !== shortest && walk.advantages.includes("less_crime") ? `−${crimeAvoided(walk, shortest)}%` : null;
    return make(
      "label",
      { class: "card" },
      make("input", { type: "radio", name: "walk", value: i, onchange: () => onchoose(feature) }),
      make("strong", {}, label(walk)),
      make("span", { "data-saving": saving }, make("b", {}, minutes(walk.duration_s)), " ", make("small", {}, distance(walk.length_m))),
      make("span", { class: "gain" }, cardGain(walk, shortest)),
    );
  });
}

/**
 * Return the names of up to two risky streets that the shortest route uses and this route avoids, longest first.
 * @param {any} walk
 * @param {any} shortest
 */
function avoidedStreets(walk, shortest) {
  const used = new Set(walk.steps.map(({ street }) => street));
  let walked = 0;
  const avoided = shortest.steps.filter(({ street, metres }) => {
    const begins = walked;
    walked += metres;
    const overlaps = shortest.risky_stretches.map(({ from_m, to_m }) => Math.max(0, Math.min(to_m, walked) - Math.max(from_m, begins)));
    const isRisky = overlaps.reduce((sum, overlap) => sum + overlap, 0) > metres / 2;
    return isRisky && isNamed(street) && !used.has(street);
  });
  return [...new Set(avoided.sort((a, b) => b.metres - a.metres).map(({ street }) => street))].slice(0, 2);
}

/** Return sentences that describe a route's advantages over the shortest route. @param {any} walk @param {any} shortest */
function gains(walk, shortest) {
  const found = [];
  const streets = avoidedStreets(walk, shortest);
  if (walk.advantages.includes("less_crime")) {
    found.push(t("less_crime", { n: crimeAvoided(walk, shortest) }));
  } else if (walk.advantages.includes("slightly_less_crime")) {
    found.push(t("slightly_less_crime"));
  }
  // Naming the streets would suggest less crime, so only a walk that has less does so.
  if (found.length && streets.length) {
    found.push(t("avoids_streets", { streets: list(streets) }));
  }
  if (walk.advantages.includes("less_isolation")) {
    found.push(t("avoids_isolated", { distance: distance(shortest.isolated_m - walk.isolated_m) }));
  }
  if (walk.advantages.includes("less_traffic")) {
    found.push(t("avoids_traffic"));
  }
  if (walk.advantages.includes("more_company")) {
    found.push(t("more_company"));
  }
  if (walk.advantages.includes("more_step_free")) {
    found.push(t("more_step_free"));
  }
  return found;
}

/** Return a sentence that says why a third route is worth more than the second. @param {any} walk @param {any[]} features */
function gainOverPrevious(walk, features) {
  const place = features.findIndex(({ properties }) => properties === walk);
  const names = (walk.advantages_over_previous ?? []).map((/** @type {string} */ name) => t(`gain_${name}`));
  return place > 1 && names.length ? t("over_previous", { label: label(features[place - 1].properties), gains: list(names) }) : "";
}

/** Return a sentence for each end of the routes that is far from what was asked, or behind an obstacle. @param {any} answer @returns {string[]} */
function distantEnds({ is_start_distant, is_end_distant, start_distance_m, end_distance_m, start_obstacle, end_obstacle, features }) {
  const isClosureNamed = end_obstacle === "closed" && closureSentences(features[0].properties, ["ends_at"]).length > 0;
  return [
    is_start_distant && t("begins_away", { distance: distance(start_distance_m) }),
    Boolean(start_obstacle) && start_obstacle !== "steps" && t("begins_behind"),
    is_end_distant && t("ends_away", { distance: distance(end_distance_m) }),
    Boolean(end_obstacle) &&
      !isClosureNamed &&
      !["steps", "inaccessible", "partly_accessible"].includes(end_obstacle) &&
      t(end_obstacle === "closed" ? "ends_closed" : "ends_behind"),
  ].filter((sentence) => sentence !== false);
}

/** Return the sentences that a walker must see before she starts a route, the most serious first. @param {any} walk @returns {string[]} */
function warnings(walk) {
  const riskyMetres = walk.risky_stretches.reduce((sum, { from_m, to_m }) => sum + to_m - from_m, 0);
  const unknownMetres = walk.length_m * (1 - walk.covered_share);
  const has = (/** @type {string} */ caution) => walk.cautions.includes(caution);
  return [
    ...wishSentences(walk),
    ...closureSentences(walk),
    has("forbidden_crossing") && t("has_forbidden"),
    has("fast_road") && t("has_fast_road", { distance: distance(walk.fast_road_m) }),
    has("more_crime") && t("more_crime"),
    has("slightly_more_crime") && t("slightly_more_crime"),
    has("risky") && t("has_risky", { distance: distance(riskyMetres) }),
    has("isolated") && t("has_isolated", { distance: distance(walk.isolated_m) }),
    has("private") && t("has_private"),
    has("unknown") && t("nothing_known"),
    has("unreliable") && t("unreliable"),
    has("untested") && t("untested"),
    has("partly_known") && t("partly_known", { distance: distance(unknownMetres) }),
  ].filter((sentence) => sentence !== false);
}

/** Return the kinds of a route's warnings, without their figures. @param {any} walk @param {any} answer @returns {string[]} */
export function warningKinds(walk, answer) {
  const ofEnds = ["is_start_distant", "is_end_distant", "start_obstacle", "end_obstacle"].filter((name) => answer[name]);
  return [...walk.cautions, ...walk.unmetWishes, ...closureSentences(walk), ...ofEnds];
}

/**
 * Describe a route in list items. `summary` has its warnings and the advantages that its card leaves unexplained, and is always shown.
 * `details` has the other advantages and the unmarked crossings, and is shown under "More". The age of the crime data is a warning if they
 * are old.
 * @param {any} walk
 * @param {any} answer The whole response of safe_routes.
 */
export function facts(walk, answer) {
  const shortest = answer.features[0].properties;
  const warned = [...warnings(walk), ...distantEnds(answer)];
  const details = walk === shortest ? [] : gains(walk, shortest);
  // A walk with more crime shows at once everything that it avoids in return.
  const shown = walk.exposure > shortest.exposure ? details.splice(0) : [];
  const isExplainedByCard = !shown.length && cardAdvantages(walk).some((name) => walk.advantages_over_previous?.includes(name));
  const comparison = gainOverPrevious(walk, answer.features);
  if (comparison) {
    (isExplainedByCard ? details : shown).push(comparison);
  }
  const gain = shown.join(" ");
  const isOnlyWalk =
    answer.features.length === 1 && walk.risk !== null && !walk.forbidden_crossings && !walk.cautions.includes("fast_road");
  if (isOnlyWalk) {
    details.push(t("only_walk"));
  }
  if (walk.unmarked_crossings > 0) {
    details.push(t("has_crossings", { n: number(walk.unmarked_crossings) }));
  }
  if (walk.risk !== null && answer.data_until) {
    // `data_until` is the first moment without data, in the crime source's time zone. Subtract a day
    // from it to get the last month that has data.
    const until = Date.parse(answer.data_until);
    (answer.is_data_old ? warned : details).push(t("data_until", { month: month(until - DAY_MS, answer.time_zone) }));
  }
  /** @param {string} kind @param {string | undefined} text */
  const item = (kind, text) => (text ? [make("li", { class: kind }, text)] : []);
  const [detour] = closureSentences(walk, ["goes_round"]);
  const plain = gain || warned.length || cardGain(walk, shortest) ? undefined : details.shift();
  return {
    summary: [...item("good", gain), ...item("soft", plain), ...warned.flatMap((text) => item("bad", text)), ...item("soft", detour)],
    details: details.flatMap((text) => item("soft", text)),
  };
}

/** @param {{from_m: number, to_m: number, incidents: Record<string, number>}} stretch */
function whyRisky({ from_m, to_m, incidents }) {
  const counts = Object.entries(incidents).map(([kind, n]) => `${t(`incident_${kind}`)} ${number(n)}`);
  return `${t("has_risky", { distance: distance(to_m - from_m) })} ${counts.length ? t("because", { list: counts.join(", ") }) : ""}`;
}

/** Return a button that lists what was recorded around the middle of a stretch. @param {any} stretch @param {number[][]} line */
function recordsButton({ from_m, to_m }, line) {
  const [lon, lat] = cut(line, (from_m + to_m) / 2, Infinity)[0] ?? line.at(-1);
  return make(
    "button",
    { type: "button", class: "quiet", "aria-haspopup": "dialog", onclick: () => showRecords({ lon, lat }) },
    t("records_title"),
  );
}

/**
 * Return the directions as list items. A risky or isolated stretch is noted at the step in which it begins.
 * @param {any} walk
 * @param {number[][]} line
 */
export function steps(walk, line) {
  let walked = 0;
  return maneuvers(walk).map((step) => {
    const begins = walked;
    walked += step.distance;
    const isHere = ({ from_m }) => from_m >= begins - 0.5 && from_m < walked - 0.5;
    const note = (/** @type {string} */ text) => make("span", { class: "why" }, text);
    const notes = [
      ...walk.risky_stretches.filter(isHere).flatMap((stretch) => [note(whyRisky(stretch)), recordsButton(stretch, line)]),
      ...walk.isolated_stretches.filter(isHere).map(({ isolated_m }) => note(t("has_isolated", { distance: distance(isolated_m) }))),
    ];
    return make(
      "li",
      { class: `step ${riskClass(step.risk)}` },
      make("svg", { viewBox: "0 0 24 24", "aria-hidden": "true" }, maneuverIcon(step.maneuver)),
      make("span", { class: "what" }, step.maneuver.instruction),
      step.distance ? make("span", { class: "soft" }, stepFacts(step, walk)) : null,
      notes,
    );
  });
}

/**
 * Return the GeoJSON features that draw the chosen route, its risky and isolated stretches, the alternative routes, and the
 * places to keep away from.
 * @param {number[][]} line
 * @param {any} walk
 * @param {number[][][]} others
 */
export function mapLines(line, walk, others = []) {
  const feature = (part, coordinates) => ({ type: "Feature", properties: { part }, geometry: { type: "LineString", coordinates } });
  const stretches = (part, all = []) => all.map(({ from_m, to_m }) => feature(part, cut(line, from_m, to_m)));
  const area = (ring) => ({ type: "Feature", properties: { part: "keep-away" }, geometry: { type: "Polygon", coordinates: [ring] } });
  const lines = [
    ...others.map((other) => feature("other", other)),
    feature("chosen", line),
    ...stretches("risky", walk?.risky_stretches),
    ...stretches("isolated", walk?.isolated_stretches),
  ].filter(({ geometry }) => geometry.coordinates.length > 1);
  return [...(walk ? avoidedPlaces() : []).map((place) => area(circle(place, place.radius_m))), ...lines];
}
