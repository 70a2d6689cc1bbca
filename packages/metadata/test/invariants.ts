import { assert } from "@sordini/base";
import {
  brokerModeOf,
  completeReplicas,
  type Image,
  isLive,
  partitionsIn,
  type PartitionState,
  reassignmentsOf,
} from "../src/index.ts";

/** Checks the invariants of a single image. */
export function checkImage(image: Image): void {
  let replicas = 0;
  const moving = new Set(reassignmentsOf(image));
  const imbalanced = new Set(partitionsIn(image, image.imbalancedPartitions));
  for (const topic of image.topics.values()) {
    assert(image.topicIds.get(topic.name) === topic.topicId, "topic names and ids agree");
    for (const state of topic.partitions.values()) {
      replicas += state.replicas.length;
      checkPartition(image, state);
      assert(moving.delete(state) === "reassignment" in state, "the index holds exactly the moves");
      assert(
        imbalanced.delete(state) === (state.leader !== state.replicas[0]),
        "the index holds exactly the partitions without their preferred leader",
      );
    }
  }
  assert(image.topicIds.size === image.topics.size, "no name without a topic");
  const dotted = [...image.topicIds.keys()].filter((name) => /[._]/.test(name)).sort();
  const colliding = [...image.collidingNames.values()].flat().sort();
  assert(dotted.join() === colliding.join(), "the index holds each name with a dot once");
  const indexed = image.replicasByBroker
    .values()
    .flatMap((held) => held.values().map((numbers) => numbers.length));
  assert(
    indexed.every((size) => size > 0),
    "the index holds no empty topic",
  );
  assert(indexed.reduce((a, b) => a + b, 0) === replicas, "the index holds each replica once");
  for (const broker of image.brokers.values()) {
    assert(broker.brokerEpoch <= image.lastBrokerEpoch, "broker epochs are counted");
  }
}

function checkPartition(image: Image, state: PartitionState): void {
  const { replicas, isr, leader, topicId, partition } = state;
  assert(
    completeReplicas(state).every((id) => image.brokers.has(id)),
    "an unregistered broker is neither in sync nor eligible (I72)",
  );
  assert(
    isr.every((member) => replicas.includes(member)),
    "the ISR is a subset of the replicas",
  );
  assert(leader === -1 || isr.includes(leader), "the leader is in sync");
  assert(new Set(replicas).size === replicas.length, "no broker holds two replicas");
  for (const id of replicas) {
    const held = image.replicasByBroker.get(id)?.get(topicId);
    assert(held?.includes(partition) === true, "the index holds the replica");
  }
  for (const id of isr) {
    const gone = image.brokers.get(id)?.fenced ?? true;
    assert(!gone || isr.length === 1, `fenced broker ${id} is in sync only as the last (I25)`);
    assert(!gone || leader === -1, `fenced broker ${id} does not lead`);
  }
  const hasLiveMember = isr.some((id) => isLive(image.brokers.get(id)));
  assert(leader !== -1 || !hasLiveMember, "a live in-sync replica is elected");
  const isActive = (id: number) => brokerModeOf(image, id) === "active";
  const hasSuccessor = isr.some((id) => isActive(id) && isLive(image.brokers.get(id)));
  assert(isActive(leader) || !hasSuccessor, "only an active broker leads, if one can");
}

/** Checks the invariants between two consecutive images. */
export function checkStep(before: Image, after: Image): void {
  assert(after.lastBrokerEpoch >= before.lastBrokerEpoch, "broker epochs never go back");
  assert(after.nextProducerId >= before.nextProducerId, "producer ids never go back (I29)");
  for (const topic of after.topics.values()) {
    const earlier = before.topics.get(topic.topicId);
    if (earlier === undefined || earlier === topic) continue;
    assert(earlier.name === topic.name, "a topic keeps its name");
    for (const state of topic.partitions.values()) {
      const was = earlier.partitions.get(state.partition);
      if (was === undefined || was === state) continue;
      assert(state.leaderEpoch >= was.leaderEpoch, "leader epochs never go back");
      assert(
        state.partitionEpoch > was.partitionEpoch,
        "a change raises the partition epoch (I19)",
      );
      const sameLeader = state.leader === was.leader;
      assert(sameLeader || state.leaderEpoch > was.leaderEpoch, "a new leader has a new epoch");
      const hasRemoved = was.replicas.some((id) => !state.replicas.includes(id));
      assert(!hasRemoved || state.leaderEpoch > was.leaderEpoch, "a removal starts a new epoch");
      assert(
        state.isr.every((id) => was.replicas.includes(id)),
        "a new replica starts out of sync",
      );
    }
  }
}
