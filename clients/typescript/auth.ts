/** Sign a person in and out, and renew their tokens. */
import { SafeRouteError } from "./errors.js";
import { type Http, retrying } from "./http.js";
import { type Storage, sharedMutex } from "./storage.js";
import { type Mutex, sleep } from "./timing.js";
import type { Form, Schemas } from "./types.js";

/** A token is renewed this long before it expires. */
const SPARE_MS = 60000;
/** A token function that takes longer is asking the network, so an SOS uses its last result. */
const CACHED_TOKEN_MS = 50;

export type Token = string | (() => string | Promise<string>);

interface Session {
  access: string;
  refresh: string;
  /** When the access token must be renewed, by the phone's clock. */
  ends: number;
  person: string;
}

/** Return the subject of a JWT without verifying it, or null. */
function subjectOf(token: string | null): string | null {
  try {
    return JSON.parse(atob((token?.split(".")[1] ?? "").replace(/-/g, "+").replace(/_/g, "/"))).sub ?? null;
  } catch {
    return null;
  }
}

export class Auth {
  readonly #http: Http;
  readonly #storage: Storage;
  readonly #given: Token | undefined;
  readonly #onSignIn: () => void;
  readonly #exclusively: Mutex;
  #lastGiven: string | undefined;
  #renewal: Promise<string | null> | undefined;

  /** @internal */
  constructor(http: Http, storage: Storage, given: Token | undefined, onSignIn: () => void) {
    this.#http = http;
    this.#storage = storage;
    this.#given = given;
    this.#onSignIn = onSignIn;
    this.#exclusively = sharedMutex(storage, "session");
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
    await this.#exclusively(() => this.#storage.remove("ended-session").then(() => this.#keep(tokens)));
    this.#onSignIn();
    return tokens.user_id;
  }

  /** Forget the session, the walk and the alert. Queued calls wait until the same person signs in again. */
  async signOut(): Promise<void> {
    const session = await this.#session();
    await Promise.all(["session", "ended-session", "current-walk", "current-alert"].map((key) => this.#storage.remove(key)));
    if (session?.refresh) {
      // Without a network, the session expires by itself.
      await this.#http.send("/auth/sign-out", { refresh_token: session.refresh }).catch(() => null);
    }
  }

  /** Send any other request of `/auth`, once. `token` replaces the person's. */
  request<T = unknown>(method: string, path: string, body?: object, options: { token?: string | null } = {}): Promise<T> {
    const send = (token: string | null) => this.#http.send<T>(path, body, { method, token });
    return options.token === undefined ? this.authorized(send) : send(options.token);
  }

  /** Return the id of the person who is signed in, or null. */
  async userId(): Promise<string | null> {
    return this.#given === undefined ? ((await this.#session())?.person ?? null) : this.owner();
  }

  /** Return an access token that is good for a while and is not the `refused` one, or null if nobody is signed in. */
  async token(refused?: string): Promise<string | null> {
    if (this.#given !== undefined) {
      this.#lastGiven = typeof this.#given === "string" ? this.#given : await this.#given();
      return this.#lastGiven;
    }
    const session = await this.#session();
    if (!session) return null;
    const lasts = (spareMs: number) => session.access !== refused && Date.now() < session.ends + spareMs;
    if (lasts(0)) return session.access;
    this.#renewal ??= this.#exclusively(() => this.#renew(session)).finally(() => {
      this.#renewal = undefined;
    });
    return this.#renewal.catch((error) => (lasts(SPARE_MS) ? session.access : Promise.reject(error)));
  }

  /** @internal Return whose calls are queued. She can still call for help after somebody else has ended her session. */
  async owner(): Promise<string | null> {
    if (this.#given === undefined) return (await this.#session())?.person ?? subjectOf(await this.#lastToken());
    // After a restart without a network, the app's token function may give nothing.
    const known = (await this.#storage.read("token-owner").catch(() => null)) as string | undefined;
    const asked = this.#lastToken().catch(() => null);
    const token = await (known ? Promise.race([asked, sleep(2 * CACHED_TOKEN_MS)]) : asked);
    if (!token) return known ?? null;
    const person = subjectOf(token);
    if (person && person !== known) this.#storage.write("token-owner", person).catch(() => null);
    return person;
  }

  /** @internal Send with a token. If it is refused, perhaps because the phone's clock was changed, send again with a new one. */
  async authorized<T>(send: (token: string | null) => Promise<T>, isSos = false): Promise<T> {
    const token = await (isSos ? this.#lastToken() : this.token());
    try {
      return await send(token);
    } catch (error) {
      // A wrong password has status 401 too, and would be counted twice.
      if (!(token && error instanceof SafeRouteError && /^(PGRST30.|SR041|SR230)$/.test(error.code))) throw error;
      const renewed = await this.token(token);
      if (!renewed || renewed === token) throw error;
      return send(renewed);
    }
  }

  /** Return the newest token without waiting for a renewal. The server accepts an expired one for an SOS. */
  async #lastToken(): Promise<string | null> {
    if (this.#given === undefined) {
      return (await this.#session())?.access ?? ((await this.#storage.read("ended-session")) as string | undefined) ?? null;
    }
    const last = this.#lastGiven;
    return last ? Promise.race([this.token().catch(() => last), sleep(CACHED_TOKEN_MS).then(() => last)]) : this.token();
  }

  async #renew({ refresh, access }: Session): Promise<string | null> {
    // Another tab may have renewed the session, or she may have signed out.
    const isCurrent = async () => (await this.#session())?.access === access;
    try {
      const tokens = (await isCurrent()) && (await this.#http.send<Schemas["Tokens"]>("/auth/refresh", { refresh_token: refresh }));
      if (tokens && (await isCurrent())) await this.#keep(tokens);
    } catch (error) {
      if (!(error instanceof SafeRouteError && error.code === "SR041")) throw error;
      if (await isCurrent()) {
        await this.#storage.write("ended-session", access);
        await this.#storage.remove("session");
      }
    }
    return (await this.#session())?.access ?? null;
  }

  #session(): Promise<Session | undefined> {
    return this.#storage.read("session") as Promise<Session | undefined>;
  }

  #keep({ access_token, refresh_token, expires_in, user_id }: Schemas["Tokens"]): Promise<unknown> {
    const ends = Date.now() + expires_in * 1000 - SPARE_MS;
    return this.#storage.write("session", { access: access_token, refresh: refresh_token, ends, person: user_id });
  }
}
