import { partitionName } from "../../cluster/topic-partitions.ts";
import { isDataError } from "./failures.ts";
import type { Batch } from "./table.ts";

/**
 * Calls `store`, whose result is null or an offset to seek to. If PostgreSQL refuses a value, this
 * stores the batch in halves, until the error is about one record and all earlier ones are stored.
 */
export async function storeUntilRefused<R extends { readonly offset: number }>(
  batch: Batch<R>,
  lost: AbortSignal,
  store: (part: Batch<R>) => Promise<number | null>,
): Promise<number | null> {
  const { records } = batch;
  try {
    return await store(batch);
  } catch (error) {
    if (!isDataError(error)) throw error;
    if (records.length === 1) throw withRecord(error, batch);
  }
  const middle = records.length >> 1;
  for (const half of [records.slice(0, middle), records.slice(middle)]) {
    lost.throwIfAborted();
    const nextOffset = (half.at(-1) as R).offset + 1;
    const to = await storeUntilRefused({ ...batch, records: half, nextOffset }, lost, store);
    if (to !== null) return to;
  }
  return null;
}

/** Changes the error itself, because programs read its `code` and its other fields. */
function withRecord(error: Error, batch: Batch<unknown>): Error {
  const { message, stack = "" } = error;
  const { nextOffset } = batch;
  error.message =
    `Cannot store the record at offset ${nextOffset - 1} of ${partitionName(batch)}: ` +
    `${message}. The records before it are stored. Change the handler or, to skip the record, ` +
    `set next_offset to ${nextOffset} and leader_epoch to NULL in consumer_offsets.`;
  error.stack = stack.replace(message, () => error.message);
  return error;
}
