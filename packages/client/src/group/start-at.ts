import type { LeadersContext } from "../cluster/leader-calls.ts";
import { partitionName } from "../cluster/topic-partitions.ts";
import { NonRetriableError, SordiniError } from "../errors.ts";
import { warnIfUnexpected } from "../retries/fatal-errors.ts";
import { checkNumbers, formatValue, invalid } from "../options/options.ts";
import type { StartPosition } from "../types/consumer.ts";
import type { StoredOffset } from "../types/group.ts";
import type { TopicPartition } from "../types/topic.ts";
import { abortable, inSeconds, withinDeadline } from "../retries/waiting.ts";
import type { GroupPartition } from "./ownership.ts";
import type { GroupSettings } from "./settings.ts";

/**
 * The key of an internal property of the argument of `startAt`. It has the committed offset if no
 * member of the SDK has committed it, as after a reset.
 */
export const foreignOffset = Symbol.for("sordini.foreignOffset");

interface GroupStart extends GroupPartition {
  readonly from: StartPosition;
  readonly foreign?: number | undefined;
}

/**
 * Replaces the group's start positions with those from the `startAt` option. A partition whose call
 * fails is reported and left out, so that the caller retries it and the others can start.
 */
export async function applyStartAt<Start extends GroupStart>(
  context: LeadersContext,
  { startAt, maxProcessingMs }: GroupSettings,
  starts: readonly Start[],
): Promise<readonly Start[]> {
  if (startAt === undefined) return starts;
  const { runtime, signal } = context;
  const call = async ({ topic, topicId, partition, foreign }: Start) => {
    const internal = foreign !== undefined && { [foreignOffset]: foreign };
    const stored = startAt({ topic, topicId, partition, ...internal });
    const result = abortable(Promise.resolve(stored), signal);
    if (await withinDeadline(runtime, result, maxProcessingMs)) return result;
    throw new Error(`it did not return within ${inSeconds(maxProcessingMs)} (maxProcessingMs)`);
  };
  const results = starts.map((start) =>
    call(start).then(
      (offset) => [withOffset(start, offset)],
      (cause: unknown) => {
        if (signal?.aborted || cause instanceof NonRetriableError) throw cause;
        report(context, start, cause);
        return [];
      },
    ),
  );
  return (await Promise.all(results)).flat();
}

function withOffset<Start extends TopicPartition>(
  start: Start,
  stored: StoredOffset | undefined,
): Start {
  if (stored === undefined) return start;
  const hasEpoch = typeof stored === "object" && stored !== null;
  const { offset, leaderEpoch } = hasEpoch ? stored : { offset: stored, leaderEpoch: -1 };
  if (!Number.isSafeInteger(offset) || offset < 0) {
    throw invalid(
      `startAt must return a non-negative integer or undefined, got ${formatValue(offset)} for ` +
        `${partitionName(start)}. Convert a string or a bigint with Number().`,
    );
  }
  checkNumbers({ leaderEpoch }, { leaderEpoch: -1 });
  // The group's leader epochs describe the records before its own offset, and not this one.
  return { ...start, from: offset, leaderEpoch: -1, epochs: [], recordEpoch: leaderEpoch };
}

function report({ runtime, wait }: LeadersContext, failed: TopicPartition, cause: unknown): void {
  const { topic, partition } = failed;
  const message = `startAt failed for ${partitionName(failed)}: ${String(cause)}`;
  const error = new SordiniError("UNKNOWN_SERVER_ERROR", message, { topic, partition, cause });
  warnIfUnexpected(runtime, error);
  wait?.failed(error);
}
