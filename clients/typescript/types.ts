/** The types of functions, arguments and answers, from the OpenAPI description. */
import type { components, paths } from "./openapi.js";

/** What answers are made of: `Schemas["Journey"]`. */
export type Schemas = components["schemas"];

type Calls = {
  [Path in keyof paths as Path extends `/rpc/${infer Name}` ? Name : never]: paths[Path] extends {
    post: infer Call;
  }
    ? Call
    : never;
};

/** Names of the functions that can be called. */
export type Name = keyof Calls;

/** The arguments of a function. */
export type Arguments<N extends Name> = Calls[N] extends {
  requestBody?: { content: { "application/json": infer Body } };
}
  ? Body
  : Record<string, never>;

/** What a function answers; nothing, if it only does something. */
export type Answer<N extends Name> = Calls[N] extends {
  responses: { 200: { content: { "application/json": infer Body } } };
}
  ? Body
  : undefined;

/** The body of a POST to a path of `/auth`. */
export type Form<Path extends keyof paths> = paths[Path] extends {
  post: { requestBody?: { content: { "application/json": infer Body } } };
}
  ? Body
  : never;

/** A position. Its time is now by default. */
export type Fix = Omit<Schemas["Point"], "recorded_at"> & { recorded_at?: string };

/** The arguments of a call whose function is not known at compile time. */
export type Given = Record<string, unknown>;
