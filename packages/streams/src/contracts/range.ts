// The types of `Topology.run` (docs/design/streams.md#replaying-a-range). In the code, such an app
// has a range, because "replay" also means that a deployment fills a store.

import type { InputRecord } from "./plan.ts";

/** The watermark of an input that has ended. It closes everything, and is still a valid date. */
export const endOfTimeMs = 8e15;

/** The event times from `fromMs` up to, but excluding, `untilMs`. Either can be infinite. */
export interface Span {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** What makes a topology a temporary app. */
export interface Range extends Span {
  /** The wall-clock time at which the run has started. */
  readonly nowMs: number;
  /** The topic that replaces each sink. The results for any other sink are discarded. */
  readonly sinks: ReadonlyMap<string, string>;
  /**
   * The scan fills this in for each source, before any task runs. From `startMs` on, the topic has
   * all its keys' rows.
   */
  readonly scanned: Map<string, { readonly startMs: number; readonly newestMs: number }>;
  /** Adds a sentence to the run's warnings, unless they already have it. */
  readonly warn: (warning: string) => void;
}

/** The records of a source partition that a run processes. */
export interface Extent {
  readonly startOffset: number;
  /** The offset after the last record. */
  readonly endOffset: number;
  /** Says whether a record between those offsets is in the source's span. */
  includes(record: InputRecord): boolean;
  /**
   * Returns a time that no out-of-order record from this offset on precedes. It is infinite if the
   * rest of the partition is in order.
   */
  floorAt(offset: number): number;
}

/** The extents of each of the user's source topics, indexed by partition. */
export type Extents = ReadonlyMap<string, readonly Extent[]>;

const noRecords: Extent = {
  startOffset: 0,
  endOffset: 0,
  includes: () => false,
  floorAt: () => Infinity,
};

/** Returns a task's extents by topic. A partition that is newer than the run has no records. */
export function extentsOfTask(extents: Extents, partition: number): Map<string, Extent> {
  return new Map(Array.from(extents, ([topic, all]) => [topic, all[partition] ?? noRecords]));
}
