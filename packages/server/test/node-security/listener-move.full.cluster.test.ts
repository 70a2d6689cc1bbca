import { Client, string } from "@sordini/client";
import { expectTransaction, nodeCertificate, storesIn } from "@sordini/listeners/test-cluster";
import * as rpc from "@sordini/peers/rpc";
import { freePorts } from "@sordini/testing";
import { expect, onTestFinished, test } from "vitest";
import { InProcessCluster, statusOfStream } from "../in-process-cluster.ts";

const key = "inter.broker.listener.name";
const listeners = ["PLAINTEXT", "SSL", "SASL_SSL"];

async function startBrokers(): Promise<InProcessCluster> {
  // The clients' ports must survive a restart.
  const [port, ...clientPorts] = await freePorts(3);
  const shared = (nodeId: number) =>
    `PLAINTEXT://127.0.0.1:${clientPorts[nodeId - 1]},SSL://127.0.0.1:0,SASL_SSL://127.0.0.1:0`;
  const protocols = listeners.map((name) => `${name}:${name}`).join();
  return InProcessCluster.start(2, async (nodeId, directory) => ({
    ...storesIn(directory, await nodeCertificate(nodeId)),
    listeners: nodeId === 1 ? `${shared(1)},CONTROLLER://127.0.0.1:${port}` : shared(nodeId),
    "controller.quorum.voters": `1@127.0.0.1:${port}`,
    "listener.security.protocol.map": `${protocols},CONTROLLER:SSL`,
    "sordini.security.allow.downgrade": "true",
    "sasl.jaas.config":
      "org.apache.kafka.common.security.scram.ScramLoginModule required " +
      'username="node" password="s";',
  }));
}

/** Keeps writing to both brokers. The returned function stops that, and checks the records. */
async function startLoad(client: Client): Promise<() => Promise<void>> {
  const topic = { name: "load", value: string } as const;
  const config = { "min.insync.replicas": "2" };
  await client
    .admin()
    .createTopics([{ name: "load", partitions: 1, replicationFactor: 2, config }]);
  const producer = client.producer();
  const sent: string[] = [];
  const stop = new AbortController();
  const sending = (async () => {
    while (!stop.signal.aborted) {
      await producer.send(topic, { value: `${sent.length}` });
      sent.push(`${sent.length}`);
    }
  })();
  return async () => {
    stop.abort();
    await sending;
    const records = client.consumer({ from: "earliest", stopAtEnd: true }).subscribe(topic);
    const stored: unknown[] = [];
    for await (const { value } of records) stored.push(value);
    expect(stored).toEqual(sent);
  };
}

test("brokers with different inter-broker listeners work together under load", {
  timeout: 120_000,
}, async () => {
  await using cluster = await startBrokers();
  const { host, port } = cluster.endpointOf(1, "PLAINTEXT");
  await using application = new Client({ bootstrap: `${host}:${port}` });
  const checkLoad = await startLoad(application);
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
  await checkLoad();

  const channel = rpc.openChannel(cluster.endpointOf(2, "PLAINTEXT"));
  onTestFinished(() => channel.close());
  const { details } = await statusOfStream(channel, rpc.replicationService.replicate, {});
  expect(details).toBe("This listener does not implement the method");
});
