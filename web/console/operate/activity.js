// @ts-check
// The top of the operator's page: walks under way, open alerts, and the age of the crime data.

import { now } from "../shared/clock.js";
import { make } from "../shared/dom.js";
import { ago, number } from "../shared/words.js";
import { manual } from "./operator.js";

const DAY_MS = 86400000;
/** A longer list of cities is folded. */
const FEW_CITIES = 3;

let isCityListOpen = false;

const tile = (title, state, ...content) => make("li", { class: `card figure ${state}` }, make("h2", {}, title), ...content);
const figure = (text) => make("strong", {}, text);
const line = (text) => make("p", {}, text);

function age(days) {
  const [unit, length] = days >= 730 ? ["year", 365.25] : days >= 60 ? ["month", 30.44] : ["day", 1];
  return `${Math.max(0, Math.floor(days / length)).toLocaleString("en", { style: "unit", unit, unitDisplay: "long" })} old`;
}

function folded(lines) {
  const ontoggle = ({ target }) => {
    isCityListOpen = target.open;
  };
  return make("details", { open: isCityListOpen, ontoggle }, make("summary", {}, `${lines.length} cities`), lines);
}

function crimeTile(allCities, concerns) {
  const cities = allCities.filter((city) => !city.is_demo);
  if (allCities.length && !cities.length) {
    return tile("Crime data", "", figure("Made up"), make("a", { href: manual("how-to/add-a-city") }, "Add a real city"));
  }
  const daysOf = (city) => (now() - Date.parse(city.data_until)) / DAY_MS;
  const ages = cities.filter((city) => city.data_until).map(daysOf);
  const isCurrent = cities.length > 0 && !concerns.some(({ concern, state }) => concern === "crime_data" && state !== "green");
  // `data_until` is the first moment that the data do not cover, so subtract a millisecond to get the last day that they do cover.
  const lastDay = (city) =>
    new Date(Date.parse(city.data_until) - 1).toLocaleDateString("en", { dateStyle: "medium", timeZone: city.time_zone });
  const lines = cities.map((city) => line(`${city.display_name}: ${city.data_until ? `up to ${lastDay(city)}` : "no crime data"}`));
  return tile(
    cities.length > 1 ? "Oldest crime data" : "Crime data",
    isCurrent ? "" : "yellow",
    figure(ages.length ? age(Math.max(...ages)) : "None"),
    lines.length > FEW_CITIES ? folded(lines) : lines,
    isCurrent ? null : make("a", { href: manual("how-to/import-crimes") }, "Import crime data"),
  );
}

/**
 * Return the three summary tiles: walks, alerts and crime data. The arguments are the responses of the API functions
 * `operator_concerns` and `cities`.
 */
export function activityTiles({ activity: { walks, alerts }, concerns }, cities) {
  const unanswered = alerts.unanswered
    ? `${number(alerts.unanswered)} unanswered, the oldest raised ${ago(alerts.unanswered_since)}`
    : "None unanswered";
  const unansweredState = concerns.find(({ concern }) => concern === "unanswered").state;
  return [
    tile(
      "Walks under way",
      "",
      figure(number(walks.under_way + walks.unwatched)),
      line(`${number(walks.under_way)} watched, ${number(walks.unwatched)} unwatched`),
      line(`${number(walks.warned)} being warned, ${number(walks.in_alarm)} in alarm`),
    ),
    tile("Open alerts", alerts.unanswered ? unansweredState : "", figure(number(alerts.open)), line(unanswered)),
    crimeTile(cities, concerns),
  ];
}
