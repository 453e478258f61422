/** The client as Node.js loads it, also as `saferoute-client/node`. It adds what needs files. */
import * as crypto from "node:crypto";
import * as fs from "node:fs/promises";
import * as os from "node:os";
import * as path from "node:path";
import { replaceFile, unlessMissing, useModules } from "./files.js";
import { type KeyValueStore, keyValueStorage } from "./key-value.js";
import type { Storage } from "./storage.js";

export * from "./index.js";

const NAME = "saferoute";
const node = { crypto, fs, os, path };
useModules(node);

/** Keep everything in the folder `path`.d, which only its owner can read. A file that version 1.2 has left at `path` is taken over. */
export function fileStorage(path: string): Storage {
  const folder = `${path}.d`;
  const fileOf = (key: string) => (key === NAME ? path : `${folder}/${encodeURIComponent(key)}`);
  const files: KeyValueStore = {
    getItem: (key) => fs.readFile(fileOf(key), "utf8").catch(unlessMissing),
    removeItem: (key) => fs.unlink(fileOf(key)).catch(unlessMissing),
    getAllKeys: async () => (await fs.readdir(folder).catch(unlessMissing)) ?? [],
    async setItem(key, text) {
      await fs.mkdir(folder, { recursive: true, mode: 0o700 });
      await replaceFile(node, folder, fileOf(key), text);
    },
  };
  return keyValueStorage(files, NAME);
}
