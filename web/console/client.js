// Generated from clients/typescript by `make clients`. Do not edit.

// clients/typescript/browser.ts
var STEAL_AFTER_MS = 2e4;
async function lock(name, work) {
  let result;
  const hold = () => {
    result ??= work();
    return result;
  };
  await navigator.locks?.request(name, { signal: AbortSignal.timeout(STEAL_AFTER_MS) }, hold).catch(() => null);
  if (!result) {
    await navigator.locks?.request(name, { steal: true }, hold).catch(() => null);
  }
  return hold();
}
function open(name) {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(name, 1);
    request.onupgradeneeded = () => {
      request.result.createObjectStore("kept");
      request.result.createObjectStore("outbox", { keyPath: "id", autoIncrement: true });
    };
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}
function browserStorage(name) {
  let opening;
  async function run(store, mode, act) {
    opening ??= open(name);
    const transaction = (await opening).transaction(store, mode);
    const request = act(transaction.objectStore(store));
    transaction.commit();
    return new Promise((resolve, reject) => {
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = transaction.onerror = () => reject(transaction.error);
    });
  }
  return {
    read: (key) => run("kept", "readonly", (kept) => kept.get(key)),
    write: (key, value) => run("kept", "readwrite", (kept) => kept.put(value, key)),
    remove: (key) => run("kept", "readwrite", (kept) => kept.delete(key)),
    put: (call) => run("outbox", "readwrite", (outbox) => outbox.put(call)),
    all: () => run("outbox", "readonly", (outbox) => outbox.getAll()),
    drop: (id) => run("outbox", "readwrite", (outbox) => outbox.delete(id)),
    lock
  };
}

// clients/typescript/ids.ts
var newId = () => globalThis.crypto?.randomUUID?.() ?? "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replace(/x/g, () => Math.floor(Math.random() * 16).toString(16));

// clients/typescript/errors.ts
var SafeRouteError = class _SafeRouteError extends Error {
  constructor(status, code, message = code, details = null, hint = null, retryAfter = void 0, argument = null) {
    super(message);
    this.status = status;
    this.code = code;
    this.details = details;
    this.hint = hint;
    this.retryAfter = retryAfter;
    this.argument = argument;
  }
  status;
  code;
  details;
  hint;
  retryAfter;
  argument;
  name = "SafeRouteError";
  /** Whether the same request may succeed later. */
  get isPassing() {
    return [0, 408, 425, 429].includes(this.status) || this.status >= 500;
  }
  /** Build an error from the API's error body, or from the result of `toJSON`. */
  static of({ status, code, message, details, hint, retryAfter, argument }) {
    return new _SafeRouteError(status, code ?? "", message ?? `HTTP ${status}`, details, hint, retryAfter, argument);
  }
  toJSON() {
    const { status, code, message, details, hint, retryAfter, argument } = this;
    return { status, code, message, details, hint, retryAfter, argument };
  }
};

// clients/typescript/timing.ts
function sleep(ms, signal) {
  return new Promise((resolve) => {
    const wake = () => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", wake);
      resolve();
    };
    const timer = setTimeout(wake, signal?.aborted ? 0 : ms);
    signal?.addEventListener("abort", wake);
  });
}
var backoffMs = (failures) => Math.random() * Math.min(3e4, 500 * 2 ** failures);
function mutex() {
  let last = Promise.resolve();
  return (work) => {
    const turn = last.then(work, work);
    last = turn;
    return turn;
  };
}
function coalesced(exclusively, work) {
  let next;
  return () => {
    next ??= exclusively(() => {
      next = void 0;
      return work();
    });
    return next;
  };
}

// clients/typescript/tracked.ts
var POLL_MS = 500;
var Tracked = class {
  /** @internal `slot` is the storage's key for the current object of this kind. */
  constructor(api, storage, slot, saved) {
    this.api = api;
    this.storage = storage;
    this.slot = slot;
    this.saved = saved;
  }
  api;
  storage;
  slot;
  saved;
  /** Is called whenever the state, the status or the delivery has changed. */
  onChange;
  /** The positions that the server could not use, since the app started. */
  discarded = [];
  queued = [];
  #exclusively = mutex();
  #changed = new AbortController();
  #isUnsaved = false;
  /** The server's last answer, or null before the first. */
  get status() {
    return this.saved.status ?? null;
  }
  /** Why the server has refused a call. The next action other than `record` clears it. */
  get error() {
    return this.saved.error ? SafeRouteError.of(this.saved.error) : null;
  }
  get delivery() {
    return this.saved.error ? "refused" : this.queued.length ? "waiting" : "received";
  }
  /** Wait until the server has every call so far, however long that takes. Throws if it has refused one, or needs a new sign-in. */
  async received({ signal } = {}) {
    for (; ; ) {
      const changed = this.#changed.signal;
      await this.update();
      if (this.error) throw this.error;
      if (!this.queued.length && await this.api.auth.owner() === this.saved.person) return;
      if (signal?.aborted) throw signal.reason;
      if (this.api.outbox.isClosed) throw new SafeRouteError(0, "", "The client is closed.");
      if (await this.api.auth.userId() !== this.saved.person) {
        const { length } = this.queued;
        await this.api.outbox.flush();
        await this.update();
        if (this.queued.length < length) continue;
        throw new SafeRouteError(401, "SR041", "Sign in again.");
      }
      await sleep(POLL_MS, changed);
    }
  }
  /** @internal Load what is stored, apply a change, and store the result. */
  update(change) {
    return this.#exclusively(async () => {
      const shown = () => JSON.stringify([this.saved, this.delivery, this.queued.filter(({ given }) => !given.points).length]);
      const own = async () => (await this.api.outbox.waiting()).filter(({ subject }) => subject === this.saved.subject);
      const before = shown();
      this.queued = await own();
      const stored = await this.storage.read(this.slot);
      if (stored?.subject === this.saved.subject && !this.#isUnsaved) this.saved = { ...stored };
      if (change) {
        const old = JSON.stringify(this.saved);
        await change();
        this.queued = await own();
        if (JSON.stringify(this.saved) !== old) await this.#save();
      }
      if (shown() !== before) {
        this.#changed.abort();
        this.#changed = new AbortController();
        (async () => this.onChange?.())().catch(console.error);
      }
    });
  }
  /** @internal Take the final result of one of this object's calls. */
  settle({ call, answer, error }) {
    return this.update(async () => {
      if (error instanceof SafeRouteError) {
        this.takeRefusal(call, error);
      } else if (Array.isArray(call.given.points)) {
        const { quarantined, discarded } = answer;
        for (const { index, reason } of quarantined ?? discarded ?? []) this.discarded.push({ point: call.given.points[index], reason });
      } else {
        await this.take(call, answer);
      }
    });
  }
  takeRefusal(call, error) {
    const isRetry = ({ id, name, given }) => id !== call.id && !given.points && (name === call.name || given.code && call.given.code);
    if (!this.queued.some(isRetry)) this.saved.error ??= error.toJSON();
  }
  /** Queue a call. `given` runs once this object is up to date. */
  queue(name, given) {
    return this.update(async () => {
      if (await this.api.auth.owner() !== this.saved.person) throw new SafeRouteError(401, "SR041", "Sign in again.");
      if (!name.startsWith("record_")) this.saved.error = null;
      return this.api.outbox.add(name, given(), { subject: this.saved.subject });
    });
  }
  point(fix) {
    return { ...fix, recorded_at: fix.recorded_at ?? this.api.time() };
  }
  /** A full storage must not hide the answer to an SOS, so the object then goes on in memory. */
  async #save() {
    if (await this.isCurrent(await this.storage.read(this.slot))) {
      this.#isUnsaved = await this.storage.write(this.slot, this.saved).then(
        () => false,
        () => true
      );
    }
  }
};

// clients/typescript/alert.ts
var ownAlert = (person) => `sos ${person}`;
function isOutdated(next, known) {
  const laterMs = Date.parse(next.received_at) - Date.parse(known.received_at);
  return laterMs ? laterMs < 0 : !next.ended_at && (Boolean(known.ended_at) || next.news < known.news);
}
var Alert = class extends Tracked {
  /** The `alert_id`. */
  get id() {
    return String(this.#presses.at(-1)?.given.alert_id ?? this.status?.alert_id ?? "");
  }
  /** The state as the server last told it, or `waiting` until it has confirmed every SOS. */
  get state() {
    return this.#presses.length || !this.status ? "waiting" : this.status.state;
  }
  /** Whether the app must show nothing. This is known before the server has answered. */
  get isSilent() {
    return Boolean(this.status?.silent) || this.#presses.some(({ given }) => given.silent);
  }
  /** @internal */
  async press(sos) {
    const given = { ...sos, raised_at: sos.raised_at ?? this.api.time(), alert_id: newId() };
    const sending = this.api.outbox.sendSos(given, { subject: this.saved.subject });
    const updating = this.update(() => {
      this.saved.error = null;
      if (this.status?.ended_at) this.saved.status = null;
      const isFirst = this.#presses.every((call) => call.given.alert_id === given.alert_id);
      this.saved.counted = ((isFirst ? this.status?.news : this.saved.counted) ?? 0) + 1;
      return sending;
    });
    await Promise.all([sending, updating]);
  }
  /** Send a position to her contacts. During a walk, `walk.record` does that too. */
  record(fix) {
    const points = [this.point(fix)];
    return this.queue("record_alert_points", () => ({ points }));
  }
  /** Say that it was a false alarm. */
  cancel(code) {
    return this.#answer("cancel_sos", code);
  }
  /** Say that the walker is safe. */
  resolve(code) {
    return this.#answer("resolve_alert", code);
  }
  /** Say, as a contact, that you will help. */
  acknowledge() {
    return this.#answer("acknowledge_alert");
  }
  /** Ask the server for the alert. Show the result, because later answers claim to know it. */
  async refresh() {
    const status = await this.api.call("alert_status", { alert_id: this.id });
    await this.update(() => this.#show(status));
    return status;
  }
  async take({ name, given }, answer) {
    const { news } = await this.#show(answer);
    if (name !== "raise_sos" || this.saved.confirmed?.includes(given.alert_id)) return;
    const isQueued = (id) => this.queued.some((call) => call.given.alert_id === id);
    this.saved.confirmed = [...(this.saved.confirmed ?? []).filter(isQueued), given.alert_id];
    if (!this.#presses.length) await this.#limitAnswers(news);
  }
  async isCurrent() {
    return this.saved.subject === ownAlert(await this.api.auth.owner());
  }
  /** The presses of SOS that the server has not confirmed. */
  get #presses() {
    return this.queued.filter(({ name, given }) => name === "raise_sos" && !this.saved.confirmed?.includes(given.alert_id));
  }
  /** What she knows: the last status, and her own presses since. */
  get #news() {
    return (this.#presses.length ? this.saved.counted : this.status?.news) ?? 0;
  }
  async #show(status) {
    if (this.status && isOutdated(status, this.status)) return this.status;
    if (this.#presses.length && status.received_at !== this.status?.received_at) await this.#limitAnswers(this.#presses.length);
    this.saved.status = status;
    return status;
  }
  /** Lower the `news` of the answers that wait behind her presses. Too high a count would cover an SOS that she does not know. */
  #limitAnswers(news) {
    this.saved.counted = Math.min(this.saved.counted ?? 0, news);
    return this.api.outbox.amend((call) => call.subject === this.saved.subject && Number(call.given.news) > news, { news });
  }
  #answer(name, code) {
    const [alert_id, news] = [this.id, this.#news];
    const more = { ...code && { code }, ...name !== "acknowledge_alert" && { said_at: this.api.time() } };
    return this.queue(name, () => ({ alert_id, news: Math.min(news, this.#news), ...more }));
  }
};

// clients/typescript/http.ts
var RETRIES = 2;
var LONGEST_WAIT_S = 10;
var CLOCK_TOLERANCE_MS = 2e3;
var CONSISTENCY_MS = 6e4;
async function refusal(response) {
  const body = await response.json().catch(() => null);
  const retryAfter = Number(response.headers.get("Retry-After")) || void 0;
  return SafeRouteError.of({ ...body, status: response.status, retryAfter, argument: response.headers.get("Error-Argument") });
}
async function retrying(attempt, retries = RETRIES, signal) {
  for (let failures = 0; ; failures++) {
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof SafeRouteError && error.isPassing) || failures >= retries) throw error;
      const waitS = error.retryAfter ?? 0;
      if (waitS > LONGEST_WAIT_S) throw error;
      await sleep(waitS * 1e3 + backoffMs(failures), signal);
    }
  }
}
var sortable = (token) => token.replace(/\w+/g, (number) => number.padStart(10, "0"));
var Http = class {
  url;
  fetch;
  #options;
  #written = { token: "", until: 0 };
  #aheadMs = 0;
  #storage;
  constructor(url, options) {
    this.url = url.replace(/\/+$/, "");
    this.#options = options;
    this.fetch = (...request) => (options.fetch ?? fetch)(...request);
  }
  /** Load and store the clock's correction, which the first call after a restart needs. */
  async keepClockIn(storage) {
    this.#storage = storage;
    this.#aheadMs = Number(await storage.read("clock-ahead-ms").catch(() => 0)) || 0;
  }
  /** Return the server's time in milliseconds. */
  now() {
    return Date.now() - this.#aheadMs;
  }
  /** Send one request, and return its JSON body. */
  async send(path, body, { method = "POST", token, key, signal } = {}) {
    const { apiKey, timeoutMs = 15e3 } = this.#options;
    const written = this.#consistencyToken();
    const headers = {
      "Content-Type": "application/json",
      ...typeof token === "string" && { Authorization: `Bearer ${token}` },
      ...apiKey !== void 0 && { "X-API-Key": apiKey },
      ...key !== void 0 && { "Idempotency-Key": key },
      ...written && { "X-Consistency-Token": written }
    };
    const limit = new AbortController();
    const request = { method, headers, body: JSON.stringify(body), signal: limit.signal };
    const abort = () => limit.abort();
    const timer = setTimeout(abort, timeoutMs);
    signal?.addEventListener("abort", abort);
    try {
      if (signal?.aborted) abort();
      const sentAt = Date.now();
      const response = await this.fetch(this.url + path, request);
      if (!response.ok) {
        const error = await refusal(response);
        if (error.code) this.#learn(response.headers, sentAt);
        throw error;
      }
      const answer = response.status === 204 ? void 0 : await response.json();
      this.#learn(response.headers, sentAt);
      return answer;
    } catch (cause) {
      if (signal?.aborted) throw signal.reason ?? cause;
      throw cause instanceof SafeRouteError ? cause : Object.assign(new SafeRouteError(0, "", "No connection"), { cause });
    } finally {
      clearTimeout(timer);
      signal?.removeEventListener("abort", abort);
    }
  }
  #consistencyToken() {
    return Date.now() < this.#written.until ? this.#written.token : "";
  }
  #learn(headers, sentAt) {
    const token = headers.get("X-Consistency-Token");
    if (token && sortable(token) >= sortable(this.#consistencyToken())) {
      this.#written = { token, until: Date.now() + CONSISTENCY_MS };
    }
    const date = Date.parse(headers.get("Date") ?? "");
    const isPlausible = (aheadMs) => date + aheadMs > sentAt - CLOCK_TOLERANCE_MS && date + aheadMs < Date.now() + CLOCK_TOLERANCE_MS;
    if (date && !isPlausible(this.#aheadMs)) {
      this.#aheadMs = isPlausible(0) ? 0 : Date.now() - date;
      this.#storage?.write("clock-ahead-ms", this.#aheadMs).catch(() => null);
    }
  }
};

// clients/typescript/storage.ts
function sharedMutex(storage, name) {
  const own = mutex();
  return (work) => own(() => storage.lock ? storage.lock(name, work) : work());
}
function textStorage(load, save) {
  const exclusively = mutex();
  let text;
  const contents = async () => {
    const loaded = text ?? await load();
    text ??= loaded || '{"values": {}, "calls": {}, "lastId": 0}';
    try {
      return JSON.parse(text);
    } catch {
      throw new Error("The storage of Safe Route's client is damaged. Move it away, restart the app, and sign in again.");
    }
  };
  const change = (act) => exclusively(async () => {
    const changed = await contents();
    const result = act(changed);
    const next = JSON.stringify(changed);
    await save(next);
    text = next;
    return result;
  });
  return {
    read: async (key) => (await contents()).values[key],
    write: (key, value) => change(({ values }) => Object.assign(values, { [key]: value })),
    remove: (key) => change(({ values }) => delete values[key]),
    put: (call) => change((stored) => {
      const id = call.id ?? ++stored.lastId;
      stored.calls[id] = { ...call, id };
      return id;
    }),
    all: async () => Object.values((await contents()).calls),
    drop: (id) => change(({ calls }) => delete calls[id])
  };
}
var memoryStorage = () => textStorage(
  async () => null,
  async () => null
);

// clients/typescript/auth.ts
var SPARE_MS = 6e4;
var CACHED_TOKEN_MS = 50;
function subjectOf(token) {
  try {
    return JSON.parse(atob((token?.split(".")[1] ?? "").replace(/-/g, "+").replace(/_/g, "/"))).sub ?? null;
  } catch {
    return null;
  }
}
var Auth = class {
  #http;
  #storage;
  #given;
  #onSignIn;
  #exclusively;
  #lastGiven;
  #renewal;
  /** @internal */
  constructor(http, storage, given, onSignIn) {
    this.#http = http;
    this.#storage = storage;
    this.#given = given;
    this.#onSignIn = onSignIn;
    this.#exclusively = sharedMutex(storage, "session");
  }
  /** Have a code sent to a phone number or an e-mail address. */
  requestCode(form) {
    return form.purpose === "verify" ? this.request("POST", "/auth/codes", form) : this.#http.send("/auth/codes", form);
  }
  /** Create an account and sign in. Resolves to the person's id. */
  async signUp(form) {
    return this.begin(await this.#http.send("/auth/sign-up", form));
  }
  /** Sign in. Resolves to the person's id. */
  async signIn(form) {
    return this.begin(await retrying(() => this.#http.send("/auth/sign-in", form)));
  }
  /** Use the tokens that another call has returned, such as `/auth/undo`. Resolves to the person's id. */
  async begin(tokens) {
    await this.#exclusively(() => this.#storage.remove("ended-session").then(() => this.#keep(tokens)));
    this.#onSignIn();
    return tokens.user_id;
  }
  /** Forget the session, the walk and the alert. Queued calls wait until the same person signs in again. */
  async signOut() {
    const session = await this.#session();
    await Promise.all(["session", "ended-session", "current-walk", "current-alert"].map((key) => this.#storage.remove(key)));
    if (session?.refresh) {
      await this.#http.send("/auth/sign-out", { refresh_token: session.refresh }).catch(() => null);
    }
  }
  /** Send any other request of `/auth`, once. `token` replaces the person's. */
  request(method, path, body, options = {}) {
    const send = (token) => this.#http.send(path, body, { method, token });
    return options.token === void 0 ? this.authorized(send) : send(options.token);
  }
  /** Return the id of the person who is signed in, or null. */
  async userId() {
    return this.#given === void 0 ? (await this.#session())?.person ?? null : this.owner();
  }
  /** Return an access token that is good for a while and is not the `refused` one, or null if nobody is signed in. */
  async token(refused) {
    if (this.#given !== void 0) {
      this.#lastGiven = typeof this.#given === "string" ? this.#given : await this.#given();
      return this.#lastGiven;
    }
    const session = await this.#session();
    if (!session) return null;
    const lasts = (spareMs) => session.access !== refused && Date.now() < session.ends + spareMs;
    if (lasts(0)) return session.access;
    this.#renewal ??= this.#exclusively(() => this.#renew(session)).finally(() => {
      this.#renewal = void 0;
    });
    return this.#renewal.catch((error) => lasts(SPARE_MS) ? session.access : Promise.reject(error));
  }
  /** @internal Return whose calls are queued. She can still call for help after somebody else has ended her session. */
  async owner() {
    if (this.#given === void 0) return (await this.#session())?.person ?? subjectOf(await this.#lastToken());
    const known = await this.#storage.read("token-owner").catch(() => null);
    const asked = this.#lastToken().catch(() => null);
    const token = await (known ? Promise.race([asked, sleep(2 * CACHED_TOKEN_MS)]) : asked);
    if (!token) return known ?? null;
    const person = subjectOf(token);
    if (person && person !== known) this.#storage.write("token-owner", person).catch(() => null);
    return person;
  }
  /** @internal Send with a token. If it is refused, perhaps because the phone's clock was changed, send again with a new one. */
  async authorized(send, isSos2 = false) {
    const token = await (isSos2 ? this.#lastToken() : this.token());
    try {
      return await send(token);
    } catch (error) {
      if (!(token && error instanceof SafeRouteError && /^(PGRST30.|SR041|SR230)$/.test(error.code))) throw error;
      const renewed = await this.token(token);
      if (!renewed || renewed === token) throw error;
      return send(renewed);
    }
  }
  /** Return the newest token without waiting for a renewal. The server accepts an expired one for an SOS. */
  async #lastToken() {
    if (this.#given === void 0) {
      return (await this.#session())?.access ?? await this.#storage.read("ended-session") ?? null;
    }
    const last = this.#lastGiven;
    return last ? Promise.race([this.token().catch(() => last), sleep(CACHED_TOKEN_MS).then(() => last)]) : this.token();
  }
  async #renew({ refresh, access }) {
    const isCurrent = async () => (await this.#session())?.access === access;
    try {
      const tokens = await isCurrent() && await this.#http.send("/auth/refresh", { refresh_token: refresh });
      if (tokens && await isCurrent()) await this.#keep(tokens);
    } catch (error) {
      if (!(error instanceof SafeRouteError && error.code === "SR041")) throw error;
      if (await isCurrent()) {
        await this.#storage.write("ended-session", access);
        await this.#storage.remove("session");
      }
    }
    return (await this.#session())?.access ?? null;
  }
  #session() {
    return this.#storage.read("session");
  }
  #keep({ access_token, refresh_token, expires_in, user_id }) {
    const ends = Date.now() + expires_in * 1e3 - SPARE_MS;
    return this.#storage.write("session", { access: access_token, refresh: refresh_token, ends, person: user_id });
  }
};

// clients/typescript/calls.ts
var ALL_CLEARS = ["cancel_sos", "resolve_alert", "end_all_alerts"];
var EMERGENCY_CALLS = ["raise_sos", "record_alert_points"];
var keyFor = (name, given) => name.startsWith("record_") && given.points || name === "raise_sos" && given.alert_id ? void 0 : newId();
var Calls = class {
  #http;
  #auth;
  #presses = 0;
  constructor(http, auth) {
    this.#http = http;
    this.#auth = auth;
  }
  async call(name, given, { idempotencyKey, signal, retries, token } = {}) {
    const isSos2 = name === "raise_sos";
    const presses = isSos2 ? ++this.#presses : this.#presses;
    const isWanted = () => !ALL_CLEARS.includes(name) || presses === this.#presses || given.news !== void 0;
    const attempt = (key2) => {
      const send = async (token2) => {
        if (!isWanted()) throw new SafeRouteError(409, "", "The all-clear was dropped, because an SOS has followed it.");
        return this.#http.send(`/rpc/${encodeURIComponent(name)}`, given, { token: token2, key: key2, signal });
      };
      return token === void 0 ? this.#auth.authorized(send, EMERGENCY_CALLS.includes(name)) : send(token);
    };
    const key = idempotencyKey ?? keyFor(name, given);
    try {
      return await retrying(() => attempt(key), retries, signal);
    } catch (error) {
      if (error instanceof SafeRouteError && error.code === "SR081" && idempotencyKey === void 0) return attempt();
      throw error;
    }
  }
};

// clients/typescript/live.ts
var SILENCE_MS = 6e4;
var MESSAGES = ["alert", "watch", "contact", "position", "state", "snapshot"];
var DISPLACED = 4409;
async function* connection(http, auth, query, signals) {
  const { createParser } = await import("eventsource-parser");
  const limit = new AbortController();
  const abort = () => limit.abort();
  let timer = setTimeout(abort, SILENCE_MS);
  for (const signal of signals) signal.addEventListener("abort", abort);
  try {
    if (signals.some(({ aborted }) => aborted)) return;
    const response = await auth.authorized(async (token) => {
      const headers = token ? { Authorization: `Bearer ${token}` } : {};
      const opened = await http.fetch(`${http.url}/live/events?${query}`, { headers, signal: limit.signal });
      if (!opened.ok) throw await refusal(opened);
      return opened;
    });
    const texts = [];
    const parser = createParser({ onEvent: ({ data }) => texts.push(data) });
    const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
    for (let chunk = await reader?.read(); chunk && !chunk.done; chunk = await reader?.read()) {
      clearTimeout(timer);
      timer = setTimeout(abort, SILENCE_MS);
      parser.feed(chunk.value);
      for (const frame of texts.splice(0).map((text) => JSON.parse(text))) {
        if (MESSAGES.includes(frame.type)) yield frame;
        else if (frame.code === DISPLACED) throw new SafeRouteError(409, String(DISPLACED), frame.reason);
        else if (frame.type === "error") return;
      }
    }
  } catch (error) {
    if (error instanceof SafeRouteError && error.code && !error.isPassing) throw error;
  } finally {
    clearTimeout(timer);
    for (const signal of signals) signal.removeEventListener("abort", abort);
    abort();
  }
}
async function* follow(http, auth, topic, { since, signal }, closed) {
  const signals = signal ? [signal, closed] : [closed];
  const seen = { state: 0, other: since ?? -1 };
  for (let failures = 0; !signals.some(({ aborted }) => aborted); failures++) {
    const query = new URLSearchParams({ topic, ...seen.other >= 0 && { last_seq: String(seen.other) } });
    const openedAt = Date.now();
    for await (const message of connection(http, auth, query, signals)) {
      const kind = message.type === "state" ? "state" : "other";
      if (message.type === "snapshot") seen.state = Math.max(seen.state, message.state_seq ?? 0);
      else if (message.seq <= seen[kind]) continue;
      seen[kind] = Math.max(seen[kind], message.seq ?? 0);
      failures = 0;
      yield message;
    }
    if (Date.now() - openedAt > SILENCE_MS) failures = 0;
    await sleep(backoffMs(failures), signal ?? closed);
  }
}

// clients/typescript/outbox.ts
var RETRY_MS = 3e3;
var BATCHES = { record_points: 1e3, record_alert_points: 100 };
var LOCKS = ["outbox-sos", "outbox-all-clears", "outbox"];
var isSos = ({ name }) => name === "raise_sos";
var priorityOf = (call) => isSos(call) ? 0 : ALL_CLEARS.includes(call.name) ? 1 : 2;
var batchOf = ({ name, given }) => `${name} ${given.journey_id}`;
function isRefusal(call, error) {
  if (!(error instanceof SafeRouteError) || error.isPassing || error.status === 401) return false;
  return (isSos(call) ? /^SR\d+$/ : /^(PGRST\d+|[0-9A-Z]{5})$/).test(error.code);
}
function batched(first, waiting) {
  const most = BATCHES[first.name];
  if (!most) return [first, [first]];
  const parts = [];
  let points = [];
  for (const call of waiting.filter((other) => batchOf(other) === batchOf(first))) {
    const more = points.concat(call.given.points);
    if (parts.length && more.length > most) break;
    points = more;
    parts.push(call);
  }
  return [{ ...first, given: { ...first.given, points } }, parts];
}
var Outbox = class {
  #storage;
  #auth;
  #calls;
  #drains;
  #editing = mutex();
  #listeners = [];
  /** Calls for help that the storage has not taken, perhaps because it is full. */
  #unstored = /* @__PURE__ */ new Set();
  /** Until when each function is over its rate limit. */
  #limitedUntil = /* @__PURE__ */ new Map();
  #timer;
  /** @internal Whether the queue has stopped sending by itself. */
  isClosed = false;
  /** @internal Is called after a call has left the queue. */
  onDropped = () => null;
  /** @internal */
  constructor(storage, auth, calls) {
    this.#storage = storage;
    this.#auth = auth;
    this.#calls = calls;
    this.#drains = LOCKS.map((name, priority) => coalesced(sharedMutex(storage, name), () => this.#drain(priority)));
  }
  /** Call `listener` after every attempt. The queue awaits it before it drops the call. */
  onOutcome(listener) {
    this.#listeners.push(listener);
  }
  /** Return the present person's queued calls, oldest first. */
  async waiting() {
    const unstored = [...this.#unstored];
    const stored = await this.#storage.all();
    const isStored = ({ given }) => stored.some((call) => isSos(call) && call.given.alert_id === given.alert_id);
    const calls = [...stored, ...unstored.filter((call) => !isStored(call))];
    const me = calls.length ? await this.#auth.owner() : null;
    return calls.filter(({ person }) => me && person === me);
  }
  /** Store a call, and send it in the background. The fields of `context` are stored with it, but not sent. */
  async add(name, given, context = {}) {
    await this.#editing(async () => this.#storage.put(await this.#newCall(name, given, context)));
    this.wake();
  }
  /** Try to send everything now. Resolves to whether nothing is left. */
  async flush() {
    let isDone = false;
    try {
      for (const drain of this.#drains) {
        if (!await drain()) return false;
      }
      isDone = true;
      return true;
    } finally {
      if (!isDone) this.#retryLater();
    }
  }
  /** Send an SOS at once, while it is being stored. `attempt` is the result of the first attempt, after which the queue takes over. */
  async sendSos(given, context = {}) {
    const call = await this.#newCall("raise_sos", given, context);
    this.#unstored.add(call);
    const storing = this.#editing(async () => {
      call.id = await this.#storage.put(call);
      this.#unstored.delete(call);
      const isOutdated2 = (other) => ALL_CLEARS.includes(other.name) && (other.subject ?? call.subject) === call.subject;
      const outdated = (await this.waiting()).filter(isOutdated2);
      for (const { name, given: given2 } of outdated.filter(({ given: given3 }) => given3.code && given3.alert_id)) {
        await this.#storage.put(await this.#newCall(name, { ...given2, news: 0 }, {}));
      }
      await this.#drop(outdated);
    }).catch(() => null);
    const second = setTimeout(() => this.wake(), RETRY_MS);
    const attempt = this.#send(call, [call]).then(({ answer, error, isFinal }) => {
      clearTimeout(second);
      if (isFinal) this.wake();
      else this.#retryLater();
      return error ? Promise.reject(error) : answer;
    });
    attempt.catch(() => null);
    await storing;
    return { attempt };
  }
  /** Replace a queued SOS by its cancellation, because the server may have it. This bypasses a cancel code, so check that she has none. */
  async withdrawSos(alert_id, said_at) {
    await this.#editing(async () => {
      await this.#storage.put(await this.#newCall("cancel_sos", { alert_id, ...said_at && { said_at } }, {}));
      await this.#drop((await this.waiting()).filter((call) => isSos(call) && call.given.alert_id === alert_id));
    });
    this.wake();
  }
  /** Change the arguments of the queued calls that match, for example to add a position to an SOS. */
  amend(matches, changes) {
    return this.#editing(async () => {
      for (const call of (await this.waiting()).filter(matches)) {
        call.given = { ...call.given, ...changes };
        if (call.id !== void 0) await this.#storage.put(call);
      }
    });
  }
  /** @internal Flush in the background. */
  wake() {
    if (!this.isClosed) this.flush().catch(() => null);
  }
  /** @internal */
  close() {
    this.isClosed = true;
    clearTimeout(this.#timer);
  }
  #retryLater() {
    if (this.isClosed) return;
    this.#timer ??= setTimeout(() => {
      this.#timer = void 0;
      this.wake();
    }, RETRY_MS);
  }
  async #newCall(name, given, context) {
    const person = await this.#auth.owner();
    if (!person) throw new SafeRouteError(401, "SR001", "Nobody is signed in.");
    const key = keyFor(name, given);
    return { ...context, name, given, person, ...key && { key } };
  }
  /**
   * Send the calls of one priority in order, and resolve to whether the next priority may follow, or after the last whether none is left.
   *
   * Positions that fail hold up no other call. An overloaded server refuses them first, and it would alert the contacts of a walker who is
   * home if the end of her walk waited for them.
   */
  async #drain(priority) {
    const postponed = /* @__PURE__ */ new Set();
    for (; ; ) {
      const all = await this.waiting();
      const waiting = all.length && !await this.#auth.userId() ? all.filter(({ name }) => EMERGENCY_CALLS.includes(name)) : all;
      if (waiting.some((call) => priorityOf(call) < priority)) return false;
      const first = waiting.find((call) => priorityOf(call) === priority && !postponed.has(batchOf(call)));
      if (!first) return priority < LOCKS.length - 1 || !all.length;
      const maySend = isSos(first) || Date.now() >= (this.#limitedUntil.get(first.name) ?? 0);
      if (maySend && (await this.#send(...batched(first, waiting))).isFinal) continue;
      if (!BATCHES[first.name]) return false;
      postponed.add(batchOf(first));
    }
  }
  async #send(call, parts) {
    const outcome = await this.#calls.call(call.name, call.given, { idempotencyKey: call.key, retries: 0 }).then(
      (answer) => ({ call, answer, isFinal: true }),
      (error) => ({ call, error, isFinal: isRefusal(call, error) })
    );
    if (outcome.error instanceof SafeRouteError && outcome.error.status === 429) {
      this.#limitedUntil.set(call.name, Date.now() + (outcome.error.retryAfter ?? 0) * 1e3);
    }
    await Promise.all(this.#listeners.map((listener) => (async () => listener(outcome))().catch(console.error)));
    if (outcome.isFinal) {
      await this.#editing(() => this.#drop(parts));
      await this.onDropped(call);
    }
    return outcome;
  }
  async #drop(calls) {
    await Promise.all(calls.map((call) => call.id === void 0 ? this.#unstored.delete(call) : this.#storage.drop(call.id)));
  }
};

// clients/typescript/walk.ts
var Walk = class extends Tracked {
  /** The `journey_id`. */
  get id() {
    return this.saved.subject;
  }
  /** The watch's state as the server last told it. While it is `waiting`, nobody is known to watch. */
  get state() {
    return this.saved.hasEnded ? "ended" : this.status?.state ?? "waiting";
  }
  /** @internal */
  start(trip, checks) {
    const { id: journey_id, api } = this;
    return this.update(async () => {
      await api.outbox.add("start_journey", { started_at: api.time(), ...trip, journey_id }, { subject: journey_id });
      await api.outbox.add("watch_journey", { ...checks, journey_id }, { subject: journey_id });
    });
  }
  /** Replace all the checks of the watch. */
  watch(checks) {
    return this.queue("watch_journey", () => ({ ...checks, journey_id: this.id }));
  }
  record(fix) {
    const points = [this.point(fix)];
    return this.queue("record_points", () => ({ journey_id: this.id, points }));
  }
  /** Move the expected time of arrival. */
  extend(expected_at) {
    return this.queue("extend_watch", () => ({ journey_id: this.id, expected_at }));
  }
  /** End the walk, and say that she has arrived. */
  arrive(code) {
    return this.#end(true, code);
  }
  /** End the walk without an arrival. */
  end(code) {
    return this.#end(false, code);
  }
  /** Say that she is fine. Without a network this throws, because a late check-in would no longer be true. */
  checkIn() {
    return this.#show(this.api.call("check_in", { journey_id: this.id }));
  }
  /** Ask the server for the watch. */
  refresh() {
    return this.#show(this.api.call("my_watch", { journey_id: this.id }));
  }
  take({ name }, answer) {
    if (name === "end_journey") this.saved.hasEnded = true;
    else if (name !== "start_journey") this.saved.status = answer;
  }
  takeRefusal(call, error) {
    super.takeRefusal(call, error);
    if (call.name === "end_journey" && error.code === "SR002") this.saved.hasEnded = true;
  }
  isCurrent(stored) {
    return stored?.subject === this.id;
  }
  #end(arrived, code) {
    return this.queue("end_journey", () => ({ journey_id: this.id, ended_at: this.api.time(), arrived, ...code && { code } }));
  }
  async #show(asked) {
    const status = await asked;
    await this.update(() => Object.assign(this.saved, { status }));
    return status;
  }
};

// clients/typescript/client.ts
var FRESH_MS = 3e4;
var timeZone = () => Intl.DateTimeFormat().resolvedOptions().timeZone;
var SafeRoute = class {
  auth;
  outbox;
  #http;
  #calls;
  #storage;
  #subjects = /* @__PURE__ */ new Map();
  #closing = new AbortController();
  constructor(url, options = {}) {
    this.#http = new Http(url, options);
    const hasDatabase = typeof indexedDB !== "undefined" && options.apiKey === void 0;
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
  call(name, given, options = {}) {
    return this.#calls.call(name, given ?? {}, options);
  }
  /** Start a walk and its watch. Resolves as soon as both calls are stored. */
  async startWalk(trip, checks = {}) {
    const saved = { subject: newId(), person: await this.auth.owner() };
    if (saved.person) await this.#storage.write("current-walk", saved);
    const walk = this.#walk(saved);
    await walk.start({ time_zone: timeZone(), ...trip }, checks);
    return walk;
  }
  /** Call for help. Resolves as soon as the SOS is stored and on its way. */
  async sos(given = {}) {
    const alert = this.#ownAlert(await this.auth.owner());
    const usable = Object.entries(given ?? {}).filter(
      ([, value]) => value instanceof Date || /^(string|number|boolean)$/.test(typeof value)
    );
    const sos = Object.fromEntries(usable);
    await alert.press({ time_zone: timeZone(), ...sos.lon === void 0 && await this.#waitingPosition(), ...sos });
    return alert;
  }
  /** Return the walk that was last started here, unless it is known to have ended. */
  async currentWalk() {
    const saved = await this.#storage.read("current-walk");
    if (!saved || saved.person !== await this.auth.owner()) return null;
    const walk = this.#walk(saved);
    await walk.update();
    return walk.state === "ended" ? null : walk;
  }
  /** Return the alert that was last raised here, unless it is known to have ended. */
  async currentAlert() {
    const alert = this.#ownAlert(await this.auth.owner());
    await alert.update();
    return alert.id && (alert.state === "waiting" || !alert.status?.ended_at) ? alert : null;
  }
  /** Fetch an alert that began elsewhere: a watch's alarm, or the alert of somebody whose contact this person is. */
  async alert(alert_id) {
    const status = await this.call("alert_status", { alert_id });
    const saved = { subject: newId(), person: await this.auth.owner(), status };
    return this.#known(saved.subject, () => new Alert(this, this.#storage, "current-alert", saved));
  }
  /** Yield the live messages of `journey:<id>`, or by default the person's own alerts and warnings. */
  async *live(topic, options = {}) {
    yield* follow(this.#http, this.auth, topic ?? `user:${await this.auth.userId()}`, options, this.#closing.signal);
  }
  /** Return the server's time in milliseconds. A phone's clock may be wrong. */
  now() {
    return this.#http.now();
  }
  /** Return the server's time after so many seconds, for arguments such as `expected_at`. */
  time(seconds = 0) {
    return new Date(this.now() + seconds * 1e3).toISOString();
  }
  /** Stop the live updates and the retries in the background. Queued calls stay in the storage. */
  close() {
    this.outbox.close();
    this.#closing.abort();
  }
  /** Return her present position if it is still in the queue, where an SOS would overtake it. */
  async #waitingPosition() {
    const waiting = await this.outbox.waiting().catch(() => []);
    const last = waiting.flatMap(({ given }) => given.points ?? []).at(-1);
    const isFresh = last && this.now() - Date.parse(last.recorded_at) < FRESH_MS;
    return isFresh ? { lon: last.lon, lat: last.lat, accuracy_m: last.accuracy_m ?? null } : {};
  }
  #known(subject, create) {
    if (!this.#subjects.has(subject)) this.#subjects.set(subject, create());
    return this.#subjects.get(subject);
  }
  #walk(saved) {
    return this.#known(saved.subject, () => new Walk(this, this.#storage, "current-walk", saved));
  }
  #ownAlert(person) {
    const subject = ownAlert(person);
    return this.#known(subject, () => new Alert(this, this.#storage, "current-alert", { subject, person }));
  }
  /** Return the object that made a call, perhaps before a restart. */
  #subjectOf({ subject, person, given }) {
    if (!subject) return void 0;
    if (subject === ownAlert(person)) return this.#ownAlert(person);
    return subject === given.journey_id ? this.#walk({ subject, person }) : this.#subjects.get(subject);
  }
};
export {
  SafeRoute,
  SafeRouteError,
  browserStorage,
  memoryStorage,
  textStorage
};
