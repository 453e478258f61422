// @ts-check
// A field that finds places while somebody types. It follows ARIA's combobox pattern.

import { rpc } from "../shared/call.js";
import { byId, inputById, make } from "../shared/dom.js";
import { distance, language, reason, t } from "../shared/words.js";

export { whereAmI } from "../shared/position.js";

/** @typedef {{name: string, lon: number, lat: number}} Place */

const PAUSE_MS = 150;

export class PlaceField {
  #input;
  #list;
  #near;
  #onplace;
  #nothingFound;
  /** @type {any[]} */
  #found = [];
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
   * @param {string} [options.nothingFound]
   */
  constructor(id, { near, onplace, nothingFound }) {
    this.#input = inputById(id);
    this.#list = byId(`${id}-list`);
    this.#near = near;
    this.#onplace = onplace;
    this.#nothingFound = nothingFound;
    this.#input.addEventListener("input", () => {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => this.#search(), PAUSE_MS);
    });
    this.#input.addEventListener("keydown", (event) => this.#key(event));
    this.#input.addEventListener("blur", () => {
      this.#close();
      this.#input.value = this.place?.name ?? this.#input.value;
    });
    this.#input.addEventListener("focus", () => this.#input.select());
    // If the field already has the focus, search at once: on a slow phone, people start typing before this script has loaded.
    if (document.activeElement === this.#input) {
      queueMicrotask(() => this.#search());
    }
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
    const place = { name: t("on_the_map"), lon, lat };
    this.set(place);
    const found = await rpc("place_at", { lon, lat, language }, { bearer: null }).catch(() => null);
    if (found && this.place === place) {
      place.name = this.#input.value = found.street ?? found.park ?? found.text;
    }
  }

  /** Show the results for the typed text again. */
  reopen() {
    this.#input.focus();
    this.#search();
  }

  async #search() {
    const query = this.#input.value.trim();
    this.#request?.abort();
    if (!query) {
      this.#close();
      return;
    }
    this.#request = new AbortController();
    const { signal } = this.#request;
    const { lon, lat } = this.#near() ?? {};
    let whyEmpty = this.#nothingFound ?? t("no_place");
    try {
      this.#found = await rpc("search_places", { query, lon, lat }, { bearer: null, signal });
    } catch (error) {
      if (signal.aborted) {
        return;
      }
      this.#found = [];
      whyEmpty = reason(error);
    }
    this.#active = -1;
    const options = this.#found.map((place, i) => this.#option(place, i));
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
    const details = [place.address, missing || place.notice, place.city_name, place.distance_m !== null && distance(place.distance_m)];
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
    const { name, lon, lat } = result;
    this.set({ name, lon, lat }, result);
    // On a touch screen, move the focus out of the input to close the on-screen keyboard. It stays on the field for a screen reader.
    const field = this.#input.parentElement;
    if (field && document.activeElement === this.#input && matchMedia("(pointer: coarse)").matches) {
      field.tabIndex = -1;
      field.focus({ preventScroll: true });
    }
  }

  #close() {
    clearTimeout(this.#timer);
    this.#request?.abort();
    this.#list.hidden = true;
    this.#input.setAttribute("aria-expanded", "false");
    this.#input.removeAttribute("aria-activedescendant");
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const count = this.#list.hidden ? 0 : this.#found.length;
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
      if (count && this.#active < 0 && this.#found[0].notice) {
        // The first result is not quite what was typed, so select it and let the person confirm it.
        this.#key(new KeyboardEvent("keydown", { key: "ArrowDown" }));
      } else if (count) {
        this.#choose(this.#found[Math.max(0, this.#active)]);
      }
    } else if (event.key === "Escape") {
      this.#close();
    }
  }
}
