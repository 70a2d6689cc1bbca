// The parts of a topology, and their positions in its inputs (docs/design/streams.md#deployments).

import type { PlanNode, Subtopology } from "./plan.ts";
import type { SourceTime } from "./time.ts";

/** Something that a task writes, and that a deployment can add or remove. */
export interface Part {
  /** A clock is the watermark of a source, which only some versions of a topology may need. */
  readonly kind: "store" | "keyBy" | "sink" | "clock";
  /** The name of the part's store, or else of its topic. */
  readonly name: string;
  /** The topic that the part writes. For a clock without a store, it is the source. */
  readonly topic: string;
  /** Identifies the part in commit metadata. */
  readonly id: string;
  readonly nodes: readonly PlanNode[];
  /** The topics whose records reach the part. Tables that are only looked up are not among them. */
  readonly sources: readonly string[];
}

export interface PartLife {
  /** It changes with each reset of the part, which makes its recorded positions void. */
  readonly generation: number;
  /** Whether the part was added with `from: "latest"`, so that it is not filled from history. */
  readonly startsEmpty: boolean;
}

/** By the topic that a part writes. Any other part has generation 0, and is filled. */
export type PartLives = ReadonlyMap<string, PartLife>;

/** How far a part has processed one source partition. */
export interface Position {
  /** The next offset, or -1 if it is no longer known. */
  readonly offset: number;
  readonly time?: SourceTime | undefined;
  /** Set until a new part has first caught up. Like a new app, it reads what is retained. */
  readonly isFilling?: boolean | undefined;
  /** Set once a part that is filling has had a record. Skipping others would then leave a hole. */
  readonly hasBegun?: boolean | undefined;
  /**
   * Set during the replay of an as-of join. Its table may catch up before its stream does, but must
   * still count as behind, because the replay can continue only with both.
   */
  readonly isReplaying?: boolean | undefined;
}

/** What a task has committed, by source topic, and the topology with which it continues. */
export interface TaskProgress {
  readonly subtopology: Subtopology;
  readonly offsets: ReadonlyMap<string, number>;
  readonly times: ReadonlyMap<string, SourceTime>;
  /** The encoded positions of the parts. In a source without any, all parts are up to date. */
  readonly parts?: ReadonlyMap<string, string | undefined> | undefined;
  readonly lives?: PartLives | undefined;
}

/** One pass over a task's inputs, for parts that are behind. */
export interface Replay {
  /** The parts that it writes. */
  readonly targets: readonly Part[];
  /** The targets and everything that they are computed from. */
  readonly subtopology: Subtopology;
  readonly ranges: ReadonlyMap<string, ReplayRange>;
  /** The stores that are read as they are now. The replay's changes to them are discarded. */
  readonly borrowed: readonly string[];
  /** If the replay cannot give the right results, this says why, and what to do instead. */
  readonly obstacle: string | null;
}

export interface ReplayRange {
  readonly from: Position;
  /** Null for the source of a table that is only looked up, which is read to its end. */
  readonly to: Position | null;
  /** Whether the results are wrong if records of the range have been deleted. */
  readonly needsAll: boolean;
  /** Whether it continues a fill, which tolerates compaction, but no longer expired records. */
  readonly hasBegun?: boolean | undefined;
}
