import { kafkaVersion } from "./clients/java.ts";
import type { Result } from "./checks/run-checks.ts";
import { examineTools } from "./tools.ts";
import { examineTutorials } from "./tutorials.ts";

/** Whole programs, which have checks and a table of their own. `--client` names them too. */
export interface Programs {
  readonly name: string;
  readonly title: string;
  /** Empty where the programs are ours. */
  readonly version: string;
  /** How the name of a check is written in Markdown. */
  readonly label: (check: string) => string;
  examine(bootstrap: string, onResult: (result: Result) => void): Promise<readonly Result[]>;
}

/** In the order of the report. */
export const programs: readonly Programs[] = [
  {
    name: "tutorials",
    title: "First programs in Python, with default settings",
    version: "",
    label: (check) => check,
    examine: examineTutorials,
  },
  {
    name: "kafka-tools",
    title: "Kafka's shell tools",
    version: kafkaVersion,
    label: (check) => `\`${check}\``,
    examine: examineTools,
  },
];
