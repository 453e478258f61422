// @ts-check
// The dialog that lists what was recorded near a place. It shows each crime no more exactly than `crimes_near` gives it.

import { rpc } from "../shared/call.js";
import { knownCities } from "../shared/city.js";
import { showDialog } from "../shared/dialog.js";
import { make } from "../shared/dom.js";
import { distance, has, language, loadTexts, month, number, reason, t } from "../shared/words.js";

/** This is more than a coarsened street address moves, so a crime that happened at the place is listed. */
const RADIUS_M = 150;
const DAY_MS = 86400000;
/** The parts of a time that are known, by its `time_precision`. @type {Record<string, Intl.DateTimeFormatOptions>} */
const KNOWN_PARTS = {
  month: {},
  day: { weekday: "short", day: "numeric" },
  exact: { weekday: "short", day: "numeric", hour: "2-digit", minute: "2-digit", hourCycle: "h23" },
};

/** A category that the operator has added has no words of its own, so its class stands in. @param {any} crime */
const kindOf = ({ category, offence_class }) => t(has(`crime_${category}`) ? `crime_${category}` : `incident_${offence_class}`);

/** @param {any} crime @param {string | undefined} timeZone */
function whenAndWhere({ occurred_at, time_precision, distance_m }, timeZone) {
  const when = new Date(occurred_at).toLocaleString(language, {
    timeZone,
    year: "numeric",
    month: "short",
    ...KNOWN_PARTS[time_precision],
  });
  return `${when} · ${t("records_away", { distance: distance(Math.max(10, distance_m)) })}`;
}

/** Return a fold for each kind of crime, the most frequent first. @param {any[]} crimes @param {string | undefined} timeZone */
function folds(crimes, timeZone, isOpen = false) {
  const newestFirst = crimes.toSorted((a, b) => Date.parse(b.occurred_at) - Date.parse(a.occurred_at));
  const kinds = [...new Set(crimes.map(kindOf))].map((kind) => ({ kind, all: newestFirst.filter((crime) => kindOf(crime) === kind) }));
  return kinds
    .sort((a, b) => b.all.length - a.all.length)
    .map(({ kind, all }) => {
      const rows = all.map((crime) => make("li", {}, whenAndWhere(crime, timeZone)));
      const summary = make("summary", {}, kind, " ", make("b", {}, number(all.length)));
      return make("details", { open: isOpen }, summary, make("ul", { class: "plain soft" }, rows));
    });
}

/** @param {any} answer The response of `crimes_near`. */
function describe({ features, city, since, until, is_covered, is_complete }) {
  const timeZone = knownCities().find(({ name }) => name === city)?.time_zone;
  /** @param {string} source */
  const reportedBy = (source) => features.map(({ properties }) => properties).filter(({ reported_by }) => reported_by === source);
  const [people, police] = [reportedBy("people"), reportedBy("police")];
  const parts = [make("p", { class: "soft" }, t("records_scope", { distance: distance(RADIUS_M) }))];
  if (!is_complete) {
    parts.push(make("p", { class: "soft" }, t("records_nearest", { n: number(features.length) })));
  }
  if (people.length) {
    parts.push(make("h3", {}, t("records_people")), ...folds(people, timeZone, true));
  }
  if (!is_covered) {
    parts.push(make("p", { class: "note" }, t("nothing_known")));
  }
  if (is_covered || police.length) {
    // `until` is the first moment after the period.
    const period = { since: month(Date.parse(since), timeZone), until: month(Date.parse(until) - DAY_MS, timeZone) };
    const listed = police.length ? folds(police, timeZone) : [make("p", {}, t("records_none"))];
    parts.push(make("h3", {}, t("records_police", period)), ...listed);
  }
  return parts;
}

/** @param {import("../shared/geometry.js").Point} place */
export async function listRecords({ lon, lat }) {
  const list = make("div", { id: "records", "aria-live": "polite" }, make("p", { class: "soft" }, t("records_loading")));
  showDialog(t("records_title"), [list], [{ label: t("close") }]);
  try {
    const [answer, hasTexts] = await Promise.all([
      rpc("crimes_near", { lon, lat, radius_m: RADIUS_M }, { bearer: null }),
      loadTexts("records"),
    ]);
    list.replaceChildren(...(hasTexts ? describe(answer) : [make("p", { class: "trouble" }, t("no_connection"))]));
  } catch (error) {
    list.replaceChildren(make("p", { class: "trouble" }, reason(error)));
  }
}
