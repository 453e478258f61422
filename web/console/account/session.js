// @ts-check
// The requests of the forms that sign a person in or out.

import { api } from "../shared/call.js";
import { device } from "./device.js";

/** @param {string} path @param {object} given @returns {Promise<any>} */
const post = (path, given) => api.auth.request("POST", path, given, { token: null });

export const person = () => api.auth.userId().catch(() => null);
export const askCode = (address, purpose, language) => api.auth.requestCode({ ...address, purpose, language });
export const signIn = (address, password) => api.auth.signIn({ ...address, password, device });
export const signUp = (address, code, password, language) => api.auth.signUp({ ...address, code, password, language, device });
export const signOut = () => api.auth.signOut();
export const resetPassword = (address, code, password) => post("/auth/reset-password", { ...address, code, password });
export const previewUndo = (token) => post("/auth/undo-preview", { token });
export const undoChange = async (token, password) => api.auth.begin(await post("/auth/undo", { token, password, device }));
