import { type Failure, failure } from "@sordini/base";
import type { Image } from "./image.ts";
import { metadataVersionOf, transactionsLevel } from "./metadata-version.ts";

// Two levels concern transactions. `metadata.version` says whether the cluster has them at all,
// because an older broker would serve aborted records. `transaction.version` (KIP-890) only tells
// Kafka's clients which protocol to use. Brokers serve both protocols at every level, so lowering
// it breaks no open transaction, and the SDK always speaks version 2.

export const transactionVersionFeature = "transaction.version";

/** The highest `transaction.version`. A cluster gets it when it enables transactions. */
export const newestTransactionVersion = 2;

/** Returns the finalized `transaction.version`. At 0 and 1, Kafka's clients speak version 1. */
export function transactionVersionOf({ features }: Image): number {
  return features.get(transactionVersionFeature) ?? 0;
}

/** Returns the record that finalizes `level`. */
export function transactionVersionRecord(level: number) {
  return { kind: "featureLevel", v: 1, feature: transactionVersionFeature, level } as const;
}

/** Returns UNSUPPORTED_VERSION if the cluster has not enabled transactions, or null if it has. */
export function checkTransactionsEnabled(image: Image): Failure | null {
  const finalized = metadataVersionOf(image);
  if (finalized >= transactionsLevel) return null;
  return failure(
    "UNSUPPORTED_VERSION",
    `Transactions need metadata.version ${transactionsLevel}, and the cluster has finalized ` +
      `${finalized}: upgrade every node, then run \`sordini cluster finalize\``,
  );
}
