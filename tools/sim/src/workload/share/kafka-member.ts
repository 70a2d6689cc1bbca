import {
  errorName,
  type Millis,
  type NodeId,
  type Offset,
  recordBatchBytesMax,
} from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import { acknowledgeTypes } from "@sordini/model";
import { iterateBatches, iterateRecords, recordBytesOf } from "@sordini/records";
import { apis } from "@sordini/wire";
import {
  jobPartitions,
  jobsTopic,
  type SentAcknowledgement,
} from "../../checkers/share/history.ts";
import { longDelayMs } from "../../checkers/share/outcomes.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import type { Request, Response } from "../../network/kafka-socket.ts";
import { ClusterClient, type Location } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { groupKeyType, KafkaClient } from "../transactions/kafka-client.ts";
import { textOf } from "./job-log.ts";
import type { ObservedGroup } from "./observed-group.ts";

type Fetched = Response<typeof apis.shareFetch>["responses"][number]["partitions"][number];
type SessionRequest = Request<typeof apis.shareAcknowledge>;

const decompression = { compression: nodeCompression, bytesMax: recordBatchBytesMax };
const types = ["accept", "accept", "accept", "accept", "release", "release", "reject"] as const;

/** A share group member that speaks Kafka's protocol, and often misbehaves. */
export class KafkaMember extends LoadLoop {
  readonly #client: ClusterClient;
  readonly #kafka: KafkaClient;
  readonly #group: ObservedGroup;
  readonly #identity: { readonly groupId: string; readonly memberId: string };
  /** The next epoch of the session with each broker. */
  readonly #epochs = new Map<NodeId, number>();
  /** For each partition, the unacknowledged offsets and whether they had a record. */
  readonly #held = jobPartitions.map(() => new Map<Offset, boolean>());
  #heartbeatAtMs = -Infinity;
  #memberEpoch = 0;
  #assigned: readonly number[] = [];

  constructor(cluster: SimCluster, group: ObservedGroup) {
    super();
    this.#client = new ClusterClient(cluster);
    this.#kafka = new KafkaClient(this.#client, {
      delayedFraction: cluster.shape.delayedCallFraction / 5,
      usesPrivateFields: true,
    });
    this.#group = group;
    this.#identity = {
      groupId: group.settings.groupId,
      memberId: `m${this.#client.process.nodeId}`,
    };
  }

  protected override async next(): Promise<void> {
    const { chance, process, cluster } = this.#client;
    const { isChurning } = this.#group;
    if (isChurning && chance.isHit(0.04)) this.#kafka.close();
    // A silent member loses its locks, and acknowledges the records anyway.
    await process.sleep(chance.within(0, isChurning && chance.isHit(0.04) ? 1_600 : 60));
    if (cluster.nowMs - this.#heartbeatAtMs > 2_000) await this.#heartbeat();
    const location = this.#client.locate({
      topic: jobsTopic,
      partition: this.#nextPartition(),
    });
    if (location === null) await this.#client.refreshMetadata(jobsTopic);
    else await this.#exchange(location);
  }

  /** After the churn it follows its assignment, so that an unassigned partition keeps its jobs. */
  #nextPartition(): number {
    const own = jobPartitions.filter(
      (partition) => this.#assigned.includes(partition) || this.#held[partition]?.size !== 0,
    );
    const mayFetchAnywhere = this.#group.isChurning || own.length === 0;
    return this.#client.chance.pick(mayFetchAnywhere ? jobPartitions : own);
  }

  async #heartbeat(): Promise<void> {
    const subscribedTopicNames = this.#memberEpoch === 0 ? [jobsTopic] : null;
    const body = { ...this.#identity, memberEpoch: this.#memberEpoch, subscribedTopicNames };
    const result = await this.#kafka.sendToCoordinator(
      { keyType: groupKeyType, key: body.groupId },
      { api: apis.shareGroupHeartbeat, version: 1, body },
      ({ errorCode }) => errorCode,
    );
    if (!result) return;
    const { errorCode, memberEpoch, assignment } = result.response;
    this.#memberEpoch = errorCode === 0 ? memberEpoch : 0;
    if (errorCode === 0) this.#heartbeatAtMs = this.#client.cluster.nowMs;
    if (assignment) this.#assigned = assignment.topicPartitions.flatMap((each) => each.partitions);
  }

  /** Sends one request of the session, with the acknowledgements of one partition. */
  async #exchange(location: Location): Promise<void> {
    const { chance, cluster } = this.#client;
    const { leader, topicId, partition } = location;
    const epoch = this.#epochs.get(leader) ?? 0;
    const { sent, acknowledgementBatches } = this.#decide(partition, { isOpening: epoch === 0 });
    const isClosing = epoch > 0 && this.#group.isChurning && chance.isHit(0.03);
    const body = {
      ...this.#identity,
      shareSessionEpoch: isClosing ? -1 : epoch,
      isRenewAck: sent.some(({ type }) => type === "renew"),
      topics: [{ topicId, partitions: [{ partitionIndex: partition, acknowledgementBatches }] }],
    };
    const onlyAcknowledges = isClosing || body.isRenewAck || (sent.length > 0 && chance.isHit(0.4));
    const code = await (onlyAcknowledges
      ? this.#acknowledge(location, body)
      : this.#fetch(location, body));
    this.#epochs.set(leader, code === undefined || isClosing ? 0 : epoch + 1);
    if (code !== 0) this.#client.invalidateMetadata(jobsTopic);
    for (const each of sent) {
      cluster.world.note(
        `SHARE ${body.memberId} ${each.type} ${partition}:${each.offset}: ${code}`,
      );
      if (errorName(code ?? -1) === "INVALID_RECORD_STATE") each.outcome = "refused";
      if (code !== 0) continue;
      each.outcome = cluster.nowMs;
      cluster.counts.add(`share ${each.type}s confirmed`);
    }
  }

  /** Chooses the outcomes of most held records. Consecutive offsets share a range. */
  #decide(partition: number, { isOpening }: { readonly isOpening: boolean }) {
    const { chance } = this.#client;
    const { isChurning } = this.#group;
    const held = this.#held[partition] as Map<Offset, boolean>;
    const delayMs = chance.isHit(0.05) ? longDelayMs : chance.pick([0, 0, 100, 700, 2_500]);
    const sent: SentAcknowledgement[] = [];
    const batches = [];
    for (const [offset, hasRecord] of [...held].sort(([a], [b]) => a - b)) {
      if (isOpening || (isChurning && chance.isHit(0.15))) continue;
      let type: SentAcknowledgement["type"] = hasRecord ? "accept" : "gap";
      if (hasRecord && isChurning) type = chance.isHit(0.07) ? "renew" : chance.pick(types);
      if (type !== "renew") held.delete(offset);
      sent.push(this.#group.onAcknowledging(partition, { offset, type, delayMs }));
      const code: number = acknowledgeTypes[type];
      const last = batches.at(-1);
      if (last?.lastOffset === offset - 1) {
        last.lastOffset = offset;
        last.acknowledgeTypes.push(code);
      } else {
        batches.push({
          firstOffset: offset,
          lastOffset: offset,
          acknowledgeTypes: [code],
          delayMs,
        });
      }
    }
    return { sent, acknowledgementBatches: batches };
  }

  /** Sends ShareAcknowledge. Resolves to its error code, or to undefined if the session failed. */
  async #acknowledge({ leader }: Location, body: SessionRequest): Promise<number | undefined> {
    const [response] = await this.#kafka.send(leader, [
      { api: apis.shareAcknowledge.withPrivateFields(), version: 2, body },
    ]);
    return response?.errorCode === 0 ? response.responses[0]?.partitions[0]?.errorCode : undefined;
  }

  /** Sends ShareFetch and records its deliveries. The result is the same as for `#acknowledge`. */
  async #fetch(
    { leader, partition }: Location,
    request: SessionRequest,
  ): Promise<number | undefined> {
    const { chance, cluster } = this.#client;
    const sentAtMs = cluster.nowMs;
    const body = {
      ...request,
      maxWaitMs: chance.pick([0, 50, 300]),
      minBytes: 1,
      maxBytes: chance.pick([100, 1 << 20, 1 << 20]),
      maxRecords: chance.pick([1, 3, 10, 50]),
      batchSize: chance.pick([1, 50]),
      shareAcquireMode: chance.pick([0, 1]),
      forgottenTopicsData: [],
    };
    this.#group.addUnansweredFetches(1);
    const [response] = await this.#kafka.send(leader, [
      { api: apis.shareFetch.withPrivateFields(), version: 2, body },
    ]);
    if (response) this.#group.addUnansweredFetches(-1);
    if (response?.errorCode !== 0) return undefined;
    const results = response.responses.flatMap(({ partitions }) => partitions);
    for (const result of results) this.#onFetched(result, sentAtMs);
    // A new session drops the partitions that have moved.
    if (results.some(({ errorCode }) => errorCode !== 0)) return undefined;
    return results.find((each) => each.partitionIndex === partition)?.acknowledgeErrorCode;
  }

  #onFetched(
    { partitionIndex: partition, records, acquiredRecords }: Fetched,
    sentAtMs: Millis,
  ): void {
    const values = new Map<Offset, string>();
    for (const batch of iterateBatches(records)) {
      for (const record of iterateRecords(
        recordBytesOf(records, batch, decompression),
        batch.header,
      )) {
        values.set(record.offset, textOf(record.value));
      }
    }
    for (const { firstOffset, lastOffset, deliveryCount } of acquiredRecords) {
      const range = `${partition}:${firstOffset}-${lastOffset}, delivery ${deliveryCount}`;
      this.#client.cluster.world.note(`SHARE ${this.#identity.memberId} got ${range}`);
      for (let offset = firstOffset; offset <= lastOffset; offset++) {
        this.#group.onDelivered(partition, { offset, value: values.get(offset) ?? null, sentAtMs });
        this.#held[partition]?.set(offset, values.has(offset));
      }
    }
  }
}
