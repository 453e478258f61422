// @ts-check
// The saved places on /settings.

import { PlaceField, whereAmI } from "../plan/places.js";
import { isHome, savedPlaces, savePlace } from "../plan/saved-places.js";
import { rpc } from "../shared/call.js";
import { centreOf, currentCity } from "../shared/city.js";
import { SafeRouteError } from "../shared/client.js";
import { byId, inputById, make } from "../shared/dom.js";
import { attempt, onSubmit, rowButton } from "../shared/forms.js";
import { language, onLanguage, t } from "../shared/words.js";
import { onPersonLeft } from "../state/person.js";
import { change, onState, refresh, state } from "../state/state.js";

/** @type {{lon: number, lat: number} | null | undefined} */
let near = null;
const field = new PlaceField("place", { near: () => near, onplace: () => null });

function row({ place_id, name, lon, lat }) {
  const address = make("span", { class: "soft" }, `${lat.toFixed(4)}, ${lon.toFixed(4)}`);
  rpc("place_at", { lon, lat, language }, { bearer: null }).then(
    (found) => address.replaceChildren(found.address ? `${found.address}, ${found.city_name}` : found.text),
    () => null, // If the lookup fails, keep showing the coordinates.
  );
  const remove = () => attempt("add-place-trouble", () => change("remove_place", { place_id }).then(proposeName));
  return make("li", {}, make("div", {}, make("strong", {}, name), address), rowButton(t("remove"), name, remove));
}

const drawRows = () => byId("place-rows").replaceChildren(...savedPlaces().map(row));

/** Propose the name "Home" if she has none. As the field's default, it leaves alone what she has typed. */
function proposeName() {
  inputById("place-name").defaultValue = state.places.some(isHome) ? "" : t("home");
}

export async function showPlaces() {
  await refresh(["my_places"]);
  proposeName();
  const city = await currentCity();
  near = city && centreOf(city);
}

onState(["places"], drawRows);
onLanguage(drawRows);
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
  await savePlace(name, field.place);
  /** @type {HTMLFormElement} */ (byId("add-place")).reset();
  field.set(null);
  proposeName();
});
