// @ts-check
// Draw the partitions of a table as a grid, with a column for each period and a row for each city.

import { now } from "../shared/clock.js";
import { make } from "../shared/dom.js";
import { number } from "../shared/words.js";

const MARKS = { missing: "✕", detaching: "…", detached: "↓", archived: "▤", beside: "∥" };

const sum = (numbers) => numbers.reduce((total, each) => total + (each ?? 0), 0);

function heads(unit, periods) {
  const cut = unit === "day" ? 7 : 4;
  const groups = periods.map(({ from }) => from.slice(0, cut));
  return periods.map(({ from, until }, index) => {
    const isNow = Date.parse(from) <= now() && now() < Date.parse(until);
    // A month or year is named above its first column, if it has a second one that gives the name room.
    const isNamed = groups[index] !== groups[index - 1] && groups[index] === groups[index + 1];
    const name = isNamed ? make("small", {}, groups[index]) : null;
    return make("th", { scope: "col", "aria-current": isNow ? "date" : null }, name, from.slice(cut + 1, cut + 3));
  });
}

function row(name, place, periods, rowsOf) {
  const counts = periods.map(rowsOf);
  const most = Math.max(...counts, ...periods.map(({ rows }) => rows ?? 0));
  const cells = periods.map(({ from, state, bytes }, index) => {
    const text = state === "attached" ? `${number(counts[index])} rows` : state;
    const title = `${name}, ${from}: ${text}. The whole period has ${number(bytes / 1048576, 1)} MB.`;
    // Even one row gets some colour, so that a busy city does not hide the others.
    const style = { "--share": `${counts[index] ? 20 + (80 * counts[index]) / most : 0}%` };
    return make("td", { class: state, title, style }, MARKS[state], make("span", { class: "unseen" }, text));
  });
  return make("tr", {}, make("th", { scope: "row" }, `${name} `, make("small", {}, `${place}, ${number(sum(counts))} rows`)), cells);
}

/** Draw a response of the API function `operator_partitions`. `cities` is that of `cities`. */
export function partitionMap(title, { unit, regions, periods }, cities) {
  const rows = [...new Set(regions.map(({ label }) => label))].sort().map((label) => {
    const prefixes = regions.filter((region) => region.label === label).map(({ prefix }) => prefix);
    const name = cities.find((city) => city.name === label)?.display_name ?? label;
    const place = prefixes.length > 1 ? `${prefixes.length} regions` : prefixes[0];
    return row(name, place, periods, (period) => sum(prefixes.map((prefix) => period.regions[prefix])));
  });
  if (!rows.length || periods.some((period) => period.elsewhere)) {
    rows.push(row("Elsewhere", "default", periods, (period) => period.elsewhere));
  }
  const caption = `${title} by ${unit}`;
  const head = make("thead", {}, make("tr", {}, make("td"), heads(unit, periods)));
  const grid = make("table", { class: "places", "aria-label": caption }, head, make("tbody", {}, rows));
  return make(
    "div",
    {},
    make("h3", {}, caption),
    make("div", { class: "scroll", tabindex: "0", role: "region", "aria-label": caption }, grid),
  );
}
