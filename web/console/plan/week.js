// The slider over the hours of a week, by the clock of the city: 0 is Monday, midnight to one.

import { now } from "../shared/clock.js";
import { byId, make } from "../shared/dom.js";
import { dayName, hourName, t } from "../shared/words.js";

const HOURS = 168;
const DAYS = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];

export function hourOfWeek(timeZone) {
  const form = new Intl.DateTimeFormat("en-GB", { timeZone, weekday: "short", hour: "2-digit", hourCycle: "h23" });
  const parts = Object.fromEntries(form.formatToParts(now()).map(({ type, value }) => [type, value]));
  return DAYS.indexOf(parts.weekday) * 24 + Number(parts.hour);
}

export class Week {
  #range = byId("hour");
  #timeZone;
  #isNow = true;
  #onhour;

  constructor(onhour) {
    this.#onhour = onhour;
    byId("days").replaceChildren(...DAYS.map((_, day) => make("span", {}, dayName(day))));
    this.#range.addEventListener("input", () => this.#choose(Number(this.#range.value)));
    this.#range.addEventListener("keydown", (event) => {
      const days = { PageUp: 24, PageDown: -24 }[event.key];
      if (days) {
        event.preventDefault();
        this.#choose((this.hour + days + HOURS) % HOURS);
      }
    });
    byId("to-now").onclick = () => this.toNow();
  }

  get hour() {
    return Number(this.#range.value);
  }

  // When to set out: null for now, else the next time that the clock there shows the hour.
  get departure() {
    const ahead = (this.hour - hourOfWeek(this.#timeZone) + HOURS) % HOURS;
    return this.#isNow || !ahead ? null : new Date(now() + ahead * 3600000).toISOString();
  }

  in(timeZone) {
    if (this.#timeZone !== timeZone) {
      this.#timeZone = timeZone;
      if (this.#isNow) {
        this.toNow();
      }
    }
  }

  toNow() {
    this.#choose(hourOfWeek(this.#timeZone), true);
  }

  #choose(hour, isNow = false) {
    this.#isNow = isNow;
    this.#range.value = hour;
    const name = hourName(hour);
    byId("hour-name").textContent = isNow ? t("now_at") : name;
    this.#range.setAttribute("aria-valuetext", name);
    byId("to-now").hidden = isNow;
    this.#onhour(hour);
  }
}
