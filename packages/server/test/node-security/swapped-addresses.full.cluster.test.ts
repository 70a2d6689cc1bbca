import { promises as dns } from "node:dns";
import {
  expectTransaction,
  nodeCertificate,
  protocols,
  storesIn,
} from "@sordini/listeners/test-cluster";
import { freePorts } from "@sordini/testing";
import { expect, onTestFinished, test, vi } from "vitest";
import { InProcessCluster } from "../in-process-cluster.ts";

const variants = [
  { protocol: "PLAINTEXT", namesNode: false },
  // The handshake with the wrong node fails only if the certificates name their nodes.
  { protocol: "SSL", namesNode: true },
  { protocol: "SASL_SSL", namesNode: false },
];

// Other systems have only one loopback address.
test.runIf(process.platform === "linux").for(variants)(
  "brokers find each other over $protocol after their names have led to the wrong ones",
  { timeout: 60_000 },
  async ({ protocol, namesNode }) => {
    const addresses = new Map([1, 2, 3].map((id) => [`node${id}.test`, `127.0.1.${id}`]));
    const resolve = async (host: string) => [{ address: addresses.get(host), family: 4 }];
    const lookup = vi.spyOn(dns, "lookup").mockImplementation(resolve as never);
    onTestFinished(() => lookup.mockRestore());
    const [port, controllerPort] = await freePorts(2);
    const controller = `127.0.0.1:${controllerPort}`;
    const ofController = `,CONTROLLER://${controller}`;
    await using cluster = await InProcessCluster.start(3, async (nodeId, directory) => ({
      ...protocols(protocol),
      ...storesIn(directory, await nodeCertificate(nodeId, namesNode ? undefined : [])),
      listeners: `PLAINTEXT://127.0.1.${nodeId}:${port}${nodeId === 1 ? ofController : ""}`,
      "advertised.listeners": `PLAINTEXT://node${nodeId}.test:${port}`,
      "controller.quorum.voters": `1@${controller}`,
      "inter.broker.listener.name": "PLAINTEXT",
      "ssl.endpoint.identification.algorithm": "",
      "sasl.jaas.config":
        "org.apache.kafka.common.security.scram.ScramLoginModule required " +
        'username="n" password="s";',
    }));
    const client = await cluster.clientFor("admin");
    const admin = client.admin();
    const reached = async () =>
      (await admin.describeLogDirs()).filter(({ error }) => error === null);

    // The connections for replication and for relayed calls open while the names are swapped.
    addresses.set("node2.test", "127.0.1.3").set("node3.test", "127.0.1.2");
    await admin.createTopics([{ name: "orders", partitions: 3, replicationFactor: 3 }]);
    expect(await reached()).toHaveLength(1);

    addresses.set("node2.test", "127.0.1.2").set("node3.test", "127.0.1.3");
    await expect.poll(reached, { timeout: 20_000 }).toHaveLength(3);
    await expectTransaction(client, 3);
  },
);
