// Ferrostar's own parser and navigation core walk a route. Prints what a walker would see and hear.
// Usage: node ferrostar.mjs NODE_MODULES URL
import { readFile } from "node:fs/promises";
import { pathToFileURL } from "node:url";

const [modules, url] = process.argv.slice(2);
// The package is built for bundlers, so its WebAssembly is linked by hand.
const files = `${modules}/@stadiamaps/ferrostar/ferrostar_bg`;
const ferrostar = await import(pathToFileURL(`${files}.js`));
const { instance } = await WebAssembly.instantiate(await readFile(`${files}.wasm`), { "./ferrostar_bg.js": ferrostar });
ferrostar.__wbg_set_wasm(instance.exports);
instance.exports.__wbindgen_start();

const answer = new Uint8Array(await (await fetch(url)).arrayBuffer());
const [route] = new ferrostar.RouteAdapter(url, "pedestrian").parseResponse(answer);
const controller = new ferrostar.NavigationController(route, {
  stepAdvance: { DistanceToEndOfStep: { distance: 3, minimumHorizontalAccuracy: 25 } },
  routeDeviationTracking: { StaticThreshold: { minimumHorizontalAccuracy: 25, maxAcceptableDeviation: 5 } },
  snappedLocationCourseFiltering: "Raw",
});

const spoken = new Map();
const banners = new Set();
const risks = new Set();
let deviations = 0;
let phone = ferrostar.locationSimulationFromRoute(route, 2, "None");
let state = controller.getInitialState(phone.current_location);
for (let fixes = phone.remaining_locations.length + 3; fixes > 0 && state.Navigating; fixes--) {
  const { spokenInstruction, visualInstruction, annotationJson, deviation } = state.Navigating;
  if (spokenInstruction) spoken.set(spokenInstruction.utteranceId, spokenInstruction.text);
  if (visualInstruction) banners.add(visualInstruction.primaryContent.text);
  if (annotationJson) risks.add(JSON.parse(annotationJson).risk);
  if (deviation !== "NoDeviation") deviations++;
  phone = ferrostar.advanceLocationSimulation(phone);
  state = controller.updateUserLocation(phone.current_location, state);
}
console.log(JSON.stringify({
  arrived: state === "Complete", deviations, spoken: [...spoken.values()], banners: [...banners], risks: [...risks],
}));
