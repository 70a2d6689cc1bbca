// This file defines what every benchmark is to the runner, and the one shape of its results.

import type { Cluster, System } from "../systems/clusters.ts";
import type { Version } from "../systems/versions.ts";
import type { Need } from "./needs.ts";

/** The options that affect the figures. They are stored with the results. */
export interface Settings {
  /** How long each compared system is measured in one round. Its samples divide this time. */
  readonly seconds: number;
  /** The number of figures that each side gets in one round. */
  readonly samples: number;
  /** The time for which each side runs before it is measured. */
  readonly leadInSeconds: number;
  /** The warm-up of each Sordini cluster. Kafka's is `kafkaWarmUpFactor` times as long. */
  readonly warmUpSeconds: number;
  /** The factor for fixed amounts of work, such as a history or an input file. */
  readonly scale: number;
}

/** The values of one sample, by metric. MB and GB are 10^6 and 10^9 bytes. */
export type Figures = Readonly<Record<string, number>>;

/**
 * The samples of one round, by side. A side is whatever is compared: a system, a version or a
 * library. Samples with the same index were measured together. The ratios are those of the side
 * `ownSide`, or without it of the first side, over each other one.
 */
export type Samples = Readonly<Record<string, readonly Figures[]>>;

/** A side is one of the systems or programs that a row compares. This one is this checkout. */
export const ownSide = "Sordini";

/** A figure that the report shows. */
export interface Metric {
  readonly label?: string;
  readonly unit: string;
  readonly better: "higher" | "lower";
  /** A detail is not published, and its uncertainty does not call for more rounds. */
  readonly isDetail?: boolean;
  /** True to show the largest sample instead of the mean, and no ratio. */
  readonly isPeak?: boolean;
  /** The project's targets for the ratio to other sides, by side. A miss is only reported. */
  readonly targets?: Readonly<Record<string, number>>;
  /** The run fails above this value. Only a figure that other programs cannot affect has one. */
  readonly limit?: number;
}

/** What the runner gives to a row. */
export interface Bench {
  readonly settings: Settings;
  /** This checkout and what `--beside` names, in the order of this round. */
  readonly systems: readonly System[];
  /** The systems without Kafka. */
  readonly versions: readonly Version[];
  /** One warm cluster of each system if the row has `warmUps`, and otherwise none. */
  readonly clusters: readonly Cluster[];
}

/** Work that makes the brokers' JIT compile one code path. */
export interface WarmUp {
  readonly path: string;
  run(bench: Bench): Promise<unknown>;
}

export interface Row {
  readonly name: string;
  readonly title: string;
  readonly groups: readonly string[];
  readonly needs?: readonly Need[];
  /** The versions of the other libraries that the row measures, by side. */
  readonly peers?: Readonly<Record<string, string>>;
  readonly metrics: Readonly<Record<string, Metric>>;
  /** A row with warm-ups runs on the shared clusters. Any other row has the machine to itself. */
  readonly warmUps?: readonly WarmUp[];
  /** Estimates the duration of one round on two cores. */
  seconds(bench: Omit<Bench, "clusters">): number;
  measure(bench: Bench): Promise<Samples>;
}

/** Prints progress on stderr, because stdout is for the report. */
export function log(message: string): void {
  process.stderr.write(`[${Math.round(performance.now() / 1000)} s] ${message}\n`);
}
