import { type Command, newestMetadataVersion, topicByName } from "@sordini/metadata";
import { expect, test } from "vitest";
import { TestBroker } from "./test-broker.ts";
import { resolved, World } from "./world.ts";

/** Starts a controller and two brokers. The only replica of orders-0 is on broker 1. */
async function startCluster() {
  const supportedLevel = newestMetadataVersion;
  const world = await World.started({ controllers: 1, supportedLevel });
  const node = await world.active();
  const { controller } = node;
  const brokers = [new TestBroker(1), new TestBroker(2)] as const;
  for (const broker of brokers) {
    broker.connect(node, { supportedLevel });
    await world.time.runUntil(() => broker.image.brokers.has(broker.id));
    broker.heartbeat();
    await world.time.runUntil(() => broker.replies.at(-1)?.fenced === false);
  }
  const submit = (command: Command) => resolved(world.time, controller.submit(command));
  const assignments = [{ partition: 0, replicas: [1] }];
  const topic = { name: "orders", partitions: -1, replicationFactor: -1, assignments, configs: [] };
  await submit({ kind: "createTopics", topics: [topic], validateOnly: false });
  await submit({
    kind: "alterReassignments",
    partitions: [{ topic: "orders", partition: 0, replicas: [2] }],
    allowReplicationFactorChange: false,
    validateOnly: false,
  });
  const state = () => topicByName(controller.image, "orders")?.partitions.get(0);
  return { world, controller, brokers, submit, state };
}

test("a move that replaces every replica is not counted as an unclean election", async () => {
  const { controller, brokers, submit, state } = await startCluster();
  const [leader] = brokers;
  const { topicId = "", leaderEpoch = 0, partitionEpoch = 0 } = state() ?? {};
  const isr = brokers.map(({ id, brokerEpoch }) => ({ brokerId: id, brokerEpoch }));
  await submit({
    kind: "alterPartition",
    brokerId: leader.id,
    brokerEpoch: leader.brokerEpoch,
    incarnationId: leader.registration().incarnationId,
    changes: [{ topicId, partition: 0, leaderEpoch, partitionEpoch, isr }],
  });
  expect(state()).toMatchObject({ leader: 2, replicas: [2] });
  expect(controller.uncleanElectionCount).toBe(0);
});

test("only the election of a replica outside the ISR is counted as unclean", async () => {
  const { world, controller, brokers, state } = await startCluster();
  brokers[0].heartbeat({ offlineDirectoryIds: brokers[0].registration().directoryIds });
  await world.time.runUntil(() => state()?.leader === -1);
  expect(controller.uncleanElectionCount).toBe(0);
  // The election waits for the report of the live replica.
  const elected = controller.submit({
    kind: "electLeaders",
    election: "unclean",
    partitions: null,
  });
  const { topicId = "", leaderEpoch = 0 } = state() ?? {};
  controller.reportLogs({
    ...brokers[1].registration(),
    brokerEpoch: brokers[1].brokerEpoch,
    partitions: [
      {
        topicId,
        partition: 0,
        leaderEpoch,
        log: { logStart: 0, logEnd: 1, epochs: [{ epoch: 0, start: 0 }] },
      },
    ],
  });
  await resolved(world.time, elected);
  expect(state()?.leader).toBe(2);
  expect(controller.uncleanElectionCount).toBe(1);
});
