import type { Admin, RecordDeletion } from "@sordini/client";
import { type AppDescription, descriptionOf, topicsBefore } from "../admin/description.ts";
import type { Subtopology } from "../contracts/plan.ts";
import type { ActiveTask } from "./active-task.ts";
import { type InstanceContext, repeat } from "./context.ts";
import { repartitionHistoryMsMax, trimIntervalMs } from "./limits.ts";

export interface TrimmerOptions {
  readonly partitionCounts: ReadonlyMap<Subtopology, number>;
  readonly topicIds: ReadonlyMap<string, string>;
  /** The longest time for which processed records are kept. */
  readonly repartitionHistoryMs?: number | undefined;
}

interface TrimmedTopic {
  /** The committed offsets of the partitions that still have processed records. */
  readonly committed: Map<number, number>;
  /** The sum of the sources' end offsets at earlier times, oldest first. */
  marks: { readonly atMs: number; readonly endSum: number }[];
}

/**
 * Deletes the processed records of repartition topics, which have no retention limit. A new store
 * is filled from those records, so they stay until the sources have deleted theirs. For example, if
 * the source ended at offset 500 at noon and now starts there, what was written before noon goes.
 * This follows retention by time, retention by size and DeleteRecords without reading a setting.
 */
export class RepartitionTrimmer {
  readonly #context: InstanceContext;
  readonly #admin: Admin;
  readonly #description: AppDescription;
  readonly #options: TrimmerOptions;
  readonly #topics = new Map<string, TrimmedTopic>();

  constructor(context: InstanceContext, admin: Admin, options: TrimmerOptions) {
    const subtopologies = [...options.partitionCounts.keys()];
    this.#context = context;
    this.#admin = admin;
    this.#description = descriptionOf(
      { name: context.app, subtopologies, tables: new Map() },
      null,
    );
    this.#options = options;
  }

  start(): void {
    const { app, logger, signal } = this.#context;
    const warn = (err: unknown): void => {
      if (signal.aborted) return;
      logger?.warn({ app, err }, "Cannot delete the processed records of a repartition topic");
    };
    repeat(this.#context, trimIntervalMs, () =>
      Promise.all(Array.from(this.#topics, ([name, topic]) => this.#trim(name, topic).catch(warn))),
    );
  }

  onCommitted({ subtopology, partition, committedOffsets, isReplaying }: ActiveTask): void {
    for (const { topicName, isRepartition } of subtopology.sources) {
      const offset = committedOffsets.get(topicName) ?? 0;
      if (!isRepartition || offset === 0) continue;
      const topic = this.#topics.get(topicName) ?? { committed: new Map(), marks: [] };
      // A replay still needs the processed records.
      if (isReplaying) topic.committed.delete(partition);
      else topic.committed.set(partition, offset);
      this.#topics.set(topicName, topic);
    }
  }

  async #trim(topic: string, state: TrimmedTopic): Promise<void> {
    const admin = this.#admin;
    const { committed } = state;
    if (committed.size === 0) return;
    const partitions = Array.from(committed.keys(), (partition) => ({ topic, partition }));
    const timestampMs = await this.#historyStartMs(topic, state);
    const processed = new Map(committed);
    // After a reset, the name refers to a new topic, to which these offsets do not apply.
    const topicId = this.#options.topicIds.get(topic) as string;
    const deletions: RecordDeletion[] = [];
    for (const { partition, offset } of await admin.listOffsets(partitions, { timestampMs })) {
      const beforeOffset = Math.min(offset ?? Infinity, processed.get(partition) ?? 0);
      if (beforeOffset > 0) deletions.push({ topic, topicId, partition, beforeOffset });
    }
    if (deletions.length === 0) return;
    for (const { error } of await admin.deleteRecords(deletions)) if (error !== null) throw error;
    for (const { partition, beforeOffset } of deletions) {
      if (committed.get(partition) === beforeOffset) committed.delete(partition);
    }
  }

  /** Returns the time at which the oldest record to keep was written. */
  async #historyStartMs(topic: string, state: TrimmedTopic): Promise<number> {
    const historyMs = this.#options.repartitionHistoryMs ?? repartitionHistoryMsMax;
    const sources = topicsBefore(this.#description, topic);
    const sumAt = async (position: "earliest" | "latest") => {
      const offsets = await this.#admin.listOffsets(sources, position);
      return offsets.reduce((sum, { offset }) => sum + (offset ?? 0), 0);
    };
    const atMs = Math.floor(this.#context.clock.wallMs());
    const [startSum, endSum] = await Promise.all([sumAt("earliest"), sumAt("latest")]);
    state.marks.push({ atMs, endSum });
    const expired = state.marks.findLast((mark) => mark.endSum <= startSum);
    const startMs = Math.max(expired?.atMs ?? 0, atMs - historyMs);
    state.marks = state.marks.filter((mark) => mark.atMs >= startMs);
    return startMs;
  }
}
