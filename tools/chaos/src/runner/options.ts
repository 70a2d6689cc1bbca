import type { Target } from "../faults/kill.ts";
import type { GeneratorName } from "../load/generators/catalogue.ts";

export interface RunOptions {
  /** The client library that produces the plain load. */
  readonly client: GeneratorName;
  readonly recordsPerSecond: number;
  readonly seed: number;
  /** The `acks` of the plain load. With 1 it is not idempotent. Default: "all". */
  readonly acks?: "all" | 1;
  readonly durability: "fsync" | "page-cache";
  /** Whether the cluster uses TLS, SASL and ACLs. Default: false. */
  readonly secure?: boolean;
  /** Whether the nodes' file system refuses direct I/O. Default: false. */
  readonly refusesDirectIo?: boolean;
  /** Defaults to a file in the run's directory. */
  readonly historyPath?: string | undefined;
  /** Defaults to a file in the run's directory. */
  readonly reportPath?: string | undefined;
}

/** A run of a given duration, in which faults may overlap. */
export interface TimedOptions extends RunOptions {
  readonly minutes: number;
  /** The names of the faults to inject. If empty, the run only observes a healthy cluster. */
  readonly faults: readonly string[];
}

/** A run with one kill at a time. */
export interface KillOptions extends RunOptions {
  readonly kills: number;
  readonly target: Target;
}
