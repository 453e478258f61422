// @ts-check
// The saved places on /settings.

import { PlaceField, whereAmI } from "../plan/places.js";
import { isHome, savedPlaces } from "../plan/saved-places.js";
import { rpc } from "../shared/call.js";
import { centreOf, currentCity } from "../shared/city.js";
import { SafeRouteError } from "../shared/client.js";
import { byId, inputById, make } from "../shared/dom.js";
import { attempt, onSubmit, rowButton } from "../shared/forms.js";
import { language, t } from "../shared/words.js";
import { onPersonLeft } from "../state/person.js";
import { change, onState, refresh, state } from "../state/state.js";

/** @type {{lon: number, lat: number} | null | undefined} */
let near = null;
const field = new PlaceField("place", { near: () => near, onplace: () => null });

function row({ place_id, name, lon, lat }) {
  const address = make("span", { class: "soft" }, `${lat.toFixed(4)}, ${lon.toFixed(4)}`);
  rpc("place_at", { lon, lat, language }, { bearer: null }).then(
    ({ text }) => address.replaceChildren(text ?? address.textContent),
    () => null, // If the lookup fails, keep showing the coordinates.
  );
  const remove = () => attempt("add-place-trouble", () => change("remove_place", { place_id }).then(proposeName));
  return make("li", {}, make("div", {}, make("strong", {}, name), address), rowButton(t("remove"), name, remove));
}

function proposeName() {
  inputById("place-name").value ||= state.places.some(isHome) ? "" : t("home");
}

export async function showPlaces() {
  await refresh(["my_places"]);
  proposeName();
  const city = await currentCity();
  near = city && centreOf(city);
}

onState(["places"], () => byId("place-rows").replaceChildren(...savedPlaces().map(row)));
onPersonLeft(() => field.set(null));

byId("place-here").onclick = () =>
  attempt("add-place-trouble", async () => {
    const here = await whereAmI();
    if (!here) {
      throw new SafeRouteError(422, "position");
    }
    await field.setPoint(here);
  });

onSubmit("add-place", async () => {
  const name = inputById("place-name").value.trim();
  if (!name || !field.place) {
    throw new SafeRouteError(422, "place");
  }
  // If a saved place already has this name, reuse its id, so that it is moved instead of duplicated.
  const same = savedPlaces().find((place) => place.name.toLowerCase() === name.toLowerCase() || (isHome(place) && isHome({ name })));
  await change("save_place", { place_id: same?.place_id ?? crypto.randomUUID(), name, lon: field.place.lon, lat: field.place.lat });
  inputById("place-name").value = "";
  field.set(null);
  proposeName();
});
