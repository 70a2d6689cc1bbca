import type { LeadersContext } from "../cluster/leader-calls.ts";
import type { ConsumerSettings } from "../options/options.ts";
import type { Preparations } from "../preparation/preparations.ts";
import type { PreparationWait } from "../preparation/prepared.ts";
import { Wait, type WaitReporter } from "../retries/wait-reporter.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import { BatchDecoders, needsDecoders } from "./batch-decoders.ts";
import type { FetchedBatch } from "./record.ts";
import { CopyChecker } from "./redriven-copies.ts";

export interface BatchPreparerOptions {
  readonly runtime: Runtime;
  readonly settings: ConsumerSettings;
  readonly preparations: Preparations;
  readonly offsets: LeadersContext;
  readonly waits: WaitReporter;
}

/** Removes repeated redriven copies from a batch, and finds the decoders for its schema ids. */
export class BatchPreparer {
  readonly #options: BatchPreparerOptions;
  #copyChecker: CopyChecker | null = null;

  constructor(options: BatchPreparerOptions) {
    this.#options = options;
  }

  /** Returns a promise only if it must read originals or a schema. It then sets `preparation`. */
  prepare(batch: FetchedBatch, partition: AssignedPartition): FetchedBatch | Promise<FetchedBatch> {
    const { settings, offsets } = this.#options;
    const copies = settings.copyReader ? batch.markedCopies(settings.copyReader) : [];
    if (copies.length === 0) return this.#withDecoders(batch, partition);
    const checker = (this.#copyChecker ??= new CopyChecker(offsets, settings));
    const { topic, topicId } = partition;
    const source = { topic, topicId, partition: batch.partition, leaderEpoch: batch.leaderEpoch };
    return this.#wait(partition, async ({ signal }) => {
      const repeats = await checker.findRepeats(source, copies, signal);
      signal.throwIfAborted();
      return this.#withDecoders(batch.without(repeats), partition);
    });
  }

  #withDecoders(batch: FetchedBatch, partition: AssignedPartition) {
    const { definition } = partition;
    if (!needsDecoders(definition)) return batch;
    const decoders = new BatchDecoders(batch, definition, this.#options.preparations);
    const decodable = batch.withDecoders(decoders);
    if (decoders.isComplete) return decodable;
    return this.#wait(partition, (wait) => decoders.complete(wait).then(() => decodable));
  }

  #wait(
    partition: AssignedPartition,
    prepare: (wait: PreparationWait & { readonly signal: AbortSignal }) => Promise<FetchedBatch>,
  ): Promise<FetchedBatch> {
    const { runtime, waits } = this.#options;
    const { signal } = (partition.preparation ??= new AbortController());
    const wait = new Wait(runtime.clock);
    wait.targets = [partition];
    const limits = { signal, sinceMs: wait.sinceMs, timeoutMs: Infinity };
    return waits.during(wait, prepare({ runtime, wait, ...limits }));
  }
}
