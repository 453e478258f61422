// @ts-check
// HTTP requests to the server. A failed request throws a `Refusal`, our error class, which carries
// the server's error code and message.

import { compare } from "./clock.js";

const LIMIT_MS = 15000;
/** @type {string | null} */
let written = null;

/** Return the consistency token of this page's last write. A request that sends the token is sure to see that write. */
export const consistencyToken = () => written;

export class Refusal extends Error {
  /**
   * @param {number} status 0 if no response came.
   * @param {{message?: string, code?: string, details?: string, hint?: string}} body
   */
  constructor(status, body) {
    super(body.message ?? `HTTP ${status}`);
    this.status = status;
    this.code = body.code ?? "";
    this.details = body.details ?? null;
    this.hint = body.hint ?? null;
  }

  /** Whether the same request may succeed later. */
  get isPassing() {
    return this.status === 0 || this.status === 408 || this.status === 429 || this.status >= 500;
  }
}

/**
 * Send a request and return its JSON body.
 * @param {string} path
 * @param {RequestInit} options
 */
export async function ask(path, options = {}) {
  let answer;
  let text;
  try {
    answer = await fetch(path, { signal: AbortSignal.timeout(LIMIT_MS), ...options });
    text = await answer.text();
  } catch (error) {
    if (options.signal?.aborted) {
      throw error;
    }
    throw new Refusal(0, { message: "No connection" });
  }
  compare(answer);
  written = answer.headers.get("X-Consistency-Token") ?? written;
  let body = null;
  try {
    body = JSON.parse(text);
  } catch {
    // The body is empty or is a proxy's error page, so leave `body` null.
  }
  if (!answer.ok) {
    throw new Refusal(answer.status, body ?? {});
  }
  return body;
}
