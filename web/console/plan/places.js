// @ts-check
// A field that finds places while somebody types. It follows ARIA's combobox pattern.

import { rpc } from "../shared/call.js";
import { byId, inputById, make } from "../shared/dom.js";
import { distance, has, language, loadTexts, reason, t } from "../shared/words.js";
import { named } from "./place-names.js";

export { whereAmI } from "../shared/position.js";

/** @typedef {{name: string, lon: number, lat: number, nameKey?: string}} Place */

const PAUSE_MS = 150;
/** Results wait at most this long for the words for their kinds. */
const KINDS_MS = 1000;

/**
 * Return the words for a result's kind, unless its name says it. The map has thousands of kinds, and the rare ones are only in English.
 * @param {any} place
 */
function kindOf({ kind, nameKey }) {
  if (nameKey || ["address", "coordinates"].includes(kind)) {
    return "";
  }
  const key = [`place_kind_${kind}`, `nearby_${kind}`].find(has);
  return key ? t(key) : language === "en" && kind[0].toUpperCase() + kind.slice(1).replaceAll("_", " ");
}

/** Translate the name of a result that has none on the map, and so is called by its kind in English. @param {any} place */
function translated(place) {
  const isNameless = place.name.toLowerCase() === place.kind.replaceAll("_", " ");
  return isNameless && has(`nearby_${place.kind}`) ? named(place, `nearby_${place.kind}`) : place;
}

/**
 * Keep a text field in the panel focused until a click there has happened. On a phone, losing the focus shrinks the bottom panel, which would
 * move the button away from under the finger.
 * @param {HTMLElement} panel
 */
export function keepFocusUntilClick(panel) {
  panel.onmousedown = (event) => {
    const field = document.activeElement;
    if (field instanceof HTMLInputElement && event.target instanceof Element && event.target.closest("button, .card")) {
      event.preventDefault();
      addEventListener("click", () => field.blur(), { once: true });
    }
  };
}

export class PlaceField {
  #input;
  #list;
  #near;
  #onplace;
  #nothingFound;
  /** The results for the text in the field, or null until they have come. @type {any[] | null} */
  #found = null;
  #active = -1;
  /** @type {AbortController | null} */
  #request = null;
  #timer = 0;
  /** @type {Place | null} */
  place = null;

  /**
   * @param {string} id The input's id. Its list is `${id}-list`.
   * @param {object} options
   * @param {() => {lon: number, lat: number} | null | undefined} options.near
   * @param {(place: Place | null, result?: any) => unknown} options.onplace Also gets the result of search_places, if she chose one.
   * @param {() => unknown} [options.onleave] Called when the field loses the focus.
   * @param {string} [options.nothingFound]
   */
  constructor(id, { near, onplace, onleave, nothingFound }) {
    this.#input = inputById(id);
    this.#list = byId(`${id}-list`);
    this.#near = near;
    this.#onplace = onplace;
    this.#nothingFound = nothingFound;
    this.#input.addEventListener("input", () => {
      clearTimeout(this.#timer);
      this.#request?.abort();
      // The field must never show one place and hold another.
      this.place = this.#found = null;
      this.#timer = setTimeout(() => this.#search(), PAUSE_MS);
      onplace(null);
    });
    this.#input.addEventListener("keydown", (event) => this.#key(event));
    this.#input.addEventListener("blur", () => {
      this.#close();
      onleave?.();
    });
    this.#input.addEventListener("focus", () => {
      this.#input.select();
      if (this.isUnfinished) {
        this.#search();
      }
    });
    // If the field already has the focus, search at once: on a slow phone, people start typing before this script has loaded.
    if (this.hasFocus) {
      queueMicrotask(() => this.#search());
    }
  }

  get hasFocus() {
    return document.activeElement === this.#input;
  }

  /** Whether she has typed something, but not chosen a place for it. */
  get isUnfinished() {
    return !this.place && this.#input.value.trim() !== "";
  }

  /** @param {Place | null} place @param {any} [result] */
  set(place, result) {
    this.place = place;
    this.#input.value = place?.name ?? "";
    this.#close();
    this.#onplace(place, result);
  }

  /**
   * Set the field to a position. The field shows a generic name until the server has returned the name of the street or park there.
   * @param {{lon: number, lat: number}} position
   */
  async setPoint({ lon, lat }) {
    /** @type {Place} */
    const place = named({ lon, lat }, "on_the_map");
    this.set(place);
    const found = await rpc("place_at", { lon, lat, language }, { bearer: null }).catch(() => null);
    if (found && this.place === place) {
      place.nameKey = undefined;
      place.name = this.#input.value = found.street ?? found.park ?? found.text;
    }
  }

  /** Give the place another name, without choosing it again. @param {Place | null} place */
  rename(place) {
    if (place) {
      this.place = place;
      this.#input.value = place.name;
    }
  }

  /** Show the results for the typed text again. */
  reopen() {
    this.#input.focus();
    this.#search();
  }

  async #search() {
    const query = this.#input.value.trim();
    clearTimeout(this.#timer);
    this.#request?.abort();
    if (!query) {
      this.#close();
      return;
    }
    this.#request = new AbortController();
    const { signal } = this.#request;
    const { lon, lat } = this.#near() ?? {};
    const kinds = loadTexts("place-kinds");
    let whyEmpty = this.#nothingFound ?? t("no_place");
    const found = await rpc("search_places", { query, lon, lat, language }, { bearer: null, signal }).catch((error) => {
      whyEmpty = signal.aborted ? "" : reason(error);
      return [];
    });
    await Promise.race([kinds, new Promise((resolve) => setTimeout(resolve, KINDS_MS))]);
    if (signal.aborted) {
      return;
    }
    const results = found.map(translated);
    this.#found = results;
    this.#active = -1;
    const options = results.map((place, i) => this.#option(place, i));
    this.#list.replaceChildren(
      ...(options.length ? options : [make("li", { class: "soft", role: "option", "aria-disabled": "true" }, whyEmpty)]),
    );
    this.#list.hidden = false;
    this.#input.setAttribute("aria-expanded", "true");
    this.#input.removeAttribute("aria-activedescendant");
  }

  /** @param {any} place A result of search_places. @param {number} i */
  #option(place, i) {
    const missing = place.missing_house_number && t("no_house_number", { number: place.missing_house_number });
    const away = place.distance_m !== null && distance(place.distance_m);
    const details = [kindOf(place), place.address, missing || place.notice, place.city_name, away];
    // Without preventDefault, the input would lose the focus and close the list before the click.
    const events = { onmousedown: (event) => event.preventDefault(), onclick: () => this.#choose(place) };
    return make(
      "li",
      { role: "option", id: `${this.#list.id}-${i}`, "aria-selected": "false", ...events },
      make("strong", {}, place.name),
      make("span", { class: "soft" }, details.filter(Boolean).join(" · ")),
    );
  }

  /** @param {Place} result */
  #choose(result) {
    const { name, nameKey, lon, lat } = result;
    this.set({ name, nameKey, lon, lat }, result);
    // On a touch screen, move the focus out of the input to close the on-screen keyboard. It stays on the field for a screen reader.
    const field = this.#input.parentElement;
    if (field && this.hasFocus && matchMedia("(pointer: coarse)").matches) {
      field.tabIndex = -1;
      field.focus({ preventScroll: true });
    }
  }

  #close() {
    clearTimeout(this.#timer);
    this.#request?.abort();
    this.#found = null;
    this.#list.hidden = true;
    this.#input.setAttribute("aria-expanded", "false");
    this.#input.removeAttribute("aria-activedescendant");
  }

  /** Choose the selected result, or else the first. If the results for the text have not come yet, wait for them. */
  async #confirm() {
    if (!this.#found && this.isUnfinished) {
      await this.#search();
    }
    const result = this.#found?.[Math.max(0, this.#active)];
    if (result?.notice && this.#active < 0) {
      // The first result is not quite what was typed, so select it and let the person confirm it.
      this.#key(new KeyboardEvent("keydown", { key: "ArrowDown" }));
    } else if (result) {
      this.#choose(result);
    }
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const count = this.#found?.length ?? 0;
    if (step && count) {
      event.preventDefault();
      this.#list.children[this.#active]?.setAttribute("aria-selected", "false");
      this.#active = this.#active < 0 && step < 0 ? count - 1 : (this.#active + step + count) % count;
      const option = this.#list.children[this.#active];
      option.setAttribute("aria-selected", "true");
      option.scrollIntoView({ block: "nearest" });
      this.#input.setAttribute("aria-activedescendant", option.id);
    } else if (event.key === "Enter") {
      event.preventDefault();
      this.#confirm();
    } else if (event.key === "Escape") {
      this.#close();
    }
  }
}
