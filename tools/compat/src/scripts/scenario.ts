import type { Client } from "@sordini/client";
import type { Cluster, ClusterOptions } from "@sordini/testing";

/** Command lines that run in order, once with Kafka's tools and once with Sordini's. */
export interface Scenario {
  /** Also names the file that records the output of Kafka's tools. */
  readonly name: string;
  /** Default: one plaintext broker. */
  readonly cluster?: ClusterOptions;
  /** Creates what the steps need. It runs before each of the two passes. */
  readonly prepare?: (fixture: Fixture) => Promise<void>;
  readonly steps: readonly Step[];
}

export interface Fixture {
  readonly cluster: Cluster;
  readonly client: Client;
  /** Disposed of after the last step, for instance to close a consumer. */
  readonly cleanup: AsyncDisposableStack;
}

/** One command line. Its stdout and its exit code are always compared. */
export interface Step {
  /**
   * Single quotes group words. SERVER stands for the brokers, and `--bootstrap-server SERVER` is
   * appended unless the line contains that flag or word. ID(name) stands for the id of a topic,
   * and CONTROLLER_PORT for the port of the first controller.
   */
  readonly line: string;
  readonly stdin?: string;
  /** The contents of files, by the word that stands for each one's path in `line`. */
  readonly files?: Readonly<Record<string, string | ((cluster: Cluster) => string)>>;
  /** Selects the part of stderr to compare. The rest is logs and stack traces, which differ. */
  readonly stderr?: RegExp;
  /** Replaces what must differ in stdout, besides ports, the cluster's id and topic ids. */
  readonly normalize?: (stdout: string) => string;
}

/** A value for `normalize`, for output whose order Kafka's tool does not define. */
export function sortLines(stdout: string): string {
  return `${stdout.split("\n").slice(0, -1).sort().join("\n")}\n`;
}
