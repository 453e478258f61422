// @ts-check
// The maneuvers of a route. A search brings guidance only for the safest route. Until that of another route has arrived, its plain steps
// stand in, so that a walker without a network still has directions.

import { make } from "../shared/dom.js";

/** The arrows of right turns, in a square of 24 units. Those of left turns are their mirror images. */
const ARROWS = {
  straight: "M12 21V4M6 10l6-6 6 6",
  "slight right": "M8 21v-8l9-9M10 4h7v7",
  right: "M6 21v-9a3 3 0 0 1 3-3h11M15 4l5 5-5 5",
  "sharp right": "M6 21V4l13 13M19 10v7h-7",
  uturn: "M5 21V9a5 5 0 0 1 10 0v9M10 14l5 5 5-5",
};
const FLAG = "M6 21V4h12l-3 4.500 3 4.500H6";

/** Return the SVG path of a maneuver's icon. @param {{type?: string, modifier?: string}} maneuver */
export function maneuverIcon({ type, modifier = "straight" }) {
  const turn = type === "depart" || type === "arrive" ? "straight" : modifier;
  const d = type === "arrive" ? FLAG : (ARROWS[turn.replace("left", "right")] ?? ARROWS.straight);
  return make("path", { d, transform: turn.endsWith("left") ? "matrix(-1 0 0 1 24 0)" : null });
}

/** How a plain step words a turn, and OSRM's prefix for it. */
const SHARPNESS = { bear: "slight ", turn: "", "turn sharply": "sharp " };

/** Return whether a route's guidance has yet to be fetched. @param {any} walk */
export const lacksGuidance = (walk) => Boolean(walk?.search && !walk.guidance);

/** Return OSRM's steps for a route. @param {any} walk @returns {any[]} */
export const maneuvers = (walk) =>
  lacksGuidance(walk) ? fromPlainSteps(walk.steps) : (walk?.guidance?.legs.flatMap(({ steps }) => steps) ?? []);

/** Convert the plain steps of `safe_routes`. They are in English. @param {any[]} steps */
function fromPlainSteps(steps) {
  const all = [...steps, { instruction: "Arrive at your destination", metres: 0, risk: null }];
  return all.map(({ instruction, metres, risk }, i) => {
    const turn = instruction.toLowerCase().match(/(bear|turn|turn sharply) (left|right) onto /);
    const next = all[i + 1];
    return {
      distance: metres,
      risk,
      maneuver: { type: next ? "turn" : "arrive", modifier: turn ? SHARPNESS[turn[1]] + turn[2] : "straight", instruction },
    };
  });
}
