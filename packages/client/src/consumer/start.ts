import type { EpochStart } from "@sordini/base";
import { type LeadersContext, noPartition } from "../cluster/leader-calls.ts";
import {
  type FoundOffset,
  type FoundOffsets,
  findOffsets,
  offsetKinds,
  type OffsetQuery,
  timestampOf,
} from "../cluster/offsets.ts";
import { SordiniError } from "../errors.ts";
import { consumerTickMs, startTogetherMs } from "../limits.ts";
import {
  type ConsumerSettings,
  checkNumbers,
  checkOptionNames,
  outOfRangePolicyOf,
} from "../options/options.ts";
import type { PartitionSource, Source, StartPosition } from "../types/consumer.ts";
import type { Topic, TopicDefinition, TopicPartition } from "../types/topic.ts";
import { AssignedPartition } from "./assigned-partition.ts";
import type { WarnOfMove } from "./move-warnings.ts";

/** A partition to read, with its start position. */
export interface PartitionStart extends TopicPartition {
  readonly definition: TopicDefinition | undefined;
  readonly from: StartPosition;
  /** The leader epoch that the group committed with `from`. */
  readonly leaderEpoch?: number;
  /** The epochs that the group has read before `from`, each with its first offset. */
  readonly epochs?: readonly EpochStart[];
  /** The epoch of the record before `from`. A committed epoch is only an upper bound of it. */
  readonly recordEpoch?: number;
}

/** Expands the sources to partitions. Rejects if a partition is missing or listed twice. */
export async function partitionsOf(
  context: LeadersContext,
  sources: readonly Source[],
  from: StartPosition,
): Promise<PartitionStart[]> {
  await refreshForOffsets(context, sources, from);
  const wanted = await Promise.all(sources.map((source) => startsOf(context, source, from)));
  checkNoDuplicates(wanted.flat());
  return wanted.flat();
}

export interface StartOptions extends Pick<ConsumerSettings, "stopAtEnd" | "outOfRange"> {
  readonly warnOfMove: WarnOfMove;
  /** Called with the partitions whose start offsets were found, and with those still pending. */
  readonly onFound: (partitions: AssignedPartition[], left: readonly PartitionStart[]) => void;
}

/**
 * Looks up each partition's start offset and, with `stopAtEnd`, its end offset.
 *
 * All partitions start together if the lookup finishes within `startTogetherMs`. After that, a
 * leaderless partition no longer delays the others and is retried indefinitely. The lookup fails
 * after requestTimeoutMs only with `stopAtEnd`, or if no partition could start.
 */
export async function findStarts(
  context: LeadersContext,
  wanted: readonly PartitionStart[],
  { stopAtEnd, onFound, ...resetOptions }: StartOptions,
): Promise<void> {
  const { clock } = context.runtime;
  const togetherUntilMs = clock.monotonicMs() + startTogetherMs;
  let open = wanted.map((topicPartition) => ({
    topicPartition,
    search: searchOf(context, topicPartition, { stopAtEnd }),
  }));
  const begin = (found: FoundOffsets): void => {
    const isKnown = ({ search }: (typeof open)[number]): boolean =>
      queriesOf(search).every((query) => found.has(query));
    const known = open.filter(isKnown);
    open = open.filter((each) => !isKnown(each));
    const partitions = known.map(({ topicPartition, search }) => {
      const start = startIn(context, { topicPartition, search, found });
      const end = stopAtEnd ? found.get(search.end as OffsetQuery) : undefined;
      const endOffset = end?.offset ?? Number.POSITIVE_INFINITY;
      const assigned = new AssignedPartition(topicPartition, {
        ...start,
        definition: topicPartition.definition,
        endOffset,
      });
      for (const each of topicPartition.epochs ?? []) assigned.noteEpoch(each.epoch, each.start);
      assigned.leaderEpoch =
        search.start === null ? (topicPartition.leaderEpoch ?? -1) : start.leaderEpoch;
      const { recordEpoch = -1 } = topicPartition;
      if (search.start === null && recordEpoch >= 0 && start.offset > 0) {
        assigned.noteEpoch(recordEpoch, start.offset - 1);
      }
      if (search.start === null && topicPartition.epochs?.length === 0) {
        assigned.epochWithoutHistory = assigned.leaderEpoch;
      }
      const limit = search.limit && found.get(search.limit);
      if (limit && start.offset > limit.offset && limit.leaderEpoch >= assigned.leaderEpoch)
        resetBeyondEnd(assigned, resetOptions);
      return assigned;
    });
    const left = open.map(({ topicPartition }) => topicPartition);
    if (partitions.length > 0 || left.length === 0) onFound(partitions, left);
  };
  const queries = open.flatMap(({ search }) => queriesOf(search));
  const all = await findOffsets(context, queries, (found) => {
    if (clock.monotonicMs() >= togetherUntilMs) begin(found);
    return !stopAtEnd && open.length < wanted.length;
  });
  begin(all);
}

/**
 * Applies `outOfRange` to a start offset beyond the `stopAtEnd` offset. Such an offset is never
 * fetched, so no broker would report it.
 */
function resetBeyondEnd(
  assigned: AssignedPartition,
  { outOfRange: option, warnOfMove }: Pick<StartOptions, "outOfRange" | "warnOfMove">,
): void {
  const outOfRange = outOfRangePolicyOf(option, assigned);
  const { topic, partition, position, endOffset } = assigned;
  if (outOfRange === "error") {
    const message = `${topic}-${partition} ends at offset ${endOffset}, before ${position}`;
    throw new SordiniError("OFFSET_OUT_OF_RANGE", message, assigned);
  }
  assigned.moveTo(outOfRange === "earliest" ? 0 : endOffset);
  warnOfMove(assigned, { cause: "beyondEnd", position, offset: assigned.position });
}

/**
 * Refreshes metadata before an explicit offset is bound to a topic id, because the topic may have
 * been recreated. Falls back to the cache if no broker responds.
 */
async function refreshForOffsets(
  { metadata }: LeadersContext,
  sources: readonly Source[],
  from: StartPosition,
): Promise<void> {
  const isOffset = (source: Source): boolean =>
    typeof ((isPartitionSource(source) ? source.from : undefined) ?? from) === "number";
  if (metadata.ageMs > consumerTickMs / 2 && sources.some(isOffset)) {
    await metadata.refresh().catch(() => undefined);
  }
}

/** An offset with its topic id, and with its leader epoch or -1. */
export type ResolvedOffset = Pick<FoundOffset, "offset" | "topicId" | "leaderEpoch">;

/** Resolves a position to an offset. A time after the last record resolves to the end. */
export async function resolveOffset(
  context: LeadersContext,
  topicPartition: PartitionPosition,
): Promise<ResolvedOffset> {
  const search = searchOf(context, topicPartition, { stopAtEnd: false });
  const found = await findOffsets(context, queriesOf(search));
  return startIn(context, { topicPartition, search, found });
}

export function isPartitionSource(source: Source): source is PartitionSource {
  return typeof source === "object" && "topic" in source;
}

export function topicNameOf(topic: Topic): string {
  return typeof topic === "string" ? topic : topic.name;
}

export function definitionOf(topic: Topic): TopicDefinition | undefined {
  return typeof topic === "string" ? undefined : topic;
}

async function startsOf(
  { brokers, metadata, topicTimeoutMs, autoCreateTopics, signal, wait }: LeadersContext,
  source: Source,
  from: StartPosition,
): Promise<PartitionStart[]> {
  const topic = isPartitionSource(source) ? source.topic : source;
  const name = topicNameOf(topic);
  const definition = definitionOf(topic);
  const timeoutMs = brokers.requestTimeoutMs;
  const search = { topicTimeoutMs, timeoutMs, autoCreateTopics, signal, wait };
  const { partitions } = await metadata.lookUp(name, { ...search, creationTimeoutMs: timeoutMs });
  if (!isPartitionSource(source)) {
    return partitions.map(({ partition }) => ({ topic: name, partition, definition, from }));
  }
  const { partition, leaderEpoch = -1 } = source;
  const known = ["topic", "partition", "from", "leaderEpoch"];
  checkOptionNames(source, { subject: "a partition source", known });
  checkNumbers({ leaderEpoch }, { leaderEpoch: -1 });
  if (partitions[partition] === undefined) throw noPartition({ topic: name, partition });
  return [
    { topic: name, partition, definition, from: source.from ?? from, recordEpoch: leaderEpoch },
  ];
}

function checkNoDuplicates(wanted: readonly TopicPartition[]): void {
  const seen = new Set<string>();
  for (const { topic, partition } of wanted) {
    const key = `${topic}-${partition}`;
    if (seen.has(key)) {
      const message = `${key} is listed more than once`;
      throw new SordiniError("INVALID_REQUEST", message, { topic, partition });
    }
    seen.add(key);
  }
}

/** The offset lookups that one partition needs. Null means that no lookup is needed. */
interface Search {
  readonly start: OffsetQuery | null;
  readonly end: OffsetQuery | null;
  /** The high watermark, if an explicit start offset must be checked against it. */
  readonly limit?: OffsetQuery;
}

type PartitionPosition = TopicPartition & { readonly from: StartPosition };

function searchOf(
  { readsCommitted = false }: LeadersContext,
  { topic, partition, from }: PartitionPosition,
  { stopAtEnd }: { readonly stopAtEnd: boolean },
): Search {
  const timestampMs = timestampOf(from);
  const latest = { topic, partition, timestampMs: offsetKinds.latest };
  if (timestampMs === undefined) {
    checkOffset(from as number);
    if (!stopAtEnd) return { start: null, end: null };
    // An offset between the last stable offset and the high watermark is not out of range.
    const limit = readsCommitted ? { ...latest, readsUncommitted: true } : latest;
    return { start: null, end: latest, limit };
  }
  // Reuse one query, because brokers reject duplicates in a request.
  if (timestampMs === latest.timestampMs) return { start: latest, end: latest };
  const isTime = timestampMs >= 0;
  return { start: { topic, partition, timestampMs }, end: stopAtEnd || isTime ? latest : null };
}

/** Puts the end first, so that records produced between the two lookups are not skipped. */
function queriesOf({ start, end, limit }: Search): OffsetQuery[] {
  return [...new Set([end, start, limit ?? null])].filter((query) => query !== null);
}

interface CompletedSearch {
  readonly topicPartition: PartitionPosition;
  readonly search: Search;
  readonly found: FoundOffsets;
}

/** Returns the start offset, and the id of the topic that it refers to. */
function startIn(
  { metadata }: LeadersContext,
  { topicPartition: { topic, from }, search: { start, end }, found }: CompletedSearch,
): ResolvedOffset {
  if (start === null) {
    return {
      offset: from as number,
      topicId: metadata.topic(topic)?.topicId ?? "",
      leaderEpoch: -1,
    };
  }
  const atStart = found.get(start) as FoundOffset;
  if (atStart.offset >= 0) return atStart;
  return found.get(end as OffsetQuery) as FoundOffset;
}

/** Returns `offset` if it is valid, and throws INVALID_REQUEST otherwise. */
export function checkOffset(offset: number): number {
  if (Number.isSafeInteger(offset) && offset >= 0) return offset;
  throw new SordiniError(
    "INVALID_REQUEST",
    `Invalid offset ${offset}: expected a non-negative integer`,
  );
}
