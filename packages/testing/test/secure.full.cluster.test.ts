import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { Client } from "@sordini/client";
import { expect, onTestFinished, test } from "vitest";
import { type ClientSettings, type ProxiedListener, startCluster } from "../src/index.ts";

/** Creates a topic with a replica on every broker, and writes one record to each partition. */
async function produce({ clientOptions }: ClientSettings): Promise<void> {
  await using client = new Client(clientOptions);
  await client.admin().createTopics([{ name: "orders", partitions: 3 }]);
  const producer = client.producer();
  for (const partition of [0, 1, 2]) await producer.send("orders", { partition, value: "x" });
}

async function countRecords({ clientOptions }: ClientSettings): Promise<number> {
  await using client = new Client(clientOptions);
  let count = 0;
  const consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  for await (const _ of consumer.subscribe("orders")) count++;
  return count;
}

test.each(["sasl", "mtls"] as const)(
  "with %s, three nodes replicate through proxies, and resume with their users",
  async (authentication) => {
    const dataDirectory = mkdtempSync(join(tmpdir(), "sordini-secure-"));
    onTestFinished(() => rmSync(dataDirectory, { recursive: true }));
    const options = {
      secure: { authentication },
      dataDirectory,
      settings: { "min.insync.replicas": "3" },
    };
    const usedProxies = new Set<number>();
    const proxy = (listener: ProxiedListener) => forwarder(listener, usedProxies);
    await using first = await startCluster({ ...options, proxy });
    const permissions = { produce: ["orders"], consume: ["orders"] };
    const alice = await first.security.createUser("alice", permissions);
    expect(alice.principal).toBe(authentication === "sasl" ? "User:alice" : "User:CN=alice");
    await produce(alice);
    // Each client and replication listener is used, and so is that of the active controller.
    expect(usedProxies.size).toBeGreaterThanOrEqual(7);
    await first.close();

    await using second = await startCluster(options);
    expect(await countRecords(second)).toBe(3);
    const clientOptions = { ...alice.clientOptions, bootstrap: second.bootstrap };
    expect(await countRecords({ ...alice, clientOptions })).toBe(3);
  },
);

test("a certificate without ACLs connects, but may do nothing", async () => {
  await using cluster = await startCluster({ brokers: 1, secure: { authentication: "mtls" } });
  const { cert, key } = await cluster.security.issueClientCertificate("eve");
  const tls = { ca: cluster.security.ca.cert, cert, key };
  await using client = new Client({ bootstrap: cluster.bootstrap, tls });
  await expect(client.admin().createTopics([{ name: "orders" }])).rejects.toMatchObject({
    code: "TOPIC_AUTHORIZATION_FAILED",
  });
});

function forwarder({ port, targetPort }: ProxiedListener, used: Set<number>) {
  const server = createServer((socket) => {
    used.add(port);
    // Connections break whenever a node stops, which is expected.
    pipeline(socket, connect(targetPort, "127.0.0.1"), socket, () => undefined);
  });
  return {
    open: async () => void (await once(server.listen(port, "127.0.0.1"), "listening")),
    close: () => void server.close(),
  };
}
