// @ts-check
// Robin's map, with her route, the shortest one, and how far she has come.

import { openMap } from "../console/map/map.js";
import { byId, make, say } from "../console/shared/dom.js";

/** @typedef {{line: number[][], length_m: number, exposure: number, advantages: string[]}} Route */
/** @typedef {{link: string, routes: Route[], position: number[], progress: number}} Walk */

/** @type {Awaited<ReturnType<typeof openMap>>} */
let map = null;
/** The link of the walk whose routes are drawn. */
let drawn = "";

const kilometres = (metres) => `${(metres / 1000).toFixed(1)} km`;
const point = (position) => ({ lon: position[0], lat: position[1] });
const feature = (part, { line }) => ({ type: "Feature", properties: { part }, geometry: { type: "LineString", coordinates: line } });

/** @param {Route} shortest @param {Route} safest */
function drawRoutes(shortest, safest) {
  const less = safest.advantages.includes("less_crime") ? Math.round(100 * (1 - safest.exposure / shortest.exposure)) : 0;
  byId("routes").replaceChildren(
    make("li", { class: "chosen" }, `Safest: ${kilometres(safest.length_m)}`, less > 0 ? `, ${less}% less crime` : ""),
    make("li", { class: "other" }, `Shortest: ${kilometres(shortest.length_m)}`),
    make("li", {}, "Risky streets"),
  );
  map?.setWalks([feature("other", shortest), feature("chosen", safest)]);
  map?.mark("from", point(safest.line[0]));
  map?.mark("to", point(safest.line.at(-1)));
  // The padding allows for the legend, which takes its height from the map after the first fit.
  map?.show([...shortest.line, ...safest.line], { padding: { top: 64, bottom: 40, left: 32, right: 64 }, isInstant: true });
}

/** @param {Walk | null} walk */
export function showWalker(walk) {
  if (!walk) {
    return;
  }
  const safest = walk.routes[walk.routes.length - 1];
  if (drawn !== walk.link) {
    drawn = walk.link;
    drawRoutes(walk.routes[0], safest);
  }
  map?.mark("here", point(walk.position));
  byId("progress").setAttribute("value", String(walk.progress));
  say(byId("walked"), `${Math.round(walk.progress * safest.length_m).toLocaleString("en")} m walked`);
}

export async function openCity() {
  try {
    const cities = await (await fetch("/rpc/cities")).json();
    const { name, display_name: title, bounds, centre } = cities.find((city) => city.is_demo) ?? cities[0];
    say(byId("walk-title"), `Robin’s walk in ${title}`);
    map = await openMap(byId("map"), { label: `Map of ${title}`, city: name, bounds, centre });
    drawn = "";
  } catch {
    // The story says what is wrong if there is no city, or if the platform does not answer.
  }
  if (!map) {
    byId("map").append(make("p", { class: "soft" }, "The map cannot be drawn here. The blue bar shows how far she has come."));
  }
}
