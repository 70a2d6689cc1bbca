import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { createUnnamed } from "./unnamed-cluster.ts";

test("a node that waits for the other controllers logs a warning and can be stopped", async () => {
  await using cluster = await createUnnamed(2);
  const started = cluster.node(1).start();
  started.catch(() => undefined); // The rejection is checked below.
  const log = (): string => readFileSync(cluster.node(1).logFile, "utf8");
  await expect.poll(log, { timeout: 20_000 }).toContain("controller 2 did not respond");
  const other = readFileSync(join(cluster.directory, "node-2", "server.properties"), "utf8");
  const port = /CONTROLLER:\/\/127\.0\.0\.1:(\d+)/.exec(other)?.[1];
  expect(log()).toContain(`2 at 127.0.0.1:${port}: `);
  expect(log()).toContain("Start the missing controllers");
  await expect.poll(log, { timeout: 20_000 }).toMatch(/(Waiting for the cluster id[^]*){2}/);
  await cluster.node(1).stop();
  await expect(started).rejects.toThrow("exited with code 0 during startup");
});
