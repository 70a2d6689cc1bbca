import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { errorName } from "@sordini/base";
import { ExactConnection, type ExactConnectionOptions } from "@sordini/client/internal";
import { apis, type RequestOf } from "@sordini/wire";
import { isSuccess } from "../bench-groups.ts";

export const groupSize = 5;
/** The topic that all groups read. It stays empty, and has one partition for each member. */
export const quietTopic = "quiet";
/** Kafka's default for both heartbeats and automatic commits. */
const intervalMs = 5_000;
/** Kafka's default for `reconnect.backoff.max.ms`. */
const retryMs = 1_000;

type Heartbeat = RequestOf<typeof apis.consumerGroupHeartbeat>;

/**
 * A member of a KIP-848 group, with one connection. It waits in a fetch for five seconds, and then
 * sends a heartbeat. The owner of partition 0 also commits an offset.
 */
export class Member {
  /** The time of the last successful heartbeat with exactly one partition. */
  balancedAtMs = -1;
  /** How often the member has lost its place in the group. */
  evictions = 0;
  readonly #groupId: string;
  readonly #address: ExactConnectionOptions;
  readonly #memberId = randomUUID();
  #connection: ExactConnection | undefined;
  #isStopped = false;
  #epoch = 0;
  #assignment: NonNullable<Heartbeat["topicPartitions"]> = [];

  constructor(groupId: string, address: ExactConnectionOptions) {
    this.#groupId = groupId;
    this.#address = address;
  }

  /** Runs until `stop`, and reconnects if necessary. Rejects if the broker refuses a request. */
  async run(): Promise<void> {
    await sleep(Math.random() * intervalMs);
    while (!this.#isStopped) {
      using connection = new ExactConnection(this.#address);
      this.#connection = connection;
      try {
        for (;;) {
          if (await this.#heartbeat(connection)) await this.#consume(connection);
          else await sleep(retryMs);
        }
      } catch (error) {
        if (!connection.isClosed) throw error;
      }
      await sleep(retryMs * (0.5 + Math.random()));
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#connection?.[Symbol.dispose]();
  }

  /** Joins if necessary, and acknowledges any new assignment. Returns false to be retried. */
  async #heartbeat(connection: ExactConnection): Promise<boolean> {
    const subscription = { subscribedTopicNames: [quietTopic], rebalanceTimeoutMs: 300_000 };
    const response = await connection.request(apis.consumerGroupHeartbeat, 1, {
      groupId: this.#groupId,
      memberId: this.#memberId,
      memberEpoch: this.#epoch,
      topicPartitions: this.#assignment,
      ...(this.#epoch === 0 ? subscription : {}),
    });
    if (["UNKNOWN_MEMBER_ID", "FENCED_MEMBER_EPOCH"].includes(errorName(response.errorCode))) {
      this.evictions += 1;
      this.#epoch = 0;
      this.#assignment = [];
      return false;
    }
    if (!isSuccess(response)) return false;
    this.#epoch = response.memberEpoch;
    this.#assignment = response.assignment?.topicPartitions ?? this.#assignment;
    return response.assignment === null || this.#heartbeat(connection);
  }

  async #consume(connection: ExactConnection): Promise<void> {
    const owned = this.#assignment.flatMap(({ partitions }) => partitions);
    if (owned.length === 0) return sleep(intervalMs);
    if (owned.length === 1) this.balancedAtMs = performance.now();
    if (owned.includes(0)) await this.#commit(connection);
    const partitions = owned.map((partition) => {
      return { partition, fetchOffset: 0, partitionMaxBytes: 1 << 20 };
    });
    const topics = [{ topic: quietTopic, partitions }];
    const request = { maxWaitMs: intervalMs, minBytes: 1, topics };
    const { responses } = await connection.request(apis.fetch, 12, request);
    if (!responses.flatMap((each) => each.partitions).every(isSuccess)) await sleep(retryMs);
  }

  async #commit(connection: ExactConnection): Promise<void> {
    const partitions = [{ partitionIndex: 0, committedOffset: 0, committedMetadata: "" }];
    const { topics } = await connection.request(apis.offsetCommit, 9, {
      groupId: this.#groupId,
      memberId: this.#memberId,
      generationIdOrMemberEpoch: this.#epoch,
      topics: [{ name: quietTopic, partitions }],
    });
    if (!topics.flatMap((each) => each.partitions).every(isSuccess)) await sleep(retryMs);
  }
}
