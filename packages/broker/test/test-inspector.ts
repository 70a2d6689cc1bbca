import {
  inspectRecords,
  noDecompression,
  type RecordsQuery,
  type RecordsQueryResult,
  type OpaqueBatch,
  type Decompression,
} from "@sordini/records";
import type { RecordInspector } from "@sordini/storage";

/** Inspects batches synchronously, except for those that a test declares to be large. */
export class TestInspector implements RecordInspector {
  /** Selects the batches whose results are held back until `release` is called. */
  isLarge: (batch: OpaqueBatch) => boolean = () => false;
  decompression: Decompression = noDecompression;
  readonly #held: (() => void)[] = [];

  get heldCount(): number {
    return this.#held.length;
  }

  inspect<Q extends RecordsQuery>(
    batch: OpaqueBatch,
    query: Q,
  ): RecordsQueryResult<Q> | Promise<RecordsQueryResult<Q>> {
    const result = inspectRecords(batch, query, this.decompression);
    if (!this.isLarge(batch)) return result;
    return new Promise((resolve) => this.#held.push(() => resolve(result)));
  }

  release(index = 0): void {
    const [held] = this.#held.splice(index, 1);
    held?.();
  }
}
