import { nodeCompression } from "@sordini/compression";
import {
  type RecordsQueryResult,
  type OpaqueBatch,
  inspectRecords,
  requiresCompression,
  type RecordsQuery,
  decompressedBytesMax,
} from "@sordini/records";
import type { RecordInspector } from "@sordini/storage";
import type { Chance } from "../chance.ts";
import type { SimProcess } from "../world/sim-process.ts";

/** Longest that a look into a batch takes on the thread that a real node would ask. */
const lookMsMax = 20;
/** The same for one that waited for others: the thread keeps up with any load of the simulator. */
const nextLookMsMax = 1;

/**
 * Looks into compressed batches, and packs others, as if each were large: the answer comes a while
 * later, behind those that were asked for before it, and in the meantime anything may happen.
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
    question: Q,
  ): RecordsQueryResult<Q> | Promise<RecordsQueryResult<Q>> {
    const unpack = { compression: nodeCompression, bytesMax: decompressedBytesMax };
    const answer = inspectRecords(batch, question, unpack);
    if (batch.header.compression === "none" && !requiresCompression(batch, question)) return answer;
    const now = this.#process.monotonicMs();
    const isFree = this.#freeMs <= now;
    const lookMs = this.#chance.within(0, isFree ? lookMsMax : nextLookMsMax);
    this.#freeMs = Math.max(now, this.#freeMs) + lookMs;
    return new Promise((resolve) => {
      this.#process.after(this.#freeMs - now, () => resolve(answer));
    });
  }
}
