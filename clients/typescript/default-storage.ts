/**
 * The storage of a client that was given none, outside a browser.
 *
 * All programs of one system user share its folder, and a server may have a client for each person. So the session stays in memory,
 * where no other client can inherit it. Only the calls about her alert go into files, which are named after the server and the person.
 */
import { ALL_CLEARS, EMERGENCY_CALLS } from "./calls.js";
import { SafeRouteError } from "./errors.js";
import { type NodeModules, nodeModules, replaceFile, unlessMissing } from "./files.js";
import { nextNumber } from "./ids.js";
import type { Outcome } from "./outbox.js";
import { memoryStorage, type QueuedCall, type Storage } from "./storage.js";

const KEPT_CALLS = [...EMERGENCY_CALLS, ...ALL_CLEARS];

/** Resolves to the person whose files are listed. Null lists none, and undefined lists everybody's. */
type Whose = () => Promise<string | null | undefined>;

/** Return the folders to try, best first. The temporary one serves a user whose home is missing or read-only. */
function folders({ os, path }: NodeModules): string[] {
  const { XDG_STATE_HOME, LOCALAPPDATA } = process.env;
  let home = "";
  try {
    home = os.homedir();
  } catch {
    // The user of a container may have no home.
  }
  const state = [XDG_STATE_HOME, LOCALAPPDATA, path.join(home, ".local", "state")].find((each) => each && path.isAbsolute(each));
  const temporary = path.join(os.tmpdir(), `saferoute-client-${process.getuid?.() ?? "user"}`);
  return state ? [path.join(state, "saferoute-client"), temporary] : [temporary];
}

/** One file for each call. No client rewrites a file to add a call, so processes need no lock. */
class CallFiles {
  readonly #node: NodeModules;
  readonly #folders: string[];
  readonly #server: string;

  constructor(node: NodeModules, url: string) {
    this.#node = node;
    this.#folders = folders(node);
    this.#server = `node-${this.#digest(url)}-`;
  }

  async put(call: QueuedCall): Promise<void> {
    for (const folder of this.#folders) {
      try {
        await this.#node.fs.mkdir(folder, { recursive: true, mode: 0o700 });
        if (await this.#isPrivate(folder)) return await replaceFile(this.#node, folder, this.#fileOf(folder, call), JSON.stringify(call));
      } catch {
        // The next folder may work.
      }
    }
    throw new Error("No folder can be written.");
  }

  async all(whose: Whose): Promise<QueuedCall[]> {
    const person = await whose();
    if (person === null) return [];
    const prefix = this.#server + (person ? this.#digest(person) : "");
    const calls: QueuedCall[] = [];
    for (const folder of await this.#existing()) {
      for (const name of (await this.#node.fs.readdir(folder)).filter((each) => each.startsWith(prefix))) {
        // Another client may just have sent the call, and one damaged file must not hide the others.
        const reading = this.#node.fs.readFile(this.#node.path.join(folder, name), "utf8");
        const call = await reading.then(JSON.parse).catch(() => null);
        if (call?.given) calls.push(call);
      }
    }
    return calls;
  }

  async drop(call: QueuedCall): Promise<void> {
    for (const folder of await this.#existing()) await this.#node.fs.unlink(this.#fileOf(folder, call)).catch(unlessMissing);
  }

  #digest(text: string): string {
    return this.#node.crypto.createHash("sha256").update(text).digest("hex").slice(0, 32);
  }

  #fileOf(folder: string, { person, id }: QueuedCall): string {
    return this.#node.path.join(folder, `${this.#server}${this.#digest(String(person))}-${id}`);
  }

  async #existing(): Promise<string[]> {
    const arePrivate = await Promise.all(this.#folders.map((folder) => this.#isPrivate(folder)));
    return this.#folders.filter((_, index) => arePrivate[index]);
  }

  /** Another user who has made the folder could read her SOS, or have a call sent in her name. Windows has no such modes. */
  async #isPrivate(folder: string): Promise<boolean> {
    const found = await this.#node.fs.lstat(folder).catch(() => null);
    if (!found?.isDirectory()) return false;
    return !process.getuid || (found.uid === process.getuid() && (found.mode & 0o077) === 0);
  }
}

export interface DefaultStorage extends Storage {
  /**
   * Keep this client's calls out of the files while the server finds its token invalid. A forged token can name anybody, whose own
   * client would then send these calls.
   */
  note(outcome: Outcome): Promise<void>;
}

/** Keep the calls about alerts in files if there is a file system, and everything else in memory. */
export function defaultStorage(url: string, whose: Whose): DefaultStorage {
  const node = nodeModules();
  const files = node && new CallFiles(node, url);
  const memory = memoryStorage();
  /** The calls that may have a file, by their ids. */
  const filed = new Map<number, QueuedCall>();
  const doubted = new Set<string | null>();
  let lastId = 0;
  return {
    read: memory.read,
    write: memory.write,
    remove: memory.remove,
    async note({ call: { person }, error, isFinal }) {
      if (isFinal) doubted.delete(person);
      if (!(error instanceof SafeRouteError && error.status === 401 && error.code === "PGRST301")) return;
      doubted.add(person);
      for (const call of await memory.all()) if (call.person === person && filed.has(Number(call.id))) await files?.drop(call);
    },
    async put(given) {
      lastId = nextNumber(lastId);
      const call = { ...given, id: given.id ?? lastId };
      if (files && KEPT_CALLS.includes(call.name)) {
        await files.put(call);
        filed.set(call.id, call);
        if (doubted.has(call.person)) await files.drop(call);
      } else if (call.name === "raise_sos" && given.id === undefined) {
        console.warn("Safe Route's client has no storage here, so a restart loses an unsent SOS. Pass the option `storage`.");
      }
      return memory.put(call);
    },
    async all() {
      const found = (await files?.all(whose)) ?? [];
      for (const call of found) filed.set(Number(call.id), call);
      // A call of this client stays listed after another has sent it, so that this one gets the answer too.
      const calls = new Map([...found, ...(await memory.all())].map((call) => [Number(call.id), call]));
      return [...calls.values()].sort((a, b) => Number(a.id) - Number(b.id));
    },
    async drop(id) {
      const call = filed.get(id);
      if (call) await files?.drop(call);
      filed.delete(id);
      await memory.drop(id);
    },
  };
}
