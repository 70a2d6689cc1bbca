import {
  inspectRecords,
  noDecompression,
  type RecordsQuery,
  type RecordsQueryResult,
  type OpaqueBatch,
  type Decompression,
} from "@sordini/records";
import type { RecordInspector } from "@sordini/storage";

/** Looks into batches at once, until it is told to hold its answers back. */
export class TestInspector implements RecordInspector {
  /** Which batches are large, so that their answers wait for `answerNext`. */
  isLarge: (batch: OpaqueBatch) => boolean = () => false;
  unpack: Decompression = noDecompression;
  readonly #held: (() => void)[] = [];

  get heldCount(): number {
    return this.#held.length;
  }

  inspect<Q extends RecordsQuery>(
    batch: OpaqueBatch,
    question: Q,
  ): RecordsQueryResult<Q> | Promise<RecordsQueryResult<Q>> {
    const answer = inspectRecords(batch, question, this.unpack);
    if (!this.isLarge(batch)) return answer;
    return new Promise((resolve) => this.#held.push(() => resolve(answer)));
  }

  answer(index = 0): void {
    const [held] = this.#held.splice(index, 1);
    held?.();
  }
}
