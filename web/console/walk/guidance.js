// @ts-check
// Track a walker's progress along a route: the next turn, the remaining distance, the spoken announcements, and whether the walker has left
// the route.

import { locate } from "../shared/geometry.js";
import { distance, t } from "../shared/words.js";

const OFF_ROUTE_M = 40;
/** Positions that are less accurate than this are ignored, because they cannot show which street the walker is in. */
const USABLE_ACCURACY_M = 100;
const TURN_PASSED_M = 5;
/** The server announces a turn this far before it. */
const AT_TURN_M = 15;
/** An announcement that was due this far back would give a wrong distance, for example after the page was reloaded. */
const OUTDATED_M = 25;

/**
 * Return a step's announcements, so that its turn is announced both in advance and on arrival. Those that are added here have no text.
 * @param {any} step
 * @returns {{distanceAlongGeometry: number, announcement?: string}[]}
 */
function announcementsOf(step) {
  const given = step.voiceInstructions?.length ? step.voiceInstructions : [{ distanceAlongGeometry: step.distance }];
  return given.at(-1).distanceAlongGeometry > AT_TURN_M + TURN_PASSED_M ? [...given, { distanceAlongGeometry: AT_TURN_M }] : given;
}

export class Guide {
  #line;
  #steps;
  #length;
  #along = 0;
  #fixesAside = 0;
  #spoken = new Set();

  /** @param {number[][]} line @param {any[]} steps OSRM's steps along that line. */
  constructor(line, steps) {
    this.#line = line;
    this.#length = locate(line, { lon: line[0][0], lat: line[0][1] }).length;
    // Scale the steps' distances so that they add up to the line's length as measured here. The two differ, because the server measures on
    // the ellipsoid and this page on a plane.
    const scale = this.#length / (steps.reduce((sum, step) => sum + step.distance, 0) || 1);
    let walked = 0;
    this.#steps = steps.map((step) => {
      walked += step.distance * scale;
      return { ...step, ends: walked, announcements: announcementsOf(step) };
    });
  }

  /** @param {{lon: number, lat: number, accuracy: number}} fix */
  move(fix) {
    if (fix.accuracy > USABLE_ACCURACY_M) {
      return;
    }
    const { along, aside } = locate(this.#line, fix, this.#along);
    if (aside > OFF_ROUTE_M + fix.accuracy) {
      this.#fixesAside++;
    } else {
      this.#fixesAside = 0;
      this.#along = along;
    }
  }

  /** Whether the walker has left the route. A single stray position does not count. */
  get isOffRoute() {
    return this.#fixesAside >= 2;
  }

  get metresLeft() {
    return this.#length - this.#along;
  }

  /** The index of the step that the walker is on. It is never the last step, which is the arrival and has no length. */
  get #current() {
    const i = this.#steps.findIndex(({ ends }) => ends + TURN_PASSED_M > this.#along);
    return Math.min(i, this.#steps.length - 2);
  }

  /** The next maneuver, the metres to it and the number of steps that she has finished, or null if the route has no steps. */
  get next() {
    const stepsBehind = this.#current;
    const step = this.#steps[stepsBehind];
    return step ? { maneuver: this.#steps[stepsBehind + 1].maneuver, metres: Math.max(0, step.ends - this.#along), stepsBehind } : null;
  }

  /** The next maneuver in words, with its distance unless the walker is there. */
  get nextInWords() {
    const { next } = this;
    const instruction = next?.maneuver.instruction ?? "";
    return next && next.metres > AT_TURN_M + TURN_PASSED_M
      ? t("turn_ahead", { distance: distance(next.metres), instruction })
      : instruction;
  }

  /** Return the spoken announcement that is due now, or null. Each announcement is returned only once. @returns {string | null} */
  takeAnnouncement() {
    const metres = this.next?.metres ?? 0;
    const due = this.#steps[this.#current]?.announcements.findLast((voice) => voice.distanceAlongGeometry + TURN_PASSED_M >= metres);
    if (!due || this.isOffRoute || this.#spoken.has(due)) {
      return null;
    }
    this.#spoken.add(due);
    return (due.distanceAlongGeometry - metres < OUTDATED_M && due.announcement) || this.nextInWords;
  }
}
