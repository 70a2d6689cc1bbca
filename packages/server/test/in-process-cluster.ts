import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { assert, type Endpoint } from "@sordini/base";
import type { ClientApi } from "@sordini/client";
import type { Settings } from "@sordini/listeners/test-cluster";
import * as rpc from "@sordini/peers/rpc";
import { loadConfig } from "@sordini/server-config/load";
import { formatProperties, parseProperties } from "@sordini/server-config/properties";
import { freePorts } from "@sordini/testing";
import { type RunningServer, startServer } from "../src/server.ts";

const ignore = (): void => undefined;
const log = { debug: ignore, info: ignore, warn: ignore, error: ignore, setLevel: ignore };

export const withAcls: Settings = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "super.users": "User:admin",
};

type SettingsOf = (nodeId: number, directory: string) => Settings | Promise<Settings>;

/** Brokers that run in the test's own process, so that it can call `clientFor`. */
export class InProcessCluster implements AsyncDisposable {
  readonly #directory = mkdtempSync(join(tmpdir(), "sordini-delegation-"));
  readonly #properties = new Map<number, string>();
  readonly #servers = new Map<number, RunningServer>();

  /** Node 1 is also the only controller. The listener for clients is named PLAINTEXT. */
  static async start(brokers: number, settingsOf: SettingsOf): Promise<InProcessCluster> {
    const cluster = new InProcessCluster();
    const [controllerPort, ...ports] = await freePorts(brokers + 1);
    for (const [index, port] of ports.entries()) {
      const nodeId = index + 1;
      const directory = mkdtempSync(join(cluster.#directory, "node-"));
      const controller = nodeId === 1 ? `,CONTROLLER://127.0.0.1:${controllerPort}` : "";
      const settings = {
        "node.id": String(nodeId),
        "process.roles": nodeId === 1 ? "broker,controller" : "broker",
        "controller.quorum.voters": `1@127.0.0.1:${controllerPort}`,
        listeners: `PLAINTEXT://127.0.0.1:${port}${controller}`,
        "log.dirs": join(directory, "data"),
        "controlled.shutdown.enable": "false",
        "offsets.topic.num.partitions": "1",
        "offsets.topic.replication.factor": "1",
        "transaction.state.log.num.partitions": "1",
        "transaction.state.log.replication.factor": "1",
        "sordini.audit.log": cluster.#auditFileOf(nodeId),
        ...(await settingsOf(nodeId, directory)),
      };
      cluster.#properties.set(nodeId, formatProperties(settings));
    }
    for (const nodeId of cluster.#properties.keys()) await cluster.#startNode(nodeId);
    return cluster;
  }

  server(nodeId: number): RunningServer {
    const server = this.#servers.get(nodeId);
    assert(server !== undefined, `node ${nodeId} is running`);
    return server;
  }

  endpointOf(nodeId: number, listener: string): Endpoint {
    const endpoint = this.server(nodeId).endpoints.find(({ name }) => name === listener);
    assert(endpoint !== undefined, `node ${nodeId} has the listener ${listener}`);
    return { host: endpoint.host, port: endpoint.port };
  }

  /** Returns node 1's client for a user of its HTTP listener. */
  clientFor(user: string, host = "192.0.2.1"): Promise<ClientApi> {
    const { clientFor } = this.server(1).served;
    assert(clientFor !== null, "node 1 is a broker");
    const address = `${host}:4711`;
    return clientFor({ principal: `User:${user}`, address, listener: "HTTP", clientId: "console" });
  }

  auditOf(nodeId: number): unknown[] {
    const lines = readFileSync(this.#auditFileOf(nodeId), "utf8").split("\n").slice(0, -1);
    return lines.map((line) => JSON.parse(line) as unknown);
  }

  /** Restarts a node. `changes` replace its settings, and an empty value removes one. */
  async restart(nodeId: number, changes: Settings = {}): Promise<void> {
    this.#properties.set(nodeId, `${this.#properties.get(nodeId)}\n${formatProperties(changes)}`);
    await this.server(nodeId).stop();
    await this.#startNode(nodeId);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const server of [...this.#servers.values()].toReversed()) await server.stop();
    rmSync(this.#directory, { recursive: true });
  }

  async #startNode(nodeId: number): Promise<void> {
    const properties = parseProperties(this.#properties.get(nodeId) ?? "", "server.properties");
    const stop = new AbortController().signal;
    const server = await startServer(loadConfig(properties).config, { log, stop });
    assert(server !== null, "the start was not cancelled");
    this.#servers.set(nodeId, server);
    await server.ready;
  }

  #auditFileOf(nodeId: number): string {
    return join(this.#directory, `audit-${nodeId}.log`);
  }
}

/** Opens a stream with a relay's headers, sends an empty message, and returns its status. */
export function statusOfStream(
  channel: ReturnType<typeof rpc.openChannel>,
  method: rpc.Method,
  { token, user }: { readonly token?: string; readonly user?: string },
): Promise<{ readonly code: number; readonly details: string }> {
  const headers = {
    ...(user === undefined ? {} : { [rpc.delegationHeader]: user }),
    ...(token === undefined ? {} : { [rpc.delegationTokenHeader]: token }),
  };
  const stream = rpc.openStream(channel, method, { headers });
  stream
    .on("error", ignore)
    .resume()
    .end({} as never);
  return new Promise((resolve) => stream.once("status", resolve));
}
