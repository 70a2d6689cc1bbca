import { join } from "node:path";
import { javaCommand } from "../clients/java.ts";
import { toolClasses } from "../kafka-scripts.ts";

/** Returns the command that runs a script such as `kafka-topics.sh`. */
export type Toolbox = (script: string) => readonly string[];

const sordini = join(import.meta.dirname, "../../../../packages/cli/bin/sordini.js");

/** Runs `sordini kafka TOOL`. */
export const sordiniToolbox: Toolbox = (script) => {
  return [process.execPath, sordini, "kafka", script.replace(/^kafka-(.*)\.sh$/, "$1")];
};

/** Returns Kafka's own tools. Rejects with a MissingRuntimeError if Java is not installed. */
export async function kafkaToolbox(): Promise<Toolbox> {
  // Some tools report their errors only in the log.
  const java = await javaCommand({ logLevel: "error" });
  return (script) => [...java, "-XX:+UseSerialGC", toolClasses[script] ?? script];
}
