import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { openObjectStore } from "@sordini/node-ports/object-store";
import { freePorts } from "@sordini/testing";

/** The environment that clients of the server need, including the process that starts it. */
export const seaweedCredentials = { AWS_ACCESS_KEY_ID: "test", AWS_SECRET_ACCESS_KEY: "testtest" };

const portFlags = ["s3", "filer", "master", "volume"].flatMap((name) => [
  `-${name}.port`,
  `-${name}.port.grpc`,
]);
const startTimeoutMs = 120_000;

export function hasSeaweed(): boolean {
  return spawnSync("weed", ["version"]).error === undefined;
}

/**
 * Starts a server, and gives its credentials to this process and its children. SIGINT and SIGTERM
 * then run the process's exit handlers. Throws if `weed` is not installed.
 */
export function startSeaweedForCommand(): Promise<Seaweed> {
  if (!hasSeaweed()) {
    throw new Error("SeaweedFS's weed is not on PATH. Install seaweedfs from conda-forge.");
  }
  delete process.env["AWS_PROFILE"];
  delete process.env["AWS_SESSION_TOKEN"];
  Object.assign(process.env, seaweedCredentials);
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(130));
  return Seaweed.start();
}

/** A real S3 server with one bucket, on free ports and in a temporary directory. */
export class Seaweed implements AsyncDisposable {
  readonly #directory = mkdtempSync(join(tmpdir(), "sordini-seaweedfs-"));
  readonly #ports: readonly number[];
  #child: ChildProcess | null = null;
  readonly #onExit = (): void => {
    this.#child?.kill("SIGKILL");
    rmSync(this.#directory, { recursive: true, force: true, maxRetries: 3 });
  };

  private constructor(ports: readonly number[]) {
    this.#ports = ports;
    const { AWS_ACCESS_KEY_ID: accessKey, AWS_SECRET_ACCESS_KEY: secretKey } = seaweedCredentials;
    const identity = { name: "test", credentials: [{ accessKey, secretKey }] };
    const identities = [{ ...identity, actions: ["Read", "Write", "List"] }];
    writeFileSync(join(this.#directory, "s3.json"), JSON.stringify({ identities }));
    process.on("exit", this.#onExit);
  }

  /** Starts a server. It needs `weed` on PATH, and `seaweedCredentials` in the environment. */
  static async start(): Promise<Seaweed> {
    const server = new Seaweed(await freePorts(portFlags.length));
    try {
      await server.restart();
      return server;
    } catch (error) {
      await server[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** Returns a value for `sordini.object.store.url`. */
  urlOf(prefix: string): string {
    return `s3://sordini/${prefix}?endpoint=http://127.0.0.1:${this.#ports[0]}`;
  }

  /** Starts the server with its ports and data, and resolves once it has stored an object. */
  async restart(): Promise<void> {
    await this.kill();
    const flags = [
      ...["-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-s3", "-s3.config=s3.json"],
      ...["-s3.port.iceberg=0", "-master.volumeSizeLimitMB=256", "-volume.max=100"],
      ...portFlags.map((flag, index) => `${flag}=${this.#ports[index]}`),
    ];
    const child = spawn("weed", ["-logtostderr", "server", ...flags], {
      cwd: this.#directory,
      // With AWS's variables, the server would make their user an administrator.
      env: { PATH: process.env["PATH"] },
      stdio: ["ignore", "ignore", "pipe"],
    });
    await once(child, "spawn");
    this.#child = child.once("exit", () => {
      this.#child = null;
    });
    let log = "";
    child.stderr.on("data", (chunk: Buffer) => {
      log = (log + chunk.toString()).slice(-2000);
    });
    const store = openObjectStore(this.urlOf("probe"));
    for (const endMs = performance.now() + startTimeoutMs; ; await setTimeout(500)) {
      try {
        // A bucket is a directory of the filer.
        const bucket = `http://127.0.0.1:${this.#ports[2]}/buckets/sordini/`;
        await (await fetch(bucket, { method: "POST", signal: AbortSignal.timeout(5000) })).text();
        const probe = () => store.put("ready", [new Uint8Array(10_000)], { timeoutMs: 10_000 });
        // A new server can accept its first put, and then stall the second for 20 seconds.
        return await probe().then(probe);
      } catch (cause) {
        if (this.#child !== null && performance.now() < endMs) continue;
        throw new Error(`SeaweedFS did not start:\n${log}`, { cause });
      }
    }
  }

  /** Sends SIGKILL, and resolves once the server has exited. */
  async kill(): Promise<void> {
    if (this.#child?.kill("SIGKILL")) await once(this.#child, "exit");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.kill();
    process.off("exit", this.#onExit);
    rmSync(this.#directory, { recursive: true, force: true });
  }
}
