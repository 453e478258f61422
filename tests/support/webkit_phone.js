// The part of a phone that WebKit's WebDriver cannot give. webkit.py puts this before a script that every page of the console loads.
if (globalThis.document) {
  // Positions come from localStorage, so that they outlast a change of page. Without one, the phone finds no position.
  const watchers = new Map();
  const report = (listener) => {
    if (localStorage.testPosition) {
      const coords = { accuracy: 5, speed: null, ...JSON.parse(localStorage.testPosition) };
      setTimeout(listener, 0, { coords, timestamp: Date.now() });
    }
  };
  let lastId = 0;
  Object.assign(Geolocation.prototype, {
    getCurrentPosition: report,
    watchPosition(listener) {
      watchers.set(++lastId, listener);
      report(listener);
      return lastId;
    },
    clearWatch: (id) => watchers.delete(id),
  });
  addEventListener("test-move", () => watchers.forEach(report));

  // WebDriver does not report script errors.
  addEventListener("error", ({ message }) => {
    // This notice only says that the browser has put a resize off until the next frame.
    if (!message.startsWith("ResizeObserver loop")) localStorage.setItem("testErrors", message);
  });
  addEventListener("unhandledrejection", ({ reason }) => localStorage.setItem("testErrors", reason));

  // Record WebKit's own answers to requests for a wake lock, without changing them.
  const { request } = WakeLock.prototype;
  globalThis.wakeLocks = [];
  WakeLock.prototype.request = function (type) {
    const answer = request.call(this, type);
    answer.then((lock) => wakeLocks.push(lock), (error) => wakeLocks.push(error));
    return answer;
  };
}
