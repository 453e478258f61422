// @ts-check
// The time for which the walker plans: now, or a day and a time by the clock of the city.

import { scene } from "../map/scene.js";
import { now } from "../shared/clock.js";
import { byId, inputById, make } from "../shared/dom.js";
import { language, t } from "../shared/words.js";

const DAY_MS = 86400000;
const DAYS = 7;

/**
 * Return what the clocks of a time zone show at a moment, as "2027-01-05T13:00".
 * @param {number} moment
 * @param {string} [timeZone]
 */
function wallClock(moment, timeZone) {
  // Swedish dates have the order of ISO 8601.
  return new Date(moment).toLocaleString("sv-SE", { timeZone }).replace(" ", "T").slice(0, 16);
}

/** Read a wall clock as if it were in UTC, so that one can calculate with it. @param {string} wall */
const asUtc = (wall) => Date.parse(`${wall}Z`);

/** Return the moment at which the clocks of a time zone show `wall`. @param {string} wall @param {string} [timeZone] */
function momentOf(wall, timeZone) {
  const correct = (/** @type {number} */ guess) => guess + asUtc(wall) - asUtc(wallClock(guess, timeZone));
  // The second correction is needed if summer time begins or ends between the first guess and the result.
  return correct(correct(asUtc(wall)));
}

/** @param {number} day A date at midnight in UTC. */
const dateOf = (day) => new Date(day).toISOString().split("T")[0];

/** @param {number} day A date at midnight in UTC. @param {"short" | "long"} weekday */
const dayName = (day, weekday) => new Date(day).toLocaleDateString(language, { timeZone: "UTC", weekday });

export class Departure {
  #onchange;
  /** @type {string | undefined} */
  timeZone;
  /** @type {string | null} */
  #planned = null;
  /** Whether the day was moved on only because her time had passed. While she types "23:30", the clock reports "02:30" first. */
  #isMovedOn = false;

  /** @param {() => void} onchange Called when she has chosen another time. */
  constructor(onchange) {
    this.#onchange = onchange;
    const [day, time] = [inputById("when-day"), inputById("when-time")];
    // The clock's value is empty until both of its parts are filled in.
    day.onchange = () => time.value && this.#chooseNext(day.value, time.value);
    time.oninput = () => time.value && this.#chooseNext(this.#isMovedOn ? this.#today : day.value, time.value);
    time.onblur = () => this.draw();
    byId("to-now").onclick = () => this.#choose(null);
  }

  /** The day and the time that she has chosen, or null for now. A plan whose time has come is for now. */
  get planned() {
    return this.#planned && this.#planned >= wallClock(now(), this.timeZone) ? this.#planned : null;
  }

  set planned(planned) {
    this.#planned = planned;
    this.#isMovedOn = false;
  }

  /** The ISO time at which she sets out, or null for now. */
  get time() {
    return this.planned && new Date(momentOf(this.planned, this.timeZone)).toISOString();
  }

  /** The hour of the week in the city, where 0 is the first hour of Monday. */
  get #hour() {
    const wall = new Date(asUtc(this.#wall));
    return ((wall.getUTCDay() + 6) % DAYS) * 24 + wall.getUTCHours();
  }

  get #today() {
    return wallClock(now(), this.timeZone).split("T")[0];
  }

  get #wall() {
    return this.planned ?? wallClock(now(), this.timeZone);
  }

  /** Read her day and time by the clocks of this zone. Return whether that has moved the departure. @param {string} timeZone */
  setTimeZone(timeZone) {
    const before = this.time;
    this.timeZone = timeZone;
    this.draw();
    return this.time !== before;
  }

  /** Choose a time on a day, or the next such time if that one has passed. @param {string} day @param {string} time */
  #chooseNext(day, time) {
    const present = wallClock(now(), this.timeZone);
    const candidates = [day, this.#today, dateOf(Date.parse(this.#today) + DAY_MS)].map((date) => `${date}T${time}`);
    const next = candidates.findIndex((wall) => wall >= present);
    this.#choose(candidates[next], next > 0);
  }

  /** @param {string | null} planned */
  #choose(planned, isMovedOn = false) {
    this.#planned = planned;
    this.#isMovedOn = isMovedOn;
    this.draw();
    this.#onchange();
  }

  /** Show the time in its fields and on its button, and let the map show the risk and the closures of that time. */
  draw() {
    const [day, time] = this.#wall.split("T");
    const today = Date.parse(this.#today);
    const days = Array.from({ length: DAYS }, (_, ahead) => {
      const date = today + ahead * DAY_MS;
      const name = ahead < 2 ? t(ahead ? "tomorrow" : "today") : dayName(date, "long");
      return make("option", { value: dateOf(date) }, name);
    });
    // Replacing the options would close a list that she has open, and setting the clock would interrupt her typing.
    if (byId("when-day").textContent !== days.map((option) => option.textContent).join("")) {
      byId("when-day").replaceChildren(...days);
    }
    inputById("when-day").value = day;
    if (document.activeElement !== byId("when-time")) {
      inputById("when-time").value = time;
    }
    const name = this.planned ? `${dayName(Date.parse(day), "short")} ${time}` : t("now_at");
    byId("when-name").textContent = name;
    byId("when-button").setAttribute("aria-label", `${t("when")}: ${name}`);
    byId("when-button").classList.toggle("planned", Boolean(this.planned));
    byId("to-now").hidden = !this.planned;
    if (this.timeZone) {
      scene.setHour(this.#hour, this.time);
    }
  }
}
