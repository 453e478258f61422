/** Sign a person in and out, and renew their tokens. */
import { SafeRouteError } from "./errors.js";
import { FIRST_READ_MS } from "./guard.js";
import { type Http, retrying } from "./http.js";
import { ASK_MS, GLANCE_MS, type Identity, Provider, subjectOf, type Token } from "./provider.js";
import { locked, type Storage } from "./storage.js";
import { notify, sleep } from "./timing.js";
import type { Form, Schemas } from "./types.js";
import type { Session, Values } from "./values.js";

/** A token is renewed this long before it expires. */
const SPARE_MS = 60000;
/** A renewal waits only briefly for another tab's lock, because an SOS may need it. Both tabs may send the same refresh token. */
const LOCK_MS = 2000;
const ENDED = /^(SR041|SR230)$/;
/** A new token may help after these errors. A wrong password has status 401 too, and would be counted twice. */
const REFUSED = /^(PGRST30.|SR041|SR230)$/;

const hasCode = (error: unknown, codes: RegExp) => error instanceof SafeRouteError && codes.test(error.code);
/** A refresh reports every ended session as SR041, and names a deletion in its details. */
const isDeleted = (error: unknown) => error instanceof SafeRouteError && [error.code, error.details].includes("SR230");
/** The status is 401, because signing in helps and a better network does not. */
const unreadable = () => new SafeRouteError(401, "", "The storage of this device cannot be read. Sign in again.");

/** These functions let the queue send a person's calls while it has her token. */
interface Hooks {
  afterSignIn(): void;
  beforeSignOut(): Promise<unknown> | undefined;
}

export class Auth {
  readonly #http: Http;
  readonly #storage: Storage;
  readonly #values: Values;
  readonly #provider: Provider | undefined;
  readonly #hooks: Hooks;
  readonly #listeners: ((person: string | null) => unknown)[] = [];
  /** The access token of the last session seen. It carries an SOS if the storage is erased. */
  #lastAccess: string | undefined;
  /** The `onEnded` listeners were last called for this token, and are not called for it again. */
  #announced: string | undefined;
  #renewal: Promise<string | null> | undefined;

  /** @internal */
  constructor(http: Http, storage: Storage, values: Values, given: Token | undefined, hooks: Hooks) {
    this.#http = http;
    this.#storage = storage;
    this.#values = values;
    this.#provider = given === undefined ? undefined : new Provider(given, values, hooks.afterSignIn);
    this.#hooks = hooks;
    // Read the session now, because the storage may have failed by the time of an SOS.
    this.knownOwner().catch(() => null);
  }

  /** Call `listener` with the person's id when her session has ended without `signOut`, so that she must sign in again. */
  onEnded(listener: (person: string | null) => unknown): void {
    this.#listeners.push(listener);
  }

  /** Have a code sent to a phone number or an e-mail address. */
  requestCode(form: Form<"/auth/codes">): Promise<{ expires_in: number; has_provider?: boolean }> {
    return form.purpose === "verify" ? this.request("POST", "/auth/codes", form) : this.#http.send("/auth/codes", form);
  }

  /** Create an account and sign in. Resolves to the person's id. */
  async signUp(form: Form<"/auth/sign-up">): Promise<string> {
    return this.begin(await this.#http.send("/auth/sign-up", form));
  }

  /** Sign in. Resolves to the person's id. */
  async signIn(form: Form<"/auth/sign-in">): Promise<string> {
    return this.begin(await retrying(() => this.#http.send<Schemas["Tokens"]>("/auth/sign-in", form)));
  }

  /** Use the tokens that another call has returned, such as `/auth/undo`. Resolves to the person's id. */
  async begin(tokens: Schemas["Tokens"]): Promise<string> {
    if (!(await this.#keep(tokens))) {
      // A full storage must not bring the last person back at the next start.
      await Promise.all([this.#values.write("session", undefined), this.#keep(tokens)]);
    }
    await this.#values.write("ended-session", undefined);
    this.#hooks.afterSignIn();
    return tokens.user_id;
  }

  /** Forget the session, the walk and the alert, and resolve to whether the storage has too. Queued calls wait for her next sign-in. */
  async signOut(): Promise<boolean> {
    const sending = this.#hooks.beforeSignOut();
    if (sending) {
      const leaving = await this.knownOwner().catch(() => null);
      await sending;
      // The next person may have signed in meanwhile.
      const present = await this.knownOwner().catch(() => null);
      if (leaving && present && present !== leaving) return true;
    }
    this.#provider?.forget();
    const session = await this.#values.peek<Session>("session");
    // The empty token tells the other tabs that she has left, and that the storage was not merely erased.
    const marking = this.#values.write("ended-session", "");
    const keys = ["session", "current-walk", "current-alert"];
    const [, isForgotten] = await Promise.all([marking, ...keys.map((key) => this.#values.write(key, undefined))]);
    if (session?.refresh) {
      // Without a network, the session expires by itself.
      await this.#http.send("/auth/sign-out", { refresh_token: session.refresh }).catch(() => null);
    }
    return isForgotten;
  }

  /** Send any other request of `/auth`, once. `token` replaces the person's. */
  request<T = unknown>(method: string, path: string, body?: object, options: { token?: string | null } = {}): Promise<T> {
    const send = (token: string | null) => this.#http.send<T>(path, body, { method, token });
    return options.token === undefined ? this.authorized(send) : send(options.token);
  }

  /** Return the id of the person who is signed in, or null. */
  async userId(): Promise<string | null> {
    return this.#provider ? this.owner() : ((await this.#session())?.person ?? null);
  }

  /** Return an access token that is good for a while and is not the `refused` one, or null if nobody is signed in. */
  async token(refused?: string): Promise<string | null> {
    if (this.#provider) return this.#provider.token();
    const session = await this.#session();
    if (!session) return null;
    const lasts = (spareMs: number) => session.access !== refused && Date.now() < session.ends + spareMs;
    if (lasts(0)) return session.access;
    this.#renewal ??= locked(this.#storage, "session", LOCK_MS, () => this.#renew(session)).finally(() => {
      this.#renewal = undefined;
    });
    return this.#renewal.catch((error) => (lasts(SPARE_MS) ? session.access : Promise.reject(error)));
  }

  /** @internal Return the current person's id. She can still call for help after somebody else has ended her session. */
  async owner(patienceMs = GLANCE_MS): Promise<string | null> {
    return (await this.#identify(patienceMs)).person;
  }

  /** @internal Return the owner without asking a token function. */
  knownOwner(): Promise<string | null> {
    return this.#provider?.knownOwner() ?? this.owner();
  }

  /** @internal Return the person to whom a new call belongs. */
  async requireOwner(): Promise<string> {
    return (await this.requireIdentity(ASK_MS)).person;
  }

  /** @internal Return who is present, after waiting this long for a token function. An unreadable session is retried for FIRST_READ_MS. */
  async requireIdentity(patienceMs: number): Promise<Identity<string>> {
    for (const until = Date.now() + FIRST_READ_MS; ; await sleep(250)) {
      const found = await this.#identify(patienceMs).catch((error) => (Date.now() < until ? undefined : Promise.reject(error)));
      if (found === undefined) continue;
      if (!found.person) throw new SafeRouteError(401, "SR001", "Nobody is signed in.");
      this.#provider?.confirm(found.person);
      return { ...found, person: found.person };
    }
  }

  /** @internal Return whether this person's calls can be sent, as far as the client knows. */
  async isSignedIn(person: string | null): Promise<boolean> {
    return person === (await (this.#provider ? this.knownOwner() : this.userId()));
  }

  /** @internal Whether the server has ended the session of the newest token that the app has given. */
  get isTokenEnded(): boolean {
    return Boolean(this.#announced) && this.#announced === this.#provider?.last;
  }

  /**
   * @internal Send with a token. If it is refused, perhaps because the phone's clock was changed, send again with a new one.
   *
   * Only a token of `caller.person` is sent. If that is not set, the first attempt sets it for the later ones.
   */
  async authorized<T>(send: (token: string | null) => Promise<T>, isSos = false, caller: { person?: string | null } = {}): Promise<T> {
    if (isSos || !this.#provider) caller.person ??= await (isSos ? this.owner(ASK_MS) : this.userId());
    const sendAsCaller = async (token: string | null) => {
      const person = subjectOf(token);
      caller.person ??= person;
      if (person && person !== caller.person) throw new SafeRouteError(401, "", "Somebody else has signed in since this call was made.");
      return send(token);
    };
    let token = (isSos && caller.person && (await this.#lastToken())) || (await this.token());
    try {
      return await sendAsCaller(token).catch(async (error) => {
        const renewed = token && hasCode(error, REFUSED) && (this.#provider || !isDeleted(error)) && (await this.token(token));
        if (!renewed || renewed === token) throw error;
        token = renewed;
        return sendAsCaller(token);
      });
    } catch (error) {
      if (token && hasCode(error, ENDED)) await this.#end(token, error);
      throw error;
    }
  }

  async #identify(patienceMs: number): Promise<Identity> {
    return this.#provider?.identify(patienceMs) ?? { person: (await this.#session())?.person ?? subjectOf(await this.#lastToken()) };
  }

  /** Return the newest token without waiting for a renewal. The server accepts an expired one for an SOS. */
  async #lastToken(): Promise<string | null> {
    if (this.#provider) return this.#provider.last;
    return ((await this.#session())?.access ?? (await this.#values.peek<string>("ended-session")) ?? this.#lastAccess) || null;
  }

  async #renew({ refresh, access }: Session): Promise<string | null> {
    if (refresh === "") throw unreadable();
    // Another tab may have renewed the session, or she may have signed out.
    const isCurrent = async () => (await this.#session())?.access === access;
    try {
      const tokens = (await isCurrent()) && (await this.#http.send<Schemas["Tokens"]>("/auth/refresh", { refresh_token: refresh }));
      if (tokens && (await isCurrent())) await this.#keep(tokens);
    } catch (error) {
      if (!hasCode(error, ENDED)) throw error;
      await this.#end(access, error);
    }
    return (await this.#session())?.access ?? null;
  }

  async #end(access: string, error: unknown): Promise<void> {
    if (!this.#provider) {
      if ((await this.#session())?.access !== access) return;
      // An ended session's token can still call for help, but that of a deleted account would only show that she had one.
      const kept = isDeleted(error) ? "" : access;
      const erased = kept ? ["session"] : ["session", "current-walk", "current-alert"];
      await Promise.all([this.#values.write("ended-session", kept), ...erased.map((key) => this.#values.write(key, undefined))]);
    }
    this.#announce(access);
  }

  #announce(access: string): void {
    if (access === this.#announced) return;
    this.#announced = access;
    for (const listener of this.#listeners) notify(() => listener(subjectOf(access)));
  }

  async #session(): Promise<Session | undefined> {
    const session = await this.#values.read<Session>("session").catch(() => Promise.reject(unreadable()));
    if (session) {
      this.#lastAccess = session.access;
    } else if (this.#lastAccess) {
      // Another tab has signed out or found that the session has ended, or the storage was erased.
      if ((await this.#values.peek("ended-session")) === "") this.#lastAccess = undefined;
      if (this.#lastAccess) this.#announce(this.#lastAccess);
    }
    return session;
  }

  #keep({ access_token, refresh_token, expires_in, user_id }: Schemas["Tokens"]): Promise<boolean> {
    this.#lastAccess = access_token;
    const ends = Date.now() + expires_in * 1000 - SPARE_MS;
    return this.#values.write("session", { access: access_token, refresh: refresh_token, ends, person: user_id });
  }
}
