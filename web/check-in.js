// @ts-check
// Answer only when a button is pressed, not when the page loads, because mail scanners and link previews open this page too.
var ANSWERS = { home: "home", safe: "home", end_anyway: "home", fine: "ok", more_time: "more_time", help: "help" };
var codeInput = /** @type {HTMLInputElement} */ (element("code"));
// Until the server has answered, offer what a warned walker needs, so that a slow connection does not keep her from calling for help.
/** @type {any} */
var warning = { state: "warned", reason: location.search === "?home" ? "at_destination" : "", has_contacts: true, can_end: true };
// Counts the answers that were sent, so that a poll which began before one is ignored.
var answers = 0;
var isSending = false;
// Whether the page says that the link is dead.
var isGoneShown = false;
// While a call for help has not got through, the page takes no other answer, which would replace it.
var isHelpUnsent = false;
// She has tapped "I'm home" far from her destination, and is asked whether she means it.
var isConfirming = false;
var RETRY_MS = 3000;
var retry = 0;
// The page sends positions during an alarm that she raised here. It cannot know whether a code was the duress code, so it also sends them
// for FOLLOW_MS after any code, without a sign on the screen. Merely opening the link sends none, because it may be open in another place.
var FOLLOW_MS = 1800000;
var FRESH_MS = 30000;
/** @type {any} */
var point = null;
var sentPoint = null;
var sensor = -1;
var isDenied = false;

// What she did on this page survives a reload. Some browsers refuse storage, and then it lasts as long as the page.
var kept = { hasCalled: false, followUntil: 0 };
try {
  kept = JSON.parse(sessionStorage.getItem(token) || "null") || kept;
} catch (_error) {
  // Keep the defaults.
}

function keep(name, value) {
  kept[name] = value;
  try {
    sessionStorage.setItem(token, JSON.stringify(kept));
  } catch (_error) {
    // The value stays in memory.
  }
}

function isCalling() {
  return kept.hasCalled && warning.state === "alarm";
}

function takePosition(position) {
  // `ahead` is measured in whole seconds, so correct only a clock that is really wrong.
  var at = new Date(position.timestamp - (Math.abs(ahead) > 5000 ? ahead : 0)).toISOString();
  point = { lon: position.coords.longitude, lat: position.coords.latitude, accuracy_m: position.coords.accuracy, recorded_at: at };
  isDenied = false;
}

// Starts to read the phone's position. The browser asks for permission if it has none.
function locate() {
  if (navigator.geolocation) {
    navigator.geolocation.clearWatch(sensor);
    sensor = navigator.geolocation.watchPosition(
      takePosition,
      function (error) {
        isDenied = error.code === error.PERMISSION_DENIED;
      },
      { enableHighAccuracy: true }
    );
  }
}

function follow() {
  var sending = point;
  if (isGone || !(isCalling() || Date.now() < kept.followUntil)) {
    if (sensor !== -1 && (isGone || warning.state === "ended")) {
      navigator.geolocation.clearWatch(sensor);
    }
    return;
  }
  if (point && since(point.recorded_at) > FRESH_MS) {
    locate(); // Browsers report no positions while the phone stands still.
  }
  if (sending !== sentPoint) {
    post(
      "record_points_by_link",
      function (status) {
        sentPoint = status === 200 ? sending : sentPoint;
      },
      { points: [sending] }
    );
  }
}

function isAboutArrival() {
  return warning.reason === "overdue" || warning.reason === "at_destination";
}

// Somebody else has closed the alarm, which ended the watch. She may still be out.
function isUnwatched() {
  return warning.state === "ended" && warning.reason === "alert_closed";
}

function title() {
  if (isUnwatched()) {
    return words.unwatched;
  }
  if (warning.state === "warned") {
    return isAboutArrival() ? words.ask_home : words.ask_fine;
  }
  return warning.state === "alarm" && !warning.has_contacts ? words.title_nobody : words["title_" + warning.state];
}

function explanation() {
  var time = { time: warning.due_at ? clock(warning.due_at, warning.time_zone) : "" };
  if (warning.state === "alarm") {
    var advice = !isCalling() || !warning.has_contacts ? "" : (isDenied ? words.no_location : words.keep_open) + " ";
    return advice + (warning.can_end ? words.end_alarm : words.end_in_app);
  }
  if (isUnwatched()) {
    return words.unwatched_why;
  }
  if (!warning.due_at || warning.state === "ended") {
    return "";
  }
  if (warning.state === "watching") {
    return fill(words.next_check, time);
  }
  return fill(warning.reason === "at_destination" ? words.deadline_at_door : warning.has_contacts ? words.deadline : words.nobody, time);
}

function offered() {
  if (isHelpUnsent || isUnwatched()) {
    return ["help"];
  }
  if (warning.state === "alarm") {
    return warning.can_end ? ["safe", "help"] : ["help"];
  }
  var ending = isConfirming && warning.is_far ? "end_anyway" : "home";
  return warning.state === "ended" ? [] : [ending, isAboutArrival() ? "more_time" : "fine", "help"];
}

function draw() {
  var isAlarm = warning.state === "alarm";
  document.title = title();
  put("title", document.title);
  element("banner").className = "banner " + (isAlarm ? "alarm" : warning.state === "warned" || isUnwatched() ? "caution" : "good");
  put("why", (isAlarm || warning.state === "warned") && words["why_" + warning.reason] ? words["why_" + warning.reason] : "");
  put("outcome", (offered()[0] === "end_anyway" ? words.still_away + " " : "") + explanation());
  element("code-field").hidden = !warning.needs_code || isHelpUnsent;
  element("home").className = isAboutArrival() ? "first" : "";
  element("fine").className = warning.state === "warned" ? "first" : "";
  showEmergencyNumber(warning.emergency_number);
  put("timer", isUnwatched() && !isHelpUnsent ? words.start_timer : "");
  offer(offered());
}

function receive(status, answer) {
  if (status === 200) {
    if (isGoneShown) {
      isGoneShown = false;
      put("trouble", "");
      if (sensor !== -1) {
        locate();
      }
    }
    warning = answer;
    draw();
  } else if (isRefusal(answer)) {
    isGoneShown = true;
    put("title", texts.en.service);
    element("banner").className = "banner";
    put("why", "");
    put("outcome", "");
    put("trouble", words.gone);
    element("code-field").hidden = true;
    offer([]);
  }
}

function poll() {
  var before = answers;
  if (!isSending) {
    askedAt = Date.now();
    post("warning_by_link", function (status, answer) {
      if (before === answers) {
        receive(status, answer);
      }
    });
  }
}

function press(id) {
  var code = ANSWERS[id] === "home" ? codeInput.value.trim() : "";
  if (ANSWERS[id] === "home" && warning.needs_code && !code) {
    put("trouble", words.enter_code);
    codeInput.focus();
    return;
  }
  codeInput.value = "";
  put("trouble", "");
  isConfirming = id === "home" && warning.is_far && !code;
  if (isConfirming) {
    draw();
  } else {
    sendAnswer(id, code, warning.as_of);
  }
}

// Sends an answer, and repeats it until the server has it or she gives another. `asOf` keeps a delayed answer from ending a later SOS.
function sendAnswer(id, code, asOf) {
  var here = (id === "help" || code) && point && since(point.recorded_at) < FRESH_MS ? point : {};
  clearTimeout(retry);
  answers += 1;
  var number = answers;
  isSending = true;
  call(
    "check_in_by_link",
    function (status, answer) {
      if (number !== answers) {
        return; // She has called for help in the meantime.
      }
      var mustRetry = status === 0 || status === 429 || status >= 500;
      isSending = false;
      isHelpUnsent = id === "help" && mustRetry;
      if (answer.code === "SR093") {
        warning.needs_code = true;
      } else if (code) {
        keep("followUntil", Date.now() + FOLLOW_MS);
      }
      if (id === "help" && !kept.hasCalled) {
        keep("hasCalled", true);
        locate();
      }
      draw();
      receive(status, answer);
      if (mustRetry) {
        put("trouble", id === "help" ? words.help_retrying : words.retrying);
        retry = setTimeout(function () {
          sendAnswer(id, code, asOf);
        }, RETRY_MS);
      } else if (status === 200) {
        put("trouble", "");
      } else if (!isGone) {
        put(
          "trouble",
          answer.code !== "SR093" ? words.not_sent : answer.details ? words.locked : code ? words.wrong_code : words.enter_code
        );
      }
    },
    { answer: ANSWERS[id], code: code || undefined, lon: here.lon, lat: here.lat, accuracy_m: here.accuracy_m, as_of: asOf }
  );
  // An answer that hangs on a bad connection must not keep her from calling for help.
  if (id !== "help") {
    element("help").removeAttribute("disabled");
  }
}

Object.keys(ANSWERS).forEach(function (id) {
  element(id).onclick = function () {
    press(id);
  };
});
codeInput.onkeydown = function (event) {
  if (event.key === "Enter" && !isSending) {
    press("home");
  }
};
put("code-label", words.code);
put("open", words.open);
if (token) {
  draw();
  poll();
  keepPolling(poll, function () {
    return warning.state === "ended";
  });
  setInterval(follow, RETRY_MS);
  if (kept.hasCalled) {
    locate();
  } else if (navigator.permissions) {
    // Have a position ready for a call for help, but never let the browser's question cover the buttons.
    navigator.permissions.query({ name: "geolocation" }).then(function (permission) {
      if (permission.state === "granted") {
        locate();
      }
    });
  }
} else {
  put("trouble", words.incomplete);
  showEmergencyNumber(null);
  offer([]);
}
