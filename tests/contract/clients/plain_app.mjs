// An app that sets no storage: node plain_app.mjs URL PLAN. plain_app.py is its twin.
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";

// The package's own name leads to the entry for Node.js, which must not need this function of newer versions.
delete process.getBuiltinModule;
const { SafeRoute, SafeRouteError } = await import("saferoute-client");

const [url, plan] = process.argv.slice(2);
let [present, delayS, hangs, isUp] = [null, 0, 0, true];
let api;
let alert;
const token = () => sleep(1000 * (hangs-- > 0 ? 600 : delayS)).then(() => present);
const send = (...request) => (isUp ? fetch(...request) : Promise.reject(new TypeError()));

const steps = {
  provide: (given, delay = 0, count = 0) => void ([present, delayS, hangs] = [given, delay, count]),
  open: (hasFunction = true) => void (api = new SafeRoute(url, { fetch: send, ...(hasFunction && { token }) })),
  offline: () => void (isUp = false),
  sign_in: (form) => api.auth.signIn(form),
  sign_out: () => api.auth.signOut(),
  user_id: () => api.auth.userId(),
  call: (name) => api.call(name, {}),
  sos: async () => void (alert = await api.sos({ message: "Help" })),
  cancel: () => alert.cancel(),
  received: () => alert.received(),
  state: () => alert.state,
  flush: () => api.outbox.flush(),
  pause: async () => void (await once(process.stdin, "data")),
};

for (const [name, ...given] of JSON.parse(plan)) {
  try {
    console.log(JSON.stringify((await steps[name](...given)) ?? null));
  } catch (error) {
    if (!(error instanceof SafeRouteError)) throw error;
    console.log(JSON.stringify({ error: error.code || error.status }));
  }
}
process.exit();
