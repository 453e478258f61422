// @ts-check
// The map of /watch and /alert. Each of these pages has a separate main script, which also runs on
// old phones. That script passes data to this module in two attributes: data-walker has the
// position and the path, and data-plan has the planned route and the destination.

import { openMap } from "./map.js";

const streets = /** @type {HTMLElement} */ (document.getElementById("streets"));
/** The map of an alert stays around the walker, gives her the pin, and shows no risks. */
const isAlert = "isAlert" in streets.dataset;
/** @type {ReturnType<typeof open> | null} */
let opening = null;
let drawnPlan = "null";

const walker = () => JSON.parse(streets.dataset.walker ?? "null");
const plan = () => JSON.parse(streets.dataset.plan ?? "null");
const lineFeature = (coordinates) => ({ type: "Feature", properties: { part: "other" }, geometry: { type: "LineString", coordinates } });

/** Open the map at a point. Resolves to null if this browser cannot draw a map. */
async function open({ lon, lat }) {
  streets.hidden = false; // Unhide the container first, because the map measures it on opening.
  const label = document.getElementById("where")?.textContent;
  const [x, y] = isAlert ? [0.0015, 0.0006] : [0.003, 0.002];
  return openMap(streets, { label, bounds: [lon - x, lat - y, lon + x, lat + y], hasRisks: !isAlert }).catch(() => null);
}

async function show() {
  const centre = walker() ?? plan()?.to;
  if (centre) {
    opening ??= open(centre);
  }
  const map = await opening;
  // Read the position and the plan again, because they may have changed while the map was loading.
  const [at, planned] = [walker(), plan()];
  streets.hidden = !map || !(at || planned);
  if (!map) {
    return;
  }
  const isNewPlan = drawnPlan !== JSON.stringify(planned);
  if (isNewPlan) {
    drawnPlan = JSON.stringify(planned);
    map.setWalks(planned?.route ? [lineFeature(planned.route)] : []);
    map.mark(isAlert ? "from" : "to", planned?.to);
  }
  map.setWay(at?.path.map(([lon, lat]) => [lon, lat]) ?? []);
  map.mark(isAlert ? "to" : "here", at);
  const here = at ? [[at.lon, at.lat]] : [];
  if (planned && isNewPlan && !(isAlert && at)) {
    map.show([...here, ...(planned.route ?? []), [planned.to.lon, planned.to.lat]], { isInstant: true });
  } else if (at && !map.isInView(at)) {
    map.show(here);
  }
}

new MutationObserver(show).observe(streets, { attributeFilter: ["data-walker", "data-plan"] });
show();
