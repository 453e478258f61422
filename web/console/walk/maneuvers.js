// @ts-check
// The maneuvers of a route. A search brings guidance only for the safest route. Until that of another route has arrived, its plain steps
// stand in, so that a walker without a network still has directions.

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
