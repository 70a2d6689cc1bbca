import { createPublicKey } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { createCa, issueNodeCertificate } from "@sordini/security/certificates";
import { freePorts } from "@sordini/testing";
import { UnsecuredJWT } from "jose";
import kafkajs, { type SASLOptions } from "kafkajs";
import { baseLines, type SettingsFile } from "./files.ts";

/** The variables of both products. */
export const environment = { SHOP_PASSWORD: "tulip" };

export type Verdict = "does not start" | "accepts the login" | "refuses the login";

/** Starts a node on a file. Resolves to the running node, or to the reason for its refusal. */
export type StartNode = (configFile: string) => Promise<AsyncDisposable | string>;

const host = "127.0.0.1";

/** A temporary directory with the key store and the secrets to which the files refer. */
export class Workspace implements Disposable {
  readonly #directory = mkdtempSync(join(tmpdir(), "sordini-settings-"));
  readonly keysUrl = pathToFileURL(join(this.#directory, "keys.json")).href;
  readonly #ca: string;

  private constructor(ca: string) {
    this.#ca = ca;
  }

  static async create(): Promise<Workspace> {
    const ca = await createCa();
    const { key, cert } = await issueNodeCertificate(ca, { nodeId: 1, hosts: [host] });
    const workspace = new Workspace(ca.cert);
    const path = (name: string): string => join(workspace.#directory, name);
    mkdirSync(path("secrets"));
    mkdirSync(path("secret"));
    symlinkSync(path("secrets"), path("secret/link"), "junction");
    writeFileSync(path("secrets/all"), "shop=tulip\n");
    writeFileSync(path("secrets/shop"), "tulip");
    writeFileSync(path("node.pem"), `${key}\n${cert}`);
    const keys = [createPublicKey(key).export({ format: "jwk" })];
    writeFileSync(path("keys.json"), JSON.stringify({ keys }));
    return workspace;
  }

  /** Writes a server.properties with additional lines, and deletes the previous node's data. */
  async write(lines: readonly string[]) {
    const [plaintext = "", controller, apps = ""] = (await freePorts(3)).map(
      (port) => `${host}:${port}`,
    );
    const addresses = [
      `listeners=PLAINTEXT://${plaintext},CONTROLLER://${controller},APPS://${apps}`,
      `controller.quorum.voters=1@${controller}`,
    ];
    const text = [...baseLines, ...addresses, ...lines]
      .join("\n")
      .replaceAll("DIR", this.#directory.replaceAll("\\", "/"))
      .replace("KEYS_URL", this.keysUrl);
    const configFile = join(this.#directory, "server.properties");
    rmSync(join(this.#directory, "data"), { recursive: true, force: true });
    writeFileSync(configFile, text);
    return { configFile, plaintext, apps };
  }

  /** Starts a node on the file, tries to log in, and stops the node. */
  async run(file: SettingsFile, start: StartNode): Promise<{ verdict: Verdict; reason: string }> {
    const { configFile, apps } = await this.write(file.lines);
    const started = await start(configFile);
    if (typeof started === "string") return { verdict: "does not start", reason: started };
    const admin = new kafkajs.Kafka({
      brokers: [apps],
      ssl: { ca: this.#ca },
      sasl: credentialsOf(file),
      connectionTimeout: 30_000,
      retry: { retries: 0 },
      logLevel: kafkajs.logLevel.NOTHING,
    }).admin();
    try {
      await admin.connect();
      // kafkajs notices a refused token only when it sends a request.
      await admin.listTopics();
      return { verdict: "accepts the login", reason: "" };
    } catch (error) {
      return { verdict: "refuses the login", reason: (error as Error).message };
    } finally {
      await admin.disconnect();
      await started[Symbol.asyncDispose]();
    }
  }

  [Symbol.dispose](): void {
    rmSync(this.#directory, { recursive: true, force: true });
  }
}

function credentialsOf({ login }: SettingsFile): SASLOptions {
  if (login === undefined) return { mechanism: "plain", username: "shop", password: "tulip" };
  const value = new UnsecuredJWT({ sub: "shop" }).setExpirationTime("1h").encode();
  return { mechanism: "oauthbearer", oauthBearerProvider: () => Promise.resolve({ value }) };
}
