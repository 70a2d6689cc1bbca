import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isFailure, Prng } from "@sordini/base";
import { systemCrc32c } from "@sordini/compression/crc";
import { DirectoryRaftFiles, openRaftStore } from "@sordini/controller";
import { Acceptor } from "@sordini/listeners/acceptor";
import { ConnectionQuota } from "@sordini/listeners/connection-quota";
import { admittingAll } from "@sordini/listeners/test-admissions";
import { NodeFiles } from "@sordini/node-ports/files";
import { StoreDirectory } from "@sordini/node-ports/raft-store";
import { GrpcServer, Health, nodeHandlers, type NodeIdentity } from "@sordini/peers";
import { withForwardSlashes } from "@sordini/platform";
import { healthService, nodeService } from "@sordini/peers/rpc";
import { afterEach, beforeEach, expect, test } from "vitest";
import { checkServerHealth } from "../src/health.ts";

// The health check locates the server from its settings alone.

const ignore = (): void => undefined;
const log = { debug: ignore, info: ignore, warn: ignore, error: ignore };

let server: GrpcServer;
let acceptor: Acceptor | null;
let health: Health;
let directory: string;

beforeEach(() => {
  server = new GrpcServer();
  acceptor = null;
  health = new Health();
  directory = mkdtempSync(join(tmpdir(), "sordini-health-"));
});
afterEach(() => {
  acceptor?.close();
  server.close();
  rmSync(directory, { recursive: true });
});

async function startServer(given: Partial<NodeIdentity> = {}): Promise<number> {
  const identity: NodeIdentity = { nodeId: 1, clusterId: "X", role: "broker", ...given };
  server.add(healthService, health.handlers());
  server.add(nodeService, nodeHandlers(identity));
  const limits = { connectionsMax: 9, connectionsPerAddressMax: 9 };
  const limitNames = { connectionsMax: "", connectionsPerAddressMax: "" };
  const quota = new ConnectionQuota({ ...limits, limitNames }, log);
  acceptor = await Acceptor.open(
    { host: "127.0.0.1", port: 0 },
    admittingAll(quota, (accepted) => server.serve(accepted)),
  );
  return acceptor.port;
}

function check(listeners: string, more: readonly string[] = []): Promise<string | null> {
  const configFile = join(directory, "server.properties");
  const voters = "controller.quorum.voters=9@127.0.0.1:1";
  const dirs = `log.dirs=${withForwardSlashes(join(directory, "data"))}`;
  const own = ["process.roles=broker", "node.id=1", voters, `listeners=${listeners}`, dirs];
  const settings = [...own, ...more];
  writeFileSync(configFile, settings.join("\n"));
  const advertised = listeners.startsWith("GRPC") ? "GRPC://elsewhere:9092" : "";
  const environment = { KAFKA_ADVERTISED_LISTENERS: advertised };
  return checkServerHealth({ configFile, environment, overrides: [] }, 2000);
}

test("connects to the bind address, not the advertised address", async () => {
  const port = await startServer();
  health.setServing(true);
  expect(await check(`GRPC://:${port}`)).toBeNull();
});

test("reports a server that is not ready", async () => {
  const port = await startServer();
  expect(await check(`GRPC://127.0.0.1:${port}`)).toBe(`127.0.0.1:${port} is not serving yet`);
});

test("fails if another node or another cluster's node has the port", async () => {
  const port = await startServer({ nodeId: 2, clusterId: "Y".repeat(22) });
  health.setServing(true);
  const listeners = `GRPC://127.0.0.1:${port}`;
  expect(await check(listeners)).toBe(
    `127.0.0.1:${port} is node 2, not node 1: another server uses the port`,
  );
  expect(await check(listeners, ["node.id=2"])).toBeNull();
  expect(await check(listeners, ["node.id=2", `sordini.cluster.id=${"X".repeat(22)}`])).toContain(
    `is a node of cluster ${"Y".repeat(22)}, not of cluster ${"X".repeat(22)}`,
  );
});

test("fails if the node has another role", async () => {
  const port = await startServer({ role: "controller" });
  health.setServing(true);
  expect(await check(`GRPC://127.0.0.1:${port}`)).toBe(
    `127.0.0.1:${port} is node 1 as a controller, not as a broker: another server uses the port`,
  );
});

test("reads a controller's generated cluster id from its metadata log", async () => {
  const [own, other] = ["X".repeat(22), "Y".repeat(22)];
  const metadata = join(directory, "data", "__cluster_metadata-0");
  const opened = await openRaftStore({
    location: new StoreDirectory(join(metadata, "log")),
    files: new DirectoryRaftFiles(new NodeFiles(), metadata),
    crc32c: systemCrc32c,
    rng: new Prng(1),
    clusterId: own,
  });
  if (isFailure(opened)) throw new Error(opened.message);
  await opened.store.close();
  const port = await startServer({ clusterId: other, role: "controller" });
  health.setServing(true);
  const address = `127.0.0.1:${port}`;
  const settings = ["process.roles=controller", `controller.quorum.voters=1@${address}`];
  expect(await check(`CONTROLLER://${address}`, settings)).toBe(
    `${address} is a node of cluster ${other}, not of cluster ${own}: another server uses the port`,
  );
});

test("reports a refused connection", async () => {
  const port = await startServer();
  acceptor?.close();
  expect(await check(`GRPC://127.0.0.1:${port}`)).toMatch(/does not respond: .*ECONNREFUSED/);
});

test("reports invalid settings instead of throwing", async () => {
  expect(await check("GRPC://127.0.0.1:0")).toMatch(/listener GRPC because it uses port 0/);
  expect(await check("GRPC")).toMatch(/allowed: NAME:\/\/host:port/);
});
