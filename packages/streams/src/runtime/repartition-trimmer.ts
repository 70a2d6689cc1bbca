import type { Admin, RecordDeletion } from "@sordini/client";
import type { ActiveTask } from "./active-task.ts";
import { type InstanceContext, repeat } from "./context.ts";
import { trimIntervalMs } from "./limits.ts";

/** Deletes the processed records of repartition topics, which have no retention limit. */
export class RepartitionTrimmer {
  readonly #context: InstanceContext;
  readonly #admin: Admin;
  readonly #topicIds: ReadonlyMap<string, string>;
  /** The partitions whose committed offset has moved since they were last trimmed. */
  #due = new Map<string, RecordDeletion>();

  constructor(context: InstanceContext, admin: Admin, topicIds: ReadonlyMap<string, string>) {
    this.#context = context;
    this.#admin = admin;
    this.#topicIds = topicIds;
  }

  start(): void {
    repeat(this.#context, trimIntervalMs, () => this.#trim());
  }

  onCommitted({ subtopology, partition, committedOffsets }: ActiveTask): void {
    for (const { topicName: topic, isRepartition } of subtopology.sources) {
      const beforeOffset = committedOffsets.get(topic) ?? 0;
      if (!isRepartition || beforeOffset === 0) continue;
      // After a reset, the name refers to a new topic, to which this offset does not apply.
      const topicId = this.#topicIds.get(topic) as string;
      this.#due.set(`${topic}-${partition}`, { topic, topicId, partition, beforeOffset });
    }
  }

  /** A partition that fails is tried again after its next commit. */
  async #trim(): Promise<void> {
    const { app, logger, signal } = this.#context;
    const deletions = [...this.#due.values()];
    this.#due = new Map();
    if (deletions.length === 0) return;
    const error = await this.#admin.deleteRecords(deletions).then(
      (results) => results.find((result) => result.error !== null)?.error ?? null,
      (failure: unknown) => failure,
    );
    if (error === null || signal.aborted) return;
    logger?.warn({ app, err: error }, "Cannot delete the processed records of a repartition topic");
  }
}
