// What only the console asks of the TypeScript client's queue: node outbox.test.mjs URL TOKEN
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { memoryStorage, SafeRoute, Values } from "../../../clients/typescript/dist/index.js";

const [url, token] = process.argv.slice(2);
let isOnline = false;
const sent = [];
const api = new SafeRoute(url, { token, fetch: (...request) => (isOnline ? fetch(...request) : Promise.reject(new TypeError())) });
api.close(); // Only `recover` sends the queue.
api.outbox.onOutcome(({ call, answer, isFinal }) => isFinal && sent.push({ name: call.name, ...answer }));

async function press() {
  const alert_id = randomUUID();
  await assert.rejects((await api.outbox.sendSos({ alert_id })).attempt);
  return alert_id;
}

async function recover(field) {
  isOnline = true;
  assert(await api.outbox.flush());
  isOnline = false;
  return sent.splice(0).map((each) => each[field]);
}

test("a withdrawn SOS is replaced by its cancellation", async () => {
  await api.outbox.withdrawSos((await press()).toUpperCase());
  assert.deepEqual(await recover("name"), ["cancel_sos"]);
});

test("a waiting cancellation cannot end a later SOS", async () => {
  await api.outbox.withdrawSos(await press());
  await press();
  assert.deepEqual(await recover("name"), ["raise_sos"]);
});

test("a position that is found later is added to the waiting SOS", async () => {
  const id = await press();
  await api.outbox.amend(({ given }) => given.alert_id === id, { lon: 1, lat: 2 });
  assert.deepEqual(await recover("lat"), [2]);
});

test("the newest positions go before the end of their walk, and the others follow in batches", async () => {
  const journey_id = randomUUID();
  await api.outbox.add("start_journey", { journey_id, from_lon: 1, from_lat: 2 });
  for (const lon of [1, 1.0001, 1.0002]) {
    const points = Array.from({ length: 500 }, (_, n) => ({ recorded_at: api.time(-n / 10), lon, lat: 2 }));
    await api.outbox.add("record_points", { journey_id, points });
  }
  await api.outbox.add("end_journey", { journey_id });
  const accepted = await recover("accepted");
  assert.deepEqual(accepted.slice(0, 4), [undefined, 10, undefined, 100]);
  assert.equal(accepted.reduce((sum, count = 0) => sum + count, 0), 1500);
});

test("an SOS that is given a click event still arrives", async () => {
  const event = {};
  event.target = event;
  await api.sos(event);
  assert.deepEqual(await recover("name"), ["raise_sos"]);
});

test("a long queue leaves the storage in small steps, and each call only once", async () => {
  const memory = memoryStorage();
  let [running, most, drops] = [0, 0, 0];
  const { read, write, remove, put, all } = memory;
  async function drop(id) {
    most = Math.max(most, ++running);
    if (++drops === 50) await slow.outbox.waiting();
    await new Promise(setImmediate);
    await memory.drop(id);
    running--;
  }
  const slow = new SafeRoute(url, { token, storage: { read, write, remove, put, all, drop } });
  slow.close();
  for (let n = 0; n < 110; n++) await slow.outbox.add("record_alert_points", { points: [{ recorded_at: api.time(-n), lon: 1, lat: 2 }] });
  assert(await slow.outbox.flush());
  assert.deepEqual({ most, drops }, { most: 10, drops: 110 });
});

test("an error of the storage is reported, but one late read is not", async (context) => {
  const { mock } = context.mock.method(console, "warn", () => {});
  await new Values({ read: () => new Promise(() => {}) }).peek("device");
  assert.equal(mock.callCount(), 0);
  await new Values({ read: () => Promise.reject(new Error()) }).peek("device");
  assert.equal(mock.callCount(), 1);
});

test("positions back off while the server refuses them, but an SOS does not", async (t) => {
  const [retries, paths, wait] = [[], [], setTimeout];
  t.mock.method(Math, "random", () => 0.99);
  t.mock.method(globalThis, "setTimeout", (run, ms) => (ms > 2000 && ms < 3000 ? [retries.push(run)] : wait(run, ms)));
  const refuse = async (path) => paths.push(path) && new Response("", { status: 503 });
  // A round lasts 2 ms here instead of 3 s. The default storage may take longer to read its files, and two rounds would then merge.
  const busy = new SafeRoute(url, { token, fetch: refuse, storage: memoryStorage() });
  async function attempts(name) {
    paths.length = 0;
    for (let round = 0; round < 30; round++) {
      await busy.outbox.add("record_points", { journey_id: "walk", points: [{}] });
      retries.shift()();
      await new Promise((resolve) => wait(resolve, 2));
    }
    return paths.filter((path) => path.endsWith(name)).length;
  }
  const uploads = await attempts("record_points");
  assert(uploads >= 6 && uploads <= 16, `${uploads} uploads`);
  await busy.outbox.add("raise_sos", {});
  assert((await attempts("raise_sos")) >= 30);
  busy.close();
});
