// @ts-check
// What the server knows of the person. Pages draw from `state`, and keep no copy of it.
//
// It follows the server when a page loads, returns or goes online, after each change in any tab, and when the server reports a change.
// Without such reports, it polls every ten seconds. walk/tracking.js and sos/help.js follow the running walk and the open alert more
// closely, and hear of these occasions through onRefresh.

import { api, rpc } from "../shared/call.js";
import { recall, recallList, remember } from "../shared/preferences.js";
import { beginListening, onChange, poll } from "./changes.js";
import { followPerson, mayStore, onPerson, onPersonLeft, ownerId } from "./person.js";

const POLL_MS = 10000;

const nothing = () => ({
  /** @type {string | null} */
  person: null,
  /** Her open alerts. The server omits silent and hidden ones. @type {any[]} */
  alerts: [],
  /** Her working share links. @type {any[]} */
  shares: [],
  /** Whether the removal of a contact needs her cancel code. */
  removalNeedsCode: false,
  /** Whether the server has answered the last request for `alerts` and `shares`, or null before the first. @type {boolean | null} */
  isCurrent: null,
  /** The answer of my_contacts. @type {any[] | null} */
  allContacts: null,
  /** The contacts who have agreed. @type {{name: string, phone: string | null}[] | null} */
  contacts: null,
  /** The names of the contacts who have not answered. @type {string[]} */
  invited: [],
  /** The addresses that our messages do not reach. @type {any[]} */
  unreachable: [],
  hasCode: false,
  /** @type {{place_id: string, name: string, lon: number, lat: number}[]} */
  places: [],
});

/** @typedef {ReturnType<typeof nothing>} State */

/** The API functions from which the state comes, and the fields that each answer fills. @satisfies {Record<string, (answer: any) => Partial<State>>} */
const SOURCES = {
  who_can_see_me: ({ alerts, shares, removal_needs_code }) => ({ alerts, shares, removalNeedsCode: removal_needs_code, isCurrent: true }),
  my_contacts: (/** @type {any[]} */ all) => ({
    allContacts: all,
    contacts: all
      .filter((contact) => contact.state === "accepted")
      .map(({ name, channel, address }) => ({ name, phone: channel === "sms" ? address : null })),
    invited: all.filter((contact) => contact.state === "invited").map(({ name }) => name),
  }),
  my_unreachable_addresses: (unreachable) => ({ unreachable }),
  my_alert_settings: ({ has_code }) => ({ hasCode: has_code }),
  my_places: (places) => ({ places }),
};
/** The fields that the device keeps, because they are needed without a network, and how each is read. */
const KEPT = { contacts: recallList, invited: recall, unreachable: recallList, hasCode: recall, places: recallList };

/** @typedef {keyof typeof SOURCES} Source */

const ALL = /** @type {Source[]} */ (Object.keys(SOURCES));
/** The sources that other people and devices change while she looks on. @type {Source[]} */
const ROUTINE = ["who_can_see_me", "my_contacts"];
const kept = () => Object.fromEntries(Object.entries(KEPT).map(([field, read]) => [field, read(field) ?? state[field]]));

export const state = nothing();
Object.assign(state, kept());

/** @type {{fields: (keyof State)[], listener: () => unknown}[]} */
const listeners = [];
/** @type {((isRoutine: boolean) => unknown)[]} */
const followers = [];
/** @type {((alert: any) => unknown)[]} */
const alertListeners = [];
/** Requests are numbered, so that a slow answer cannot replace a newer one. */
let requests = 0;
/** @type {Record<string, number>} */
const answered = {};
/** @type {BroadcastChannel | undefined} */
let tabs;

/** Call `listener` now, and whenever one of these fields changes. @param {(keyof State)[]} fields @param {() => unknown} listener */
export function onState(fields, listener) {
  listeners.push({ fields, listener });
  listener();
}

/** Call `follower` whenever the server or another tab may have news. It gets true after a poll or a reported change. @param {(isRoutine: boolean) => unknown} follower */
export const onRefresh = (follower) => followers.push(follower);

/** Keep a list up to date that only one page shows, and whose changes the stream does not report. @param {() => unknown} ask */
export function pollWhileOpen(ask) {
  const askIfSeen = () => state.person && !document.hidden && ask();
  onRefresh((isRoutine) => isRoutine || askIfSeen());
  onChange(askIfSeen);
  setInterval(askIfSeen, POLL_MS);
}

/** Call `listener` with the alert that she has raised or ended in another tab. @param {(alert: any) => unknown} listener */
export const onAlertOfOtherTab = (listener) => alertListeners.push(listener);

/** @param {Partial<State>} values */
function show(values) {
  const changed = Object.keys(values).filter((field) => JSON.stringify(values[field]) !== JSON.stringify(state[field]));
  Object.assign(state, values);
  for (const { fields, listener } of listeners) {
    if (fields.some((field) => changed.includes(field))) {
      listener();
    }
  }
}

/** Store and show what the server has just said. @param {Partial<State>} values */
export function take(values) {
  for (const field of Object.keys(values).filter((field) => field in KEPT && mayStore())) {
    // If the storage has no room for the new copy, the outdated one must not stay.
    remember(field, null);
    remember(field, values[field]);
  }
  show(values);
}

/** @param {Source} source */
async function ask(source) {
  const [{ person }, number] = [state, ++requests];
  const isNews = () => person === state.person && number > (answered[source] ?? 0);
  const answer = await rpc(source).catch((error) => {
    if (source === "who_can_see_me" && isNews()) {
      show({ isCurrent: false });
    }
    throw error;
  });
  if (isNews()) {
    answered[source] = number;
    take(SOURCES[source](answer));
  }
}

/** Ask the server again, by default for everything. Throws if it does not answer. @param {Source[]} sources */
export async function refresh(sources = ALL) {
  if (state.person) {
    await Promise.all(sources.map(ask));
  }
}

/** Make the other tabs refresh. @param {any} [alert] Her alert, if she has just raised or ended it. The server may not have it yet. */
export const tellTabs = (alert) => tabs?.postMessage({ person: ownerId(), alert });

/** Refresh this tab and the others, after something has been changed on the server. */
export async function noteChange() {
  tellTabs();
  await refresh().catch(() => null);
}

/** Call an API function that changes the state, and resolve to its answer once the state shows the change. @param {string} name @param {object} given */
export async function change(name, given) {
  // A call that has failed may still have reached the server.
  const answer = await rpc(name, given).catch((error) => {
    noteChange();
    throw error;
  });
  await noteChange();
  return answer;
}

/** @param {boolean} isRoutine */
function follow(isRoutine) {
  for (const follower of followers) {
    follower(isRoutine);
  }
  refresh(isRoutine ? ROUTINE : ALL).catch(() => null);
}

/** A hidden tab leaves the server alone, because it catches up when it returns. @param {boolean} isRoutine */
async function catchUp(isRoutine = false) {
  const before = state.person;
  // After a change of person, the listener in beginState follows.
  if ((await followPerson()) === before && !document.hidden) {
    show(kept());
    follow(isRoutine);
  }
}

/** @param {{person: string | null, alert?: any}} message */
async function hearTab({ person, alert }) {
  await followPerson();
  if (alert && person === ownerId()) {
    for (const listener of alertListeners) {
      listener(alert);
    }
  }
  await catchUp();
}

export function beginState() {
  onPersonLeft((isGone) => show({ ...nothing(), hasCode: !isGone && state.hasCode }));
  onPerson((person) => {
    show({ person });
    follow(false);
  });
  try {
    tabs = new BroadcastChannel("saferoute");
    tabs.onmessage = ({ data }) => hearTab(data);
  } catch {
    // A browser that forbids storage may forbid the channel too. Each tab then catches up when it returns.
  }
  api.auth.onEnded(followPerson);
  api.outbox.onOutcome(({ call, isFinal }) => {
    if (isFinal && !call.given.points) {
      noteChange();
    }
  });
  // The client's copy of the token changes when somebody signs in or out in another tab, even if IndexedDB has failed.
  addEventListener("storage", ({ key, newValue }) => key === "saferoute.spare-token" && newValue && followPerson());
  document.addEventListener("visibilitychange", () => document.hidden || catchUp());
  addEventListener("online", () => catchUp());
  addEventListener("offline", () => show({ isCurrent: false }));
  onChange(() => catchUp(true));
  poll(
    POLL_MS,
    () => document.hidden || catchUp(true),
    () => state.isCurrent === true && !state.alerts.length,
  );
  beginListening();
  followPerson();
}
