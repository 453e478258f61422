/** A client of the Safe Route API. docs/reference/clients.md describes it. */
export type { Alert } from "./alert.js";
export type { Auth } from "./auth.js";
export { browserStorage } from "./browser.js";
export type { CallOptions } from "./calls.js";
export { type Options, SafeRoute } from "./client.js";
export { SafeRouteError } from "./errors.js";
export { type KeyValueStore, keyValueStorage } from "./key-value.js";
export type { Message } from "./live.js";
export type { Outbox, Outcome } from "./outbox.js";
export { memoryStorage, type QueuedCall, type Storage, textStorage } from "./storage.js";
export type { Delivery } from "./tracked.js";
export type { Answer, Arguments, Fix, Name, Schemas } from "./types.js";
export { Values } from "./values.js";
export type { Walk } from "./walk.js";
