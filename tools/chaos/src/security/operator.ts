import { execFile } from "node:child_process";
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Cluster, NodeProcess } from "@sordini/testing";

export type Settings = Readonly<Record<string, string>>;

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

const repository = join(import.meta.dirname, "..", "..", "..", "..");
const cli = join(repository, "packages", "cli", "bin", "sordini.js");
const queryAttemptsMax = 3;

/** Changes a cluster only by the means that an operator has: the CLI and the nodes' files. */
export class Operator {
  readonly #cluster: Cluster;
  #connection: readonly string[];
  #password = "";

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#connection = ["--bootstrap", cluster.bootstrap];
  }

  /** Runs a command of the CLI against the cluster, and returns its output. */
  sordini(args: readonly string[], input = ""): Promise<string> {
    return this.#run([...args, ...this.#connection], input);
  }

  /** Runs a read-only command, and repeats it a few times if a busy broker responds too late. */
  async query(args: readonly string[]): Promise<string> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.sordini(args);
      } catch (error) {
        const isTimeout = (error as Error).message.includes("did not respond in time");
        if (!isTimeout || attempt === queryAttemptsMax) throw error;
      }
    }
  }

  /** Makes later commands log in over TLS. They trust the same CAs as node 1. */
  logIn({ username, password }: { readonly username: string; readonly password: string }): void {
    const security = ["--tls-ca", this.#trustStoreOf(1), "--sasl-user", username];
    this.#connection = [...this.#connection, ...security];
    this.#password = password;
  }

  /** Issues or renews the nodes' certificates. The first use of the name `ca` creates that CA. */
  async issueCertificates(ca: string): Promise<void> {
    const nodes = this.#cluster.nodes.flatMap(({ nodeId }) => ["--node", `${nodeId}=127.0.0.1`]);
    await this.#run(["certs", "create", ca, ...nodes], "");
  }

  /** Returns the certificates of the named CAs in PEM format. */
  bundleOf(cas: readonly string[]): string {
    return cas.map((ca) => this.#read(ca, "ca.crt")).join("\n");
  }

  /** Returns the latest key and certificate chain that `ca` has issued for a node. */
  issuedTo(nodeId: number, ca: string): string {
    return this.#read(ca, `node-${nodeId}`, "keystore.pem");
  }

  installKeyStore(nodeId: number, ca: string): void {
    replaceFile(this.#keyStoreOf(nodeId), this.issuedTo(nodeId, ca));
  }

  installTrustStore(nodeId: number, cas: readonly string[]): void {
    replaceFile(this.#trustStoreOf(nodeId), this.bundleOf(cas));
  }

  /** Returns the settings that name a node's installed stores. */
  storeSettingsOf(nodeId: number): Settings {
    return {
      "ssl.keystore.location": this.#keyStoreOf(nodeId),
      "ssl.truststore.location": this.#trustStoreOf(nodeId),
    };
  }

  /** Edits a node's configuration file, which takes effect at its next start. */
  configure(nodeId: number, settings: Settings): void {
    const file = this.#fileOf(nodeId, "server.properties");
    const lines = readFileSync(file, "utf8").trimEnd().split("\n");
    const kept = lines.filter((line) => !Object.hasOwn(settings, line.slice(0, line.indexOf("="))));
    const added = Object.entries(settings).map(([key, value]) => `${key}=${value}`);
    replaceFile(file, `${[...kept, ...added].join("\n")}\n`);
  }

  /** Stops a node gracefully and starts it again. Throws if it does not exit cleanly. */
  async restart(node: NodeProcess): Promise<void> {
    const code = await node.stop();
    if (code !== 0) throw new Error(`Node ${node.nodeId} exited with ${code}; see ${node.logFile}`);
    await node.start();
  }

  /** Returns the address of a node's listener, from its configuration file. */
  endpointOf(nodeId: number, listener: string): Endpoint {
    const text = readFileSync(this.#fileOf(nodeId, "server.properties"), "utf8");
    const [, host, port] = new RegExp(`${listener}://([\\d.]+):(\\d+)`).exec(text) ?? [];
    if (host === undefined) throw new Error(`Node ${nodeId} has no listener ${listener}`);
    return { host, port: Number(port) };
  }

  async #run(args: readonly string[], input: string): Promise<string> {
    // The CLI must not find the profiles or the variables of the person who runs the test.
    const env = { SORDINI_SASL_PASSWORD: this.#password };
    const options = { cwd: this.#cluster.directory, env };
    const running = promisify(execFile)(process.execPath, [cli, ...args], options);
    running.child.stdin?.end(input);
    return (await running).stdout;
  }

  #read(...path: readonly string[]): string {
    return readFileSync(join(this.#cluster.directory, ...path), "utf8");
  }

  #keyStoreOf(nodeId: number): string {
    return this.#fileOf(nodeId, "keystore.pem");
  }

  #trustStoreOf(nodeId: number): string {
    return this.#fileOf(nodeId, "truststore.pem");
  }

  #fileOf(nodeId: number, name: string): string {
    return join(this.#cluster.directory, `node-${nodeId}`, name);
  }
}

/** Replaces a file in one step, so that a node never reads half of it. */
function replaceFile(path: string, contents: string): void {
  writeFileSync(`${path}.new`, contents, { mode: 0o600 });
  renameSync(`${path}.new`, path);
}
