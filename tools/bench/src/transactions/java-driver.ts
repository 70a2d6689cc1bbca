import type { ExactConnectionOptions as Address } from "@sordini/client/internal";
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { floodBatchBytes } from "../flood.ts";
import {
  bufferBytes,
  type Driver,
  recordBytes,
  type Streamed,
  type Timing,
  type Workload,
} from "./driver.ts";

const source = fileURLToPath(new URL("./TransactionDriver.java", import.meta.url));

/** Runs the workloads through Kafka's Java client, in one JVM that stays warm between them. */
export class JavaDriver implements Driver, Disposable {
  readonly #process;
  readonly #replies: AsyncIterator<string>;

  constructor(classPath: string, { host, port }: Address) {
    const flags = ["-Xmx512m", "-Dorg.slf4j.simpleLogger.defaultLogLevel=off", "-cp", classPath];
    const args = [`${host}:${port}`, recordBytes, floodBatchBytes, bufferBytes].map(String);
    this.#process = spawn("java", [...flags, source, ...args], {
      stdio: ["pipe", "pipe", "inherit"],
    });
    this.#replies = createInterface({ input: this.#process.stdout })[Symbol.asyncIterator]();
  }

  commitSingles({ topic, durationMs }: Workload, producers: number): Promise<readonly Timing[]> {
    return this.#run(`singles ${topic} ${Math.ceil(durationMs)} ${producers}`);
  }

  stream({ topic, durationMs }: Workload, transactionMs: number | null): Promise<Streamed> {
    return this.#run(`stream ${topic} ${Math.ceil(durationMs)} ${transactionMs ?? 0}`);
  }

  [Symbol.dispose](): void {
    this.#process.kill();
  }

  async #run<Reply>(command: string): Promise<Reply> {
    this.#process.stdin.write(`${command}\n`);
    const { done, value } = await this.#replies.next();
    if (done === true) throw new Error(`The Java client exited during "${command}"`);
    return JSON.parse(value) as Reply;
  }
}
