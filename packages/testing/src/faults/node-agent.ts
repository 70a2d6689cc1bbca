import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { delaySyncs, readNumber, recordSyncedSizes, redirectConnections } from "./agent.ts";

/** Controls the functions of agent.ts in one node, through the files of a directory. */
export class NodeAgent {
  readonly #directory: string;

  /** Empties `directory`, so that the faults of an earlier cluster do not apply. */
  constructor(directory: string) {
    this.#directory = directory;
    rmSync(directory, { recursive: true, force: true });
    mkdirSync(directory, { recursive: true });
    this.#write("synced-sizes", "");
  }

  /** Writes an entry file that installs the agent and then runs `program`, and returns its path. */
  wrap(program: string): string {
    const calls = [redirectConnections, recordSyncedSizes, delaySyncs].map(
      (install) => `(${String(install)})(module.path, ${String(readNumber)});\n`,
    );
    const url = JSON.stringify(pathToFileURL(program).href);
    this.#write("server.cjs", `${calls.join("")}import(${url});\n`);
    return join(this.#directory, "server.cjs");
  }

  /** Makes the node connect to the port `to` instead of the port `from`. */
  redirect({ from, to }: { readonly from: number; readonly to: number }): void {
    this.#write(`route-${from}`, String(to));
  }

  setSyncDelay(syncMs: number): void {
    this.#write("sync-ms", String(syncMs));
  }

  /** Truncates each segment of a stopped node to the largest size at which it was synced. */
  discardUnsynced(dataDirectory: string): void {
    if (!existsSync(dataDirectory)) return;
    const synced = new Map<string, number>();
    const text = readFileSync(join(this.#directory, "synced-sizes"), "utf8");
    for (const [, file = "", size] of text.matchAll(/(\S+) (\d+)\n/g)) {
      synced.set(file, Math.max(synced.get(file) ?? 0, Number(size)));
    }
    for (const name of readdirSync(dataDirectory, { recursive: true, encoding: "utf8" })) {
      if (!/\d{20}(\.\d+)?\.log$/.test(name)) continue;
      const path = join(dataDirectory, name);
      const { ino, birthtimeNs, size } = statSync(path, { bigint: true });
      const syncedSize = synced.get(`${ino}-${birthtimeNs}`);
      if (syncedSize !== undefined && syncedSize < size) truncateSync(path, syncedSize);
    }
  }

  #write(name: string, text: string): void {
    writeFileSync(join(this.#directory, name), text);
  }
}
