import type { Topic } from "@sordini/client";
import type { DropReason, StartOptions } from "./app.ts";

/** The options of `Topology.run`. */
export interface RunOptions extends Pick<StartOptions, "replicationFactor" | "logger"> {
  /** The first event time of the range, as a date or in milliseconds since 1970. */
  readonly from: Date | number;
  /** The first event time after the range. */
  readonly until: Date | number;
  /**
   * Maps the name of a sink to the existing topic that gets its results. The results for other
   * sinks are counted and discarded, so `{}` writes nothing.
   */
  readonly sinks: Readonly<Record<string, string>>;
  /** An existing topic for records that fail. Without it, such a record ends the run. */
  readonly deadLetter?: Topic;
  /** Runs even if records of the range may have been deleted. Default: false. */
  readonly allowDeleted?: boolean;
  /** Where the run creates and deletes its directory. Default: the temporary directory. */
  readonly stateDir?: string;
  /** Stops the run, which then cleans up and rejects. The results so far remain. */
  readonly signal?: AbortSignal;
}

/** The counts of a run. Only a record whose time `validTime` refuses can be `late`. */
export interface RunSummary extends Readonly<Record<DropReason, number>> {
  /** The records of the sources that are in the range. */
  readonly read: number;
  /** The records that each topic in the values of `sinks` has received. */
  readonly written: Readonly<Record<string, number>>;
  /** The results for each sink that is not mapped. */
  readonly discarded: Readonly<Record<string, number>>;
  /** The records that have gone to `deadLetter`. */
  readonly failed: number;
  /** Records that `time` cannot date. They were left out, as their timestamps are out of range. */
  readonly undated: number;
  /** Why the results may be incomplete, or what could not be deleted. Each is also logged. */
  readonly warnings: readonly string[];
}
