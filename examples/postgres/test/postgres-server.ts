import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { chownSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";

/** The directory of PostgreSQL's server programs, or undefined if they are not installed. */
export const programs = [
  spawnSync("pg_config", ["--bindir"], { encoding: "utf8" }).stdout?.trim(),
  ...(process.env.PATH ?? "").split(delimiter),
].find((directory) => directory && existsSync(join(directory, "initdb")));

/** PostgreSQL refuses to run as root. */
const user = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : null;

/** A server in a temporary directory. It listens only on a Unix socket there. */
export class PostgresServer {
  readonly #directory = mkdtempSync(join(tmpdir(), "sordini-pg-"));
  readonly #options = { ...user, cwd: this.#directory, env: { ...process.env, LC_ALL: "C" } };
  readonly url = `postgres://postgres@${encodeURIComponent(this.#directory)}:5432/postgres`;
  #child: ChildProcess | null = null;

  constructor() {
    if (user !== null) chownSync(this.#directory, user.uid, user.gid);
    const args = ["--username=postgres", "--auth=trust", "--encoding=UTF8", "--no-sync", "data"];
    execFileSync(join(programs ?? "", "initdb"), args, this.#options);
  }

  /** Resolves when the server accepts connections, and rejects with its log if it exits first. */
  start(): Promise<void> {
    const args = ["-D", "data", "-h", "", "-p", "5432", "-k", this.#directory];
    const child = spawn(join(programs ?? "", "postgres"), args, this.#options);
    this.#child = child;
    let log = "";
    return new Promise((resolve, reject) => {
      child.stderr.on("data", (text) => {
        log += String(text);
        if (log.includes("ready to accept connections")) resolve();
      });
      child.once("close", () => reject(new Error(`PostgreSQL did not start:\n${log}`)));
    });
  }

  /** Ends all server processes without a checkpoint, so that the next start runs crash recovery. */
  async crash(): Promise<void> {
    if (this.#child?.kill("SIGQUIT")) await once(this.#child, "close");
  }

  async close(): Promise<void> {
    await this.crash();
    rmSync(this.#directory, { recursive: true });
  }
}
