import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { errorName } from "@sordini/base";
import { apis, type RequestOf } from "@sordini/wire";
import { ExactConnection } from "@sordini/client/internal";
import { withCluster } from "../bench-cluster.ts";
import { type BenchGroup, openGroups } from "../bench-groups.ts";
import { Latency } from "../latency.ts";
import { coresOf, rssMbOf, sum } from "../processes.ts";
import { type Benchmark, type Metrics, noMetrics } from "../row.ts";

const groupCount = 1000;
const groupSize = 5;
const partitionsEach = 2;
/** The broker's default heartbeat interval. */
const heartbeatIntervalMs = 5_000;
const roundsToBalanceMax = 10;

export const groupMembersBenchmarks: readonly Benchmark[] = [
  { name: `groups: ${groupCount} of ${groupSize} members`, run: measure },
];

/**
 * Measures the memory and CPU that stable KIP-848 groups add to an idle cluster, summed over its
 * three nodes. This includes one connection per member. The latencies are those of heartbeats.
 */
function measure(scale: number): Promise<Metrics> {
  return withCluster(async (bench) => {
    const { pids } = bench;
    const count = Math.ceil(groupCount * scale);
    const groups = await openGroups(bench, { count, partitions: groupSize * partitionsEach });
    const idleCores = await coresOf(pids, () => sleep(heartbeatIntervalMs));
    const idleMb = sum(pids.map(rssMbOf));
    const members = groups.flatMap((group) =>
      Array.from({ length: groupSize }, () => new Member(group)),
    );
    for (let round = 0; members.some(({ owned }) => owned !== partitionsEach); round++) {
      if (round === roundsToBalanceMax) throw new Error("The groups did not finish rebalancing");
      await heartbeatAll(members, new Latency());
    }
    const latency = new Latency();
    const cores = await coresOf(pids, async () => {
      await heartbeatAll(members, latency);
      await heartbeatAll(members, latency);
    });
    const thousandthsEach = (now: number | null, idle: number | null) =>
      now === null || idle === null ? null : ((now - idle) * 1000) / count;
    const memory = thousandthsEach(sum(pids.map(rssMbOf)), idleMb);
    return {
      ...noMetrics,
      p50Ms: latency.percentileMs(50),
      p99Ms: latency.percentileMs(99),
      details: [
        { what: "resident memory per group", measured: memory, unit: "kB" },
        { what: "CPU per group", measured: thousandthsEach(cores, idleCores), unit: "ms/s" },
      ],
    };
  });
}

/** Sends one heartbeat per member, spread evenly over the heartbeat interval. */
async function heartbeatAll(members: readonly Member[], latency: Latency): Promise<void> {
  await Promise.all(
    members.map(async (member, index) => {
      await sleep((index * heartbeatIntervalMs) / members.length);
      const sentMs = performance.now();
      await member.heartbeat();
      latency.record(performance.now() - sentMs);
    }),
  );
}

type Heartbeat = RequestOf<typeof apis.consumerGroupHeartbeat>;

/** A group member that accepts its assignment but does not fetch. */
class Member {
  readonly #group: BenchGroup;
  readonly #memberId = randomUUID();
  #connection: ExactConnection | undefined;
  #epoch = 0;
  #assignment: NonNullable<Heartbeat["topicPartitions"]> = [];

  constructor(group: BenchGroup) {
    this.#group = group;
  }

  /** The number of assigned partitions. */
  get owned(): number {
    return this.#assignment.flatMap(({ partitions }) => partitions).length;
  }

  /** Sends a heartbeat, the first of which joins the group, and acknowledges any new assignment. */
  async heartbeat(): Promise<void> {
    const subscription = { subscribedTopicNames: [this.#group.topic], rebalanceTimeoutMs: 300_000 };
    const join = this.#epoch === 0 ? { ...subscription, topicPartitions: [] } : {};
    let isAssigned = await this.#send(join);
    while (isAssigned) isAssigned = await this.#send({ topicPartitions: this.#assignment });
  }

  /** Sends one request and returns whether the response had an assignment. */
  async #send(changes: Partial<Heartbeat>): Promise<boolean> {
    const { groupId, coordinator } = this.#group;
    this.#connection ??= new ExactConnection(coordinator);
    const request = { groupId, memberId: this.#memberId, memberEpoch: this.#epoch, ...changes };
    const response = await this.#connection.request(apis.consumerGroupHeartbeat, 1, request);
    if (response.errorCode !== 0) throw new Error(`${groupId}: ${errorName(response.errorCode)}`);
    this.#epoch = response.memberEpoch;
    this.#assignment = response.assignment?.topicPartitions ?? this.#assignment;
    return response.assignment !== null;
  }
}
