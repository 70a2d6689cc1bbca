import type { Failure, Millis } from "@sordini/base";
import { PersistentMap } from "@sordini/metadata";
import type { TransactionReply } from "./commands.ts";
import type { TransactionContext } from "./context.ts";
import {
  emptyTransactionImage,
  isPrepared,
  type TransactionImage,
  type TransactionMetadata,
} from "./image.ts";
import type { TransactionRecord } from "./records.ts";
import { type ConnectionTrust, noTrust } from "./trust.ts";

/** The complete state of the coordinator for one partition of `__transaction_state`. */
export interface TransactionCoordinatorState {
  /** The state that the log describes. */
  readonly image: TransactionImage;
  /** The in-memory state of each id in the image. */
  readonly live: PersistentMap<string, LiveTransaction>;
}

/** What the coordinator knows about an id only in memory. */
export interface LiveTransaction {
  /**
   * The monotonic time at which the open transaction times out or the idle id expires. It is
   * Infinity while markers are being written.
   */
  readonly wakeAt: Millis;
  readonly trust: ConnectionTrust;
}

/** The outcome of a command. It has no effect until the coordinator runtime applies it. */
export interface TransactionPlan {
  /** The state after the command. */
  readonly state: TransactionCoordinatorState;
  /** The batch to append, or null if the command writes nothing. */
  readonly batch: { readonly kind: "data"; readonly records: readonly TransactionRecord[] } | null;
  readonly reply: TransactionReply | Failure;
}

export const emptyState: TransactionCoordinatorState = {
  image: emptyTransactionImage,
  live: PersistentMap.empty(),
};

/**
 * Rebuilds the in-memory state of the ids from the image alone, after a takeover or a failed
 * append. No connection is trusted afterwards.
 *
 * This is the only place where the wall clock affects a deadline, so a clock that jumps while the
 * coordinator runs changes nothing. If the log's time lies in the future or the clock is suspect,
 * the id gets one full period and no more.
 */
export function rebuild(
  { image, live }: TransactionCoordinatorState,
  transactionalIds: readonly string[],
  context: TransactionContext,
): TransactionCoordinatorState {
  let kept = live;
  const rebuilt: [string, LiveTransaction][] = [];
  for (const transactionalId of transactionalIds) {
    const metadata = image.ids.get(transactionalId);
    if (metadata === undefined) {
      kept = kept.delete(transactionalId);
      continue;
    }
    const sinceMs = metadata.state === "Ongoing" ? metadata.startedAtMs : metadata.updatedAtMs;
    const ageMs = context.isClockSuspect === true ? 0 : Math.max(0, context.wallMs - sinceMs);
    const enteredAt = context.now - ageMs;
    rebuilt.push([transactionalId, liveStateOf(metadata, enteredAt, context)]);
  }
  return { image, live: kept.setAll(rebuilt) };
}

/** Returns the in-memory state of an id that entered its state at the monotonic `enteredAt`. */
export function liveStateOf(
  metadata: TransactionMetadata,
  enteredAt: Millis,
  { now, settings }: TransactionContext,
): LiveTransaction {
  const { timeoutGraceMs } = settings;
  let periodMs = settings.idExpirationMs;
  if (metadata.state === "Ongoing") periodMs = metadata.transactionTimeoutMs + timeoutGraceMs;
  else if (isPrepared(metadata)) periodMs = Number.POSITIVE_INFINITY;
  return { wakeAt: Math.max(now, enteredAt + periodMs), trust: noTrust };
}
