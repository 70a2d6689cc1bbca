import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect, test } from "vitest";
import { startCluster } from "../src/cluster.ts";

test("a cluster starts on other ports if one is taken before its node listens", async () => {
  // An open connection would keep this server from closing.
  await using squatter = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  await once(squatter, "listening");
  const { port } = squatter.address() as AddressInfo;
  const taken = {
    listeners: `PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:${port}`,
    "advertised.listeners": "PLAINTEXT://127.0.0.1:0",
    "controller.quorum.voters": `1@127.0.0.1:${port}`,
  };
  let attempts = 0;
  const nodeSettings = () => (++attempts === 1 ? taken : {});
  await using cluster = await startCluster({ brokers: 1, nodeSettings });
  expect([attempts, cluster.nodes.length]).toEqual([2, 1]);
});
