import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isFailure, Prng } from "@sordini/base";
import { DirectoryRaftFiles, openRaftStore } from "@sordini/controller";
import { GrpcServer, Health, nodeHandlers, type NodeIdentity } from "@sordini/grpc-listener";
import { healthService, nodeService } from "@sordini/rpc";
import { afterEach, beforeEach, expect, test } from "vitest";
import { ConnectionQuota } from "../src/connections/connection-quota.ts";
import { Acceptor } from "../src/connections/acceptor.ts";
import { NodeFiles } from "../src/files-node.ts";
import { checkServerHealth } from "../src/health.ts";
import { LevelStoreLocation } from "../src/level-store.ts";
import { systemCrc32c } from "../src/ports/crc.ts";

// The health check knows only the server's settings, and finds the server by them.

const say = (): void => undefined;
const log = { debug: say, info: say, warn: say, error: say };

let server: GrpcServer;
let acceptor: Acceptor | null;
let health: Health;
let folder: string;

beforeEach(() => {
  server = new GrpcServer();
  acceptor = null;
  health = new Health();
  folder = mkdtempSync(join(tmpdir(), "sordini-health-"));
});
afterEach(() => {
  acceptor?.close();
  server.close();
  rmSync(folder, { recursive: true });
});

async function startServer(given: Partial<NodeIdentity> = {}): Promise<number> {
  const identity: NodeIdentity = { nodeId: 1, clusterId: "X", role: "broker", ...given };
  server.add(healthService, health.handlers());
  server.add(nodeService, nodeHandlers(identity));
  const limits = { connectionsMax: 9, connectionsPerAddressMax: 9 };
  const limitNames = { connectionsMax: "", connectionsPerAddressMax: "" };
  const quota = new ConnectionQuota({ ...limits, limitNames }, log);
  acceptor = await Acceptor.open({ host: "127.0.0.1", port: 0 }, [
    { quota, serve: ({ stream }) => server.serve(stream) },
  ]);
  return acceptor.port;
}

function ask(listeners: string, more: readonly string[] = []): Promise<string | null> {
  const configFile = join(folder, "server.properties");
  const voters = "controller.quorum.voters=9@127.0.0.1:1";
  const dirs = `log.dirs=${join(folder, "data")}`;
  const own = ["process.roles=broker", "node.id=1", voters, `listeners=${listeners}`, dirs];
  const settings = [...own, ...more];
  writeFileSync(configFile, settings.join("\n"));
  const advertised = listeners.startsWith("GRPC") ? "GRPC://elsewhere:9092" : "";
  const environment = { KAFKA_ADVERTISED_LISTENERS: advertised };
  return checkServerHealth({ configFile, environment, overrides: [] }, 2000);
}

test("a server that serves is asked where it listens, not where others find it", async () => {
  const port = await startServer();
  health.setServing(true);
  expect(await ask(`GRPC://:${port}`)).toBeNull();
});

test("a server that is not ready says so", async () => {
  const port = await startServer();
  expect(await ask(`GRPC://127.0.0.1:${port}`)).toBe(`127.0.0.1:${port} is not serving yet`);
});

test("another node that has the port is no good answer, nor is another cluster's", async () => {
  const port = await startServer({ nodeId: 2, clusterId: "Y".repeat(22) });
  health.setServing(true);
  const listeners = `GRPC://127.0.0.1:${port}`;
  expect(await ask(listeners)).toBe(
    `127.0.0.1:${port} is node 2, not node 1: another server uses the port`,
  );
  expect(await ask(listeners, ["node.id=2"])).toBeNull();
  expect(await ask(listeners, ["node.id=2", `sordini.cluster.id=${"X".repeat(22)}`])).toContain(
    `is a node of cluster ${"Y".repeat(22)}, not of cluster ${"X".repeat(22)}`,
  );
});

test("nor is a node in another role", async () => {
  const port = await startServer({ role: "controller" });
  health.setServing(true);
  expect(await ask(`GRPC://127.0.0.1:${port}`)).toBe(
    `127.0.0.1:${port} is node 1 as a controller, not as a broker: another server uses the port`,
  );
});

test("a lone controller, whose id was drawn, is known by its metadata log", async () => {
  const [own, other] = ["X".repeat(22), "Y".repeat(22)];
  const metadata = join(folder, "data", "__cluster_metadata-0");
  const opened = await openRaftStore({
    location: new LevelStoreLocation(join(metadata, "log")),
    files: new DirectoryRaftFiles(new NodeFiles(), metadata),
    crc32c: systemCrc32c,
    rng: new Prng(1),
    clusterId: own,
  });
  if (isFailure(opened)) throw new Error(opened.message);
  await opened.store.close();
  const port = await startServer({ clusterId: other, role: "controller" });
  health.setServing(true);
  const place = `127.0.0.1:${port}`;
  const settings = ["process.roles=controller", `controller.quorum.voters=1@${place}`];
  expect(await ask(`CONTROLLER://${place}`, settings)).toBe(
    `${place} is a node of cluster ${other}, not of cluster ${own}: another server uses the port`,
  );
});

test("nobody there", async () => {
  const port = await startServer();
  acceptor?.close();
  expect(await ask(`GRPC://127.0.0.1:${port}`)).toMatch(/does not respond: .*ECONNREFUSED/);
});

test("settings that make no sense are an answer too", async () => {
  expect(await ask("GRPC://127.0.0.1:0")).toMatch(/the port of GRPC is known to nobody/);
  expect(await ask("GRPC")).toMatch(/allowed: NAME:\/\/host:port/);
});
