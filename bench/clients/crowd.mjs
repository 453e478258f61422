// Phones with expired tokens and a queue get their network back together: node crowd.mjs URL < PHONES
// Prints the seconds until the last arrival is confirmed, and how many calls were refused.
import { randomUUID } from "node:crypto";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { SafeRoute } from "../../clients/typescript/dist/index.js";

const OUTAGE_MS = 30000; // Long enough for the clients' longest pauses.
const place = { lon: -1.99094, lat: 51.21799 };
let [isOnline, refused] = [true, 0];

async function send(...request) {
  if (!isOnline) throw new TypeError();
  const response = await fetch(...request);
  refused += !response.ok;
  return response;
}

const phones = [];
for (const tokens of await json(process.stdin)) {
  const [api, journey_id] = [new SafeRoute(process.argv[2], { fetch: send }), randomUUID()];
  await api.auth.begin({ ...tokens, expires_in: 900 });
  await api.call("start_journey", { journey_id, from_lon: place.lon, from_lat: place.lat, started_at: api.time(-900) });
  await api.call("watch_journey", { journey_id, expected_at: api.time(1800) });
  phones.push({ api, tokens, journey_id });
}
[isOnline, refused] = [false, 0];
const arrivals = phones.map(async ({ api, tokens, journey_id }) => {
  await api.auth.begin({ ...tokens, expires_in: 0 });
  const points = Array.from({ length: 60 }, (_, n) => ({ ...place, accuracy_m: 10, recorded_at: api.time(15 * (n - 60)) }));
  await api.outbox.add("record_points", { journey_id, points });
  await api.outbox.add("end_journey", { journey_id, arrived: true });
  await new Promise((resolve, reject) => {
    api.outbox.onOutcome(({ call, isFinal, error }) => call.name === "end_journey" && isFinal && (error ? reject(error) : resolve()));
  });
});
await sleep(OUTAGE_MS);
isOnline = true;
const began = performance.now();
await Promise.all(arrivals);
console.log((performance.now() - began) / 1000, refused);
process.exit();
