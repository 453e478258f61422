// @ts-check
// Reconnect after this long without data.
var SILENT_MS = 40000;
// A heartbeat says that the stream has missed nothing, and counts like a poll. It must come before keepPolling finds a poll due.
var HEARTBEAT_S = 6;
// While all is well and the stream works, the snapshot and the address are fetched only this often.
var CALM_MS = 60000;
// An address is fetched sooner if she has gone further than this from it.
var SAME_PLACE_M = 150;
var STREAM_LIMIT = 1000000; // The browser buffers the whole stream, so it is reopened after this many characters.
var walk = /** @type {any} */ (null);
var path = [];
// The sequence number (`seq`) up to which this page has the complete path. Requests send it as
// `last_seq`. It is advanced only by snapshots (responses with the walk's full state), and not by
// positions from the event stream, because a phone may upload older positions late.
var through = 0;
var heardAt = 0;
var stream = /** @type {any} */ (null);
var isFailing = false;
// When the last snapshot was requested, and when the stream last brought a state or an alert.
var fetchedAt = 0;
var changedAt = 0;
var heartbeatTimer = 0;
// The street addresses of the walker's position (`place`) and destination (`goal`). `text` is the
// address, and `at` and `asked` have the coordinates for which it was looked up.
var place = { at: null, asked: "", askedAt: 0, text: "", emergencyNumber: null };
var goal = { at: null, asked: "", askedAt: 0, text: "", emergencyNumber: null };
// The walker may add a name and a phone number to the link, after the token. The server never sees them.
var sender = { name: linkValue("name").slice(0, 40), phone: (/^\+\d{7,15}$/.exec(linkValue("tel")) || [""])[0] };

function linkValue(name) {
  var found = new RegExp("&" + name + "=([^&]*)").exec(location.hash);
  try {
    // Remove a full stop that a mail program may have appended.
    return found ? decodeURIComponent(found[1].replace(/\.$/, "")) : "";
  } catch (_error) {
    // The link was truncated in the middle of a %-escape, so the value cannot be decoded.
    return "";
  }
}

function isOver() {
  return walk !== null && walk.state === "ended" && Boolean(walk.ended_at) && !walk.alert;
}

function isQuiet() {
  return walk.state === "active" && walk.position && since(walk.position.recorded_at) > OLD_MS;
}

function sentence() {
  var cause = walk.alert || walk.reason;
  var concern = cause === "deviation" && walk.is_riding ? words.wrong_way : words["concern_" + cause];
  if (walk.alert) {
    // Check for an alert before the walk's state, because an alert stays open after the walk has ended.
    return concern ? concern + " " + words.alarm : words.help;
  }
  if (walk.state === "ended") {
    // The text for an arrival includes the time `ended_at`, which this page receives shortly after
    // the state "ended". Until then, use the general text for an ended walk.
    var text = (walk.ended_at || walk.reason !== "arrived") && words["ended_" + walk.reason];
    return fill(text || words.ended, { time: walk.ended_at && clock(walk.ended_at, walk.time_zone) });
  }
  if (walk.state === "active" && !walk.position) {
    return words.unheard;
  }
  if (isQuiet()) {
    return words.quiet;
  }
  if (walk.state === "active") {
    // The page must not say that all is well, because a silent SOS or a duress code is hidden from it.
    return walk.is_riding ? words.on_the_way : words.walking;
  }
  return (concern ? concern + " " : "") + words[walk.state];
}

// Draws the path for browsers that have no map.
function draw() {
  var narrow = Math.cos(path.length ? (path[0][1] * Math.PI) / 180 : 0);
  var xs = path.map(function (at) {
    return at[0] * narrow;
  });
  var ys = path.map(function (at) {
    return -at[1];
  });
  var left = Math.min.apply(null, xs);
  var top = Math.min.apply(null, ys);
  var width = Math.max.apply(null, xs) - left;
  var height = Math.max.apply(null, ys) - top;
  var size = Math.max(width, height, 0.0005);
  var metres = 0;
  var spots = path.map(function (_, i) {
    metres += i ? 111320 * Math.sqrt(Math.pow(xs[i] - xs[i - 1], 2) + Math.pow(ys[i] - ys[i - 1], 2)) : 0;
    return [50 + (90 * (xs[i] - left - width / 2)) / size, 50 + (90 * (ys[i] - top - height / 2)) / size];
  });
  var isWay = metres >= 50;
  element("drawing").hidden = !isWay;
  if (isWay) {
    element("way").setAttribute(
      "points",
      spots
        .map(function (spot) {
          return spot[0].toFixed(1) + "," + spot[1].toFixed(1);
        })
        .join(" ")
    );
    element("here").setAttribute("cx", spots[spots.length - 1][0].toFixed(1));
    element("here").setAttribute("cy", spots[spots.length - 1][1].toFixed(1));
  }
  put("length", isWay ? fill(words.length, { distance: distance(metres) }) : "");
}

function metresBetween(a, b) {
  var east = (a.lon - b.lon) * Math.cos((a.lat * Math.PI) / 180);
  return 111320 * Math.sqrt(Math.pow(east, 2) + Math.pow(a.lat - b.lat, 2));
}

// Looks up the address of the point `at` and stores it in `described`. The address is no more precise than the share link allows.
function describe(at, described) {
  var asked = at.lon + "," + at.lat + "," + at.accuracy_m;
  var precision = at.accuracy_m > 200 ? "area" : at.accuracy_m > 50 && walk.precision === "exact" ? "street" : walk.precision;
  // The map shows each step. The address may lag behind it, unless somebody may have to find her.
  var isAtLeisure = described.text && walk.state === "active" && !tone() && metresBetween(at, described.at) < SAME_PLACE_M;
  if (described.asked === asked || Date.now() - described.askedAt < (isAtLeisure ? CALM_MS : LOOK_MS)) {
    return;
  }
  described.askedAt = Date.now();
  described.at = at;
  var body = JSON.stringify({ lon: at.lon, lat: at.lat, language: locale.slice(0, 2), precision: precision });
  send("POST", "rpc/place_at", { "Content-Type": "application/json" }, body, function (status, answer) {
    // If the lookup failed, clear the address, because it belongs to an earlier position.
    described.text = status === 200 ? answer.text : "";
    described.emergencyNumber = answer.emergency_number || described.emergencyNumber;
    if (status >= 200 && status < 429) {
      described.asked = asked;
    }
    show();
  });
}

// Returns the CSS class that colours the banner according to the walk's state.
function tone() {
  if (walk.alert || walk.state === "overdue" || walk.state === "alarm" || walk.reason === "given_up") {
    return "alarm";
  }
  if (walk.state === "ended") {
    return { arrived: "good", last_seen_at_destination: "caution", alert_closed: "caution" }[walk.reason] || "";
  }
  return walk.state === "late" || isQuiet() ? "caution" : "";
}

// Returns a sentence about the arrival time. It uses the actual time if the walk has ended, otherwise the estimate, and without an estimate
// the time that the walker set.
function arrival() {
  if (walk.reason === "alert_closed") {
    return ""; // Only the watch has ended, and she may still be walking.
  }
  // Use the estimate only if it is still in the future and the walk is going as planned.
  var hasEstimate = walk.eta && since(walk.eta) < 0 && !tone();
  var name = walk.ended_at ? "ended_at" : hasEstimate ? "eta" : "expected_at";
  return walk[name] && tone() !== "good" && walk.alert !== "sos" ? fill(words[name], { time: clock(walk[name], walk.time_zone) }) : "";
}

function showWalk() {
  var at = walk.position;
  var isUnsure = at && at.accuracy_m > (walk.precision === "area" ? 1000 : 0);
  if (at) {
    describe(at, place);
  }
  showPosition(at, path);
  put("place", at ? place.text : words.unlocated);
  put("age", at ? fill(words.position_at, { ago: ago(at.recorded_at), time: clock(at.recorded_at, walk.time_zone) }) : "");
  put(
    "precision",
    isUnsure ? fill(words.accuracy, { distance: distance(at.accuracy_m) }) : (at && words["precision_" + walk.precision]) || ""
  );
  put("battery", typeof walk.battery_pct === "number" ? fill(words.battery, { n: Math.round(walk.battery_pct) }) : "");
}

// Shows the destination and passes the planned route to the map, if the walker has shared them.
function showPlan() {
  var to = walk && walk.destination && { lon: walk.destination[0], lat: walk.destination[1] };
  var drawn = JSON.stringify(to ? { to: to, route: walk.route } : null);
  if (to) {
    describe(to, goal);
    link("destination", goal.text || words.map, MAP.replace("LAT", to.lat).replace("LON", to.lon));
  }
  element("goal").hidden = !to;
  put("going", to ? words.going : "");
  put("route-key", to && walk.route ? words.route_key : "");
  if (element("streets").getAttribute("data-plan") !== drawn) {
    element("streets").setAttribute("data-plan", drawn);
  }
}

function show() {
  var isStale = isFailing && Date.now() - heardAt > STALE_MS;
  var mood = walk ? tone() : "";
  if (walk || !isGone) {
    put("outcome", isStale ? words.offline : walk ? sentence() : "…");
    document.title = (sender.name ? sender.name + ": " : "") + element("outcome").textContent;
  }
  element("banner").className = "banner " + (isStale && mood !== "alarm" ? "caution" : mood);
  element("walk").hidden = element("details").hidden = !walk;
  element("worries").hidden = mood === "good";
  put("ride", walk && walk.is_riding && walk.state !== "ended" ? words.riding : "");
  put("arrival", walk && !isStale ? arrival() : "");
  put("news", walk && isStale ? fill(words.stale, { ago: elapsed(Date.now() - heardAt), text: sentence() }) : "");
  if (walk) {
    showWalk();
  } else {
    showPosition(null, []);
  }
  showPlan();
  showEmergencyNumber(mood === "good" ? null : place.emergencyNumber || (walk && walk.emergency_number) || goal.emergencyNumber);
  element("call-emergency").className = mood === "alarm" ? "action danger" : "action";
}

// Puts off the next poll, but no further than POLL_MS after this heartbeat.
function takeHeartbeat() {
  // A snapshot that was fetched just after a change may have come from a replica that lacked it.
  var isSettled = fetchedAt > changedAt + LOOK_MS;
  if (isSettled && !isFailing && !tone() && Date.now() - fetchedAt < CALM_MS) {
    askedAt = Date.now();
    clearTimeout(heartbeatTimer);
    heartbeatTimer = setTimeout(ask, POLL_MS);
  }
}

function take(message) {
  if (message.type === "snapshot") {
    path = path
      .filter(function (known) {
        return !message.path.length || known[2] < message.path[0][2];
      })
      .concat(message.path);
    through = message.seq;
    walk = message;
  } else if (message.type === "position" && walk) {
    // A stream that has stalled brings positions which a poll has overtaken.
    if (path.length && message.seq <= path[path.length - 1][2]) {
      return;
    }
    if (!(message.accuracy_m > 200)) {
      // Leave out of the path any position whose accuracy is worse than 200 m, as the server does.
      path.push([message.lon, message.lat, message.seq]);
    }
    walk.position = message;
  } else if (message.type === "journey_alert" && walk) {
    changedAt = Date.now();
    walk.alert = message.alert;
  } else if (message.type === "state" && walk) {
    changedAt = Date.now();
    walk.state = message.state;
    walk.reason = message.reason;
    walk.eta = message.eta;
    if (walk.state === "ended") {
      ask(); // Fetch a snapshot, because the stream's event does not include `ended_at`.
    }
  } else {
    if (message.type === "heartbeat" && walk) {
      takeHeartbeat();
    }
    return;
  }
  draw();
  if (isOver()) {
    disconnect();
  }
  show();
}

function disconnect() {
  isFailing = false;
  offer([]);
  if (stream) {
    stream.abort();
  }
}

function listen() {
  var request = new XMLHttpRequest();
  var taken = 0;
  stream = request;
  heardAt = Date.now();
  request.open("GET", "live/events?heartbeat=" + HEARTBEAT_S + "&last_seq=" + through);
  request.setRequestHeader("Authorization", "Bearer " + token);
  request.onprogress = function () {
    var end = request.responseText.lastIndexOf("\n\n");
    if (request.status !== 200) {
      return;
    }
    heardAt = Date.now();
    if (end < taken) {
      return;
    }
    request.responseText
      .slice(taken, end)
      .split("\n\n")
      .forEach(function (event) {
        var data = /^data: (.*)$/m.exec(event);
        if (/^event: close$/m.test(event)) {
          ask();
        } else if (data) {
          take(JSON.parse(data[1]));
        }
      });
    taken = end + 2;
    if (taken > STREAM_LIMIT) {
      request.abort();
    }
  };
  request.onloadend = function () {
    stream = null;
  };
  request.send();
}

// Returns the snapshot `answer`, merged with any newer positions and alert that the event stream delivered while the snapshot was being fetched.
function withNewer(answer, before, began) {
  if (walk && changedAt >= began) {
    answer.alert = answer.alert || walk.alert;
  }
  if (walk && walk.position && walk.position !== before && walk.position.seq > answer.seq) {
    answer.position = walk.position;
    answer.path = answer.path.concat(
      path.filter(function (known) {
        return known[2] > answer.seq;
      })
    );
  }
  return answer;
}

function ask() {
  var before = walk && walk.position;
  var began = Date.now();
  askedAt = fetchedAt = began;
  clearTimeout(heartbeatTimer);
  sendWithLink("GET", "live/events?once=true&last_seq=" + through, { Authorization: "Bearer " + token }, null, function (status, answer) {
    isFailing = status !== 200 && !isGone;
    if (status === 200 && answer.type === "snapshot") {
      heardAt = Date.now();
      offer(["refresh"]);
      take(withNewer(answer, before, began));
      if (!stream && !isOver()) {
        listen();
      }
    } else if (isRefusal(answer)) {
      disconnect();
      walk = null;
      show();
      put("outcome", words["link_" + answer.details] || words.link_unknown);
    } else if (!isGone) {
      offer(["refresh"]);
      show();
    }
  });
}

function look() {
  if (stream && Date.now() - heardAt > SILENT_MS) {
    stream.abort();
  }
  show();
}

element("refresh").onclick = ask;
offer([]);
["where", "worried", "worry", "emergency"].forEach(function (id) {
  put(id, words[id]);
});
put("title", sender.name ? fill(words.title_named, sender) : words.title);
link("call", !sender.phone ? "" : sender.name ? fill(words.call, sender) : words.call_walker, "tel:" + sender.phone);
if (token) {
  heardAt = Date.now();
  ask();
  show();
  setInterval(look, LOOK_MS);
  keepPolling(ask, isOver);
} else {
  put("outcome", words.incomplete);
}
