import type { ErrorName, Offset } from "@sordini/base";
import { configsOf } from "@sordini/metadata";
import { apis } from "@sordini/wire";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import { type RemoteHistory, storeGroup, storeTopics } from "../../checkers/remote/history.ts";
import { findDifference } from "../../checkers/remote/records.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { fetchCommitted } from "../transactions/committed-reader.ts";
import { groupKeyType, KafkaClient } from "../transactions/kafka-client.ts";
import { stateOf } from "../transactions/transaction-topics.ts";

const { tiered, expiring, switched } = storeTopics;
const coordinator = { keyType: groupKeyType, key: storeGroup } as const;
const earliestTimestamp = -2;

/** Reads and looks up old offsets with Kafka's protocol, and checks each response (I98). */
export class OldReader extends LoadLoop {
  readonly #kafka: KafkaClient;
  readonly #history: RemoteHistory;
  /** The lowest offset of a commit without a response, which may still replace a later one. */
  #offsetInDoubt = Infinity;

  constructor(cluster: SimCluster, history: RemoteHistory) {
    super();
    this.#kafka = new KafkaClient(new ClusterClient(cluster));
    this.#history = history;
  }

  /** Fetches once, at the log start if that is higher. Returns the next position. */
  async read(topic: string, position: Offset, bytesMax = 100_000): Promise<Offset> {
    const { cluster, chance } = this.#kafka.client;
    const history = this.#history;
    const state = stateOf(cluster, { topic, partition: 0 });
    if (state === undefined || state.leader < 0) return position;
    const from = Math.max(position, history.logStartOf(state));
    const brokerId = cluster.shape.racks > 0 ? chance.pick(state.replicas) : state.leader;
    const log = cluster.node(brokerId).logDirectory?.get(state);
    const isRemote = from < (log?.logStart ?? 0);
    const isAcknowledged = from < history.acknowledgedEndOf(topic);
    const onError = (error: ErrorName): void => {
      if (error !== "OFFSET_OUT_OF_RANGE" || from < history.logStartOf(state)) return;
      const isLeader = brokerId === state.leader && !this.#kafka.client.isReplaced(state);
      if (isAcknowledged && isLeader) fail(`offset ${from} of ${topic} is out of range`);
    };
    const fetch = { topic, partition: 0, brokerId, from, bytesMax, onError };
    const read = await fetchCommitted(this.#kafka, fetch);
    if (read === null) return from;
    const range = { from, to: read.to, records: read.plainRecords };
    const configs = new Map(configsOf(cluster.image, { type: "topic", name: topic }));
    const required = configs.get("cleanup.policy") === "compact" ? "none" : "all";
    const difference = findDifference(range, history.logOf(state).records, required);
    if (difference !== null) fail(`the fetch of ${topic} at ${from} on n${brokerId} ${difference}`);
    if (isRemote) cluster.counts.add("remote records read", range.records.length);
    return read.to;
  }

  protected override async next(): Promise<void> {
    const { chance, process } = this.#kafka.client;
    await process.sleep(chance.within(5, 150));
    const topic = chance.pick([tiered, tiered, expiring, switched]);
    const position = chance.between(0, this.#history.acknowledgedEndOf(topic));
    if (chance.isHit(0.15)) await this.#commit();
    else if (chance.isHit(0.3)) await this.#lookUp(topic);
    else await this.read(topic, position, chance.pick([1, 300, 100_000]));
  }

  /** Looks up the log start, or the timestamp of an acknowledged record. */
  async #lookUp(topic: string): Promise<void> {
    const { client } = this.#kafka;
    const { chance, cluster } = client;
    const history = this.#history;
    const state = stateOf(cluster, { topic, partition: 0 });
    if (state === undefined || state.leader < 0) return;
    const end = history.acknowledgedEndOf(topic);
    const known = history.logOf(state).records.filter(({ offset }) => offset < end);
    if (known.length === 0) return;
    const timestamp = chance.isHit(0.2) ? earliestTimestamp : chance.pick(known).timestamp;
    const deletedTo = history.sources.replication.committedOf(state)?.deletedTo ?? 0;
    const partitions = [{ partitionIndex: 0, currentLeaderEpoch: state.leaderEpoch, timestamp }];
    const body = { replicaId: -1, topics: [{ name: topic, partitions }] };
    const request = { api: apis.listOffsets, version: 7, body };
    const [response] = await this.#kafka.send(state.leader, [request]);
    const found = response?.topics[0]?.partitions[0];
    if (found?.errorCode !== 0) return;
    const start = history.logStartOf(state);
    const first = known.find((each) => each.offset >= start && each.timestamp >= timestamp);
    const result = `the lookup of ${timestamp} in ${topic} returned offset ${found.offset}`;
    if (first !== undefined && (found.offset < 0 || found.offset > first.offset)) {
      fail(`${result}, and skipped ${first.offset}`);
    }
    if (found.offset >= 0 && found.offset < deletedTo) fail(`${result}, which was deleted`);
    if (known.some((each) => each.offset === found.offset && each.timestamp < timestamp)) {
      fail(`${result}, which is older`);
    }
    cluster.counts.add("remote lookups checked");
  }

  /** Commits the newest offset that a consumer could have reached. */
  async #commit(): Promise<void> {
    const offset = this.#history.acknowledgedEndOf(tiered);
    const partitions = [{ partitionIndex: 0, committedOffset: offset, committedMetadata: null }];
    const topics = [{ name: tiered, topicId: "", partitions }];
    const body = { groupId: storeGroup, generationIdOrMemberEpoch: -1, memberId: "", topics };
    const reply = await this.#kafka.sendToCoordinator(
      coordinator,
      { api: apis.offsetCommit, version: 8, body },
      (response) => response.topics[0]?.partitions[0]?.errorCode,
    );
    const lowest = Math.min(this.#offsetInDoubt, offset);
    if (reply === null && this.#kafka.hasUnansweredRequests) this.#offsetInDoubt = lowest;
    if (reply?.error !== "NONE") return;
    const atMs = this.#kafka.client.process.wallMs();
    this.#history.commits.push({ topic: tiered, offset: lowest, atMs });
  }
}

function fail(text: string): never {
  throw new InvariantViolation("I98", text);
}
