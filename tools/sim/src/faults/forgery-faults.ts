import { MalformedError, type NodeId, randomUuid, utf8Encode } from "@sordini/base";
import type { ReplicaPosition, ReplicaPush, ReceiverStream } from "@sordini/broker";
import { encodeMessage } from "@sordini/controller";
import { type PartitionState, partitionsOf, topicsOf } from "@sordini/metadata";
import type { Message, Peer } from "@sordini/raft";
import { iterateBatches } from "@sordini/records";
import { noCleaningProgress } from "@sordini/replication";
import type { Chance } from "@sordini/toolkit/chance";
import { NodePeers } from "../network/node-peers.ts";
import type { Fault } from "./fault.ts";
import type { Nemesis } from "./nemesis.ts";

// These faults simulate an attacker that reaches the inter-node listeners
// (docs/design/requests.md#nodes). It knows everything that clients can learn, but no directory id.

const attackMs = 400;

/**
 * Impersonates a follower with a made-up broker epoch or directory id, and acknowledges everything
 * (F19). If the leader trusted it, records on a single disk would count as replicated.
 */
const forgedFollower: Fault = {
  name: "forged follower",
  weight: 2,
  inject(nemesis, chance) {
    const { cluster } = nemesis;
    const replicated = topicsOf(cluster.image)
      .flatMap((topic) => partitionsOf(topic))
      .filter(({ leader, replicas }) => leader >= 0 && replicas.length > 1);
    if (replicated.length === 0) return null;
    const { leader: leaderId, replicas } = chance.pick(replicated);
    const followerId = chance.pick(replicas.filter((id) => id !== leaderId));
    const known = cluster.image.brokers.get(followerId)?.brokerEpoch ?? 0;
    const brokerEpoch = known + chance.pick([0, 1, 1_000]);
    const shared = replicated.filter(
      (one) => one.leader === leaderId && one.replicas.includes(followerId),
    );
    const stream = acknowledgeAll(nemesis, shared, {
      clusterId: cluster.clusterId,
      followerId,
      brokerEpoch,
      leaderId,
      directoryIds: [randomUuid(chance.rng)],
    });
    nemesis.later(attackMs, "the attacker disconnects", () => stream.close());
    return `of n${leaderId}, as n${followerId} in epoch ${brokerEpoch}`;
  },
};

function acknowledgeAll(
  { cluster }: Nemesis,
  partitions: readonly PartitionState[],
  hello: Parameters<NodePeers["openReplication"]>[1],
): ReceiverStream {
  const peers = new NodePeers({
    process: cluster.newClient(),
    network: cluster.network,
    listeners: cluster,
    onMetadata: () => undefined,
    delayedCallFraction: 0,
    pushesInFlightMax: 16,
  });
  const target = { host: "leader", port: hello.leaderId };
  const stream = peers.openReplication(target, hello, {
    onPushes: (pushes) => {
      const positions = pushes.filter(({ error }) => error === "NONE").map(forgedPositionOf);
      stream.send({ positions, detach: [], creditBytes: 1 << 20 });
    },
    onClosed: () => undefined,
  });
  const positions = partitions.map(({ topicId, partition, leaderEpoch }): ReplicaPosition => {
    const identity = { topicId, partition, leaderEpoch, cleaning: noCleaningProgress };
    return { ...identity, attachId: 1, logStart: 0, logEnd: 0, durableEnd: 0, lastEpoch: -1 };
  });
  stream.send({ positions, detach: [], creditBytes: 1 << 20 });
  return stream;
}

/** Returns a position that says that the pushed records are already durable. */
function forgedPositionOf({ recordSets, baseOffset, ...push }: ReplicaPush): ReplicaPosition {
  let end = baseOffset;
  for (const recordSet of recordSets)
    for (const { header } of iterateBatches(recordSet)) end = header.nextOffset;
  const { topicId, partition, leaderEpoch } = push;
  const identity = { topicId, partition, leaderEpoch };
  const ends = { logStart: 0, logEnd: end, durableEnd: end, cleaning: noCleaningProgress };
  return { ...identity, attachId: 0, ...ends, lastEpoch: leaderEpoch };
}

/**
 * Impersonates a known or unknown controller (F20). It sends messages of a leader with a later
 * term, vote requests, votes and malformed bytes.
 */
const forgedController: Fault = {
  name: "forged controller",
  weight: 2,
  inject({ cluster }, chance) {
    const { network, controllerIds } = cluster;
    const process = cluster.newClient();
    const nodeId = chance.pick([...controllerIds, 999]);
    const from = { nodeId, directoryId: randomUuid(chance.rng) };
    for (const to of controllerIds) {
      const stream = network.connect({
        from: process,
        to,
        listenerRole: "controller",
        what: "attacker",
        onBroken: (side) => {
          if (side === "server") cluster.controllerAt(to)?.peerLost(nodeId, from.directoryId);
        },
      });
      for (const bytes of forgedMessages(
        cluster.active?.controller?.raft.applied ?? 0,
        to,
        chance,
      )) {
        stream.deliver("server", () => {
          if (!isAccepted(() => cluster.controllerAt(to)?.receive(from, bytes)))
            stream.break("malformed message");
        });
      }
      stream.close("client");
    }
    return `as n${nodeId}`;
  },
};

/** Returns false for a malformed message, after which a real listener closes the stream. */
function isAccepted(receive: () => void): boolean {
  try {
    receive();
    return true;
  } catch (error) {
    if (error instanceof MalformedError) return false;
    throw error;
  }
}

function forgedMessages(applied: number, to: NodeId, chance: Chance): Uint8Array[] {
  const directoryId = chance.isHit(0.5) ? null : randomUuid(chance.rng);
  const term = chance.pick([1, 100, 2 ** 40]);
  const index = applied + 1;
  const attacker: Peer = { nodeId: 999, directoryId: randomUuid(chance.rng) };
  const body = { kind: "records", payload: utf8Encode("[]") } as const;
  const prev = { index: 0, term: 0 };
  const snapshot = { index, term, voters: [attacker] };
  const bytes = new Uint8Array(1);
  const messages: Message[] = [
    { kind: "append", term, prev, commit: 1, round: 0, entries: [{ index: 1, term, body }] },
    { kind: "snapshotChunk", term, snapshot, position: 0, bytes, done: true },
    { kind: "timeoutNow", term },
    { kind: "preVote", term, last: { index, term } },
    { kind: "vote", term, last: { index, term }, transfer: true },
    { kind: "voteReply", term, granted: true },
    { kind: "appendAccepted", term, round: 1_000, match: index },
    { kind: "observe", term },
  ];
  const sent = messages.filter(() => chance.isHit(0.5));
  const encoded = sent.map((message) =>
    encodeMessage({ to: { nodeId: to, directoryId }, message }),
  );
  return chance.isHit(0.2) ? [...encoded, Uint8Array.of(9)] : encoded;
}

/**
 * Impersonates a partition's leader and asks the controller to add all live replicas to the ISR
 * (F21). If the controller trusted it, a replica that lacks records could be elected.
 */
const forgedLeader: Fault = {
  name: "forged leader",
  weight: 2,
  inject({ cluster }, chance) {
    const { image } = cluster;
    const controller = cluster.active?.controller ?? null;
    const lagging = topicsOf(image)
      .flatMap((topic) => partitionsOf(topic))
      .filter(({ leader, replicas, isr }) => leader >= 0 && isr.length < replicas.length);
    if (controller === null || lagging.length === 0) return null;
    const { topicId, partition, leader, leaderEpoch, partitionEpoch, replicas } =
      chance.pick(lagging);
    const epochOf = (id: NodeId) => image.brokers.get(id)?.brokerEpoch ?? 0;
    const live = replicas.filter((id) => image.brokers.get(id)?.fenced === false);
    const isr = live.map((id) => ({ brokerId: id, brokerEpoch: epochOf(id) }));
    const sender = { brokerId: leader, brokerEpoch: epochOf(leader) };
    void controller.submit({
      kind: "alterPartition",
      ...sender,
      incarnationId: randomUuid(chance.rng),
      changes: [{ topicId, partition, leaderEpoch, partitionEpoch, isr }],
    });
    return `as n${leader}, of partition ${partition}`;
  },
};

export const forgeryFaults: readonly Fault[] = [forgedFollower, forgedController, forgedLeader];
