import { recordBatchBytesMax } from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import {
  type RecordsQueryResult,
  type OpaqueBatch,
  inspectRecords,
  requiresCompression,
  type RecordsQuery,
} from "@sordini/records";
import type { RecordInspector } from "@sordini/storage";
import type { Chance } from "@sordini/toolkit/chance";
import type { SimProcess } from "../world/sim-process.ts";

/** The longest time that inspecting a batch takes on a real node's worker thread. */
const inspectMsMax = 20;
/** The same limit for a queued batch. It is short so that the thread keeps up with any workload. */
const queuedInspectMsMax = 1;

/**
 * Inspects and recompresses batches as if each were large enough for the worker thread. Results
 * arrive after a delay and in order, so other events can happen in between.
 */
export class SimInspector implements RecordInspector {
  readonly #process: SimProcess;
  readonly #chance: Chance;
  #freeMs = 0;

  constructor(process: SimProcess, chance: Chance) {
    this.#process = process;
    this.#chance = chance;
  }

  inspect<Q extends RecordsQuery>(
    batch: OpaqueBatch,
    request: Q,
  ): RecordsQueryResult<Q> | Promise<RecordsQueryResult<Q>> {
    const decompression = { compression: nodeCompression, bytesMax: recordBatchBytesMax };
    const result = inspectRecords(batch, request, decompression);
    if (batch.header.compression === "none" && !requiresCompression(batch, request)) return result;
    const now = this.#process.monotonicMs();
    const isFree = this.#freeMs <= now;
    const inspectMs = this.#chance.within(0, isFree ? inspectMsMax : queuedInspectMsMax);
    this.#freeMs = Math.max(now, this.#freeMs) + inspectMs;
    return new Promise((resolve) => {
      this.#process.after(this.#freeMs - now, () => resolve(result));
    });
  }
}
