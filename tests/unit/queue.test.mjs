// The queue that carries an SOS without a network. tests/unit/test_console.py runs this file.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";

const source = await readFile(new URL("../../web/console/queue.js", import.meta.url), "utf8");
const { createQueue } = await import(`data:text/javascript,${encodeURIComponent(source)}`);

const OFFLINE = { status: 0, code: "", isPassing: true };
const OVERLOADED = { status: 503, code: "", isPassing: true };
const SOS = { alert_id: "a", raised_at: "22:00" };
const position = (n, journey_id = "walk") => ({ journey_id, points: [n] });

/** A browser with its storage. `open` returns the queue of a newly loaded page. */
function browser() {
  const items = new Map();
  let lastId = 0;
  let turn = Promise.resolve();
  const world = {
    me: "zoe",
    received: [],
    respond: async () => ({}),
    store: {
      put: async (item) => {
        const id = item.id ?? ++lastId;
        items.set(id, { ...item, id });
        return id;
      },
      all: async () => [...items.values()],
      drop: async (id) => items.delete(id),
    },
    fail: (error) => {
      world.respond = () => Promise.reject(error);
    },
    recover: () => {
      world.respond = async () => ({});
    },
    open: () =>
      createQueue({
        store: world.store,
        person: async () => world.me,
        exclusively: (work) => (turn = turn.then(work)),
        rpc: async (name, given) => {
          const answer = await world.respond(name, given);
          world.received.push([name, given]);
          return answer;
        },
      }),
  };
  return world;
}

test("an SOS outlives the page, and is sent once, before older positions", async () => {
  const world = browser();
  world.fail(OFFLINE);
  await world.open().add("record_points", position(1));
  await assert.rejects(world.open().sendSos(SOS));
  assert.equal(await world.open().flush(), false);
  world.recover();
  await Promise.all([world.open().flush(), world.open().flush()]);
  assert.deepEqual(world.received, [["raise_sos", SOS], ["record_points", position(1)]]);
});

test("an SOS does not wait for a call that hangs", async () => {
  const world = browser();
  world.respond = async (name) => (name === "raise_sos" ? { state: "countdown" } : new Promise(() => {}));
  const queue = world.open();
  await queue.add("record_points", position(1));
  queue.flush();
  assert.deepEqual(await queue.sendSos(SOS), { state: "countdown" });
});

test("an SOS is sent although the storage is full", async () => {
  const world = browser();
  world.store.put = () => Promise.reject(new Error("quota"));
  await world.open().sendSos(SOS);
  assert.deepEqual(world.received, [["raise_sos", SOS]]);
});

test("an SOS that was answered is not sent again", async () => {
  const world = browser();
  await world.open().sendSos(SOS);
  await new Promise(setImmediate);
  await world.open().flush();
  assert.equal(world.received.length, 1);
});

for (const [why, error] of Object.entries({
  "an outage": { status: 503, code: "SR080", isPassing: true },
  "an expired session": { status: 401, code: "SR001", isPassing: false },
  "a proxy's error page": { status: 403, code: "", isPassing: false },
  "a bug": new TypeError("x is undefined"),
})) {
  test(`an SOS survives ${why}`, async () => {
    const world = browser();
    world.fail(error);
    await assert.rejects(world.open().sendSos(SOS));
    await world.open().flush();
    world.recover();
    await world.open().flush();
    assert.deepEqual(world.received, [["raise_sos", SOS]]);
  });
}

test("a call that is refused for good does not block the others", async () => {
  const world = browser();
  world.respond = async (_, given) => given.journey_id === "deleted" && Promise.reject({ status: 404, code: "SR002", isPassing: false });
  const queue = world.open();
  await queue.add("record_points", position(1, "deleted"));
  await queue.add("end_journey", { journey_id: "walk" });
  assert.equal(await queue.flush(), true);
  assert.deepEqual(world.received, [["end_journey", { journey_id: "walk" }]]);
});

test("an SOS is never sent in the name of somebody else", async () => {
  const world = browser();
  await world.open().add("raise_sos", SOS);
  for (const me of [null, "sam", "zoe"]) {
    world.me = me;
    await world.open().flush();
    assert.equal(world.received.length, me === "zoe" ? 1 : 0);
  }
});

test("a withdrawn SOS is replaced by its cancellation", async () => {
  const world = browser();
  const queue = world.open();
  await queue.add("raise_sos", SOS);
  await queue.withdrawSos("a");
  await queue.flush();
  assert.deepEqual(world.received, [["cancel_sos", { alert_id: "a" }]]);
});

test("a waiting cancellation cannot end a later SOS", async () => {
  const world = browser();
  const queue = world.open();
  await queue.withdrawSos("a");
  await queue.sendSos({ alert_id: "b" });
  await new Promise(setImmediate);
  await queue.flush();
  assert.deepEqual(world.received, [["raise_sos", { alert_id: "b" }]]);
});

test("a position that is found later is added to the waiting SOS", async () => {
  const world = browser();
  const queue = world.open();
  await queue.add("raise_sos", SOS);
  await queue.locateSos("a", { lon: 1, lat: 2 });
  await queue.flush();
  assert.deepEqual(world.received, [["raise_sos", { ...SOS, lon: 1, lat: 2 }]]);
});

test("positions go in batches, in order, before the end of their walk", async () => {
  const world = browser();
  const queue = world.open();
  const all = Array.from({ length: 1500 }, (_, n) => n);
  for (const n of all) {
    await queue.add("record_points", position(n));
  }
  await queue.add("end_journey", { journey_id: "walk" });
  await queue.flush();
  assert.deepEqual(world.received.map(([name]) => name), ["record_points", "record_points", "end_journey"]);
  assert.deepEqual(world.received.flatMap(([, given]) => given.points ?? []), all);
});

test("positions that fail get one try, do not hold back other calls, and are sent later", async () => {
  const world = browser();
  const tried = [];
  world.respond = async (name) => {
    tried.push(name);
    return name === "record_points" ? Promise.reject(OVERLOADED) : {};
  };
  const queue = world.open();
  await queue.add("record_points", position(1));
  await queue.add("check_in", { journey_id: "walk" });
  await queue.add("record_points", position(2));
  await queue.add("end_journey", { journey_id: "walk" });
  assert.equal(await queue.flush(), false);
  assert.deepEqual(tried, ["record_points", "check_in", "end_journey"]);
  world.recover();
  assert.equal(await queue.flush(), true);
  assert.deepEqual(world.received.slice(2), [["record_points", { journey_id: "walk", points: [1, 2] }]]);
});

test("positions of an earlier walk that fail do not hold back those of the next walk", async () => {
  const world = browser();
  world.respond = async (_, given) => given.journey_id === "earlier" && Promise.reject(OVERLOADED);
  const queue = world.open();
  await queue.add("record_points", position(1, "earlier"));
  await queue.add("record_points", position(2));
  assert.equal(await queue.flush(), false);
  assert.deepEqual(world.received, [["record_points", position(2)]]);
});

test("the end of a walk stays queued if it fails too", async () => {
  const world = browser();
  world.fail(OFFLINE);
  const queue = world.open();
  await queue.add("record_points", position(1));
  await queue.add("end_journey", { journey_id: "walk" });
  assert.equal(await queue.flush(), false);
  world.recover();
  await queue.flush();
  assert.deepEqual(world.received.map(([name]) => name), ["record_points", "end_journey"]);
});
