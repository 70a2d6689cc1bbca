// `npm run task bench:balancer -- [part of a case's name]`: measures the balancer's planner with
// 100 brokers and 100,000 partitions. Prints a JSON line per case, with its CPU time and longest
// step.

import { Prng, randomUuid } from "@sordini/base";
import {
  type BalanceInput,
  type DiskReport,
  diskUsageOf,
  emptyImage,
  type MetadataRecord,
  type PlacementBroker,
  placeReplicas,
  planBalance,
  replayAll,
} from "@sordini/metadata";
import { rounded } from "./latency.ts";

interface Case {
  readonly name: string;
  /** The brokers that hold replicas at the start. */
  readonly usedBrokers: number;
  readonly partitionsPerTopic: number;
  readonly drain?: readonly number[];
}

const brokerCount = 100;
const partitionCount = 100_000;
const cases: readonly Case[] = [
  { name: "no broker added", usedBrokers: 100, partitionsPerTopic: 100 },
  { name: "10 brokers added", usedBrokers: 90, partitionsPerTopic: 100 },
  { name: "50 brokers added", usedBrokers: 50, partitionsPerTopic: 100 },
  { name: "10 brokers added, large topics", usedBrokers: 90, partitionsPerTopic: 10_000 },
  { name: "10 brokers added, one-partition topics", usedBrokers: 90, partitionsPerTopic: 1 },
  { name: "5 brokers drained", usedBrokers: 100, partitionsPerTopic: 100, drain: [1, 2, 3, 4, 5] },
];

const rng = new Prng(1);
const brokers: readonly PlacementBroker[] = Array.from({ length: brokerCount }, (_, brokerId) => ({
  brokerId,
  rack: `rack-${brokerId % 3}`,
  live: true,
}));

const [wanted = ""] = process.argv.slice(2);
for (const each of cases.filter(({ name }) => name.includes(wanted))) {
  console.log(JSON.stringify({ case: each.name, ...measure(inputOf(each)) }));
}

function measure(input: BalanceInput) {
  const steps = planBalance(input);
  const startMs = cpuTimeMs();
  let longestStepMs = 0;
  for (let stepStartMs = startMs; ; ) {
    const step = steps.next();
    const nowMs = cpuTimeMs();
    longestStepMs = Math.max(longestStepMs, nowMs - stepStartMs);
    stepStartMs = nowMs;
    if (step.done !== true) continue;
    const cpuMs = Math.round(nowMs - startMs);
    return { moves: step.value.moves.length, cpuMs, longestStepMs: rounded(longestStepMs) };
  }
}

/** The CPU time of this thread, which other processes disturb much less than the elapsed time. */
function cpuTimeMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}

function inputOf({ usedBrokers, partitionsPerTopic, drain = [] }: Case): BalanceInput {
  const records = brokers.map(registrationOf);
  const logs = brokers.map((): DiskReport["logs"][number][] => []);
  // Placing every topic would take much longer than the plan, so the topics reuse placements.
  const placements = placeReplicas(brokers.slice(0, usedBrokers), {
    partitions: 2_000,
    replicationFactor: 3,
    rng,
  });
  let topicId = "";
  for (let index = 0; index < partitionCount; index++) {
    const partition = index % partitionsPerTopic;
    if (partition === 0) {
      topicId = randomUuid(rng);
      records.push({ kind: "topic", v: 1, topicId, name: `topic-${index}`, internal: false });
    }
    const replicas = placements[index % placements.length] as readonly number[];
    const isr = replicas.toSorted((a, b) => a - b);
    const leadership = { isr, leader: replicas[0] as number, leaderEpoch: 0, partitionEpoch: 0 };
    records.push({ kind: "partition", v: 1, topicId, partition, replicas, ...leadership });
    const log = { topicId, partition, sizeBytes: rng.uint32() >>> 2 };
    for (const brokerId of replicas) logs[brokerId]?.push(log);
  }
  return {
    image: replayAll(emptyImage, records),
    scope: drain.length > 0 ? "drain" : "balance",
    disks: new Map(logs.map((each, brokerId) => [brokerId, usageOf(brokerId, each)])),
    diskPercentMax: 80,
    lost: new Set(),
    unreachable: new Set(),
    drain,
  };
}

function registrationOf({ brokerId, rack }: PlacementBroker): MetadataRecord {
  return {
    kind: "brokerRegistered",
    v: 1,
    brokerId,
    brokerEpoch: 1,
    incarnationId: randomUuid(rng),
    directoryIds: [],
    supportedLevel: 1,
    endpoints: [],
    rack,
    fenced: false,
    inControlledShutdown: false,
  };
}

function usageOf(brokerId: number, logs: DiskReport["logs"]) {
  const capacityBytes = 8 * 2 ** 40;
  const freeBytes = logs.reduce((free, { sizeBytes }) => free - sizeBytes, capacityBytes);
  return diskUsageOf({ brokerId, brokerEpoch: 1, capacityBytes, freeBytes, logs });
}
