// @ts-check
// Where the walker is: the nearest imported city, and her country and its emergency number.

import { rpc } from "./call.js";
import { metresBetween } from "./geometry.js";
import { lastFix } from "./position.js";
import { recall, recallList, remember } from "./preferences.js";

/**
 * @typedef {object} City
 * @property {string} name
 * @property {string} display_name
 * @property {string | null} country
 * @property {string | null} emergency_number
 * @property {number[]} bounds
 * @property {number[]} centre
 * @property {string} time_zone
 * @property {string | null} data_until null if the city has no crime data.
 */

/** The emergency number to show if the local one is unknown. Mobile networks in most countries forward 112 to the local number. */
const FALLBACK_NUMBER = "112";
const NEAR_CITY_M = 100000;
/** The local facts are requested again after a move of this length. */
const MOVED_M = 2000;
const PATIENCE_MS = 2000;

/** @type {City[]} */
let cities = recallList("cities") ?? [];
/** @type {Promise<void> | undefined} */
let loading;
/** The last request for the local facts. @type {{here: import("./position.js").Fix | null, done: Promise<any>} | null} */
let asked = null;

/** @returns {string} The IANA name of the time zone to which this device is set. */
export const phoneTimeZone = () => Intl.DateTimeFormat().resolvedOptions().timeZone;

export const knownCities = () => cities;

/** Return whether a place lies within a city's bounds. @param {City} city @param {{lon: number, lat: number}} place */
export function covers({ bounds: [west, south, east, north] }, { lon, lat }) {
  return lon >= west && lon <= east && lat >= south && lat <= north;
}

/** @param {City} city */
export const centreOf = (city) => ({ lon: city.centre[0], lat: city.centre[1] });

/** Return whether a place lies in a city that has no crime data at all. @param {{lon: number, lat: number}} place */
export const lacksCrimeData = (place) => cities.find((city) => covers(city, place))?.data_until === null;

/** Return whether the phone is set to a city's time zone. Intl gives a zone that has several names the same one. @param {City} city */
const hasPhoneZone = ({ time_zone }) => Intl.DateTimeFormat("en", { timeZone: time_zone }).resolvedOptions().timeZone === phoneTimeZone();

/** Return the likeliest city without a position: the one that she was last in, one in the phone's time zone or country, or the newest. */
const likeliestCity = () =>
  cities.find(({ name }) => name === recall("city")) ??
  cities.find(hasPhoneZone) ??
  cities.find(({ country }) => country && country === localFacts()?.country) ??
  cities.at(0);

/** Return the city nearest to the walker. */
function nearestCity() {
  const here = lastFix();
  if (!here || !cities.length) {
    return likeliestCity();
  }
  const city = cities.reduce((a, b) => (metresBetween(here, centreOf(a)) <= metresBetween(here, centreOf(b)) ? a : b));
  if (recall("city") !== city.name) {
    remember("city", city.name);
  }
  return city;
}

async function learnCities() {
  loading ??= rpc("cities", {}, { bearer: null }).then(
    (found) => {
      cities = found;
      remember("cities", found);
    },
    () => undefined,
  );
  await loading;
  if (cities.length > 1 && !lastFix() && !cities.some(hasPhoneZone)) {
    await refreshLocalFacts();
  }
}

/** Resolve to the walker's city, or undefined if none is known. If the network fails or hangs, the cached list of cities is used. */
export async function currentCity() {
  const patience = cities.length ? [new Promise((resolve) => setTimeout(resolve, PATIENCE_MS))] : [];
  await Promise.race([learnCities(), ...patience]);
  return nearestCity();
}

/**
 * Resolve to the response of `local_facts` for the walker's position, or else for the phone's time zone. It is null without a network. The
 * server is asked only if she has moved, and the response is cached for an SOS without a network.
 */
export function refreshLocalFacts() {
  const here = lastFix();
  if (!asked || (here && (!asked.here || metresBetween(here, asked.here) > MOVED_M))) {
    const time_zone = phoneTimeZone();
    // A position to about 100 m is enough, and does not give away her door.
    const position = here && { lon: Number(here.lon.toFixed(3)), lat: Number(here.lat.toFixed(3)) };
    const done = rpc("local_facts", { time_zone, ...position }, { bearer: null }).catch(() => null);
    asked = { here, done };
    done.then((facts) => facts && asked?.done === done && remember("localFacts", { ...facts, phone_zone: time_zone }));
  }
  return asked.done;
}

addEventListener("online", () => {
  asked = null;
});

/** Return the cached local facts, unless the phone has since entered another time zone. */
function localFacts() {
  const facts = recall("localFacts");
  return facts?.phone_zone === phoneTimeZone() ? facts : null;
}

/** Return the nearest city, unless the walker is known to be far from it. */
function nearbyCity() {
  const [city, here] = [nearestCity(), lastFix()];
  return city && here && metresBetween(here, centreOf(city)) > NEAR_CITY_M ? undefined : city;
}

/** Resolve to the code of the country whose phone numbers she probably types. @returns {Promise<string | undefined>} */
export async function currentCountry() {
  await currentCity();
  const city = nearbyCity();
  // Without a position the city is a guess, which counts for less than the phone's time zone.
  const isCertain = city && (lastFix() || hasPhoneZone(city));
  return (isCertain && city.country) || ((await refreshLocalFacts())?.country ?? city?.country);
}

export function emergencyNumber() {
  const [city, here] = [nearbyCity(), lastFix()];
  const [west, south, east, north] = city?.bounds ?? [];
  // The cached facts may be those of another place, so a position inside a city comes first.
  const isInCity = here && here.lon >= west && here.lon <= east && here.lat >= south && here.lat <= north;
  return (isInCity && city?.emergency_number) || localFacts()?.emergency_number || city?.emergency_number || FALLBACK_NUMBER;
}
