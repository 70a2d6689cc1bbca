import type { TransactionResult } from "@sordini/model";
import { apis } from "@sordini/wire";
import { baseTimeMs, batch, type TestRecord } from "./batches.ts";
import {
  deleteRecordsRequest,
  describeConfigsRequest,
  newTopic,
  produceRequest,
  type Topic,
  topicResource,
} from "./fixtures.ts";
import { readToEnd } from "./read-to-end.ts";
import type { Request, Session } from "./session.ts";
import { createProducer, end, type Producer, retry, writeRequest } from "./transaction-fixtures.ts";

export const nodeIds = [1, 2];

/** The nine offsets that are written between two events. */
export interface Round {
  readonly firstOffset: number;
  readonly endOffset: number;
  readonly timestamp: number;
  readonly leaderEpoch: number;
}

/**
 * A partition with two replicas, and the events that give its log a history. Each event waits for
 * its effect, and leaves the session pointing at the leader.
 */
export class LogHistory {
  readonly session: Session;
  readonly topic: Topic;
  readonly rounds: Round[] = [];
  leaderEpoch = 0;
  /** The cleaner has removed, or will remove, the records of the key "shared" below this offset. */
  compactedEnd = 0;
  #leaderId = 1;
  #open: Producer | null = null;

  private constructor(session: Session, topic: Topic) {
    this.session = session;
    this.topic = topic;
  }

  static async create(session: Session): Promise<LogHistory> {
    const name = session.names.create("topic");
    const assignments = [{ partitionIndex: 0, brokerIds: nodeIds }];
    const topics = [{ ...newTopic(name), numPartitions: -1, replicationFactor: -1, assignments }];
    const [created] = (await session.send(apis.createTopics, { topics })).topics;
    if (created?.errorCode !== 0)
      throw new Error(`Cannot create ${name}: ${created?.errorMessage}`);
    const history = new LogHistory(session, { name, topicId: created.topicId });
    await history.settle();
    return history;
  }

  /**
   * Writes a plain batch, and an aborted transaction around a committed one. The last transaction
   * stays open until the next round aborts it.
   */
  async writeRound(): Promise<void> {
    await this.#abortOpen();
    const round = this.rounds.length;
    const timestamp = baseTimeMs + 10 * (round + 1);
    const keys = ["shared", `first${round}`, `second${round}`];
    const firstOffset = await this.#writePlain(keys.map((key) => ({ key, value: key, timestamp })));
    const aborted = await this.#begin(`aborted${round}`);
    await this.#end(await this.#begin(`committed${round}`), "commit");
    // If the cleaner took this record for a committed one, it would remove the plain record.
    const overwrite = { topic: this.topic, value: `first${round}`, sequence: 1 };
    await this.#produce(writeRequest(aborted, overwrite));
    await this.#end(aborted, "abort");
    this.#open = await this.#begin(`open${round}`);
    const endOffset = await this.#offsetAt(-1);
    this.rounds.push({ firstOffset, endOffset, timestamp, leaderEpoch: this.leaderEpoch });
  }

  /** Makes the follower the leader. */
  async elect(): Promise<void> {
    const next = this.#followerId;
    await this.#assign([next, this.#leaderId]);
    const topicPartitions = [{ topic: this.topic.name, partitions: [0] }];
    await this.session.until(`node ${next} leads`, async () => {
      await this.session.send(apis.electLeaders, { electionType: 0, topicPartitions });
      await this.settle();
      return this.#leaderId === next;
    });
  }

  /** Deletes the follower's log, and elects the follower once it has copied the leader's. */
  async move(): Promise<void> {
    await this.#assign([this.#leaderId]);
    await this.#assign([this.#leaderId, this.#followerId]);
    await this.elect();
  }

  /** Deletes the records below the given number of offsets of the latest round. */
  async deleteRecords(count: number): Promise<void> {
    const offset = (this.rounds.at(-1) as Round).firstOffset + count;
    await this.session.send(apis.deleteRecords, deleteRecordsRequest(this.topic, offset));
  }

  /** Lets retention delete every record. */
  async expire(): Promise<void> {
    await this.#abortOpen();
    await this.#configure({ "retention.ms": "1" });
    await this.session.until("the log is empty", async () => {
      return (await this.#offsetAt(-2)) === (await this.#offsetAt(-1));
    });
    await this.#configure({ "retention.ms": "-1" });
  }

  /** Compacts everything that has been written so far. */
  async compact(): Promise<void> {
    await this.#abortOpen();
    this.compactedEnd = await this.#writePlain([{ key: "shared", value: "latest" }]);
    await this.#configure({
      "cleanup.policy": "compact,delete",
      "min.cleanable.dirty.ratio": "0",
      "segment.ms": "1",
    });
    // Kafka measures the age of a segment by the timestamps of its records.
    await this.#writePlain([
      { key: `roll${this.rounds.length}`, value: "", timestamp: Date.now() },
    ]);
    await this.#configure({ "segment.ms": "604800000" });
    await this.settle();
  }

  /** Waits until all replicas are in sync, and the leader serves its compacted log. */
  async settle(replicas?: readonly number[]): Promise<void> {
    const { session, topic } = this;
    await session.until(`${topic.name} is served`, async () => {
      const states = [];
      for (session.nodeId of nodeIds) {
        const request = { topics: [{ name: topic.name }], allowAutoTopicCreation: false };
        states.push((await session.send(apis.metadata, request)).topics[0]?.partitions[0]);
      }
      const [state, other] = states;
      if (state === undefined || JSON.stringify(state) !== JSON.stringify(other)) return false;
      const { leaderId, leaderEpoch, replicaNodes, isrNodes } = state;
      if (replicas !== undefined && replicas.join() !== replicaNodes.join()) return false;
      if (leaderId < 0 || isrNodes.length < replicaNodes.length) return false;
      this.#leaderId = leaderId;
      this.leaderEpoch = leaderEpoch;
      session.nodeId = leaderId;
      return (await this.#offsetAt(-1)) >= 0;
    });
    await session.until(`${topic.name} is compacted`, async () => {
      const offset = await this.#offsetAt(-2);
      const { first, records } = await readToEnd(session, topic, { offset });
      // A moved replica refuses to serve until it has been compacted.
      if (first.errorCode !== 0) return false;
      return !records.some((each) => each.key === "shared" && each.offset < this.compactedEnd);
    });
  }

  get #followerId(): number {
    return this.#leaderId === 1 ? 2 : 1;
  }

  async #assign(replicas: readonly number[]): Promise<void> {
    const topics = [{ name: this.topic.name, partitions: [{ partitionIndex: 0, replicas }] }];
    await this.session.send(apis.alterPartitionReassignments, { topics });
    await this.settle(replicas);
  }

  /** Kafka shows a change before it has applied it, so only a second change proves the first. */
  async #configure(values: Readonly<Record<string, string>>): Promise<void> {
    const { session, topic } = this;
    for (const value of ["1000000", "1000001"]) {
      const entries = Object.entries({ ...values, "max.message.bytes": value });
      const configs = entries.map(([name, text]) => ({ name, configOperation: 0, value: text }));
      const resources = [{ ...topicResource(topic), configs }];
      await session.send(apis.incrementalAlterConfigs, { resources, validateOnly: false });
      for (session.nodeId of [this.#followerId, this.#leaderId]) {
        await session.until("the broker has the new configs", async () => {
          const request = describeConfigsRequest(topic, ["max.message.bytes"]);
          const { results } = await session.send(apis.describeConfigs, request);
          return results[0]?.configs[0]?.value === value;
        });
      }
    }
  }

  async #offsetAt(timestamp: number): Promise<number> {
    const partitions = [{ partitionIndex: 0, timestamp, currentLeaderEpoch: this.leaderEpoch }];
    const request = { replicaId: -1, topics: [{ name: this.topic.name, partitions }] };
    const { topics } = await this.session.send(apis.listOffsets, request);
    return topics[0]?.partitions[0]?.offset ?? -1;
  }

  #writePlain(records: readonly TestRecord[]): Promise<number> {
    return this.#produce(produceRequest(this.topic, batch(records)));
  }

  async #produce(request: Request<typeof apis.produce>): Promise<number> {
    const { baseOffset } = await retry(this.session, "Produce", async () => {
      const { responses } = await this.session.send(apis.produce, request);
      return responses[0]?.partitionResponses[0] ?? { errorCode: -1, baseOffset: -1 };
    });
    return baseOffset;
  }

  async #begin(value: string): Promise<Producer> {
    const producer = await this.#atCoordinator(() => createProducer(this.session, 2));
    await this.#produce(writeRequest(producer, { topic: this.topic, value }));
    return producer;
  }

  async #end(producer: Producer, result: TransactionResult): Promise<void> {
    await this.#atCoordinator(() => end(this.session, producer, result));
  }

  async #abortOpen(): Promise<void> {
    if (this.#open !== null) await this.#end(this.#open, "abort");
    this.#open = null;
  }

  /** The transaction log has one partition, so all ids have the same coordinator. */
  async #atCoordinator<T>(send: () => Promise<T>): Promise<T> {
    const { session } = this;
    const { nodeId } = await retry(session, "FindCoordinator", () => {
      return session.send(apis.findCoordinator, { keyType: 1, key: "any" }, { version: 3 });
    });
    session.nodeId = nodeId;
    const result = await send();
    session.nodeId = this.#leaderId;
    return result;
  }
}
