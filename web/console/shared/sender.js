// @ts-check

/** The name and the icon under which the service worker shows notifications. The server passes them in the worker's script. */
export const sender = { name: "", icon: "" };
