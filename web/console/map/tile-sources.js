// @ts-check
// The tile sets of a map. Their addresses change with their data, so they are requested again regularly, and sooner after a failure.

const NEW_DATA_MS = 60000;
/** The first pause after a failure. It doubles up to NEW_DATA_MS. */
const RETRY_MS = 2000;
const ANSWER_MS = 10000;

/** Resolve to a tile set as a source for MapLibre, or to null if the request fails. @param {string} layer @param {object} given */
async function sourceOf(layer, given) {
  const query = new URLSearchParams(Object.entries(given).filter(([, value]) => value !== null && value !== undefined));
  const answer = await fetch(`/tiles/${layer}.json?${query}`, { signal: AbortSignal.timeout(ANSWER_MS) }).catch(() => null);
  const found = answer?.ok && (await answer.json().catch(() => null));
  if (!found?.tiles) {
    return null;
  }
  // The answer names the public address, which this page may not have.
  const tiles = found.tiles.map((/** @type {string} */ tile) => tile.replace(/^https?:\/\/[^/]+/, location.origin));
  return { type: "vector", tiles, minzoom: found.minzoom, maxzoom: found.maxzoom, attribution: found.attribution };
}

export class TileSources {
  /** The sources that have arrived, by their layer. @type {Record<string, any>} */
  all = {};
  /** Called when a source has arrived, has a new address, or has tiles to load again. @type {(layer: string) => void} */
  onchange = () => {};
  #layers;
  #city;
  #hour;
  #onstate;
  /** The layers of which the source or a tile is missing. @type {Set<string>} */
  #failed = new Set();
  #pause = RETRY_MS;
  #timer = 0;
  #isRetryDue = false;

  /**
   * @param {string[]} layers
   * @param {{city?: string, hour: number | null, onstate?: (isComplete: boolean) => void}} options
   */
  constructor(layers, { city, hour, onstate }) {
    this.#layers = layers;
    this.#city = city;
    this.#hour = hour;
    this.#onstate = onstate;
    addEventListener("online", () => this.#failed.size && this.renew());
  }

  /** Request every source again, and schedule the next request. */
  async renew() {
    clearTimeout(this.#timer);
    this.#isRetryDue = false;
    await Promise.all(this.#layers.map((layer) => this.#request(layer)));
    if (!this.#failed.size) {
      this.#schedule(NEW_DATA_MS);
    }
  }

  /** Show the risk of this hour of the week. @param {number} hour */
  setHour(hour) {
    if (hour !== this.#hour) {
      this.#hour = hour;
      this.#request("risk");
    }
  }

  /** Note that a source or one of its tiles has failed. MapLibre would never ask for that tile again. @param {string} layer */
  noteFailure(layer) {
    if (!this.#layers.includes(layer)) {
      return;
    }
    this.#failed.add(layer);
    this.#onstate?.(false);
    if (!this.#isRetryDue) {
      this.#isRetryDue = true;
      // The random part keeps phones from all retrying at once.
      this.#schedule(this.#pause * (1 + Math.random() / 2));
      this.#pause = Math.min(2 * this.#pause, NEW_DATA_MS);
    }
  }

  /** Note that the map has finished loading its tiles. */
  noteIdle() {
    if (!this.#failed.size) {
      this.#pause = RETRY_MS;
      this.#onstate?.(true);
    }
  }

  /** @param {number} pause */
  #schedule(pause) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => (document.hidden ? this.#schedule(pause) : this.renew()), pause);
  }

  /** @param {string} layer */
  async #request(layer) {
    const hour = this.#hour;
    const source = await sourceOf(layer, { hour: layer === "risk" ? hour : null, city: this.#city });
    if (layer === "risk" && hour !== this.#hour) {
      return;
    }
    if (!source) {
      this.noteFailure(layer);
    } else if (this.#failed.delete(layer) || source.tiles[0] !== this.all[layer]?.tiles[0]) {
      this.all[layer] = source;
      this.onchange(layer);
    }
  }
}
