import { kafkaVersion } from "./clients/java.ts";
import type { Result } from "./checks/run-checks.ts";
import { runFrameworks } from "./frameworks.ts";
import { runTools } from "./tools.ts";
import { runTutorials } from "./tutorials.ts";

/** A suite of complete programs with its own checks. `--client` also selects a suite by name. */
export interface ProgramSuite {
  readonly name: string;
  /** The version of the programs, or an empty string if they are part of this repository. */
  readonly version: string;
  run(bootstrap: string, onResult: (result: Result) => void): Promise<readonly Result[]>;
}

/** All suites, in the order in which they run. */
export const programs: readonly ProgramSuite[] = [
  { name: "tutorials", version: "", run: runTutorials },
  { name: "kafka-tools", version: kafkaVersion, run: runTools },
  { name: "frameworks", version: kafkaVersion, run: runFrameworks },
];
