import { assert, isFailure, Prng, randomBelow } from "@sordini/base";
import * as fc from "fast-check";
import { brokerModes } from "@sordini/model";
import {
  type BrokerMode,
  type Command,
  emptyImage,
  type Image,
  type MetadataRecord,
  newestMetadataVersion,
  plan,
  type PlanContext,
  reassignmentsOf,
  replay,
  type RequestedReassignment,
  topicByName,
  topicsOf,
} from "../src/index.ts";
import { uuidOf } from "./world.ts";

export interface Step {
  readonly before: Image;
  readonly command: Command;
  readonly records: readonly MetadataRecord[];
  readonly after: Image;
}

const brokerId = fc.integer({ min: 1, max: 4 });
const name = fc.constantFrom("a.x", "b", "a_x");

/** Builds a command from the current image, so that most commands succeed. */
type Move = (image: Image, rng: Prng) => Command;

const moves: readonly [number, fc.Arbitrary<Move>][] = [
  [3, fc.tuple(brokerId, fc.nat(3), fc.boolean()).map(register)],
  [4, brokerId.map((id) => ofBroker(id, "unfenceBroker"))],
  [2, brokerId.map((id) => ofBroker(id, "fenceBroker"))],
  [1, brokerId.map((id) => ofBroker(id, "shutDownBroker"))],
  [1, brokerId.map(takeIds)],
  [1, brokerId.map((brokerId) => () => ({ kind: "unregisterBroker", brokerId }))],
  [3, fc.tuple(name, fc.integer({ min: 1, max: 3 }), fc.boolean()).map(create)],
  [1, name.map((name) => () => ({ kind: "deleteTopics", names: [name], topicIds: [] }))],
  [1, name.map(grow)],
  [6, fc.tuple(name, fc.nat(15)).map(alterIsr)],
  [1, fc.tuple(name, brokerId).map(resign)],
  [1, fc.constantFrom("preferred" as const, "unclean" as const).map(elect)],
  [1, fc.tuple(name, fc.constantFrom("1", "2", null)).map(configure)],
  [4, fc.tuple(fc.nat(1), fc.shuffledSubarray([1, 2, 3, 4], { minLength: 2 })).map(reassign)],
  [2, fc.constant(cancel)],
  [6, brokerId.map(catchUp)],
  [1, fc.tuple(name, fc.integer({ min: 1, max: 4 })).map(resize)],
  [2, fc.tuple(brokerId, fc.constantFrom(...brokerModes)).map(setMode)],
];

const move = fc.oneof(...moves.map(([weight, arbitrary]) => ({ weight, arbitrary })));

/** Generates random histories of one cluster, in which each plan commits immediately. */
export const history: fc.Arbitrary<readonly Step[]> = fc
  .tuple(fc.array(move, { minLength: 30, maxLength: 110, size: "max" }), fc.nat())
  .map(([moves, seed]) => runHistory(moves, new Prng(seed)));

function runHistory(moves: readonly Move[], rng: Prng): readonly Step[] {
  const context = contextWith(rng);
  const steps: Step[] = [];
  // Start with three live brokers, because most commands would fail in an empty cluster.
  let image = [1, 2, 3].reduce(joinCluster, emptyImage);
  for (const next of moves) {
    const before = image;
    const command = next(image, rng);
    const planned = plan(image, command, context);
    if (isFailure(planned)) continue;
    image = planned.records.reduce(replay, image);
    steps.push({ before, command, records: planned.records, after: image });
  }
  return steps;
}

export function contextWith(rng: Prng): PlanContext {
  return {
    rng,
    staticConfigs: new Map([["num.partitions", "2"]]),
  };
}

function joinCluster(image: Image, brokerId: number): Image {
  const rng = new Prng(brokerId);
  const moves = [register([brokerId, 0, false]), ofBroker(brokerId, "unfenceBroker")];
  return moves.reduce((image, next) => {
    const planned = plan(image, next(image, rng), contextWith(rng));
    assert(!isFailure(planned), "a broker can join an empty cluster");
    return planned.records.reduce(replay, image);
  }, image);
}

function register([brokerId, process, clean]: [number, number, boolean]): Move {
  return () => ({
    kind: "registerBroker",
    brokerId,
    incarnationId: uuidOf(`process-${process}-`),
    directoryIds: [uuidOf(process === 3 ? "other-disk" : "disk")],
    endpoints: [],
    rack: process === 0 ? null : `rack-${brokerId % 2}`,
    wasCleanShutdown: clean,
    supportedLevel: newestMetadataVersion,
  });
}

function ofBroker(
  brokerId: number,
  kind: "unfenceBroker" | "fenceBroker" | "shutDownBroker",
): Move {
  return (image) => {
    const brokerEpoch = image.brokers.get(brokerId)?.brokerEpoch ?? 0;
    return { kind, brokerId, brokerEpoch };
  };
}

function takeIds(brokerId: number): Move {
  return (image) => ({ kind: "allocateProducerIds", ...processOf(image, brokerId) });
}

function processOf(image: Image, brokerId: number) {
  const { brokerEpoch = 0, incarnationId = uuidOf("unknown") } = image.brokers.get(brokerId) ?? {};
  return { brokerId, brokerEpoch, incarnationId };
}

function create([name, replicationFactor, unclean]: [string, number, boolean]): Move {
  const configs = unclean ? [{ key: "unclean.leader.election.enable", value: "true" }] : [];
  const topic = { name, partitions: -1, replicationFactor, assignments: [], configs };
  return () => ({ kind: "createTopics", topics: [topic], validateOnly: false });
}

function grow(name: string): Move {
  return (image) => {
    const count = (topicByName(image, name)?.partitions.size ?? 0) + 1;
    const topics = [{ name, count, assignments: [] }];
    return { kind: "createPartitions", topics, validateOnly: false };
  };
}

/**
 * The leader proposes a subset of the replicas that includes itself, sometimes with a stale epoch.
 */
function alterIsr([name, mask]: [string, number]): Move {
  return (image, rng) => {
    const topic = topicByName(image, name);
    const partition = randomBelow(rng, Math.max(topic?.partitions.size ?? 1, 1));
    const state = topic?.partitions.get(partition);
    const leader = state?.leader ?? 1;
    const epochOf = (id: number) => image.brokers.get(id)?.brokerEpoch ?? 0;
    const isr = (state?.replicas ?? [1])
      .filter((id, i) => id === leader || (mask >>> i) & 1)
      .map((id) => ({ brokerId: id, brokerEpoch: epochOf(id) }));
    const change = {
      topicId: topic?.topicId ?? uuidOf("nothing"),
      partition,
      leaderEpoch: state?.leaderEpoch ?? 0,
      partitionEpoch: (state?.partitionEpoch ?? 0) - (randomBelow(rng, 8) === 0 ? 1 : 0),
      isr,
    };
    return { kind: "alterPartition", ...processOf(image, leader), changes: [change] };
  };
}

/** A broker asks to leave the ISR of the topic's first partition, whether or not it is a member. */
function resign([name, brokerId]: [string, number]): Move {
  return (image) => {
    const state = topicByName(image, name)?.partitions.get(0);
    const {
      topicId = uuidOf("nothing"),
      leaderEpoch = 0,
      partitionEpoch = 0,
      isr = [],
    } = state ?? {};
    const left = isr.filter((member) => member !== brokerId);
    const members = left.map((member) => ({ brokerId: member, brokerEpoch: -1 }));
    const change = { topicId, partition: 0, leaderEpoch, partitionEpoch, isr: members };
    return { kind: "alterPartition", ...processOf(image, brokerId), changes: [change] };
  };
}

function elect(election: "preferred" | "unclean"): Move {
  return () => ({ kind: "electLeaders", election, partitions: null });
}

function configure([name, value]: [string, string | null]): Move {
  const resource = { type: "topic", name } as const;
  const changes = [{ resource, key: "min.insync.replicas", value }];
  return () => ({ kind: "alterConfigs", changes, validateOnly: false });
}

/** Moves the first partition of an existing topic to those of the brokers that are registered. */
function reassign([choice, brokerIds]: [number, readonly number[]]): Move {
  return (image) => {
    const topics = topicsOf(image);
    const topic = topics[choice % topics.length]?.name ?? "";
    const replicas = brokerIds.filter((id) => image.brokers.has(id));
    return alterReassignment({ topic, partition: 0, replicas });
  };
}

/** Cancels the first running move. */
function cancel(image: Image): Command {
  const { topicId = "", partition = 0 } = reassignmentsOf(image)[0] ?? {};
  const topic = image.topics.get(topicId)?.name ?? "";
  return alterReassignment({ topic, partition, replicas: null });
}

function alterReassignment(request: RequestedReassignment): Command {
  return {
    kind: "alterReassignments",
    partitions: [request],
    allowReplicationFactorChange: true,
    validateOnly: false,
  };
}

/** The leader of the first moving partition proposes to add one replica to the ISR. */
function catchUp(choice: number): Move {
  return (image) => {
    const [state] = reassignmentsOf(image);
    if (state === undefined) return { kind: "alterPartition", ...processOf(image, 1), changes: [] };
    const behind = state.replicas.filter((id) => !state.isr.includes(id));
    const joining = behind.slice(choice % behind.length).slice(0, 1);
    const isr = [...state.isr, ...joining].map((id) => processOf(image, id));
    const changes = [{ ...state, isr }];
    return { kind: "alterPartition", ...processOf(image, state.leader), changes };
  };
}

function resize([topic, replicationFactor]: [string, number]): Move {
  return () => ({ kind: "alterReplicationFactor", topic, replicationFactor, validateOnly: false });
}

function setMode([brokerId, mode]: [number, BrokerMode]): Move {
  return () => ({ kind: "setBrokerMode", brokerId, mode, validateOnly: false });
}
