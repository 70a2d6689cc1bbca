import { type TransactionImage, type TransactionMetadata, usageOf } from "./image.ts";
import type { TransactionRecord } from "./records.ts";

/** Applies the records, which are in log order, and returns the new image. It cannot fail. */
export function replay(
  image: TransactionImage,
  records: Iterable<TransactionRecord>,
): TransactionImage {
  // Only an id's last record matters, and a busy producer writes thousands.
  const latest = new Map<string, TransactionMetadata | null>();
  for (const { transactionalId, metadata } of records) latest.set(transactionalId, metadata);

  let { ids } = image;
  const usage = { ...image.usage };
  const count = (transactionalId: string, metadata: TransactionMetadata, sign: 1 | -1) => {
    const { openTransactions, bytes } = usageOf(transactionalId, metadata);
    usage.openTransactions += sign * openTransactions;
    usage.bytes += sign * bytes;
  };
  const updated: [string, TransactionMetadata][] = [];
  for (const [transactionalId, metadata] of latest) {
    const before = ids.get(transactionalId);
    if (before !== undefined) count(transactionalId, before, -1);
    if (metadata === null) {
      ids = ids.delete(transactionalId);
    } else {
      count(transactionalId, metadata, 1);
      updated.push([transactionalId, metadata]);
    }
  }
  return { ids: ids.setAll(updated), usage };
}
