import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { pipeline } from "node:stream";
import type { ListenerProxy, ProxiedListener } from "@sordini/testing";
import { expect, test } from "vitest";
import { createUnnamed } from "./unnamed-cluster.ts";

const connectMs = 700;

/** Delays each new connection, as a slow DNS lookup or TLS handshake does. */
function slowProxy({ port, targetPort }: ProxiedListener): ListenerProxy {
  const server = createServer((socket) => {
    // The nodes reset connections as they start and stop, and reconnect by themselves.
    socket.on("error", () => {});
    const delay = setTimeout(
      () => pipeline(socket, connect(targetPort, "127.0.0.1"), socket, () => {}),
      connectMs,
    );
    socket.on("close", () => clearTimeout(delay));
  });
  return {
    open: async () => void (await once(server.listen(port, "127.0.0.1"), "listening")),
    close: () => void server.close(),
  };
}

test("new nodes agree on a cluster id although each connection takes 700 ms", async () => {
  await using cluster = await createUnnamed(2, { proxy: slowProxy });
  const started = Promise.allSettled(cluster.nodes.map((node) => node.start()));
  for (const { logFile } of cluster.nodes) {
    const log = (): string => readFileSync(logFile, "utf8");
    await expect.poll(log, { timeout: 60_000 }).toContain("Obtained the cluster id for this new");
  }
  await Promise.all(cluster.nodes.map((node) => node.stop()));
  await started;
});
