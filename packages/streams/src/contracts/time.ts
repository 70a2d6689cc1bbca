// The types of watermarks (docs/design/streams.md#time). All times are event times, and -1 means
// "none yet".

import type { Upstream } from "./chains.ts";
import type { CommitMetadata } from "./commit-metadata.ts";

/** How far a record may be ahead of the app's wall clock and still advance a watermark. */
export const clockSkewMsMax = 1_000;

/** The default of `maxFutureMs`, which equals that of `message.timestamp.after.max.ms`. */
export const maxFutureMsDefault = 3_600_000;

/** The event time that follows from the records of one source partition so far. */
export interface RecordsTime {
  /** The largest event time among the partition's records that has counted for its watermark. */
  readonly timeMs: number;
  /** If the last records were ahead of the wall clock, the largest of their times. */
  readonly aheadMs: number;
  /** If the last records have not counted for event time, the offset of the first of them. */
  readonly untimedFrom: number;
}

/**
 * The watermarks of a partition, by scope. A scope determines which topics an idle partition
 * follows, that is, to whose event time its watermark is raised. The watermarks of a source
 * partition differ only in how far they were raised while it was idle.
 */
export type ScopedTimes = Readonly<Record<string, number>>;

/**
 * The default scope, in which an idle partition follows every topic that shares a time-based
 * operator or a sort with it, directly or through other topics. Tasks sort by this watermark. The
 * name of every other scope begins with this name.
 */
export const sharedScope = "watermark";

/** The event time of one source partition. It is committed in the metadata of its offset. */
export interface SourceTime extends RecordsTime {
  readonly watermarks: ScopedTimes;
  /** For a repartition topic: whether the task has read anything that has yet to take effect. */
  readonly isPending: boolean;
}

export const noTime: SourceTime = timeOfCommit({ address: "", fields: {} });

/** Returns the fields of a commit's metadata that hold a time. */
export function fieldsOfTime(time: SourceTime | undefined): CommitMetadata["fields"] {
  if (time === undefined) return {};
  return {
    ...time.watermarks,
    time: time.timeMs,
    ahead: time.aheadMs,
    untimed: time.untimedFrom,
    pending: Number(time.isPending),
  };
}

export function timeOfCommit({ fields }: CommitMetadata): SourceTime {
  const { time = -1, ahead = -1, untimed = -1, pending } = fields;
  const watermarks = Object.entries(fields).filter(([name]) => name.startsWith(sharedScope));
  return {
    watermarks: Object.fromEntries(watermarks) as ScopedTimes,
    timeMs: time,
    aheadMs: ahead,
    untimedFrom: untimed,
    isPending: pending === 1,
  };
}

/** Returns the smallest watermark of a partition, or undefined if it has none. */
export function smallestWatermarkOf({ watermarks }: SourceTime): number | undefined {
  const times = Object.values(watermarks);
  return times.length === 0 ? undefined : Math.min(...times);
}

/** What a task must know about the other partitions, for one of its sources. */
export interface TimeAdvice {
  /** The high watermark. `idleWatermarks` and `isUpstreamIdle` were computed at this offset. */
  readonly endOffset: number;
  /** Set if the partition is idle, and its watermarks should rise to these times. */
  idleWatermarks?: ScopedTimes;
  /** Set if all upstream tasks are idle, so that no record needs to wait for an older one. */
  isUpstreamIdle?: boolean;
  /** Whether the app is caught up and has seen no new event time for `idlePartitionMs`. */
  isIdle?: boolean;
  /** The `untimedFrom` that was committed. While it is unchanged, the partition stays idle. */
  untimedFrom?: number;
  /** The partition's high watermark in the previous snapshot, or -1. */
  previousEndOffset?: number;
  /** The partition's high watermark of `idlePartitionMs` ago, or -1. */
  earlierEndOffset?: number;
  /** The time of the slowest partition that this one must not run far ahead of. */
  slowestMs?: number;
  /** Set if apps write the partition. */
  upstream?: Upstream | undefined;
}

/** The source topics whose records meet in an operator that uses time. */
export interface TimeGroup {
  readonly topics: readonly string[];
  /** Whether they pass a `keyBy`. Otherwise only partitions with the same number meet. */
  readonly spansPartitions: boolean;
}

/** Source topics whose idle partitions follow each other in one scope. */
export interface IdleGroup extends TimeGroup {
  /** The name of the watermark that the group raises. It is also a field of the commit metadata. */
  readonly scope: string;
  /** The topics of the streams that wait for a table of this group. Idle partitions follow them. */
  readonly streams: readonly string[];
}

/** The topics of a join of a stream with a table. */
export interface JoinedTopics {
  /** The sources of the join's subtopology that feed the stream, and those that feed the table. */
  readonly stream: readonly string[];
  readonly table: readonly string[];
  /** The user's topics that reach the stream through a repartition topic. */
  readonly upstream: readonly string[];
}

/** A repartition topic that carries watermarks. */
export interface TimedRepartition {
  /** Holds the watermark of each upstream partition, and the records that wait to be sorted. */
  readonly store: string;
  readonly isSorted: boolean;
}

/**
 * How a subtopology uses watermarks. The maps are keyed by topic. Only `awaitedTopics` is specific
 * to the subtopology; the other fields describe the whole topology.
 */
export interface TimePlan {
  /**
   * How many records a partition may process beyond the time of the slowest one. A limit in event
   * time would not bound dense input, and would take many rounds for a sparse backlog.
   */
  readonly recordsAheadMax: number;
  readonly groups: ReadonlyMap<string, TimeGroup>;
  readonly idleGroups: readonly IdleGroup[];
  /** The scopes that each topic has besides the shared scope. Topics with none are absent. */
  readonly ownScopes: ReadonlyMap<string, readonly string[]>;
  readonly repartitions: ReadonlyMap<string, TimedRepartition>;
  readonly joins: readonly JoinedTopics[];
  /** All topics upstream of the subtopology's sorted sources. It is empty if it has none. */
  readonly awaitedTopics: readonly string[];
}

/** Identifies one of a task's watermarks. `source` is an index into the subtopology's sources. */
export interface WatermarkSlot {
  readonly source: number;
  readonly scope: string;
}

/** The watermark in each slot of a task. */
export type Watermarks = readonly number[];

/** A record that passes a task's watermark to one partition of a repartition topic. */
export interface WatermarkRecord {
  readonly topic: string;
  readonly record: { readonly key: null; readonly value: string; readonly partition: number };
}

/** How an operator depends on event time. */
export interface TimeUse {
  /** The scope of the operator's watermark, if it is not the shared one. The planner sets it. */
  readonly scope?: string;
  /** Set if the operator's store has a clock: about how long it keeps a record's state. */
  readonly spanMs?: number;
  /** How far behind the watermark the node accepts records, and may emit their results. */
  readonly graceMs?: number;
  /** The distance between the starts of time windows. */
  readonly advanceMs?: number | undefined;
  /** How long after the time that identifies a result the node emits it as final. */
  readonly finalAfterMs?: number | undefined;
  /** Whether the results depend on the order of records from different partitions. */
  readonly needsOrder?: boolean;
  /** Whether the node reads the tables in its `reads` as of the time of each record. */
  readonly joinsTable?: boolean;
  /** Whether the stream of a table join waits in a store for the table's watermark. */
  readonly hasOrderedInput?: boolean;
  /** Whether the inputs after the first are tables, for whose watermark the first one waits. */
  readonly awaitsTables?: boolean;
  /** Set if the node selects the final results or the updates of windows. */
  readonly selects?: "closed()" | "changes()";
  /** Returns the smallest time that the node may still emit from its state at a watermark. */
  readonly holdBack?: ((watermarkMs: number) => number) | undefined;
}

/** Describes the options that decide which of an operator's results are final at a watermark. */
export function closingRuleOf({ spanMs, advanceMs, graceMs, finalAfterMs }: TimeUse): string {
  return [spanMs, advanceMs, graceMs, finalAfterMs].join("/");
}

/**
 * Returns the largest result of a `time` function that may move a watermark, given the record's
 * timestamp and the time that its partition has reached. An event precedes its record, and unlike
 * the wall clock, the timestamp still shows that in a backlog. It gives no bound unless it agrees
 * with the earlier records, because a producer may set it to anything.
 */
export function sentBeforeMs(timestampMs: number, reachedMs: number): number {
  const boundMs = timestampMs + clockSkewMsMax;
  return timestampMs > 0 && reachedMs >= 0 && reachedMs <= boundMs ? boundMs : Infinity;
}
