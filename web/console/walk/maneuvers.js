// @ts-check
// The maneuvers of a route. A search brings guidance only for the safest route. Until that of another route, or in another language,
// has arrived, its plain steps stand in, so that a walker without a network still has directions.

import { make } from "../shared/dom.js";
import { language, t } from "../shared/words.js";

/** The arrows of right turns, in a square of 24 units. Those of left turns are their mirror images. */
const ARROWS = {
  straight: "M12 21V4M6 10l6-6 6 6",
  "slight right": "M8 21v-8l9-9M10 4h7v7",
  right: "M6 21v-9a3 3 0 0 1 3-3h11M15 4l5 5-5 5",
  "sharp right": "M6 21V4l13 13M19 10v7h-7",
  uturn: "M5 21V9a5 5 0 0 1 10 0v9M10 14l5 5 5-5",
  // It shows the side on which she passes the middle, as the words do. The way out may lie to the other side.
  "roundabout right": "M9 22v-3a7 7 0 0 0 7-7V4M12 8l4-4 4 4M9.500 12a2 2 0 1 0-4 0 2 2 0 0 0 4 0z",
};
const FLAG = "M6 21V4h12l-3 4.500 3 4.500H6";

/** Return the SVG path of a maneuver's icon. @param {{type?: string, modifier?: string, roundabout_side?: string}} maneuver */
export function maneuverIcon({ type, modifier = "straight", roundabout_side: side }) {
  const turn = type === "depart" || type === "arrive" ? "straight" : side ? `roundabout ${side}` : modifier;
  const d = type === "arrive" ? FLAG : (ARROWS[turn.replace("left", "right")] ?? ARROWS.straight);
  return make("path", { d, transform: turn.endsWith("left") ? "matrix(-1 0 0 1 24 0)" : null });
}

/** Return whether a route's guidance has yet to be fetched in her language. @param {any} walk */
export const lacksGuidance = (walk) => Boolean(walk?.search) && walk.guidance?.voiceLocale !== language;

/** Return OSRM's steps for a route. @param {any} walk @returns {any[]} */
export const maneuvers = (walk) =>
  lacksGuidance(walk) ? fromPlainSteps(walk.steps) : (walk?.guidance?.legs.flatMap(({ steps }) => steps) ?? []);

/** Return whether a plain step's way has a name. Otherwise it has an English description, such as "the footpath". @param {string} street */
export const isNamed = (street) => !street.startsWith("the ");

/** Word a plain step, whose own instruction is in English. A walk that an earlier release has stored has no `turn`. @param {any} step */
function plainInstruction({ instruction, turn, street }) {
  if (language === "en" || !turn) {
    return instruction;
  }
  const action = t(`step_${turn.replace(" ", "_")}`);
  return isNamed(street) ? `${action}: ${street}` : action;
}

/** Convert the plain steps of `safe_routes`. @param {any[]} steps */
function fromPlainSteps(steps) {
  const turns = steps.map((step) => ({
    distance: step.metres,
    risk: step.risk,
    maneuver: { type: "turn", modifier: step.turn, instruction: plainInstruction(step) },
  }));
  return [...turns, { distance: 0, risk: null, maneuver: { type: "arrive", instruction: t("step_arrive") } }];
}
