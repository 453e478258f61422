/** The part of the client that needs Node.js: `saferoute-client/node`. */
import { mkdir, open, readdir, readFile, rename, unlink } from "node:fs/promises";
import { newId } from "./ids.js";
import { type KeyValueStore, keyValueStorage } from "./key-value.js";
import type { Storage } from "./storage.js";

const NAME = "saferoute";
const unlessMissing = (error: { code?: string }) => (error.code === "ENOENT" ? null : Promise.reject(error));

/** Keep everything in the folder `path`.d, which only its owner can read. A file that version 1.2 has left at `path` is taken over. */
export function fileStorage(path: string): Storage {
  const folder = `${path}.d`;
  const fileOf = (key: string) => (key === NAME ? path : `${folder}/${encodeURIComponent(key)}`);
  const files: KeyValueStore = {
    getItem: (key) => readFile(fileOf(key), "utf8").catch(unlessMissing),
    removeItem: (key) => unlink(fileOf(key)).catch(unlessMissing),
    getAllKeys: async () => (await readdir(folder).catch(unlessMissing)) ?? [],
    async setItem(key, text) {
      await mkdir(folder, { recursive: true, mode: 0o700 });
      // A crash must leave the old file or the new one, never half of one.
      const draft = `${folder}/${newId()}`;
      const file = await open(draft, "w", 0o600);
      try {
        await file
          .writeFile(text)
          .then(() => file.sync())
          .finally(() => file.close());
        await rename(draft, fileOf(key));
      } catch (error) {
        await unlink(draft);
        throw error;
      }
    },
  };
  return keyValueStorage(files, NAME);
}
