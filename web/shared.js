// @ts-check
// Helpers for the pages that open from a link in a message, such as /alert and /watch.
// They use only ECMAScript 5, so that they run on old phones, and never set text as HTML.

// The URL template for a position on OpenStreetMap. That site is contacted only if the reader follows the link.
var MAP = "https://www.openstreetmap.org/?mlat=LAT&mlon=LON&zoom=17";
var texts = JSON.parse(element("texts").textContent || "");
var words = texts.en;
// The locale for formatting times and numbers. It is the browser's locale if that matches the page's language, and otherwise the page's
// language.
var locale = "en";
// The link's token is in the URL's fragment, so it never appears in server logs or Referer headers. A full stop that a mail program has
// appended to the link is ignored.
var token = (/^#([A-Za-z0-9_-]{43})(?![A-Za-z0-9_-])/.exec(location.hash) || [])[1];
// Pages redraw every LOOK_MS, poll every POLL_MS, and warn after STALE_MS without a response.
var LOOK_MS = 5000;
var POLL_MS = 10000;
var STALE_MS = 60000;
// A page never stops polling, because good news can become false. It slows down once its alert or walk has ended, or its link is refused.
var SLOW_POLL_MS = 30000;
// A position older than this is shown as old.
var OLD_MS = 600000;
// Whether the server has refused the link, and has not accepted it since.
var isGone = false;
var askedAt = 0;
// The consistency token of the last write, so that the next read sees that write.
var written = "";
// Milliseconds by which this phone's clock is ahead of the server's.
var ahead = 0;

function element(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

// Sets an element's text, and hides the element if the text is empty. Unchanged text is not set again, because a screen reader would repeat
// it.
function put(id, text) {
  if (element(id).textContent !== text) {
    element(id).textContent = text;
  }
  element(id).hidden = !text;
}

function speak(language) {
  words = texts[language] || texts.en;
  document.documentElement.lang = locale = texts[language] ? language : "en";
  if ((navigator.language || "").slice(0, 2) === locale) {
    locale = navigator.language;
  }
}

function fill(text, values) {
  return text.replace(/\{(\w+)\}/g, function (_, name) {
    return values[name];
  });
}

// Returns the page's buttons, except those that the map adds. They are told apart by their id,
// which the map's buttons lack.
function buttons() {
  return Array.prototype.filter.call(document.getElementsByTagName("button"), function (button) {
    return button.id;
  });
}

function offer(ids) {
  buttons().forEach(function (button) {
    button.textContent = words[button.id];
    button.hidden = ids.indexOf(button.id) < 0;
    button.disabled = false;
  });
}

function moment(text) {
  // Cut off microseconds, which old browsers cannot parse.
  return new Date(text.replace(/(\.\d{3})\d+/, "$1"));
}

function since(text) {
  return Date.now() - ahead - moment(text).getTime();
}

function ago(text) {
  return elapsed(since(text));
}

function elapsed(milliseconds) {
  var minutes = Math.floor(milliseconds / 60000);
  if (minutes < 1) {
    return words.now;
  }
  return minutes < 120 ? fill(words.minutes_ago, { n: minutes }) : fill(words.hours_ago, { n: Math.floor(minutes / 60) });
}

function say(at, zone, hasDay, hasTime, naming) {
  return at.toLocaleString(locale, {
    timeZone: zone,
    day: hasDay ? "numeric" : undefined,
    month: hasDay ? "long" : undefined, // The month is spelled out, because 11/12 is ambiguous.
    hour: hasTime ? "2-digit" : undefined,
    hourCycle: "h23", // SMS and e-mails use 24 hours in every language.
    minute: hasTime ? "2-digit" : undefined,
    timeZoneName: naming
  });
}

// Formats a timestamp in the time zone `zone`. Adds the zone's name if the reader's local time differs, and the date if it is not today.
function clock(text, zone) {
  var at = moment(text);
  var isHere = true;
  try {
    isHere = !zone || say(at, zone, true, true) === say(at, undefined, true, true);
  } catch (_error) {
    // Old browsers throw for any time zone but their own. Show the reader's local time in that case.
  }
  var shown = isHere ? undefined : zone;
  var isToday = say(at, shown, true, false) === say(new Date(Date.now() - ahead), shown, true, false);
  // A deadline just after midnight needs no date.
  var hoursLeft = (at.getTime() - (Date.now() - ahead)) / 3600000;
  var time = say(at, shown, false, true, isHere ? undefined : "short");
  // The date comes last, because sentences put "at" before the result.
  return isToday || (hoursLeft > 0 && hoursLeft < 12) ? time : time + ", " + say(at, shown, true, false);
}

// Formats a distance given in metres. Readers in the United States get feet or miles, and others get metres or kilometres.
function distance(metres) {
  function amount(value, digits, unit) {
    return value.toLocaleString(locale, { maximumFractionDigits: digits }) + " " + unit;
  }
  if (/-US$/.test(navigator.language || "")) {
    return metres < 300 ? amount(Math.ceil(metres / 3.048) * 10, 0, "ft") : amount(metres / 1609.344, 1, "mi");
  }
  return metres < 950 ? amount(Math.max(10, Math.round(metres / 10) * 10), 0, "m") : amount(metres / 1000, 1, "km");
}

function link(id, text, address) {
  put(id, text);
  element(id).setAttribute("href", address);
}

// Returns a URL that opens directions in the phone's maps app, or on OpenStreetMap for other devices.
function directionsTo(coordinates) {
  if (/iPhone|iPad|Macintosh/.test(navigator.userAgent)) {
    return "https://maps.apple.com/?daddr=" + coordinates;
  }
  if (/Android/.test(navigator.userAgent)) {
    return "geo:" + coordinates + "?q=" + coordinates;
  }
  return "https://www.openstreetmap.org/directions?route=;" + coordinates;
}

// Whether a map is likely to come, and has no room yet. Once its script runs, that shows or hides it.
var isMapExpected = "WebGL2RenderingContext" in window && "noModule" in document.createElement("script");

// Gives up the map's room if its script cannot be loaded.
function forgetMap(event) {
  if (event.target.type === "module") {
    isMapExpected = false;
    element("streets").hidden = true;
  }
}
addEventListener("error", forgetMap, true);

// Shows the coordinates with their links, and passes them to the map (console/map/watch-map.js). `at` may be null.
// If `isLeft` is true, the walker has left that place, so nobody is given directions to it.
function showPosition(at, path, isLeft) {
  var lat = at ? at.lat.toFixed(5) : "";
  var lon = at ? at.lon.toFixed(5) : "";
  var drawn = JSON.stringify(at && { lon: at.lon, lat: at.lat, path: path });
  put("position", at ? lat + ", " + lon : "");
  link("map", at ? words.map : "", MAP.replace("LAT", lat).replace("LON", lon));
  link("directions", at && !isLeft ? words.directions : "", directionsTo(lat + "," + lon));
  if (at && isMapExpected) {
    // Make room for the map before its script has loaded, or the buttons below it would move.
    element("streets").hidden = false;
    isMapExpected = false;
  }
  if (element("streets").getAttribute("data-walker") !== drawn) {
    element("streets").setAttribute("data-walker", drawn);
  }
}

function showEmergencyNumber(number) {
  link("call-emergency", number ? fill(words.call_emergency, { number: number }) : "", "tel:" + number);
  put("emergency", number ? fill(words.local_number, { number: number }) : words.emergency);
}

// Sends a request, and calls done with the status and the JSON body ({} if there is none).
function send(method, path, headers, body, done) {
  var request = new XMLHttpRequest();
  request.open(method, path);
  Object.keys(headers).forEach(function (name) {
    request.setRequestHeader(name, headers[name]);
  });
  request.timeout = 15000;
  request.onloadend = function () {
    var answer = {};
    var date = Date.parse(request.getResponseHeader("Date") || "");
    try {
      answer = JSON.parse(request.responseText) || {};
    } catch (_error) {
      // The body is missing or is a proxy's error page, so `answer` stays empty.
    }
    if (date) {
      ahead = Date.now() - date;
    }
    written = request.getResponseHeader("X-Consistency-Token") || written;
    done(request.status, answer);
  };
  request.send(body);
}

function isRefusal(answer) {
  return answer.code === "SR054" || answer.code === "SR096";
}

// Sends a request that carries the link's token, like `send`, and asks again before it reports that the link is dead.
function sendWithLink(method, path, headers, body, done) {
  function request(answered) {
    send(method, path, headers, body, answered);
  }
  function report(status, answer) {
    isGone = isRefusal(answer) || (isGone && status !== 200);
    done(status, answer);
  }
  if (isGone) {
    request(report);
  } else {
    withRecheck(request, report);
  }
}

// Calls `poll` whenever it is due, and at once when the reader comes back to the page, for example from our next message.
// Each request that fetches the page's state must set `askedAt`.
function keepPolling(poll, hasEnded) {
  setInterval(function () {
    // Timers are not exact, and a poll that is almost due must not wait for the next round.
    if (Date.now() - askedAt + LOOK_MS / 2 > (isGone || hasEnded() ? SLOW_POLL_MS : POLL_MS)) {
      poll();
    }
  }, LOOK_MS);
  document.addEventListener("visibilitychange", function () {
    if (!document.hidden) {
      poll();
    }
  });
}

// Calls an API function with the link's token and the optional arguments `more`.
function post(name, done, more, key) {
  var given = more || {};
  given.token = token;
  var headers = { "Content-Type": "application/json" };
  if (written) {
    headers["X-Consistency-Token"] = written;
  }
  if (key) {
    headers["Idempotency-Key"] = key;
  }
  sendWithLink("POST", "rpc/" + name, headers, JSON.stringify(given), done);
}

// Calls an API function with the link's token, like `post`, and disables the buttons until `offer` enables them again.
function call(name, done, more) {
  buttons().forEach(function (button) {
    button.disabled = true;
  });
  // A new key tells the server that this is a new tap, and not the repeat of an earlier one.
  post(name, done, more, Date.now() + "-" + Math.random());
}

// Reload when the fragment changes. Opening another link in the same tab changes only the fragment, so the page would keep the old token.
window.onhashchange = function () {
  location.reload();
};
speak((navigator.language || "").slice(0, 2));
