import { execFile } from "node:child_process";
import { EventEmitter } from "node:events";
import { PassThrough, Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { javaCommand } from "@sordini/toolkit/java";
import { toolClasses } from "@sordini/toolkit/kafka-scripts";
import { processContext, run } from "sordini";
import type { Outcome } from "./transcript.ts";

/** Runs a command line whose first word is a script such as `kafka-topics.sh`. */
export type ToolRunner = (words: readonly string[], stdin: string) => Promise<Outcome>;

/** The time after which a tool is stopped. */
const stepMsMax = 120_000;

/** Runs `sordini kafka TOOL` inside this process, which is many times cheaper than starting one. */
export const sordiniToolRunner: ToolRunner = async ([script = "", ...flags], stdin) => {
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const printed = Promise.all([text(stdout), text(stderr)]);
  const signals = new EventEmitter();
  const timer = setTimeout(() => signals.emit("SIGTERM", "SIGTERM"), stepMsMax);
  const { connect, now } = processContext();
  const streams = { stdin: Readable.from([Buffer.from(stdin)]), stdout, stderr };
  const commandLine = ["kafka", script.replace(/^kafka-(.*)\.sh$/, "$1"), ...flags];
  const exitCode = await run(commandLine, { ...streams, environment: {}, signals, connect, now });
  clearTimeout(timer);
  stdout.end();
  stderr.end();
  const [output, errors] = await printed;
  return { exitCode, stdout: output, stderr: errors };
};

/** Returns a runner of Kafka's own tools. Rejects with MissingRuntimeError without Java. */
export async function kafkaToolRunner(): Promise<ToolRunner> {
  // Some tools report their errors only in the log.
  const java = await javaCommand({ logLevel: "error" });
  return ([script = "", ...flags], stdin) =>
    execute([...java, "-XX:+UseSerialGC", toolClasses[script] ?? script, ...flags], stdin);
}

function execute([program = "", ...flags]: readonly string[], stdin: string): Promise<Outcome> {
  return new Promise((resolve) => {
    const options = { timeout: stepMsMax, killSignal: "SIGKILL" } as const;
    const child = execFile(program, flags, options, (_, stdout, stderr) => {
      resolve({ exitCode: child.exitCode, stdout, stderr });
    });
    child.stdin?.on("error", () => undefined); // The tool may exit without reading.
    child.stdin?.end(stdin);
  });
}
