import * as rpc from "@sordini/peers/rpc";
import { freePorts } from "@sordini/testing";
import { expect, onTestFinished, test } from "vitest";
import { InProcessCluster, statusOfStream } from "../delegation/support.ts";
import { expectTransaction, nodeCertificate, storesIn } from "./test-cluster.ts";

const key = "inter.broker.listener.name";
const listeners = ["PLAINTEXT", "SSL", "SASL_SSL"];

async function startBrokers(): Promise<InProcessCluster> {
  const [port] = await freePorts(1);
  const shared = listeners.map((name) => `${name}://127.0.0.1:0`).join();
  const protocols = listeners.map((name) => `${name}:${name}`).join();
  return InProcessCluster.start(2, async (nodeId, directory) => ({
    ...storesIn(directory, await nodeCertificate(nodeId)),
    listeners: nodeId === 1 ? `${shared},CONTROLLER://127.0.0.1:${port}` : shared,
    "controller.quorum.voters": `1@127.0.0.1:${port}`,
    "listener.security.protocol.map": `${protocols},CONTROLLER:SSL`,
    "sasl.jaas.config":
      "org.apache.kafka.common.security.scram.ScramLoginModule required " +
      'username="node" password="s";',
  }));
}

test("brokers with different inter-broker listeners work together", {
  timeout: 120_000,
}, async () => {
  await using cluster = await startBrokers();
  // Each restart creates another pair of listeners. The empty name stands for the default.
  const restarts = [
    [2, "PLAINTEXT"],
    [1, "SSL"],
    [2, "SASL_SSL"],
    [1, ""],
  ] as const;
  for (const [nodeId, listener] of restarts) {
    await cluster.restart(nodeId, { [key]: listener });
    // This client is relayed between the brokers, as those of the console are.
    const client = await cluster.clientFor("admin");
    await expect
      .poll(() => client.admin().describeLogDirs())
      .toMatchObject([{ error: null }, { error: null }]);
    await expectTransaction(client, 2);
  }

  const channel = rpc.openChannel(cluster.endpointOf(2, "PLAINTEXT"));
  onTestFinished(() => channel.close());
  const { details } = await statusOfStream(channel, rpc.replicationService.replicate, {});
  expect(details).toBe("This listener does not implement the method");
});
