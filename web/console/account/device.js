// @ts-check
// The name of this browser in the list of sessions, such as "Safari, iPhone".

// The order matters: Edge also names Chrome, Chrome also names Safari, and Android also names Linux.
const BROWSERS = { Edge: /Edg/, "Samsung Internet": /Samsung/, Firefox: /Firefox|FxiOS/, Chrome: /Chrom|CriOS/, Safari: /Safari/ };
const SYSTEMS = { iPhone: /iPhone/, iPad: /iPad/, Android: /Android/, Windows: /Windows/, Mac: /Mac/, Linux: /Linux|CrOS/ };

export const device = [BROWSERS, SYSTEMS]
  .map((names) => Object.entries(names).find(([, pattern]) => pattern.test(navigator.userAgent))?.[0])
  .filter(Boolean)
  .join(", ");
