// The page's texts in the reader's language, and numbers and times as that language writes them.

import { now } from "./clock.js";

const texts = JSON.parse(document.getElementById("texts").textContent);
const asked = (navigator.languages ?? [navigator.language]).find((name) => texts[name.slice(0, 2)]) ?? "en";
export const language = asked.slice(0, 2);
const words = texts[language] ?? texts.en;

export function t(key, values = {}) {
  return (words[key] ?? key).replace(/\{(\w+)\}/g, (_, name) => values[name]);
}

export const has = (key) => key in words;

// Elements say which text they show; the page comes in English.
export function translate() {
  if (document.documentElement.lang === language) {
    return;
  }
  document.documentElement.lang = language;
  for (const element of document.querySelectorAll("[data-t]")) {
    element.textContent = t(element.dataset.t);
  }
  for (const attribute of ["aria-label", "placeholder"]) {
    for (const element of document.querySelectorAll(`[data-${attribute}]`)) {
      element.setAttribute(attribute, t(element.dataset[attribute === "placeholder" ? attribute : "ariaLabel"]));
    }
  }
}

// What is not known is no 0.
export const number = (value, digits = 0) => value?.toLocaleString(asked, { maximumFractionDigits: digits }) ?? "–";

export function distance(metres) {
  return metres < 950 ? `${number(Math.round(metres / 10) * 10)} m` : `${number(metres / 1000, 1)} km`;
}

export const minutes = (seconds) => t("minutes", { n: number(Math.max(1, Math.round(seconds / 60))) });

// "23:10", with the day if that is not today; on the clock of a place, if one is given.
export function clock(text, timeZone) {
  const at = new Date(text);
  const day = (moment) => moment.toLocaleDateString(asked, { timeZone, day: "numeric", month: "long" });
  const time = at.toLocaleTimeString(asked, { timeZone, hour: "2-digit", minute: "2-digit" });
  return day(at) === day(new Date(now())) ? time : `${day(at)}, ${time}`;
}

export function ago(text) {
  const passed = Math.floor((now() - new Date(text)) / 60000);
  if (passed < 1) {
    return t("now");
  }
  return passed < 120 ? t("minutes_ago", { n: number(passed) }) : t("hours_ago", { n: number(Math.floor(passed / 60)) });
}

// Names of the days from Monday on, and "Friday, 23:00" for an hour of the week.
const monday = Date.UTC(2024, 0, 1);
function ofWeek(form) {
  let format; // kept: a slow phone takes milliseconds to make one
  return (hour) => (format ??= new Intl.DateTimeFormat(asked, { timeZone: "UTC", ...form })).format(monday + hour * 3600000);
}
const dayOf = ofWeek({ weekday: "short" });
export const dayName = (day) => dayOf(day * 24);
export const hourName = ofWeek({ weekday: "long", hour: "2-digit", minute: "2-digit" });
