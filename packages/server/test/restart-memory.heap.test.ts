import { mkdirSync, mkdtempDisposableSync, rmdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { withForwardSlashes } from "@sordini/platform";
import { loadConfig } from "@sordini/server-config/load";
import { parseProperties } from "@sordini/server-config/properties";
import { freePorts } from "@sordini/testing";
import { expect, test, vi } from "vitest";
import { BrokerNode } from "../src/broker-node.ts";
import { runOnce } from "../src/run-server.ts";

test("a restart inside the process frees the earlier servers, even if they failed", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-restart-memory-"));
  const [port = 0, controllerPort = 0] = await freePorts(2);
  const properties = `node.id=1
    process.roles=broker,controller
    controller.quorum.voters=1@127.0.0.1:${controllerPort}
    listeners=PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:${controllerPort}
    log.dirs=${withForwardSlashes(directory.path)}`;
  const { config } = loadConfig(parseProperties(properties, "server.properties"));
  const silent = (): void => undefined;
  const log = { debug: silent, info: silent, warn: silent, error: silent, setLevel: silent };
  const servers: WeakRef<object>[] = [];
  const start = BrokerNode.start.bind(BrokerNode);
  const spy = vi.spyOn(BrokerNode, "start").mockImplementation(async (options) => {
    // The broker and the controller both refer to their node's event log.
    servers.push(new WeakRef(options.events));
    const node = await start(options);
    void node.ready.then(() => options.onWantsRestart("The disk has space again"));
    return node;
  });
  const stop = new AbortController();
  const run = { config, log, notices: [], http: null, onReady: silent, onFatal: silent };
  const runServer = () => runOnce({ ...run, stop: stop.signal });
  expect(await runServer()).toMatchObject({ kind: "restart" });
  // As on a full disk, the controller starts, but the broker cannot write its checkpoint.
  const obstacle = join(directory.path, "checkpoint.tmp");
  mkdirSync(obstacle);
  await expect(runServer()).rejects.toThrow("checkpoint.tmp");
  rmdirSync(obstacle);
  expect(await runServer()).toMatchObject({ kind: "restart" });
  spy.mockRestore(); // The spy refers to its results.

  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  const areRetained = (): boolean[] => {
    collect();
    // The process may still refer to its latest server, which the next start replaces.
    return servers.slice(0, -1).map((server) => server.deref() !== undefined);
  };
  expect(servers).toHaveLength(3);
  await expect.poll(areRetained, { timeout: 30_000, interval: 1_000 }).toEqual([false, false]);
  stop.abort();
}, 120_000);
