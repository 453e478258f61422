// @ts-check
// Distances along a route. Walks are short enough to treat the Earth as flat.

/** @typedef {{lon: number, lat: number}} Point */
/** @typedef {number[][]} Line [lon, lat] pairs. */

const METRES_PER_DEGREE = 111250;

/** Return the offset from `a` to `b`, both [lon, lat], as [metres east, metres north]. @param {number[]} a @param {number[]} b */
const offset = (a, b) => [(b[0] - a[0]) * Math.cos((a[1] * Math.PI) / 180) * METRES_PER_DEGREE, (b[1] - a[1]) * METRES_PER_DEGREE];

/** @param {Point} a @param {Point} b */
export const metresBetween = (a, b) => Math.hypot(...offset([a.lon, a.lat], [b.lon, b.lat]));

/** Return a closed line around a point. @param {Point} centre @param {number} metres @returns {Line} */
export function circle({ lon, lat }, metres) {
  const north = metres / METRES_PER_DEGREE;
  const east = north / Math.cos((lat * Math.PI) / 180);
  return Array.from({ length: 49 }, (_, i) => [lon + east * Math.cos((i * Math.PI) / 24), lat + north * Math.sin((i * Math.PI) / 24)]);
}

/** Return the direction from `a` to `b`, in degrees clockwise from north. @param {Point} a @param {Point} b */
export function bearing(a, b) {
  const [east, north] = offset([a.lon, a.lat], [b.lon, b.lat]);
  return (Math.atan2(east, north) * 180) / Math.PI;
}

/**
 * Find the point on a line that is nearest to a position. Return how far along the line that point is, how far the position is from it, and
 * the line's length, all in metres. If the line goes through the same place twice, prefer the point that is nearer to `before`.
 * @param {Line} line
 * @param {Point} at
 * @param {number} before The walker's distance along the line at the previous position.
 */
export function locate(line, at, before = 0) {
  let best = { along: 0, aside: Infinity, cost: Infinity };
  let length = 0;
  for (let i = 1; i < line.length; i++) {
    const [dx, dy] = offset(line[i - 1], line[i]);
    const [x, y] = offset(line[i - 1], [at.lon, at.lat]);
    const metres = Math.hypot(dx, dy);
    const share = metres ? Math.min(1, Math.max(0, (x * dx + y * dy) / metres ** 2)) : 0;
    const aside = Math.hypot(x - share * dx, y - share * dy);
    const along = length + share * metres;
    const cost = aside + Math.min(20, Math.abs(along - before) / 10);
    if (cost < best.cost) {
      best = { along, aside, cost };
    }
    length += metres;
  }
  return { along: best.along, aside: best.aside, length };
}

/** Return the part of a line between two distances from its start. @param {Line} line @param {number} from @param {number} to */
export function cut(line, from, to) {
  const part = [];
  let walked = 0;
  for (let i = 1; i < line.length; i++) {
    const [a, b] = [line[i - 1], line[i]];
    const metres = Math.hypot(...offset(a, b));
    /** @param {number} share */
    const at = (share) => [a[0] + share * (b[0] - a[0]), a[1] + share * (b[1] - a[1])];
    if (walked + metres > from && walked < to && metres > 0) {
      if (!part.length) {
        part.push(at(Math.max(0, (from - walked) / metres)));
      }
      part.push(at(Math.min(1, (to - walked) / metres)));
    }
    walked += metres;
  }
  return part;
}
