import { spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { javaCommand } from "@sordini/toolkit/java";
import { formatCase, type Runner, type Trace } from "./cases.ts";

export interface KafkaStreams extends Disposable {
  /** Runs a case in `TopologyTestDriver`. Calls may overlap, and are answered in order. */
  readonly run: Runner;
}

/** Starts one JVM for all cases. Throws MissingRuntimeError if Java or Maven is not installed. */
export async function startKafkaStreams(): Promise<KafkaStreams> {
  const [program = "java", ...flags] = await javaCommand();
  const source = join(import.meta.dirname, "StreamsOracle.java");
  const java = spawn(program, [...flags, "-XX:+UseSerialGC", source], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  java.stdin.on("error", () => undefined); // The end of stdout reports an exit.
  const lines = createInterface({ input: java.stdout })[Symbol.asyncIterator]();
  return {
    async run(testCase) {
      java.stdin.write(`${JSON.stringify(testCase)}\n`);
      const line = await lines.next();
      if (line.done)
        throw new Error(`Java exited while it ran this case:\n${formatCase(testCase)}`);
      return JSON.parse(line.value) as Trace;
    },
    [Symbol.dispose]: () => void java.kill(),
  };
}
