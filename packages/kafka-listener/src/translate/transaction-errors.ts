import { errorCode, isFailure } from "@sordini/base";

/** The first versions of an API whose clients know the newer errors of transactions. */
export interface ErrorVersions {
  /** PRODUCER_FENCED (KIP-588). */
  readonly fencedSince: number;
  /** TRANSACTION_ABORTABLE (KIP-890). */
  readonly abortableSince: number;
}

/** Returns a result's error code, or the older code with its meaning if the client predates it. */
export function transactionErrorCode(
  result: object | null,
  version: number,
  { fencedSince, abortableSince }: ErrorVersions,
): number {
  if (result === null || !isFailure(result)) return 0;
  if (result.error === "PRODUCER_FENCED" && version < fencedSince) {
    return errorCode("INVALID_PRODUCER_EPOCH");
  }
  if (result.error === "TRANSACTION_ABORTABLE" && version < abortableSince) {
    return errorCode("INVALID_TXN_STATE");
  }
  return errorCode(result.error);
}
