// A field that finds streets while somebody types, after the combobox pattern of ARIA.

import { rpc } from "./call.js";
import { byId, make } from "./dom.js";
import { distance, t } from "./words.js";

const PAUSE_MS = 150;

export class PlaceField {
  #input;
  #list;
  #near;
  #onplace;
  #found = [];
  #active = -1;
  #asked = null;
  #timer = 0;
  place = null;

  // `near` says what to sort by: {lon, lat} or null. `onplace` is told of each new place.
  constructor(id, { near, onplace }) {
    this.#input = byId(id);
    this.#list = byId(`${id}-list`);
    this.#near = near;
    this.#onplace = onplace;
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
    // On a slow phone, people type before this script is there.
    if (document.activeElement === this.#input) {
      queueMicrotask(() => this.#search());
    }
  }

  set(place) {
    this.place = place;
    this.#input.value = place?.name ?? "";
    this.#close();
    this.#onplace(place);
  }

  // A place on the map: its street is looked up, and until then it is just that.
  async setPoint({ lon, lat }) {
    const place = { name: t("on_the_map"), lon, lat };
    this.set(place);
    const street = await rpc("risk_at", { lon, lat }, { bearer: null }).catch(() => null);
    if (street && this.place === place) {
      place.name = street.street;
      this.#input.value = street.street;
    }
  }

  async #search() {
    const query = this.#input.value.trim();
    this.#asked?.abort();
    if (!query) {
      this.#close();
      return;
    }
    const { signal } = (this.#asked = new AbortController());
    const { lon, lat } = this.#near() ?? {};
    try {
      this.#found = await rpc("search_streets", { query, lon, lat }, { bearer: null, signal });
    } catch (error) {
      this.#found = [];
      if (signal.aborted) {
        return;
      }
    }
    this.#active = -1;
    this.#draw();
  }

  #draw() {
    const options = this.#found.map((street, i) =>
      make(
        "li",
        { role: "option", id: `${this.#list.id}-${i}`, "aria-selected": String(i === this.#active), onmousedown: (event) => event.preventDefault(), onclick: () => this.set(street) },
        make("span", {}, street.name),
        make("span", { class: "soft" }, street.distance_m === null ? street.city : `${street.city} · ${distance(street.distance_m)}`),
      ),
    );
    this.#list.replaceChildren(...(options.length ? options : [make("li", { class: "soft", role: "option", "aria-disabled": "true" }, t("no_street"))]));
    this.#list.hidden = false;
    this.#input.setAttribute("aria-expanded", "true");
    const active = options[this.#active];
    active?.scrollIntoView({ block: "nearest" });
    if (active) {
      this.#input.setAttribute("aria-activedescendant", active.id);
    } else {
      this.#input.removeAttribute("aria-activedescendant");
    }
  }

  #close() {
    clearTimeout(this.#timer);
    this.#asked?.abort();
    this.#list.hidden = true;
    this.#input.setAttribute("aria-expanded", "false");
    this.#input.removeAttribute("aria-activedescendant");
  }

  #key(event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step && !this.#list.hidden && this.#found.length) {
      event.preventDefault();
      const count = this.#found.length;
      this.#active = this.#active < 0 && step < 0 ? count - 1 : (this.#active + step + count) % count;
      this.#draw();
    } else if (event.key === "Enter") {
      event.preventDefault();
      const chosen = this.#found[Math.max(0, this.#active)];
      if (!this.#list.hidden && chosen) {
        this.set(chosen);
      }
    } else if (event.key === "Escape") {
      this.#close();
    }
  }
}

// Where this device is, once; null if it does not say, or not in time.
export function whereAmI(limit = 10000) {
  return new Promise((resolve) => {
    const found = ({ coords }) => resolve({ lon: coords.longitude, lat: coords.latitude });
    navigator.geolocation.getCurrentPosition(found, () => resolve(null), { timeout: limit, maximumAge: 30000 });
    setTimeout(resolve, limit, null); // while the browser still asks whether it may
  });
}
