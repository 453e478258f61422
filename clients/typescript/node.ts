/** The part of the client that needs Node.js: `saferoute-client/node`. */
import { open, readFile, rename } from "node:fs/promises";
import { type Storage, textStorage } from "./storage.js";

/** Keep everything in a file that only its owner can read. One client at a time may use it. */
export function fileStorage(path: string): Storage {
  return textStorage(
    () => readFile(path, "utf8").catch((error) => (error.code === "ENOENT" ? null : Promise.reject(error))),
    async (text) => {
      // A crash must leave the old file or the new one, never half of one.
      const file = await open(`${path}.new`, "w", 0o600);
      try {
        await file.writeFile(text);
        await file.sync();
      } finally {
        await file.close();
      }
      await rename(`${path}.new`, path);
    },
  );
}
