// The client as an app has it: node story.js URL TOKEN
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { SafeRoute, SafeRouteError, type Schemas } from "saferoute-client";

const [url = "", token = ""] = process.argv.slice(2);
const trip = { from_lon: -1.991, from_lat: 51.213, to_lon: -1.972, to_lat: 51.226 };

const anybody = new SafeRoute(url);
const routes = await anybody.call("safe_routes", trip);
const lengths: number[] = routes.features.map(({ properties }) => properties.length_m);
assert.equal(routes.features[0]?.properties.label, "shortest");
assert.equal(Math.min(...lengths), lengths[0]);

const robin = new SafeRoute(url, { token: async () => token });
const journey_id = randomUUID();
const started: Schemas["Journey"] = await robin.call("start_journey", { journey_id, ...trip });
assert.equal(started.ended_at, null);
const points = [3, 2, 1].map((minutes) => ({
  recorded_at: new Date(Date.now() - minutes * 60_000).toISOString(),
  lon: trip.from_lon + (3 - minutes) / 1000,
  lat: trip.from_lat,
}));
const recorded = await robin.call("record_points", { journey_id, points });
assert.deepEqual([recorded.accepted, recorded.quarantined], [3, []]);
const track = await robin.call("journey_track", { journey_id }); // sees what was written just now
assert.equal(track.geometry.coordinates.length, 3);

const alert_id = randomUUID();
const alert = await robin.call("raise_sos", { alert_id, journey_id, message: "by the river" });
assert.deepEqual([alert.state, alert.message, alert.left_out], ["active", "by the river", []]);
assert.equal((await robin.call("cancel_sos", { alert_id })).state, "cancelled");
const contact = { name: "Sam", channel: "email", address: "sam@mail.example", from_name: "Robin" } as const;
const contact_id = randomUUID();
const idempotencyKey = randomUUID();
for (let time = 0; time < 2; time++) {
  await robin.call("add_contact", { contact_id, ...contact }, { idempotencyKey });
}
assert.equal(await robin.call("remove_contact", { contact_id }), undefined);

await assert.rejects(anybody.call("journey_track", { journey_id }), (error) => {
  assert(error instanceof SafeRouteError);
  assert.deepEqual([error.status, error.code], [401, "42501"]);
  return true;
});

// What the description does not have is refused before it is sent.
const mistakes = async () => {
  // @ts-expect-error: there is no such function
  await anybody.call("safest_routes", trip);
  // @ts-expect-error: where to?
  await anybody.call("safe_routes", { from_lon: -1.991, from_lat: 51.213 });
  // @ts-expect-error: an answer has no such member
  (await anybody.call("risk_at", { lon: -1.991, lat: 51.213 })).danger;
  // @ts-expect-error: a point has other members
  await robin.call("record_points", { journey_id, points: [{ latitude: 1 }] });
  // @ts-expect-error: there is no such precision
  await robin.call("share_journey", { journey_id, precision: "coarse" });
  // @ts-expect-error: the points of an alert have the same members
  await robin.call("record_alert_points", { points: [{ lng: 1 }] });
  // @ts-expect-error: there is no such answer
  await anybody.call("check_in_by_link", { token, answer: "sos" });
  // @ts-expect-error: a watch has no such state
  (await robin.call("my_watch", { journey_id })).state === "alarmed";
  // @ts-expect-error: an alert has no such state
  alert.state === "canceled";
};
void mistakes;

// A route can be passed on as it came, and null turns a check off.
const route = routes.features[0]!.geometry;
const watched = await robin.call("watch_journey", { journey_id, route, silence_after: null });
assert.equal(watched.silence_after, null);
await robin.call("replace_route", { journey_id, route });
// Null leaves the deadline to the server, and removes it only if the watch has check-ins.
const unset = { journey_id, expected_at: null };
assert.ok(Date.parse((await robin.call("extend_watch", unset)).expected_at ?? "") > Date.now());
await robin.call("watch_journey", { journey_id, check_in_every: "30 minutes" });
assert.equal((await robin.call("extend_watch", unset)).expected_at, null);
assert.equal((await robin.call("set_walk_note", { journey_id, note: null })).note, null);
