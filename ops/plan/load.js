// The k6 script that generates a forecast's load. Requests start at a fixed rate, even if earlier
// ones are still waiting. `ops/plan/load.py` writes the settings and reads the summary.
import { sleep } from 'k6';
import exec from 'k6/execution';
import http from 'k6/http';
import { Counter, Trend } from 'k6/metrics';
import { WebSocket } from 'k6/experimental/websockets';
import { SharedArray } from 'k6/data';

const order = JSON.parse(open(__ENV.ORDER));
const walks = new SharedArray('walks', () => JSON.parse(open(order.walks)));
// The routes are stored as one flat list of points. k6 parses a SharedArray entry again on every
// read, so one entry per route would make each position lookup parse the whole route.
const places = new SharedArray('places', () => JSON.parse(open(order.places)));
const trips = new SharedArray('trips', () => JSON.parse(open(order.trips)));
const SOCKETS = 50; // WebSockets per virtual user
// `write` interleaves the calls of many walks. It starts this many other walks between two calls of
// the same walk, so that the earlier call has completed before the next one is sent.
const BEHIND = 10;
const PER_S = 1000; // Rates are given per 1,000 seconds, because k6 needs integers.

const classes = ['ingest', 'search', 'read', 'write', 'drill', 'watch'];
const took = Object.fromEntries(classes.map((name) => [name, new Trend(`${name}_ms`, true)]));
const messages = new Counter('messages');
const failures = new Counter('failures');

const left = () => Math.max(1000, order.until - Date.now());

export const options = {
  scenarios: scenarios(),
  summaryTrendStats: ['count', 'avg', 'med', 'p(99)'],
  discardResponseBodies: true,
  noVUConnectionReuse: false,
};

function scenarios() {
  const found = {};
  for (const name of classes) {
    if (order.rates[name] > 0) {
      // k6 drops a call if no virtual user is free, and the API holds uploads for up to 0.2 s.
      const vus = Math.max(20, Math.ceil(order.rates[name] / 2));
      found[name] = {
        executor: 'constant-arrival-rate',
        exec: name,
        rate: Math.max(1, Math.round(order.rates[name] * PER_S)),
        timeUnit: `${PER_S}s`,
        duration: `${left()}ms`,
        preAllocatedVUs: vus,
        maxVUs: 4 * vus,
        gracefulStop: '5s',
      };
    }
  }
  if (order.sockets > 0) {
    found.watchers = {
      executor: 'per-vu-iterations',
      exec: 'stay',
      vus: Math.ceil(order.sockets / SOCKETS),
      iterations: 1,
      maxDuration: `${left() + 5000}ms`,
      gracefulStop: '1s',
    };
  }
  if (Object.keys(found).length === 0) {
    found.nobody = { executor: 'per-vu-iterations', exec: 'nobody', vus: 1, iterations: 1 };
  }
  return found;
}

const isMeasured = () => Date.now() >= order.since && Date.now() < order.until;
const number = () => exec.scenario.iterationInTest;

function call(kind, name, walk, body) {
  const headers = { 'Content-Type': 'application/json', Authorization: `Bearer ${walk.token}` };
  const counts = isMeasured();
  const answer = http.post(`${order.url}/rpc/${name}`, JSON.stringify(body), { headers });
  if (counts) {
    took[kind].add(answer.timings.duration);
    if (answer.status !== 200) {
      failures.add(1, { name, status: `${answer.status}` });
    }
  }
  if (answer.status !== 200) {
    console.warn(`${name}: ${answer.status}`);
  }
}

export const nobody = () => sleep(left() / 1000);

export function ingest() {
  const nth = number();
  const walk = walks[nth % walks.length];
  const posts = order.positions_a_post;
  // Vary the number of positions per upload, so that their average can be a fraction such as 2.4.
  const count = Math.floor((nth + 1) * posts) - Math.floor(nth * posts);
  if (count === 0) {
    return;
  }
  const apart = (1000 * walks.length) / order.rates.ingest / count;
  const now = Date.now();
  const points = [];
  for (let back = count - 1; back >= 0; back--) {
    const at = now - Math.floor(back * apart);
    const [lon, lat] = place(walk, at / 1000);
    points.push({
      recorded_at: new Date(at).toISOString(),
      lon,
      lat,
      speed_mps: 1.3,
      accuracy_m: 8,
      battery_pct: 80,
    });
  }
  call('ingest', 'record_points', walk, { journey_id: walk.journey_id, points });
}

// Return a walker's position at a given second. The walker goes back and forth along the route.
function place(walk, second) {
  const nth = (Math.floor(second) + walk.ahead) % (2 * walk.length);
  return places[walk.first + (nth < walk.length ? nth : 2 * walk.length - 1 - nth)];
}

export function search() {
  const nth = number();
  call('search', 'safe_routes', walks[nth % walks.length], trips[nth % trips.length]);
}

export function read() {
  const nth = number();
  const walk = walks[nth % walks.length];
  const [lon, lat] = place(walk, nth);
  const reads = [
    ['my_journeys', {}],
    ['my_contacts', {}],
    ['my_watch', { journey_id: walk.journey_id }],
    ['crimes_near', { lon, lat }],
    ['risk_at', { lon, lat }],
  ];
  const [name, body] = reads[nth % reads.length];
  call('read', name, walk, body);
}

// Send the four writes of a walk in turn: start, watch, check in and end. Each call acts on an
// earlier walk than the call before it (see `BEHIND`). If that walk does not exist, start a walk.
export function write() {
  const nth = number();
  const step = nth % 4;
  const which = Math.floor(nth / 4) - step * BEHIND;
  const walk = walks[Math.abs(which) % walks.length];
  const id = Math.abs(which) + (which < 0 ? 2 ** (40 + step) : 0);
  const journey_id = `${order.prefix}-${id.toString(16).padStart(12, '0')}`;
  const [from_lon, from_lat] = place(walk, 0);
  if (step === 0 || which < 0) {
    call('write', 'start_journey', walk, { journey_id, from_lon, from_lat });
  } else if (step === 1) {
    const expected_at = new Date(Date.now() + 3600000).toISOString();
    call('write', 'watch_journey', walk, { journey_id, expected_at, silence_after: null });
  } else {
    call('write', step === 2 ? 'check_in' : 'end_journey', walk, { journey_id });
  }
}

export function drill() {
  const walk = walks[number() % walks.length];
  const [lon, lat] = place(walk, 0);
  call('drill', 'raise_drill', walk, { lon, lat });
}

// A watcher connects, receives the snapshot of a walk, and disconnects.
export function watch() {
  const walk = walks[number() % walks.length];
  const begun = Date.now();
  const counts = isMeasured();
  const socket = subscribe(walk, (text) => {
    if (text.slice(0, 40).includes('"snapshot"')) {
      if (counts) {
        took.watch.add(Date.now() - begun);
      }
      socket.close();
    }
  });
}

// Open the WebSockets that stay open for the whole run. They connect in turn during the warm-up.
export function stay() {
  const first = number() * SOCKETS;
  const apart = Math.max(0, order.since - Date.now() - 2000) / order.sockets;
  for (let nth = first; nth < Math.min(order.sockets, first + SOCKETS); nth++) {
    setTimeout(() => {
      const socket = subscribe(walks[nth % walks.length], (text) => {
        if (text.startsWith('{"type":"position"') && isMeasured()) {
          messages.add(1);
        }
      });
      setTimeout(() => socket.close(), left() + 500);
    }, apart * nth);
  }
}

function subscribe(walk, onMessage) {
  const headers = { Authorization: `Bearer ${walk.link}` };
  const socket = new WebSocket(`${order.url.replace('http', 'ws')}/live`, null, { headers });
  socket.onopen = () => socket.send(JSON.stringify({ subscribe: `journey:${walk.journey_id}` }));
  socket.onmessage = (event) => onMessage(event.data);
  socket.onerror = (event) => {
    console.warn(`watcher: ${event.error}`);
    failures.add(1, { name: 'watch' });
  };
  return socket;
}

export function handleSummary(data) {
  return { [order.summary]: JSON.stringify(data.metrics) };
}
