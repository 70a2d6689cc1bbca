import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePorts } from "@sordini/testing";
import { until } from "@sordini/toolkit/until";
import { waitLimits } from "./timing.ts";

/** A Redis server that syncs every write, on a free port and in a temporary directory. */
export class Redis implements Disposable {
  readonly connection: { readonly host: string; readonly port: number };
  readonly #directory = mkdtempSync(join(tmpdir(), "bench-redis-"));
  #child: ChildProcess | null = null;
  readonly #remove = (): void => {
    process.off("exit", this.#remove);
    this.#child?.kill("SIGKILL");
    rmSync(this.#directory, { recursive: true, force: true, maxRetries: 3 });
  };

  private constructor(port: number) {
    this.connection = { host: "127.0.0.1", port };
    process.once("exit", this.#remove);
  }

  /** Starts a server. It needs `redis-server` on the PATH. */
  static async start(): Promise<Redis> {
    const [port = 0] = await freePorts(1);
    const redis = new Redis(port);
    await redis.restart("SIGTERM");
    return redis;
  }

  get pid(): number {
    return this.#child?.pid as number;
  }

  /** Ends the server with this signal if it is running, and starts it with the same data. */
  async restart(signal: NodeJS.Signals): Promise<void> {
    if (this.#child?.kill(signal)) await once(this.#child, "exit");
    const { host: bind, port } = this.connection;
    const dir = this.#directory;
    const settings = { bind, port, dir, save: "", appendonly: "yes", appendfsync: "always" };
    const args = Object.entries(settings).flatMap(([key, value]) => [`--${key}`, String(value)]);
    const child = spawn("redis-server", args, { stdio: ["ignore", "pipe", "inherit"] });
    this.#child = child;
    let log = "";
    child.stdout.setEncoding("utf8").on("data", (text: string) => (log += text));
    await once(child, "spawn");
    await until({ ...waitLimits, what: "Redis has started" }, () => {
      if (child.exitCode !== null) throw new Error(`redis-server exited:\n${log}`);
      return log.includes("Ready to accept connections");
    });
  }

  [Symbol.dispose](): void {
    this.#remove();
  }
}
