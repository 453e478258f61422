// @ts-check
// Translate the page's texts into the reader's language, and format numbers, distances and times for that language.

import { now } from "./clock.js";
import { byId } from "./dom.js";
import { preference } from "./preferences.js";

const METRES_PER_MILE = 1609.344;
const METRES_PER_FOOT = 0.3048;
/** The limit of core.check_trip, which its error names in kilometres. */
const LONGEST_WALK_M = 30000;
/** SMS and e-mails write "09:05" and "23:10" in every language, so the pages do too. @type {Intl.DateTimeFormatOptions} */
const TIME_OF_DAY = { hour: "2-digit", minute: "2-digit", hourCycle: "h23" };

/** @type {Record<string, Record<string, string>>} */
const texts = JSON.parse(byId("texts").textContent ?? "");
const wanted = navigator.languages ?? [navigator.language];
/** @param {string} name */
const localeOf = (name) => wanted.find((tag) => tag.startsWith(name)) ?? name;
export let language = [preference("language"), ...wanted.map((name) => name.slice(0, 2))].find((name) => name && texts[name]) ?? "en";
let locale = localeOf(language);
let words = texts[language];
/** @type {(() => unknown)[]} */
const languageListeners = [];

export const units = () => preference("units") ?? (/-(US|LR|MM)\b/.test(navigator.language) ? "imperial" : "metric");

/** @param {string} key @param {Record<string, unknown>} values */
export const t = (key, values = {}) => (words[key] ?? key).replace(/\{(\w+)\}/g, (_, name) => String(values[name]));

/** @param {string} key */
export const has = (key) => key in words;

/** The files of texts that have been added to those of the page. */
const loaded = new Set();

/** Add a table of texts that few visits need. Resolves to whether it is there. @param {string} table */
export async function loadTexts(table) {
  const [file, known] = [`../texts/${table}.${language}.json`, words];
  const answer = loaded.has(file) ? null : await fetch(new URL(file, import.meta.url)).catch(() => null);
  const found = answer?.ok && (await answer.json().catch(() => null));
  if (found) {
    Object.assign(known, found);
    loaded.add(file);
  }
  return loaded.has(file);
}

/** Call `listener` when the open page has changed its language, so that it words again what it has drawn. @param {() => unknown} listener */
export const onLanguage = (listener) => languageListeners.push(listener);

/** Translate the page, which is served in English. Its elements name their text keys in data attributes. */
export function translate() {
  if (document.documentElement.lang === language) {
    return;
  }
  document.documentElement.lang = language;
  for (const element of document.querySelectorAll("[data-t]")) {
    element.textContent = t(element.getAttribute("data-t") ?? "");
  }
  for (const attribute of ["aria-label", "placeholder", "title"]) {
    for (const element of document.querySelectorAll(`[data-${attribute}]`)) {
      element.setAttribute(attribute, t(element.getAttribute(`data-${attribute}`) ?? ""));
    }
  }
}

/** Translate the open page into another language, and return whether that has changed anything. @param {string} name */
export function changeLanguage(name) {
  if (name === language || !texts[name]) {
    return false;
  }
  [language, locale, words] = [name, localeOf(name), texts[name]];
  translate();
  for (const listener of languageListeners) {
    listener();
  }
  return true;
}

/** Return the text that explains a SafeRouteError to the reader. Any other error is a bug in the page, and is rethrown. @param {any} error */
export function reason(error) {
  if (error.status === undefined) {
    throw error;
  }
  if (error.status === 0) {
    return t("no_connection");
  }
  if (error.code === "SR093" && error.retryAfter) {
    return t("codes_locked", { n: number(error.retryAfter / 60) });
  }
  if (error.code === "SR012" && error.argument === "depart_at") {
    return t("way_closed");
  }
  if (error.code === "SR012" && has(`no_way_${error.argument}`)) {
    return t(`no_way_${error.argument}`);
  }
  if (has(`error_${error.code}`)) {
    return t(`error_${error.code}`, { details: error.details, longest_walk: distance(LONGEST_WALK_M) });
  }
  if (error.status === 401) {
    return t("signed_out");
  }
  // The server's own words say more, but are in English.
  return language === "en" ? [error.message, error.hint].filter(Boolean).join(" ") : generalReason(error);
}

/** Explain an error that has no text of its own. Its code lets the operator look it up. @param {{status: number, code: string}} error */
function generalReason({ status, code }) {
  const key = status >= 500 ? "server_busy" : ({ 400: "not_valid", 422: "not_valid", 429: "error_SR070" }[status] ?? "failed");
  return code ? `${t(key)} (${code})` : t(key);
}

/** Format a number for the reader's locale. A missing value is shown as a dash, never as 0. @param {number | null | undefined} value */
export const number = (value, digits = 0) => value?.toLocaleString(locale, { maximumFractionDigits: digits }) ?? "–";

/** @param {number} metres */
export function distance(metres) {
  if (units() === "imperial") {
    const feet = Math.round(metres / METRES_PER_FOOT / 10) * 10;
    return feet < 1000 ? `${number(feet)}\u00a0ft` : `${number(metres / METRES_PER_MILE, 1)}\u00a0mi`;
  }
  return metres < 950 ? `${number(Math.round(metres / 10) * 10)}\u00a0m` : `${number(metres / 1000, 1)}\u00a0km`;
}

/** @param {number} metresPerSecond */
export function speed(metresPerSecond) {
  const perHour = metresPerSecond * 3600;
  return units() === "imperial" ? `${number(perHour / METRES_PER_MILE, 1)}\u00a0mph` : `${number(perHour / 1000, 1)}\u00a0km/h`;
}

/** @param {number} seconds */
export const minutes = (seconds) => t("minutes", { n: number(Math.max(1, Math.round(seconds / 60))) });

/** Join names into a list in the reader's language, such as "Mum, Sam and Alex". @param {string[]} names */
export const list = (names) => new Intl.ListFormat(locale).format(names);

/** Format a time as month and year, such as "Dec 2017". @param {number} moment @param {string} [timeZone] */
export const month = (moment, timeZone) => new Date(moment).toLocaleDateString(locale, { timeZone, month: "short", year: "numeric" });

/**
 * Format a time of day, such as "23:10". The date follows if it is neither today nor within the next twelve hours.
 * @param {string | number} moment
 * @param {string} [timeZone]
 */
export function clock(moment, timeZone) {
  const at = new Date(moment);
  /** @param {Date} date */
  const day = (date) => date.toLocaleDateString(locale, { timeZone, day: "numeric", month: "long" });
  const time = at.toLocaleTimeString("en-GB", { timeZone, ...TIME_OF_DAY });
  const hoursLeft = (at.getTime() - now()) / 3600000;
  return day(at) === day(new Date(now())) || (hoursLeft > 0 && hoursLeft < 12) ? time : `${time}, ${day(at)}`;
}

/** @param {string | number} moment */
export function ago(moment) {
  const passed = Math.floor((now() - new Date(moment).getTime()) / 60000);
  if (passed < 1) {
    return t("now");
  }
  return passed < 120 ? t("minutes_ago", { n: number(passed) }) : t("hours_ago", { n: number(Math.floor(passed / 60)) });
}

/** Format the time until a moment, such as "in 46 min". @param {string} moment */
export function fromNow(moment) {
  const left = (Date.parse(moment) - now()) / 60000;
  if (left <= 0) {
    return ago(moment);
  }
  const format = new Intl.RelativeTimeFormat(locale, { style: "short" });
  return left < 120 ? format.format(Math.max(1, Math.round(left)), "minute") : format.format(Math.round(left / 60), "hour");
}
