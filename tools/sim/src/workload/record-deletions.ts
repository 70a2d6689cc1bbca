import { type EpochEnd, isFailure } from "@sordini/base";
import type { DeletedRecords } from "@sordini/broker";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import type { ReplicationChecker } from "../checkers/replication/replication-checker.ts";
import {
  callerNamed,
  type ClusterClient,
  type Location,
  type PartitionName,
} from "./cluster-client.ts";
import type { Recorder } from "./recorder.ts";
import { LoadLoop } from "./load-loop.ts";

export interface RecordDeletionsOptions {
  readonly client: ClusterClient;
  readonly recorder: Recorder;
  readonly replication: ReplicationChecker;
  readonly partitions: () => readonly PartitionName[];
}

const highWatermark = -1;
/** How long a leader may wait for the other replicas. */
const waitMs = [200, 3_000];

/** An administrator that sends DeleteRecords, sometimes for offsets beyond the high watermark. */
export class RecordDeletions extends LoadLoop {
  readonly #options: RecordDeletionsOptions;

  constructor(options: RecordDeletionsOptions) {
    super();
    this.#options = options;
  }

  protected override async next(): Promise<void> {
    const { client, partitions } = this.#options;
    await client.process.sleep(client.chance.within(10, 800));
    const known = partitions();
    if (known.length > 0) await this.#delete(client.chance.pick(known));
  }

  async #delete(name: PartitionName): Promise<void> {
    const { client, recorder, replication } = this.#options;
    const { chance } = client;
    const location = client.locate(name);
    if (location === null) {
      await client.refreshMetadata(name.topic);
      return;
    }
    const { topicId, partition, leader, leaderEpoch } = location;
    const start = replication.logStartOf(location);
    const beforeOffset = chance.isHit(0.3) ? highWatermark : start + chance.between(0, 20);
    replication.onDeletionRequested(
      location,
      beforeOffset === highWatermark ? Infinity : beforeOffset,
    );
    recorder.pending += 1;
    const result = await client.request(leader, "delete records", async (broker) => {
      const partitions = [{ topicId, partition, leaderEpoch, beforeOffset }];
      const call = { caller: callerNamed("administrator"), timeoutMs: chance.pick(waitMs) };
      const deleted = await broker.api.deleteRecords(partitions, call);
      return (isFailure(deleted) ? deleted : deleted[0]) as DeletedRecords;
    });
    recorder.pending -= 1;
    if (result.outcome !== "responded") return client.invalidateMetadata(name.topic);
    const { reply } = result;
    if (!isFailure<{ readonly lowWatermark: number }>(reply)) {
      client.cluster.counts.add("records deleted");
      replication.onDeletionAcknowledged(location, reply.lowWatermark);
      await this.#checkEpochEnd(location);
    } else if (reply.error !== "OFFSET_OUT_OF_RANGE") client.invalidateMetadata(name.topic);
  }

  /** A consumer resets its position if an epoch whose records were deleted has no end (KIP-320). */
  async #checkEpochEnd({ topicId, partition, leader, leaderEpoch }: Location): Promise<void> {
    const { client, recorder } = this.#options;
    const epoch = client.chance.between(0, leaderEpoch);
    recorder.pending += 1;
    const result = await client.request(leader, "find epoch end", async (broker) => {
      const call = { caller: callerNamed("administrator"), timeoutMs: 1_000 };
      const ends = await broker.api.findEpochEnds(
        [{ topicId, partition, leaderEpoch, epoch }],
        call,
      );
      return isFailure(ends) ? undefined : ends[0];
    });
    recorder.pending -= 1;
    const found = result.outcome === "responded" ? result.reply : undefined;
    if (found === undefined || isFailure<EpochEnd>(found) || found.end >= 0) return;
    const where = `${topicId}-${partition} on leader ${leader} in epoch ${leaderEpoch}`;
    throw new InvariantViolation("I43", `${where} reports no end offset for epoch ${epoch}`);
  }
}
