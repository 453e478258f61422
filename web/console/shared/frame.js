// @ts-check
// The features that all console pages share: translation, signing in and out, the SOS button, the
// walk in progress, and the quick exit, a button that leaves the site at once.

import { announcePerson, onPerson, signedIn } from "../account/account.js";
import { person, signOut } from "../account/session.js";
import { avoidedPlaces } from "../plan/wishes.js";
import { beginHelp, forgetAlert } from "../sos/help.js";
import { deadline } from "../walk/deadline.js";
import { askToEndWalk, beginEndWalk, showRefusedEnd } from "../walk/end-walk.js";
import { beginTracking, endWalk, onTracking, ownWalk, tracking } from "../walk/tracking.js";
import { beginWarnings } from "../walk/warning.js";
import { walkTitle, watchState } from "../walk/watch-state.js";
import { beginBesideDialogs } from "./beside-dialogs.js";
import { now } from "./clock.js";
import { showDialog } from "./dialog.js";
import { byId, make, say } from "./dom.js";
import { keepTrying, outbox } from "./outbox.js";
import { remember } from "./preferences.js";
import { registerWorker, renewPush, unsubscribePush } from "./push.js";
import { prepareSound } from "./sound.js";
import { remove } from "./store.js";
import { fitTabs } from "./tabs.js";
import { clock, t, translate } from "./words.js";

export { onPerson, signedIn } from "../account/account.js";
export { reason } from "./words.js";

/**
 * How long to wait before installing the service worker. Installing it downloads all the console's files again for its cache, which would
 * make a slow phone respond late to the first taps.
 */
const WORKER_AFTER_MS = 3000;
const PERSONAL_COPIES = [
  "askedForContact",
  "contacts",
  "continuedWalk",
  "deadline",
  "hasCode",
  "invited",
  "keepAway",
  "places",
  "showRoute",
  "unreachable",
  "unusedTracker",
  "watchBy",
];

/** Sign out without asking, and remove the person's data from this browser. */
export async function signOutNow() {
  if (ownWalk()) {
    await endWalk(false);
    await outbox.flush();
  }
  tracking.ended = null;
  await unsubscribePush().catch(() => null);
  await signOut();
  await Promise.all([remove("after-code"), remove("refused-end")]);
  for (const key of PERSONAL_COPIES) {
    remember(key, null);
  }
  forgetAlert();
  await announcePerson();
}

async function askToSignOut() {
  if (avoidedPlaces().length) {
    const buttons = [
      { label: t("not_now"), isMain: true },
      { label: t("sign_out"), value: "yes" },
    ];
    if (!(await showDialog(t("sign_out_places"), [], buttons))) {
      return;
    }
  }
  if (ownWalk()) {
    const buttons = [
      { label: t("keep_walking"), isMain: true },
      { label: t("end_and_sign_out"), value: "end" },
    ];
    if (!(await showDialog(t("sign_out_walking"), [], buttons)) || !(await askToEndWalk(false))) {
      return;
    }
  }
  // Sign out only once the outbox of queued API calls is empty. Queued calls cannot be sent after
  // signing out, so the server might never learn that a walk has ended, and would raise an alarm.
  if (!(await outbox.flush())) {
    await showDialog(t("no_connection"), [make("p", {}, t("sign_out_later"))], [{ label: t("close") }]);
  } else if (!(await showRefusedEnd())) {
    await signOutNow();
  }
}

/** Draw the bar that shows the current walk on pages other than /walk. */
function drawWalkBar() {
  const bar = byId("walk-bar");
  bar.hidden = !tracking.walk && !tracking.ended?.isUnwatched;
  bar.setAttribute("href", tracking.walk ? "/walk" : "/walk#timer");
  if (tracking.walk) {
    const { told = "", text, isFine } = watchState();
    say(byId("walk-bar-to"), walkTitle(tracking.walk));
    const at = deadline();
    const check = told && at && Date.parse(at) > now() ? t("asks_at", { time: clock(at) }) : "";
    say(byId("walk-bar-state"), `${check} ${told} ${text}`.trim());
    bar.classList.toggle("fine", isFine);
  } else if (!bar.hidden) {
    say(byId("walk-bar-to"), t("unwatched"));
    say(byId("walk-bar-state"), t("unwatched_why"));
    bar.classList.remove("fine");
  }
}

export function begin() {
  translate();
  fitTabs();
  document.title = `${t("title")} · ${t("service")}`;
  byId("alone").hidden = true;
  onPerson((who) => say(byId("account"), t(who ? "sign_out" : "sign_in")));
  byId("account").onclick = async () => ((await person()) ? askToSignOut() : signedIn(""));
  // The quick exit replaces the history entry, so that the Back button does not return to this page.
  byId("leave").onclick = (event) => {
    const address = byId("leave").getAttribute("href") ?? "";
    event.preventDefault();
    document.title = "…";
    document.body.hidden = true;
    location.replace(address);
  };
  beginBesideDialogs();
  if (byId("walk-bar")) {
    onTracking(drawWalkBar);
  }
  beginHelp();
  beginWarnings();
  beginTracking();
  beginEndWalk();
  prepareSound();
  keepTrying();
  setTimeout(async () => {
    await registerWorker()?.catch(() => null);
    if (await person()) {
      await renewPush();
    }
  }, WORKER_AFTER_MS);
}
