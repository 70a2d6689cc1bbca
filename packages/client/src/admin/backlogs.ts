import { lagService } from "@sordini/rpc";
import { callLeaders, type LeadersContext } from "../cluster/leader-calls.ts";
import { partitionName } from "../cluster/topic-partitions.ts";
import { SordiniError } from "../errors.ts";
import { backlogLookupMs, surveyCallMs } from "../limits.ts";
import type { TopicPartition } from "../types/topic.ts";
import { type Bounds, clamped, findBounds } from "./group-offsets.ts";

/** A group's committed offset in a partition, or null if it has none. */
export interface Position extends TopicPartition {
  readonly offset: number | null;
}

/** What is left to read after a position. The fields are those of `GroupPartitionLag`. */
export interface Backlog {
  readonly endOffset: number | null;
  readonly lag: number | null;
  readonly lagMs: number | null;
  readonly error: SordiniError | null;
}

type Measured = (Bounds & { readonly ageMs: number | null }) | SordiniError;

/**
 * Measures the backlogs of any number of groups with one request to each leader, and returns a
 * function that looks up the result of a position. Equal positions are measured once.
 */
export async function measureBacklogs(
  context: LeadersContext,
  positions: readonly Position[],
): Promise<(position: Position) => Backlog> {
  const distinct = [...new Map(positions.map((each) => [keyOf(each), each])).values()];
  await context.metadata.include(distinct);
  const measured = await requestBacklogs(context, distinct);
  const results = new Map(distinct.map((each, index) => [keyOf(each), measured[index]]));
  // During a rolling upgrade, an older leader can still report its offsets.
  const atOlderLeaders = distinct.filter((_, index) => isUnsupported(measured[index]));
  for (const [index, bounds] of (await findBounds(context, atOlderLeaders)).entries()) {
    const result = bounds instanceof SordiniError ? bounds : { ...bounds, ageMs: null };
    results.set(keyOf(atOlderLeaders[index] as Position), result);
  }
  return (position) => toBacklog(position, results.get(keyOf(position)) as Measured);
}

function requestBacklogs(
  context: LeadersContext,
  positions: readonly Position[],
): Promise<Measured[]> {
  return callLeaders(context, positions, {
    async send(address, routed) {
      const requested = routed.map(({ query: { partition, offset }, topicId, leaderEpoch }) => {
        // Without a commit, an offset beyond the end gets the bounds and needs no log read.
        return { topicId, partition, leaderEpoch, offset: offset ?? Number.MAX_SAFE_INTEGER };
      });
      const request = { positions: requested, timeoutMs: backlogLookupMs };
      const ms = backlogLookupMs + surveyCallMs;
      const call = { method: lagService.describeBacklogs, request, ms };
      return (await context.brokers.callAtLeader(address, call)).backlogs;
    },
    toResult: (_, { logStart, highWatermark, ageMs }): Measured => {
      return { start: logStart, end: highWatermark, ageMs: ageMs ?? null };
    },
    onError: (_, error) => error,
  });
}

function toBacklog({ offset }: Position, measured: Measured): Backlog {
  if (measured instanceof SordiniError) {
    return { endOffset: null, lag: null, lagMs: null, error: measured };
  }
  const endOffset = measured.end;
  if (offset === null) return { endOffset, lag: null, lagMs: null, error: null };
  const lag = endOffset - clamped(offset, measured);
  return { endOffset, lag, lagMs: measured.ageMs, error: null };
}

function isUnsupported(measured: Measured | undefined): boolean {
  return measured instanceof SordiniError && measured.code === "UNSUPPORTED_VERSION";
}

function keyOf(position: Position): string {
  return `${partitionName(position)}@${position.offset}`;
}
