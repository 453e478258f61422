// Queue positions offline, then send them: node app.mjs URL TOKEN FILE POSITIONS SECONDS. app.py is its twin.
import { setTimeout as sleep } from "node:timers/promises";
import { SafeRoute } from "../../clients/typescript/dist/index.js";
import { fileStorage } from "../../clients/typescript/dist/node.js";

const [url, token, file] = process.argv.slice(2);
const [count, seconds] = process.argv.slice(5).map(Number);
const cpu = () => (process.cpuUsage().user + process.cpuUsage().system) / 1e6;
const fix = (n) => ({ lon: -1.98 + n / 712345, lat: 51.22 + n / 912345, accuracy_m: 8.5, speed_mps: 1.3, battery_pct: 60 });

let isOnline = true;
const send = (...request) => (isOnline ? fetch(...request) : Promise.reject(new TypeError()));
const api = new SafeRoute(url, { token, storage: fileStorage(file), fetch: send });
const walk = await api.startWalk({ from_lon: -1.98, from_lat: 51.22, started_at: api.time(-5 * count) });
await walk.received();
isOnline = false;
const began = cpu();
for (let n = 1; n <= count; n++) await walk.record({ ...fix(n), recorded_at: api.time(5 * (n - count)) });
const queued = cpu();
isOnline = true;
if (seconds) await api.sos();
for (let n = 0; n < seconds / 5; n++) {
  await sleep(5000);
  await walk.record(fix(count + n));
}
while (!(await api.outbox.flush()));
console.log(queued - began, cpu() - queued);
api.close();
