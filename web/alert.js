// @ts-check
// If an SOS reached the server more than this long after it was pressed, for example because the
// phone had no network, the page shows both times.
var LATE_MS = 60000;
var last = "alert_by_link";
var known = null;
var isOver = false;
var isWaiting = false;
var asks = 0;
var askedAt = 0;
var heardAt = 0;
// The emergency number that all of the platform's cities share, or null if they differ. It is shown if the alert has no position.
var commonNumber = null;

function isLocated(alert) {
  return typeof alert.lon === "number" && typeof alert.lat === "number";
}

function showBanner(alert) {
  var name = { name: alert.from_name };
  var isSos = alert.cause === "sos";
  var isLate = alert.received_at && since(alert.raised_at) - since(alert.received_at) > LATE_MS;
  var raised = clock(alert.raised_at, alert.time_zone);
  // Once the alert has ended, say so in the title, so that a contact who opens the link late does not think that help is still needed.
  var title = fill(isOver ? words[alert.state] : isSos ? words.title : words.concern, name);
  document.title = (alert.drill ? words.drill + " " : "") + title;
  element("banner").className = "banner " + (isOver ? "good" : alert.drill ? "" : "alarm");
  put("drill", alert.drill ? words.drill : "");
  put("title", title);
  put("duress", alert.duress && !isOver ? fill(words.duress, name) : "");
  put("cause", isOver || isSos ? "" : fill(words["alert_" + alert.cause] || words.concern, name));
  if (isOver) {
    put("time", alert.ended_at ? clock(alert.ended_at, alert.time_zone) + " (" + ago(alert.ended_at) + ")" : "");
  } else if (isLate) {
    put(
      "time",
      fill(words.late, { raised: raised + " (" + ago(alert.raised_at) + ")", received: clock(alert.received_at, alert.time_zone) })
    );
  } else {
    put("time", raised + " (" + ago(alert.raised_at) + ")");
  }
}

function showPlace(alert) {
  var isKnown = isLocated(alert);
  var at = isKnown && alert.position_at;
  var isOld = at && since(at) > OLD_MS;
  var accuracy = alert.accuracy_m ? " " + fill(words.accuracy, { distance: distance(alert.accuracy_m) }) : "";
  put("where", words.where);
  put("place", isKnown ? alert.place || "" : words.unknown);
  put("age", at ? fill(isOld ? words.old : words.position_at, { time: clock(at, alert.time_zone), ago: ago(at) }) : "");
  element("age").className = isOld ? "urgent" : "soft";
  put("accuracy", isKnown ? accuracy : "");
  showPosition(isKnown && !isOver ? alert : null, []);
  put("wrote", alert.message ? words.wrote : "");
  put("message", alert.message || "");
  element("facts").hidden = isOver;
}

function outcome(alert) {
  var state = fill(alert.acknowledged_by_you && !isOver ? words.yours : words[alert.state] || words.active, { name: alert.from_name });
  if (alert.ended_by === "contact") {
    state += " " + fill(words.ended_by, { who: alert.ended_by_name || words.a_contact });
  }
  if (!isOver && Date.now() - heardAt > STALE_MS) {
    return words.offline + " " + fill(words.stale, { ago: elapsed(Date.now() - heardAt), text: state });
  }
  return state;
}

function show(alert) {
  var name = { name: alert.from_name };
  showBanner(alert);
  showPlace(alert);
  put("outcome", outcome(alert));
  // Hide the outcome visually if it repeats the banner's title. It stays in the page, because it is the element that screen readers
  // announce.
  element("outcome").className = element("outcome").textContent === element("title").textContent ? "unseen" : "";
  // If the walker is under duress, leave out the advice to contact them, because an attacker may be holding their phone.
  put("next", !isOver && !alert.drill && !alert.duress && (alert.acknowledged_by_you || !alert.from_phone) ? fill(words.next, name) : "");
  link("call", alert.from_phone ? fill(words.call, name) : "", "tel:" + alert.from_phone);
  // Hide the emergency number in a drill, so that nobody calls the police.
  showEmergencyNumber(isOver || alert.drill ? null : isLocated(alert) ? alert.emergency_number : commonNumber);
  offer(isOver ? [] : alert.acknowledged_by_you ? ["refresh"] : ["care", "refresh"]);
}

function findCommonNumber() {
  send("GET", "rpc/cities", {}, null, function (status, cities) {
    var number = status === 200 && cities.length ? cities[0].emergency_number : null;
    if (
      number &&
      known &&
      cities.every(function (city) {
        return city.emergency_number === number;
      })
    ) {
      commonNumber = number;
      show(known);
    }
  });
}

function ask(name, isByItself) {
  var number = ++asks;
  askedAt = Date.now();
  isWaiting = true;
  last = name;
  (isByItself ? post : call)(name, function (status, answer) {
    if (number !== asks) {
      return; // Ignore this response: a newer request has been sent since.
    }
    isWaiting = false;
    if (status === 200 && answer.alert_id) {
      if (!known && !isLocated(answer)) {
        findCommonNumber();
      }
      known = answer;
      isOver = answer.state === "resolved" || answer.state === "cancelled";
      heardAt = Date.now();
      speak(answer.language);
      show(answer);
    } else if (answer.code === "SR092" && name !== "alert_by_link") {
      ask("alert_by_link");
    } else if (answer.code === "SR054") {
      known = null;
      isOver = true;
      put("outcome", words.gone);
      offer([]);
    } else if (!isByItself) {
      put("outcome", words.failed);
      offer(known ? ["care", "refresh"] : ["retry"]);
    } else if (known && Date.now() - heardAt > STALE_MS) {
      show(known);
    }
  });
}

// Polls the alert's state, so that a contact does not set out to help after the alert has ended.
function look() {
  if (!isOver && !isWaiting && Date.now() - askedAt > POLL_MS) {
    ask("alert_by_link", true);
  } else if (isOver && known) {
    show(known); // Redraw to update the "minutes ago" text.
  }
}

element("care").onclick = function () {
  ask("acknowledge_by_link");
};
element("refresh").onclick = function () {
  ask("alert_by_link");
};
element("retry").onclick = function () {
  ask(last);
};

offer([]);
put("emergency", words.emergency);
if (token) {
  put("outcome", "…");
  ask("alert_by_link");
  setInterval(look, LOOK_MS);
} else {
  put("outcome", words.incomplete);
}
