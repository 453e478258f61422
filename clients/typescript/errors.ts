/** The API has refused a call, or could not answer it. */
export class SafeRouteError extends Error {
  override readonly name = "SafeRouteError";
  constructor(
    /** The HTTP status, or 0 if no usable response came. */
    readonly status: number,
    /** SQLSTATE, SR... or PGRST...: docs/reference/errors.md. It is empty if the API has not answered. */
    readonly code: string,
    message: string = code,
    readonly details: string | null = null,
    readonly hint: string | null = null,
    /** Seconds to wait before the next try. */
    readonly retryAfter: number | undefined = undefined,
    /** The argument to change, if the API names one. */
    readonly argument: string | null = null,
  ) {
    super(message);
  }

  /** Whether the same request may succeed later. */
  get isPassing(): boolean {
    return [0, 408, 425, 429].includes(this.status) || this.status >= 500;
  }

  /** Build an error from the API's error body, or from the result of `toJSON`. */
  static of({ status, code, message, details, hint, retryAfter, argument }: Partial<ErrorFields> & { status: number }): SafeRouteError {
    return new SafeRouteError(status, code ?? "", message ?? `HTTP ${status}`, details, hint, retryAfter, argument);
  }

  toJSON(): ErrorFields {
    const { status, code, message, details, hint, retryAfter, argument } = this;
    return { status, code, message, details, hint, retryAfter, argument };
  }
}

export type ErrorFields = Pick<SafeRouteError, "status" | "code" | "message" | "details" | "hint" | "retryAfter" | "argument">;
