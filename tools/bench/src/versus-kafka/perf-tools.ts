// Runs the main classes of `kafka-producer-perf-test.sh` and `kafka-consumer-perf-test.sh`.

import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { floodBatchBytes } from "../flood.ts";
import type { Address } from "@sordini/compat/kafka-connection";

export interface PerfTest {
  readonly classPath: string;
  readonly address: Address;
  /** The client properties that TLS needs, each as `KEY=VALUE`. */
  readonly security: readonly string[];
  readonly topic: string;
  readonly count: number;
}

export interface ProducerSettings {
  readonly recordBytes: number;
  readonly acks: "1" | "all";
  readonly isIdempotent: boolean;
}

export interface PerfResult {
  readonly recordsPerS: number;
  /**
   * The latency from `send` to the acknowledgement, including the time in the producer's buffer.
   */
  readonly p50Ms: number | null;
  readonly p99Ms: number | null;
}

/** Produces `count` records as fast as possible. Rejects unless all were acknowledged. */
export async function produce(test: PerfTest, settings: ProducerSettings): Promise<PerfResult> {
  const { address, topic, count } = test;
  const output = await run(test, [
    "org.apache.kafka.tools.ProducerPerformance",
    "--topic",
    topic,
    "--throughput",
    "-1",
    "--record-size",
    `${settings.recordBytes}`,
    "--num-records",
    `${count}`,
    "--producer-props",
    `bootstrap.servers=${address.host}:${address.port}`,
    `acks=${settings.acks}`,
    `enable.idempotence=${settings.isIdempotent}`,
    ...test.security,
    "linger.ms=5",
    `batch.size=${floodBatchBytes}`,
  ]);
  return readProducerSummary(output, count);
}

/** Consumes `count` records from the beginning in a new group. Rejects if it receives fewer. */
export async function consume(test: PerfTest): Promise<PerfResult> {
  const { address, topic, count } = test;
  const output = await run(test, [
    "org.apache.kafka.tools.ConsumerPerformance",
    "--topic",
    topic,
    "--timeout",
    "60000",
    "--bootstrap-server",
    `${address.host}:${address.port}`,
    "--messages",
    `${count}`,
    ...test.security.flatMap((property) => ["--command-property", property]),
  ]);
  return readConsumerSummary(output, count);
}

/**
 * Parses the producer tool's summary. Throws if it is missing or does not report `count` records.
 */
export function readProducerSummary(output: string, count: number): PerfResult {
  const summary = /^(\d+) records sent, ([\d.]+) records\/sec.* (\d+) ms 50th.* (\d+) ms 99th/m;
  const [, sent, rate, p50, p99] = summary.exec(output) ?? [];
  if (Number(sent) !== count)
    throw new Error(`The tool did not send all ${count} records:\n${output}`);
  return { recordsPerS: Number(rate), p50Ms: Number(p50), p99Ms: Number(p99) };
}

/** Parses the consumer tool's rate, which excludes the rebalance. Throws if records are missing. */
export function readConsumerSummary(output: string, count: number): PerfResult {
  const [names = [], values = []] = output
    .trim()
    .split("\n")
    .slice(-2)
    .map((line) => line.split(", "));
  const metric = (name: string): number => Number(values[names.indexOf(name)]);
  const isComplete = metric("data.consumed.in.nMsg") >= count;
  if (!isComplete) throw new Error(`The tool did not read all ${count} records:\n${output}`);
  return { recordsPerS: metric("fetch.nMsg.sec"), p50Ms: null, p99Ms: null };
}

async function run({ classPath }: PerfTest, args: readonly string[]): Promise<string> {
  const flags = ["-Xmx512m", "-Duser.language=en", "-Dorg.slf4j.simpleLogger.defaultLogLevel=off"];
  return (await promisify(execFile)("java", [...flags, "-cp", classPath, ...args])).stdout;
}
