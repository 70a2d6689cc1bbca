// `kafka-producer-perf-test.sh` and `kafka-consumer-perf-test.sh`, without the scripts around them.

import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { floodBatchBytes } from "../flood.ts";
import type { Address } from "@sordini/compat/kafka-connection";

export interface PerfTest {
  readonly classPath: string;
  readonly address: Address;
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
  /** From `send` to the acknowledgement, the wait in the tool's own buffer included. */
  readonly p50Ms: number | null;
  readonly p99Ms: number | null;
}

/** Sends `count` records as fast as they are taken. Rejects unless all were acknowledged. */
export async function produce(test: PerfTest, settings: ProducerSettings): Promise<PerfResult> {
  const { address, topic, count } = test;
  const said = await run(test, [
    "org.apache.kafka.tools.ProducerPerformance", "--topic", topic, "--throughput", "-1",
    "--record-size", `${settings.recordBytes}`, "--num-records", `${count}`,
    "--producer-props", `bootstrap.servers=${address.host}:${address.port}`,
    `acks=${settings.acks}`, `enable.idempotence=${settings.isIdempotent}`,
    "linger.ms=5", `batch.size=${floodBatchBytes}`,
  ]);
  return readProducerSummary(said, count);
}

/** Reads `count` records from the start, in a new group. Rejects unless there were so many. */
export async function consume(test: PerfTest): Promise<PerfResult> {
  const { address, topic, count } = test;
  const said = await run(test, [
    "org.apache.kafka.tools.ConsumerPerformance", "--topic", topic, "--timeout", "60000",
    "--bootstrap-server", `${address.host}:${address.port}`, "--messages", `${count}`,
  ]);
  return readConsumerSummary(said, count);
}

/** Of the producer's last line. Throws where that is none, or tells of fewer than `count`. */
export function readProducerSummary(said: string, count: number): PerfResult {
  const summary = /^(\d+) records sent, ([\d.]+) records\/sec.* (\d+) ms 50th.* (\d+) ms 99th/m;
  const [, sent, rate, p50, p99] = summary.exec(said) ?? [];
  if (Number(sent) !== count) throw new Error(`not all ${count} records were sent:\n${said}`);
  return { recordsPerS: Number(rate), p50Ms: Number(p50), p99Ms: Number(p99) };
}

/** The rate after the consumer has joined its group. Throws where it read fewer than `count`. */
export function readConsumerSummary(said: string, count: number): PerfResult {
  const [names = [], values = []] = said
    .trim()
    .split("\n")
    .slice(-2)
    .map((line) => line.split(", "));
  const figure = (name: string): number => Number(values[names.indexOf(name)]);
  const isComplete = figure("data.consumed.in.nMsg") >= count;
  if (!isComplete) throw new Error(`not all ${count} records were read:\n${said}`);
  return { recordsPerS: figure("fetch.nMsg.sec"), p50Ms: null, p99Ms: null };
}

async function run({ classPath }: PerfTest, words: readonly string[]): Promise<string> {
  const flags = ["-Xmx512m", "-Duser.language=en", "-Dorg.slf4j.simpleLogger.defaultLogLevel=off"];
  return (await promisify(execFile)("java", [...flags, "-cp", classPath, ...words])).stdout;
}
