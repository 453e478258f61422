// @ts-check
// The server's time. A phone's clock may be wrong, and the hour decides what is safe.

import { api } from "./call.js";

export const now = () => api.now();
