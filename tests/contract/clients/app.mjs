// An app that does what the lines of its input say: node app.mjs URL FILE TIMEOUT. app.py is its twin.
import { existsSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { createInterface } from "node:readline";
import { SafeRoute, SafeRouteError } from "../../../clients/typescript/dist/index.js";
import { fileStorage } from "../../../clients/typescript/dist/node.js";

const [url, file, timeout] = process.argv.slice(2);
const storage = fileStorage(file);
let fault;
let mend;
for (const [name, method] of Object.entries(storage)) {
  storage[name] = async (...given) => {
    if (fault === "closed" || (fault === "full" && ["put", "write"].includes(name))) throw new Error(fault);
    if (fault === "damaged" && ["read", "all"].includes(name)) return [null, { name: 1 }];
    await fault;
    return method(...given);
  };
}
// If this file exists, it stands for an identity provider.
const token = existsSync(`${file}.token`) ? () => sleep(120, readFileSync(`${file}.token`, "utf8")) : undefined;
const options = { storage, token, timeoutMs: timeout * 1000 };
let api = new SafeRoute(url, options);
let [walk, alert] = [await api.currentWalk(), await api.currentAlert()];
let messages;
let pending;
const ended = [];
api.auth.onEnded((person) => ended.push(person));

const shown = (each) => each && [each.state, each.delivery];
const actions = {
  request_code: (form) => api.auth.requestCode(form),
  sign_up: (form) => api.auth.signUp(form),
  sign_in: (form) => api.auth.signIn(form),
  sign_out: () => api.auth.signOut(),
  call: ({ name, ...given }) => api.call(name, given),
  begin_call: ({ name }) => void (pending = api.call(name, {}).catch(({ status }) => status)),
  end_call: () => pending,
  start: async (trip) => (walk = await api.startWalk(trip, { expected_at: api.time(3600) })).id,
  record: (fix) => walk.record(fix),
  extend: ({ at }) => walk.extend(at),
  arrive: () => walk.arrive(),
  sos: async (given) => void (alert = await api.sos(given)),
  sos_and_sign_out: async () => void (await Promise.all([api.sos(), api.auth.signOut()])),
  open: async ({ alert_id }) => void (alert = await api.alert(alert_id)),
  answer: async ({ how, code }) => {
    const known = alert?.status;
    await alert?.[how](code);
    return known;
  },
  record_for_alert: (fix) => alert.record(fix),
  is_silent: () => alert.isSilent,
  time: () => api.time(),
  flush: () => api.outbox.flush(),
  waiting: async () => (await api.outbox.waiting()).map(({ name }) => name),
  received: async ({ what }) => ({ walk, alert })[what]?.received(),
  show: () => ({ walk: shown(walk), alert: shown(alert) }),
  discarded: () => walk.discarded.map(({ point, reason }) => [point.lon, reason]),
  next_event: async () => (await (messages ??= api.live()).next()).value.event,
  set_timeout: ({ seconds }) => void (options.timeoutMs = seconds * 1000),
  break_storage: ({ how }) => {
    mend?.();
    fault = how === "hanging" ? new Promise((resolve) => (mend = resolve)) : how;
  },
  begin: ({ tokens }) => api.auth.begin(tokens),
  add: ({ name, given }) => api.outbox.add(name, given),
  press: async (given) => void (await api.sos(given)),
  continue_walk: async ({ journey_id }) => void (walk = await api.continueWalk(journey_id)),
  ended_sessions: () => ended,
  in_background: async ({ name, given }) => {
    const second = new SafeRoute(url, { ...options, storage: fileStorage(file) });
    second.close();
    await second.outbox.add(name, given);
    await second.outbox.flush();
  },
  use_token_once: ({ token }) => {
    const tokens = [token];
    api.close();
    api = new SafeRoute(url, { ...options, token: () => tokens.pop() ?? new Promise(() => {}) });
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const [action, given] = JSON.parse(line);
  try {
    console.log(JSON.stringify((await actions[action](given)) ?? null));
  } catch (error) {
    if (!(error instanceof SafeRouteError)) throw error;
    console.log(JSON.stringify({ error: error.code || error.status }));
  }
}
