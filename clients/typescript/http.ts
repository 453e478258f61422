/** Requests with a timeout and retries, and what their responses tell: the server's time and the newest write. */
import { SafeRouteError } from "./errors.js";
import { abortReason, backoffMs, sleep } from "./timing.js";
import type { Values } from "./values.js";

const RETRIES = 2;
/** A longer Retry-After is left to the app, because somebody is waiting for the answer. */
const LONGEST_WAIT_S = 10;
/** The Date header counts whole seconds, so a smaller difference is no error of the phone's clock. */
const CLOCK_TOLERANCE_MS = 2000;
const CONSISTENCY_MS = 60000;

export interface HttpOptions {
  /** The key of a program, instead of a token. */
  apiKey?: string;
  /** What sends requests, if not the global `fetch`. */
  fetch?: typeof fetch;
  /** The time limit of each attempt. The default is 15 seconds. */
  timeoutMs?: number;
}

interface Request {
  method?: string;
  token?: string | null;
  key?: string | undefined;
  signal?: AbortSignal | undefined;
}

/** Return the error of a response. Of a proxy's error page, only the status is used. */
export async function refusal(response: Response): Promise<SafeRouteError> {
  const body = await response.json().catch(() => null);
  const retryAfter = Number(response.headers.get("Retry-After")) || undefined;
  return SafeRouteError.of({ ...body, status: response.status, retryAfter, argument: response.headers.get("Error-Argument") });
}

/** Repeat an attempt after a passing failure. */
export async function retrying<T>(attempt: () => Promise<T>, retries = RETRIES, signal?: AbortSignal): Promise<T> {
  for (let failures = 0; ; failures++) {
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof SafeRouteError && error.isPassing) || failures >= retries) throw error;
      const waitS = error.retryAfter ?? 0;
      if (waitS > LONGEST_WAIT_S) throw error;
      await sleep(waitS * 1000 + backoffMs(failures), signal);
    }
  }
}

/** Pad the numbers of a consistency token, so that newer tokens sort later. */
const sortable = (token: string) => token.replace(/\w+/g, (number) => number.padStart(10, "0"));

export class Http {
  readonly url: string;
  readonly fetch: typeof fetch;
  readonly #options: HttpOptions;
  #written = { token: "", until: 0 };
  #aheadMs = 0;
  #values: Values | undefined;

  constructor(url: string, options: HttpOptions) {
    this.url = url.replace(/\/+$/, "");
    this.#options = options;
    this.fetch = (...request) => (options.fetch ?? fetch)(...request);
  }

  /** Load and store the clock's correction, which the first call after a restart needs. */
  async keepClockIn(values: Values): Promise<void> {
    this.#values = values;
    this.#aheadMs = Number(await values.read("clock-ahead-ms").catch(() => 0)) || 0;
  }

  /** Return the server's time in milliseconds. */
  now(): number {
    return Date.now() - this.#aheadMs;
  }

  /** Send one request, and return its JSON body. */
  async send<T>(path: string, body: unknown, { method = "POST", token, key, signal }: Request = {}): Promise<T> {
    const { apiKey, timeoutMs = 15000 } = this.#options;
    const written = this.#consistencyToken();
    const headers = {
      "Content-Type": "application/json",
      ...(typeof token === "string" && { Authorization: `Bearer ${token}` }),
      ...(apiKey !== undefined && { "X-API-Key": apiKey }),
      ...(key !== undefined && { "Idempotency-Key": key }),
      ...(written && { "X-Consistency-Token": written }),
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
      // The login page of a Wi-Fi network has status 200 too, and must not count as an answer.
      const answer = response.status === 204 ? undefined : await response.json();
      this.#learn(response.headers, sentAt);
      return answer;
    } catch (cause) {
      if (signal?.aborted) throw abortReason(signal);
      throw cause instanceof SafeRouteError ? cause : Object.assign(new SafeRouteError(0, "", "No connection"), { cause });
    } finally {
      clearTimeout(timer);
      signal?.removeEventListener("abort", abort);
    }
  }

  #consistencyToken(): string {
    return Date.now() < this.#written.until ? this.#written.token : "";
  }

  #learn(headers: Headers, sentAt: number): void {
    const token = headers.get("X-Consistency-Token");
    if (token && sortable(token) >= sortable(this.#consistencyToken())) {
      this.#written = { token, until: Date.now() + CONSISTENCY_MS };
    }
    // The server wrote the date at some time during the request, so a slow response does not move the clock.
    const date = Date.parse(headers.get("Date") ?? "");
    const isPlausible = (aheadMs: number) =>
      date + aheadMs > sentAt - CLOCK_TOLERANCE_MS && date + aheadMs < Date.now() + CLOCK_TOLERANCE_MS;
    if (date && !isPlausible(this.#aheadMs)) {
      this.#aheadMs = isPlausible(0) ? 0 : Date.now() - date;
      this.#values?.write("clock-ahead-ms", this.#aheadMs);
    }
  }
}
