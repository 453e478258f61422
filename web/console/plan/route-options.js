// @ts-check
// The dialog "Options", in which the walker sets her wishes for every route.

import { showDialog } from "../shared/dialog.js";
import { byId, inputById, make, say } from "../shared/dom.js";
import { rowButton } from "../shared/forms.js";
import { preference, recall, remember } from "../shared/preferences.js";
import { distance, speed, t } from "../shared/words.js";
import { PlaceField } from "./places.js";
import { avoidedPlaces, optionsVersion, PACES, wishes } from "./wishes.js";

/** The server accepts no more places than this. */
const MOST_PLACES = 10;
const RADII_M = [50, 100, 200, 500, 1000];
const USUAL_RADIUS_M = 100;
/** The kinds of search results that reach far beyond their one position. */
const WIDE_KINDS = new Set(
  "street postcode city town village hamlet borough suburb quarter neighbourhood city_block residential park garden cemetery university".split(
    " ",
  ),
);

const choices = () => [...Object.values(wishes()), preference("avoidSteps") && !preference("stepFree")];

/** Show on the planner's button how many options are set. */
export function drawOptionCount() {
  say(byId("option-count"), String(choices().filter(Boolean).length || ""));
}

/** Store a choice. If the browser refuses, say so, because her routes would ignore it. @param {string} key @param {unknown} value */
function save(key, value) {
  remember(key, value);
  remember("optionsVersion", optionsVersion() + 1);
  say(byId("options-trouble"), JSON.stringify(recall(key)) === JSON.stringify(value) ? "" : t("options_not_saved"));
}

function paceField() {
  const options = Object.entries(PACES).map(([name, value]) =>
    make("option", { value, selected: value === (preference("pace") ?? PACES.usual) }, `${t(`pace_${name}`)} · ${speed(value)}`),
  );
  const onchange = ({ target }) => save("pace", Number(target.value) === PACES.usual ? null : Number(target.value));
  return make("label", {}, make("span", {}, t("pace")), make("select", { onchange }, options));
}

/** @param {"avoidSteps" | "stepFree"} key @param {string} title @param {string} explanation */
function checkbox(key, title, explanation) {
  const input = make("input", { type: "checkbox", checked: preference(key), onchange: () => save(key, input.checked) });
  const words = make("span", {}, make("strong", {}, title), make("span", { class: "soft" }, explanation));
  return make("label", { class: "option" }, input, words);
}

/** Say why a circle may miss what she meant, or return "". @param {import("./wishes.js").AvoidedPlace} place */
function doubtAbout({ kind = "", missing_house_number: number, notice }) {
  const mismatch = number ? t("no_house_number", { number }) : notice;
  return [mismatch, WIDE_KINDS.has(kind) && t("keep_away_one_point")].filter(Boolean).join(" · ");
}

/** @param {import("./wishes.js").AvoidedPlace} place */
function placeRow(place) {
  // Read the list again at each change, because another tab may have added to it.
  const replaceWith = (...places) =>
    save(
      "keepAway",
      avoidedPlaces().flatMap((other) => (isSame(other, place) ? places : other)),
    );
  const radii = RADII_M.map((value) => make("option", { value, selected: value === place.radius_m }, distance(value)));
  const onchange = ({ target }) => replaceWith({ ...place, radius_m: Number(target.value) });
  const remove = () => {
    replaceWith();
    drawPlaces();
    byId("keep-away-title").focus();
  };
  const radius = make("select", { "aria-label": `${t("keep_away_radius")}: ${place.name}`, onchange }, radii);
  const doubt = doubtAbout(place);
  const warning = make("p", { class: "trouble", role: "alert", hidden: !doubt }, doubt);
  return make("li", {}, make("strong", {}, place.name), radius, rowButton(t("remove"), place.name, remove), warning);
}

/** @param {import("../shared/geometry.js").Point} a @param {import("../shared/geometry.js").Point} b */
const isSame = (a, b) => a.lon === b.lon && a.lat === b.lat;

function drawPlaces() {
  const places = avoidedPlaces();
  byId("keep-away-places").replaceChildren(...places.map(placeRow));
  byId("keep-away-field").hidden = places.length >= MOST_PLACES;
}

/** @param {Omit<import("./wishes.js").AvoidedPlace, "radius_m">} result A result of search_places. */
function addPlace({ name, lon, lat, kind, missing_house_number, notice }) {
  const place = { name, lon, lat, kind, missing_house_number, notice };
  const places = avoidedPlaces();
  if (places.length < MOST_PLACES && !places.some((other) => isSame(other, place))) {
    save("keepAway", [...places, { ...place, radius_m: USUAL_RADIUS_M }]);
  }
  drawPlaces();
}

/** Warn of a place that she typed but did not choose. She may leave at the second try. @param {PlaceField} field */
function mayLeave(field) {
  if (!inputById("keep-away").value.trim() || !byId("keep-away-unsaved").hidden) {
    return true;
  }
  say(byId("keep-away-unsaved"), t("keep_away_not_added"));
  field.reopen();
  return false;
}

function placesSection() {
  const unsaved = make("p", { id: "keep-away-unsaved", class: "trouble", role: "alert", hidden: true });
  const input = make("input", {
    id: "keep-away",
    role: "combobox",
    placeholder: t("keep_away_add"),
    maxlength: 200,
    autocomplete: "off",
    spellcheck: "false",
    "aria-labelledby": "keep-away-title",
    "aria-expanded": "false",
    "aria-autocomplete": "list",
    "aria-controls": "keep-away-list",
    oninput: () => say(unsaved, ""),
  });
  const results = make("ul", { id: "keep-away-list", role: "listbox", "aria-label": t("streets"), hidden: true });
  const field = make("div", { id: "keep-away-field" }, unsaved, input, results);
  // On a small screen, the results would otherwise open below the dialog's edge.
  new ResizeObserver(() => results.hidden || field.scrollIntoView()).observe(results);
  return [
    make("h3", { id: "keep-away-title", tabindex: "-1" }, t("keep_away")),
    make("ul", { id: "keep-away-places", class: "plain" }),
    field,
    make("p", { id: "keep-away-note", class: "soft" }, t("keep_away_more")),
  ];
}

/**
 * Show the options, which are stored as she changes them. Resolves to whether any has changed.
 * @param {() => import("../shared/geometry.js").Point | null | undefined} near Where to search for places.
 */
export async function chooseOptions(near) {
  const before = optionsVersion();
  const content = [
    make("p", { id: "options-trouble", class: "trouble", role: "alert", hidden: true }),
    paceField(),
    checkbox("stepFree", t("step_free"), t("step_free_more")),
    checkbox("avoidSteps", t("avoid_steps"), t("avoid_steps_more")),
    ...placesSection(),
  ];
  const closed = showDialog(t("options"), content, [{ label: t("done"), isMain: true }], () => mayLeave(field));
  const onplace = (/** @type {unknown} */ place, /** @type {any} */ result) => {
    if (place) {
      addPlace(result);
      say(byId("keep-away-unsaved"), "");
      field.set(null);
    }
  };
  const field = new PlaceField("keep-away", { near, onplace, nothingFound: t("keep_away_no_place") });
  drawPlaces();
  await closed;
  drawOptionCount();
  return optionsVersion() !== before;
}
