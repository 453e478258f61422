/** Reach the files of Node.js without an import, at which the bundlers of browsers and phones would fail. */
import { newId } from "./ids.js";

/** @internal */
export interface NodeModules {
  crypto: typeof import("node:crypto");
  fs: typeof import("node:fs/promises");
  os: typeof import("node:os");
  path: typeof import("node:path");
}

let imported: NodeModules | undefined;

/** @internal Use the modules that `node.ts` has imported. Node.js before 20.16 has no `getBuiltinModule`. */
export function useModules(modules: NodeModules): void {
  imported = modules;
}

/** @internal Return the modules, or undefined outside Node.js. */
export function nodeModules(): NodeModules | undefined {
  if (imported || !globalThis.process?.getBuiltinModule) return imported;
  return {
    crypto: process.getBuiltinModule("node:crypto"),
    fs: process.getBuiltinModule("node:fs/promises"),
    os: process.getBuiltinModule("node:os"),
    path: process.getBuiltinModule("node:path"),
  };
}

/** @internal */
export const unlessMissing = (error: { code?: string }) => (error.code === "ENOENT" ? null : Promise.reject(error));

/** @internal Write a private file through a draft in `folder`. A crash leaves the old file or the new one, never half of one. */
export async function replaceFile({ fs }: NodeModules, folder: string, path: string, text: string): Promise<void> {
  const draft = `${folder}/${newId()}`;
  const file = await fs.open(draft, "w", 0o600);
  try {
    await file
      .writeFile(text)
      .then(() => file.sync())
      .finally(() => file.close());
    await fs.rename(draft, path);
  } catch (error) {
    await fs.unlink(draft);
    throw error;
  }
}
