import { stallToleratedMs } from "./limits.ts";
import type { Millis } from "./types.ts";

// Raft, the brokers' leases and their sessions lengthen a timeout only by these three rules, which
// docs/design/metadata-quorum.md#timeouts explains:
//
// 1. A node's own delay does not count against another node (`stallMs`).
// 2. A node allows others the time that it needed itself (`allowanceMs`).
// 3. Each timeout without a result lengthens the next, up to a limit (`backedOffMs`).

/** Returns how long this process was stalled, given a timer that is due at `dueAt`, or 0. */
export function stallMs({
  now,
  dueAt,
}: {
  readonly now: Millis;
  readonly dueAt: Millis | undefined;
}): Millis {
  const lateMs = now - (dueAt ?? now);
  return lateMs > stallToleratedMs ? lateMs : 0;
}

/** For each kind of wait, the multiple of its own time that a node allows the others. */
const allowanceFactors = {
  /** A voter has synced its vote, and the other voters are syncing theirs at the same time. */
  otherVoters: 1,
  /** A candidate has synced its vote. The voters begin only now, and may be busy with a write. */
  votes: 2,
  /** A node is stalled most of the time, so its peers are on average halfway through a stall. */
  starvedPeers: 0.5,
  /** An election took one round trip. A broker needs three to find the winner and register. */
  registration: 3,
} as const;

/** Returns the time that other nodes get for a wait, after this node has needed `ownMs`. */
export function allowanceMs(wait: keyof typeof allowanceFactors, ownMs: Millis): Millis {
  return allowanceFactors[wait] * ownMs;
}

export interface BackoffOptions {
  /** The consecutive attempts that have timed out. */
  readonly failures: number;
  readonly maxMs: Millis;
  /** The growth per failure. Default: 2. */
  readonly factor?: number;
}

/** Returns the timeout of the next attempt, which is `firstMs` if none has failed. */
export function backedOffMs(
  firstMs: Millis,
  { failures, maxMs, factor = 2 }: BackoffOptions,
): Millis {
  return Math.min(firstMs * factor ** failures, maxMs);
}
