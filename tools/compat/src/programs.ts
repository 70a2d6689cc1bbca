import { connectorsVersion, kafkaVersion } from "@sordini/toolkit/java";
import type { Result } from "./checks/run-checks.ts";
import type { Clusters } from "./clusters.ts";
import { runFrameworks } from "./frameworks.ts";
import { runMirrorMaker } from "./mirror-maker.ts";
import { runReassignmentTool } from "./reassignment-tool.ts";
import { runSecurityTools } from "./security/tools.ts";
import { shareSuites } from "./share/suites.ts";
import { runShareTools } from "./share/tools.ts";
import { runTools } from "./tools.ts";
import { runTutorials } from "./tutorials.ts";
import { runVersionGuess } from "./version-guess.ts";

/** A suite of complete programs with its own checks. `--client` also selects a suite by name. */
export interface ProgramSuite {
  readonly name: string;
  /** The version of the programs, or an empty string if they are part of this repository. */
  readonly version: string;
  run(clusters: Clusters, onResult: OnResult): Promise<readonly Result[]>;
}

type OnResult = (result: Result) => void;

/** All suites, in the order in which they run. */
export const programs: readonly ProgramSuite[] = [
  { name: "tutorials", version: "", run: inPlaintext(runTutorials) },
  { name: "kafka-tools", version: kafkaVersion, run: inPlaintext(runTools) },
  { name: "reassignment-tool", version: kafkaVersion, run: inPlaintext(runReassignmentTool) },
  { name: "version-guess", version: "", run: inPlaintext(runVersionGuess) },
  {
    name: "security-tools",
    version: kafkaVersion,
    run: async (clusters, onResult) => runSecurityTools(await clusters.secure(), onResult),
  },
  { name: "frameworks", version: connectorsVersion, run: inPlaintext(runFrameworks) },
  { name: "mirror-maker", version: connectorsVersion, run: inPlaintext(runMirrorMaker) },
  ...shareSuites,
  { name: "share-tools", version: kafkaVersion, run: inPlaintext(runShareTools) },
];

function inPlaintext(
  run: (bootstrap: string, onResult: OnResult) => Promise<readonly Result[]>,
): ProgramSuite["run"] {
  return async (clusters, onResult) => run((await clusters.plaintext()).bootstrap, onResult);
}
