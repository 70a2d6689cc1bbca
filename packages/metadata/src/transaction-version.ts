import type { Image } from "./image.ts";

// `transaction.version` (KIP-890) tells clients which protocol to use. Brokers serve both protocols
// at every level, so lowering it breaks no open transaction.

export const transactionVersionFeature = "transaction.version";

/** The highest `transaction.version`. */
export const newestTransactionVersion = 2;

/** Returns `transaction.version`, which starts at 2. At 0 and 1, clients speak version 1. */
export function transactionVersionOf({ features }: Image): number {
  return features.get(transactionVersionFeature) ?? 2;
}

/** Returns the record that finalizes `level`. */
export function transactionVersionRecord(level: number) {
  return { kind: "featureLevel", v: 1, feature: transactionVersionFeature, level } as const;
}
