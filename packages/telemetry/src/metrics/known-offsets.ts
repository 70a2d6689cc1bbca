import type { NodeId, Offset } from "@sordini/base";
import {
  type BrokerStatistics,
  currentShareCounts,
  type GroupReport,
  type PartitionOffsets,
  type QueuePartitionProgress,
  coordinatorsOf,
} from "@sordini/broker";
import { type Image, partitionOf, type PartitionRef } from "@sordini/metadata";
import { type Collected, type Lag, lagBehind, type QueueBacklog } from "./exchange-round.ts";

export interface KnownOffsetsOptions {
  readonly nodeId: NodeId;
  readonly image: Image;
  readonly local: Pick<BrokerStatistics, "offsetsOf">;
  readonly collected: Collected;
}

/**
 * The offsets that one scrape can report without waiting: this broker's current ones, and those
 * that it has collected from the others. It records the brokers whose values are missing.
 */
export class KnownOffsets {
  readonly #options: KnownOffsetsOptions;
  readonly #missing = new Set<NodeId>();

  constructor(options: KnownOffsetsOptions) {
    this.#options = options;
  }

  /** The number of brokers whose values were missing in the lookups so far. */
  get missingBrokerCount(): number {
    return this.#missing.size;
  }

  /** Returns the reports of the coordinators other than this broker. */
  otherReports(): GroupReport[] {
    const { nodeId, image, collected } = this.#options;
    const reports: GroupReport[] = [];
    for (const coordinator of coordinatorsOf(image)) {
      if (coordinator === nodeId) continue;
      const report = collected.reports.get(coordinator);
      if (report === undefined) this.#missing.add(coordinator);
      else reports.push(report);
    }
    return reports;
  }

  /** Returns null if the leader has not reported the offsets. */
  offsetsOf(ref: PartitionRef): PartitionOffsets | null {
    const { local, collected } = this.#options;
    return local.offsetsOf(ref) ?? collected.offsets.get(ref) ?? this.#recordMissing(ref);
  }

  /** Only a collection round finds the age, so it can be older than the number of records. */
  lagOf(groupId: string, ref: PartitionRef, committed: Offset): Lag | null {
    const { local, collected } = this.#options;
    const earlier = collected.lags.get(groupId)?.get(ref);
    const current = local.offsetsOf(ref);
    if (current === null) return earlier ?? this.#recordMissing(ref);
    const records = lagBehind(current, committed);
    return { records, ageMs: records === 0 ? 0 : (earlier?.ageMs ?? null) };
  }

  /** Like `lagOf`, for a share group. */
  queueBacklogOf(
    groupId: string,
    ref: PartitionRef,
    progress: QueuePartitionProgress,
  ): QueueBacklog | null {
    const { local, collected } = this.#options;
    const earlier = collected.queues.get(groupId)?.get(ref);
    const current = local.offsetsOf(ref);
    if (current === null) return earlier ?? this.#recordMissing(ref);
    const ageMs = lagBehind(current, progress.start) === 0 ? 0 : (earlier?.ageMs ?? null);
    return { counts: currentShareCounts(progress, current), ageMs };
  }

  #recordMissing(ref: PartitionRef): null {
    const leader = partitionOf(this.#options.image, ref)?.leader ?? -1;
    if (leader !== -1) this.#missing.add(leader);
    return null;
  }
}
