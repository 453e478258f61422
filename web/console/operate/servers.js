// @ts-check
// The operator's picture of the servers: the primary with its standbys, and each master of Redis with its replicas.

import { make } from "../shared/dom.js";
import { number } from "../shared/words.js";

const server = (look, name, detail) => make("div", { class: `server ${look}` }, make("strong", {}, name), make("span", {}, detail));

function tree(leader, followers) {
  const items = followers.map((follower) => make("li", {}, follower));
  return make("div", { class: "tree" }, leader, items.length ? make("ul", {}, items) : null);
}

function standby({ name, state, link, sync_state: sync, replay_lag_s: lag, unreplayed_bytes: bytes }) {
  const role = sync === "sync" || sync === "quorum" ? "Synchronous standby" : "Standby";
  const time = lag < 1 ? `${number(lag * 1000)} ms` : `${number(lag, 1)} s`;
  const size = `${number(bytes / 1000)} kB`;
  const distance = lag === null ? size : `${time} and ${size}`;
  return server(state, name, link === "absent" ? "Standby, not connected" : `${role}, ${distance} behind`);
}

/** Draw the field `primary` of the API function `operator_concerns`. */
export function postgresPicture({ name, version, standbys }) {
  return [make("h3", {}, `PostgreSQL ${version}`), tree(server("leader", name || "primary", "Takes all writes"), standbys.map(standby))];
}

/** Draw a primary that gives no answer. Only it would know its standbys. */
export const silentPrimaryPicture = () => [make("h3", {}, "PostgreSQL"), tree(server("leader red", "primary", "Does not answer"), [])];

/** Draw the response of /operate/redis. */
export function redisPicture({ nodes }) {
  const node = ({ address, follows, is_up: isUp }) =>
    server(`${follows ? "" : "leader"} ${isUp ? "" : "red"}`, `${follows ? "replica" : "master"}${isUp ? "" : ", down"}`, address);
  const shard = (master) => tree(node(master), nodes.filter(({ follows }) => follows === master.address).map(node));
  const shards = nodes.filter(({ follows }) => !follows).map(shard);
  return [
    make("h3", {}, nodes.length > 1 ? "Redis Cluster" : "Redis"),
    make("div", { class: "cards shards" }, shards.length ? shards : "No node answers."),
  ];
}
