// @ts-check
// Operators sign in with a token from `saferoute token`. The token is kept in sessionStorage, so only this browser tab has it.

import { rpc } from "./call.js";

const KEY = "operator";

export const isOperator = () => sessionStorage.getItem(KEY) !== null;
export const leave = () => sessionStorage.removeItem(KEY);

// Sign in by storing the token. If the server does not accept it as an operator's token, throw a SafeRouteError and store nothing.
export async function enter(token) {
  await rpc("operator_concerns", {}, { bearer: token });
  sessionStorage.setItem(KEY, token);
}

export const asOperator = (name, given = {}) => rpc(name, given, { bearer: sessionStorage.getItem(KEY) });

export const manual = (page) => `/manual/${page}`;
