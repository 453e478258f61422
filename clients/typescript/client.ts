/** The client's entry point, which connects its parts. */
import { Alert, ownAlert, type Sos } from "./alert.js";
import { Auth } from "./auth.js";
import { browserStorage } from "./browser.js";
import { type CallOptions, Calls } from "./calls.js";
import { defaultStorage } from "./default-storage.js";
import { Guess } from "./guess.js";
import { Http, type HttpOptions } from "./http.js";
import { newId } from "./ids.js";
import { follow, type LiveOptions, type Message } from "./live.js";
import { Outbox } from "./outbox.js";
import { type Doubt, GLANCE_MS, type Token } from "./provider.js";
import type { QueuedCall, Storage } from "./storage.js";
import { within } from "./timing.js";
import type { Saved } from "./tracked.js";
import type { Answer, Arguments, Given, Name, Schemas } from "./types.js";
import { Values } from "./values.js";
import { type Checks, type Trip, Walk } from "./walk.js";

export interface Options extends HttpOptions {
  /** Keeps the session and the queue. The default is IndexedDB in a browser. Node.js keeps only the calls about alerts, in files. */
  storage?: Storage;
  /** An access token from elsewhere, or what gives the newest one before each call. It replaces `auth.signIn`. */
  token?: Token;
}

/** A position that is older than this is not passed off as that of an SOS. */
const FRESH_MS = 30000;
/** Signing out waits this long for a press of SOS, and as long for the queue. */
const SIGN_OUT_MS = 3000;

/** Some builds of Hermes have no `Intl`. */
function timeZone(): string | null {
  try {
    return Intl.DateTimeFormat().resolvedOptions().timeZone;
  } catch {
    return null;
  }
}

/** Calls functions of the API. Reads see the writes that were made through the same client. */
export class SafeRoute {
  readonly auth: Auth;
  readonly outbox: Outbox;
  readonly #http: Http;
  readonly #calls: Calls;
  readonly #values: Values;
  readonly #subjects = new Map<string, Walk | Alert>();
  readonly #closing = new AbortController();
  /** The newest SOS, until its first attempt has ended. Signing out waits for it, or the SOS would be left without a token. */
  #pressing: Promise<unknown> | undefined;
  #guess: Guess | undefined;

  constructor(url: string, options: Options = {}) {
    this.#http = new Http(url, options);
    const hasDatabase = typeof indexedDB !== "undefined" && options.apiKey === undefined;
    const ownStorage = options.storage ?? (hasDatabase ? browserStorage(`saferoute ${this.#http.url}`) : undefined);
    // Until a token function has answered, anybody's SOS may be this client's. The queue then asks the function.
    const whose = async () => (await this.auth.knownOwner()) ?? (typeof options.token === "function" ? undefined : null);
    const fallback = defaultStorage(this.#http.url, whose);
    const storage = ownStorage ?? fallback;
    this.#values = new Values(storage);
    this.#http.keepClockIn(this.#values);
    const wake = () => this.outbox.wake();
    this.auth = new Auth(this.#http, storage, this.#values, options.token, {
      afterSignIn: wake,
      beforeSignOut: () => this.#beforeSignOut(),
    });
    this.#calls = new Calls(this.#http, this.auth);
    this.outbox = new Outbox({
      storage,
      values: this.#values,
      auth: this.auth,
      calls: this.#calls,
      isShared: ownStorage !== undefined,
      time: () => this.time(),
      subjectOf: (call) => this.#subjectOf(call),
    });
    this.outbox.onOutcome((outcome) => this.#guess?.note(outcome));
    if (!ownStorage) this.outbox.onOutcome(fallback.note);
    globalThis.addEventListener?.("online", wake, { signal: this.#closing.signal });
  }

  /** Call a function now, as `call("safe_routes", {...})`. Throws SafeRouteError. */
  call<N extends Name>(name: N, given: Arguments<N>, options: CallOptions = {}): Promise<Answer<N>> {
    return this.#calls.call(name, (given ?? {}) as Given, options);
  }

  /** Start a walk and its watch. Resolves as soon as both calls are stored. */
  async startWalk(trip: Trip, checks: Checks = {}): Promise<Walk> {
    const saved = { subject: newId(), person: await this.auth.requireOwner() };
    await this.#values.write("current-walk", saved);
    const walk = this.#walk(saved);
    await walk.start({ time_zone: timeZone(), ...trip }, checks);
    return walk;
  }

  /** Take over a watched walk from another device, which should then stop sending. This needs a network. */
  async continueWalk(journey_id: string): Promise<Walk> {
    const person = await this.auth.requireOwner();
    const device_id = (await this.#values.peek<string>("device")) ?? newId();
    await this.#values.write("device", device_id);
    const status = await this.#calls.call<Schemas["Watch"]>("continue_walk", { journey_id, device_id }, {}, person);
    const saved = { subject: journey_id.toLowerCase(), person, status };
    await this.#values.write("current-walk", saved);
    const walk = this.#walk(saved);
    await walk.update();
    return walk;
  }

  /** Call for help. Resolves as soon as the SOS is stored and on its way. */
  sos(given: Sos = {}): Promise<Alert> {
    const alert = this.#press(given);
    const pressing = within(
      SIGN_OUT_MS,
      alert.then(() => this.outbox.firstAttempt).catch(() => null),
    ).then(() => {
      if (this.#pressing === pressing) this.#pressing = undefined;
    });
    this.#pressing = pressing;
    return alert;
  }

  async #press(given: Sos): Promise<Alert> {
    const pressedAt = Date.now();
    const { person, doubt } = await this.auth.requireIdentity(GLANCE_MS);
    const raised_at = this.time((pressedAt - Date.now()) / 1000);
    const alert = this.#ownAlert(person);
    // A handler may pass its click event, which cannot be written as JSON.
    const usable = Object.entries<unknown>(given ?? {}).filter(
      ([, value]) => value instanceof Date || /^(string|number|boolean)$/.test(typeof value),
    );
    const sos = Object.fromEntries(usable);
    const presser = doubt ? this.#guessFor(alert, person, pressedAt, doubt) : alert;
    await presser.press({ raised_at, time_zone: timeZone(), ...(sos.lon === undefined && this.#waitingPosition(person)), ...sos });
    return alert;
  }

  #guessFor(alert: Alert, person: string, pressedAt: number, doubt: Doubt): Guess {
    if (this.#guess?.isOpenFor(person)) return this.#guess;
    const rehome = (moved: Alert, realPerson: string) => {
      this.#subjects.delete(ownAlert(person));
      this.#subjects.set(ownAlert(realPerson), moved);
      return moved.belongTo(realPerson);
    };
    this.#guess = new Guess({ outbox: this.outbox, calls: this.#calls, time: () => this.time(), rehome }, alert, person, pressedAt, doubt);
    return this.#guess;
  }

  /** Send her calls while the client has her token. Whoever signs out after a press has made it. */
  #beforeSignOut(): Promise<unknown> | undefined {
    if (!this.#pressing && !this.#guess && !this.outbox.queue.size) return undefined;
    const sending = Promise.resolve(this.#pressing).then(() => this.#guess?.accept());
    return sending.then(() => within(SIGN_OUT_MS, this.outbox.flush())).catch(() => null);
  }

  /** Return the walk that was last started here, unless it is known to have ended. */
  async currentWalk(): Promise<Walk | null> {
    const saved = await this.#values.read<Saved<Schemas["Watch"]>>("current-walk");
    if (!saved || saved.person !== (await this.auth.owner())) return null;
    const walk = this.#walk(saved);
    await this.outbox.queue.load();
    await walk.update();
    return walk.state === "ended" ? null : walk;
  }

  /** Return the alert that was last raised here, unless it is known to have ended. */
  async currentAlert(): Promise<Alert | null> {
    const alert = this.#ownAlert(await this.auth.owner());
    await this.outbox.queue.load();
    await alert.update();
    return alert.id && (alert.state === "waiting" || !alert.status?.ended_at) ? alert : null;
  }

  /** Fetch an alert that began elsewhere: a watch's alarm, or the alert of somebody whose contact this person is. */
  async alert(alert_id: string): Promise<Alert> {
    const status = await this.call("alert_status", { alert_id });
    const saved = { subject: newId(), person: await this.auth.owner(), status };
    return this.#known(saved.subject, () => new Alert(this, this.#values, "current-alert", saved));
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
  #waitingPosition(person: string): Sos {
    const waiting = this.outbox.queue.all(person);
    const last = waiting.flatMap(({ given }) => (given.points ?? []) as Schemas["Point"][]).at(-1);
    const isFresh = last && this.now() - Date.parse(last.recorded_at) < FRESH_MS;
    return isFresh ? { lon: last.lon, lat: last.lat, accuracy_m: last.accuracy_m ?? null } : {};
  }

  #known<T extends Walk | Alert>(subject: string, create: () => T): T {
    if (!this.#subjects.has(subject)) this.#subjects.set(subject, create());
    return this.#subjects.get(subject) as T;
  }

  #walk(saved: Saved<Schemas["Watch"]>): Walk {
    return this.#known(saved.subject, () => new Walk(this, this.#values, "current-walk", saved));
  }

  #ownAlert(person: string | null): Alert {
    const subject = ownAlert(person);
    return this.#known(subject, () => new Alert(this, this.#values, "current-alert", { subject, person }));
  }

  /** Return the object that made a call, perhaps before a restart. */
  #subjectOf({ subject, person, given }: QueuedCall): Walk | Alert | undefined {
    if (!subject) return undefined;
    if (subject === ownAlert(person)) return this.#ownAlert(person);
    return subject === given.journey_id ? this.#walk({ subject, person }) : this.#subjects.get(subject);
  }
}
