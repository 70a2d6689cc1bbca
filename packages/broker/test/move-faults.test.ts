import { isFailure, type NodeId, Prng, randomBelow } from "@sordini/base";
import { expect, test } from "vitest";
import type { Sent } from "./client.ts";
import { TestCluster } from "./cluster.ts";
import { Mover } from "./moving-cluster.ts";

const brokerIds = [1, 2, 3, 4];
const seeds = [1, 2, 3, 4];

test.each(seeds)("moves and faults lose no record and leave no log (seed %i)", async (seed) => {
  const rng = new Prng(seed);
  const pick = (): NodeId => brokerIds[randomBelow(rng, brokerIds.length)]!;
  const cluster = await TestCluster.start(brokerIds);
  const { controller, network, time } = cluster;
  const mover = new Mover(cluster);
  mover.setRate(8);
  const ref = await cluster.topic("flights", { replicas: [1, 2] });
  const writes = new Map<string, Sent>();
  const request = (replicas: readonly NodeId[] | null) =>
    controller.submit({
      kind: "alterReassignments",
      partitions: [{ topic: "flights", partition: 0, replicas }],
      allowReplicationFactorChange: true,
      validateOnly: false,
    });
  const toggle = async (id: NodeId): Promise<void> => {
    if (!network.brokers.has(id)) return void (await cluster.launch(id));
    cluster.losePower(id);
    controller.fence(id);
  };
  const actions: readonly (() => unknown)[] = [
    () => request([...new Set([pick(), pick(), pick()])]),
    () => request([pick()]),
    () => request(null),
    () => toggle(pick()),
    () => controller.pauseMetadata(pick()),
    () => controller.resumeMetadata(),
  ];

  for (let step = 0; step < 80; step++) {
    await actions[randomBelow(rng, actions.length)]!();
    const { leader } = cluster.state(ref);
    const value = `record ${step}`;
    if (network.brokers.has(leader)) writes.set(value, cluster.at(leader).send(ref, [value]));
    await time.advance([0, 0.25, 1, 100][randomBelow(rng, 4)]!);
  }
  controller.resumeMetadata();
  for (const id of brokerIds) if (!network.brokers.has(id)) await cluster.startBroker(id);
  await mover.finish(ref);
  await time.advance(1_000);

  const { leader, replicas, isr } = cluster.state(ref);
  const acknowledged = [...writes]
    .filter(([, { responses }]) => responses.some((response) => !isFailure(response)))
    .map(([value]) => value);
  expect(await cluster.at(leader).read(ref)).toEqual(expect.arrayContaining(acknowledged));
  expect(isr).toEqual(replicas.toSorted((a, b) => a - b));
  expect(brokerIds.filter((id) => mover.filesOn(id, ref).length > 0)).toEqual(isr);
});
