/** The client's entry point, which connects its parts. */
import { Alert, ownAlert, type Sos } from "./alert.js";
import { Auth, type Token } from "./auth.js";
import { browserStorage } from "./browser.js";
import { type CallOptions, Calls } from "./calls.js";
import { Http, type HttpOptions } from "./http.js";
import { newId } from "./ids.js";
import { follow, type LiveOptions, type Message } from "./live.js";
import { Outbox } from "./outbox.js";
import { memoryStorage, type QueuedCall, type Storage } from "./storage.js";
import type { Saved } from "./tracked.js";
import type { Answer, Arguments, Given, Name, Schemas } from "./types.js";
import { type Checks, type Trip, Walk } from "./walk.js";

export interface Options extends HttpOptions {
  /** Keeps the session and the queue. The default is IndexedDB in a browser, and memory elsewhere. */
  storage?: Storage;
  /** An access token from elsewhere, or what gives the newest one before each call. It replaces `auth.signIn`. */
  token?: Token;
}

/** A position that is older than this is not passed off as that of an SOS. */
const FRESH_MS = 30000;

const timeZone = () => Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Calls functions of the API. Reads see the writes that were made through the same client. */
export class SafeRoute {
  readonly auth: Auth;
  readonly outbox: Outbox;
  readonly #http: Http;
  readonly #calls: Calls;
  readonly #storage: Storage;
  readonly #subjects = new Map<string, Walk | Alert>();
  readonly #closing = new AbortController();

  constructor(url: string, options: Options = {}) {
    this.#http = new Http(url, options);
    const hasDatabase = typeof indexedDB !== "undefined" && options.apiKey === undefined;
    this.#storage = options.storage ?? (hasDatabase ? browserStorage(`saferoute ${this.#http.url}`) : memoryStorage());
    this.#http.keepClockIn(this.#storage);
    const wake = () => this.outbox.wake();
    this.auth = new Auth(this.#http, this.#storage, options.token, wake);
    this.#calls = new Calls(this.#http, this.auth);
    this.outbox = new Outbox(this.#storage, this.auth, this.#calls);
    this.outbox.onOutcome((outcome) => outcome.isFinal && this.#subjectOf(outcome.call)?.settle(outcome));
    this.outbox.onDropped = (call) => this.#subjectOf(call)?.update();
    globalThis.addEventListener?.("online", wake, { signal: this.#closing.signal });
    setTimeout(wake);
  }

  /** Call a function now, as `call("safe_routes", {...})`. Throws SafeRouteError. */
  call<N extends Name>(name: N, given: Arguments<N>, options: CallOptions = {}): Promise<Answer<N>> {
    return this.#calls.call(name, (given ?? {}) as Given, options);
  }

  /** Start a walk and its watch. Resolves as soon as both calls are stored. */
  async startWalk(trip: Trip, checks: Checks = {}): Promise<Walk> {
    const saved = { subject: newId(), person: await this.auth.owner() };
    if (saved.person) await this.#storage.write("current-walk", saved);
    const walk = this.#walk(saved);
    await walk.start({ time_zone: timeZone(), ...trip }, checks);
    return walk;
  }

  /** Call for help. Resolves as soon as the SOS is stored and on its way. */
  async sos(given: Sos = {}): Promise<Alert> {
    const alert = this.#ownAlert(await this.auth.owner());
    // A handler may pass its click event, which cannot be written as JSON.
    const usable = Object.entries<unknown>(given ?? {}).filter(
      ([, value]) => value instanceof Date || /^(string|number|boolean)$/.test(typeof value),
    );
    const sos = Object.fromEntries(usable);
    await alert.press({ time_zone: timeZone(), ...(sos.lon === undefined && (await this.#waitingPosition())), ...sos });
    return alert;
  }

  /** Return the walk that was last started here, unless it is known to have ended. */
  async currentWalk(): Promise<Walk | null> {
    const saved = (await this.#storage.read("current-walk")) as Saved<Schemas["Watch"]> | undefined;
    if (!saved || saved.person !== (await this.auth.owner())) return null;
    const walk = this.#walk(saved);
    await walk.update();
    return walk.state === "ended" ? null : walk;
  }

  /** Return the alert that was last raised here, unless it is known to have ended. */
  async currentAlert(): Promise<Alert | null> {
    const alert = this.#ownAlert(await this.auth.owner());
    await alert.update();
    return alert.id && (alert.state === "waiting" || !alert.status?.ended_at) ? alert : null;
  }

  /** Fetch an alert that began elsewhere: a watch's alarm, or the alert of somebody whose contact this person is. */
  async alert(alert_id: string): Promise<Alert> {
    const status = await this.call("alert_status", { alert_id });
    const saved = { subject: newId(), person: await this.auth.owner(), status };
    return this.#known(saved.subject, () => new Alert(this, this.#storage, "current-alert", saved));
  }

  /** Yield the live messages of `journey:<id>`, or by default the person's own alerts and warnings. */
  async *live(topic?: string, options: LiveOptions = {}): AsyncGenerator<Message> {
    yield* follow(this.#http, this.auth, topic ?? `user:${await this.auth.userId()}`, options, this.#closing.signal);
  }

  /** Return the server's time in milliseconds. A phone's clock may be wrong. */
  now(): number {
    return this.#http.now();
  }

  /** Return the server's time after so many seconds, for arguments such as `expected_at`. */
  time(seconds = 0): string {
    return new Date(this.now() + seconds * 1000).toISOString();
  }

  /** Stop the live updates and the retries in the background. Queued calls stay in the storage. */
  close(): void {
    this.outbox.close();
    this.#closing.abort();
  }

  /** Return her present position if it is still in the queue, where an SOS would overtake it. */
  async #waitingPosition(): Promise<Sos> {
    const waiting = await this.outbox.waiting().catch(() => []);
    const last = waiting.flatMap(({ given }) => (given.points ?? []) as Schemas["Point"][]).at(-1);
    const isFresh = last && this.now() - Date.parse(last.recorded_at) < FRESH_MS;
    return isFresh ? { lon: last.lon, lat: last.lat, accuracy_m: last.accuracy_m ?? null } : {};
  }

  #known<T extends Walk | Alert>(subject: string, create: () => T): T {
    if (!this.#subjects.has(subject)) this.#subjects.set(subject, create());
    return this.#subjects.get(subject) as T;
  }

  #walk(saved: Saved<Schemas["Watch"]>): Walk {
    return this.#known(saved.subject, () => new Walk(this, this.#storage, "current-walk", saved));
  }

  #ownAlert(person: string | null): Alert {
    const subject = ownAlert(person);
    return this.#known(subject, () => new Alert(this, this.#storage, "current-alert", { subject, person }));
  }

  /** Return the object that made a call, perhaps before a restart. */
  #subjectOf({ subject, person, given }: QueuedCall): Walk | Alert | undefined {
    if (!subject) return undefined;
    if (subject === ownAlert(person)) return this.#ownAlert(person);
    return subject === given.journey_id ? this.#walk({ subject, person }) : this.#subjects.get(subject);
  }
}
