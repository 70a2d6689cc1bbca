import type { ErrorName, Offset } from "@sordini/base";
import type { Acks } from "@sordini/broker";
import { InvariantViolation } from "./cluster-view.ts";

/** What one connection sent to one partition without waiting, and what it received. */
export interface PipelinedRequests {
  /** Identifies the partition and the broker in a violation message. */
  readonly name: string;
  /** The outcomes in the order of sending, up to the last request that had a response. */
  readonly outcomes: readonly RequestOutcome[];
  /** The partition was created for these requests, and no other client writes to it. */
  readonly isNew: boolean;
  readonly isOnlyReplica: boolean;
}

export type RequestOutcome = ProduceOutcome | ReadOutcome;

interface Outcome {
  readonly error: ErrorName;
  /**
   * True if the broker was connected to a controller, its disk worked, and the response came before
   * any of its timeouts could have expired.
   */
  readonly wasAbleToWait: boolean;
}

export interface ProduceOutcome extends Outcome {
  readonly api: "Produce";
  /** A request with acks=0 has no error, because an error would have closed the connection. */
  readonly acks: Acks;
  readonly recordCount: number;
  /** Meaningless with acks=0. */
  readonly baseOffset: Offset;
}

export interface ReadOutcome extends Outcome {
  readonly api: "ListOffsets" | "Fetch";
  readonly highWatermark: Offset;
}

/** The errors by which a broker denies that it leads a partition. */
const denials: ReadonlySet<ErrorName> = new Set<ErrorName>([
  "NOT_LEADER_OR_FOLLOWER",
  "LEADER_NOT_AVAILABLE",
  "UNKNOWN_TOPIC_OR_PARTITION",
  "UNKNOWN_TOPIC_ID",
]);

/**
 * Checks requests to a broker that led the partition, in one leader epoch, from before the first
 * request until after the last response. Throws InvariantViolation:
 *
 * - FirstRecord (I48): the leader did not deny its partition while it could still have waited.
 * - RequestOrder (I49): each request saw the effects of those before it.
 * - AcksOneVisible (I50): on the only replica, reads include what was sent with acks=1 or acks=0.
 */
export function checkPipelinedRequests(requests: PipelinedRequests): void {
  const { name, outcomes, isNew, isOnlyReplica } = requests;
  /** A lower bound of the log end offset, which is exact while `isEndExact` is true. */
  let logEnd = 0;
  let isEndExact = isNew;
  /** The end offset of the last batch that was acknowledged with acks=all. */
  let committedEnd = 0;
  for (const [index, outcome] of outcomes.entries()) {
    const fail = (invariant: string, text: string): never => {
      throw new InvariantViolation(invariant, `${name}: request ${index} (${outcome.api}) ${text}`);
    };
    if (denials.has(outcome.error) && outcome.wasAbleToWait) {
      fail("FirstRecord", `was refused by the leader with ${outcome.error}`);
    }
    if (outcome.error !== "NONE") {
      // A Produce request that failed may still have been appended.
      isEndExact &&= outcome.api !== "Produce";
    } else if (outcome.api !== "Produce") {
      const text = `saw the end at ${outcome.highWatermark}`;
      if (outcome.highWatermark < committedEnd)
        fail("RequestOrder", `${text}, not ${committedEnd}`);
      if (isEndExact && outcome.highWatermark > logEnd)
        fail("RequestOrder", `${text}, not ${logEnd}`);
      if (isOnlyReplica && outcome.highWatermark < logEnd)
        fail("AcksOneVisible", `${text}, not ${logEnd}`);
    } else if (outcome.acks === 0) {
      logEnd += outcome.recordCount;
    } else {
      const { baseOffset, recordCount, acks } = outcome;
      if (isEndExact ? baseOffset !== logEnd : baseOffset < logEnd) {
        fail("RequestOrder", `was appended at ${baseOffset}, and those before it end at ${logEnd}`);
      }
      logEnd = baseOffset + recordCount;
      if (acks === -1) committedEnd = logEnd;
    }
  }
}
