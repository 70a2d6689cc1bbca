import { spawn } from "node:child_process";
import { once } from "node:events";
import { createReadStream, openSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { installKafkaScripts } from "@sordini/compat/kafka-scripts";
import { cpuSecondsOf, memoryMbOf } from "../processes.ts";
import { jsonTopic, type Result, type Setup } from "./measure.ts";

export const connectName = "Connect's file sink from JSON";
const deadlineMs = 180_000;

/**
 * Runs Kafka Connect's FileStreamSink until it has written the topic of JSON. It writes only the
 * values, at least once. Returns the reason if it cannot run here.
 */
export async function measureConnect(setup: Setup): Promise<Result | string> {
  const home = await installKafkaScripts().catch((error: unknown) => {
    if (error instanceof Error && error.name === "MissingRuntimeError") return error;
    throw error;
  });
  if (typeof home !== "string") return home.message;
  const { directory, records } = setup;
  const output = join(directory, "connect.jsonl");
  const logFile = join(directory, "connect.log");
  const log = openSync(logFile, "w");
  writeFileSync(output, "");
  const worker = spawn(join(home, "bin/connect-standalone.sh"), writeProperties(setup, output), {
    cwd: directory,
    stdio: ["ignore", log, log],
    // Our scripts turn off the optimizing compiler, which Kafka's own scripts do not.
    env: { ...process.env, KAFKA_OPTS: "-XX:TieredStopAtLevel=4" },
  });
  const exited = once(worker, "exit");
  const endMs = performance.now() + deadlineMs;
  try {
    for (let lines = 0, start = 0; lines < records; await sleep(100)) {
      if (worker.exitCode !== null || performance.now() > endMs) {
        const tail = readFileSync(logFile, "utf8").slice(-2_000);
        throw new Error(`Kafka Connect wrote ${lines} of ${records} records:\n${tail}`);
      }
      for await (const chunk of createReadStream(output, { start }) as AsyncIterable<Buffer>) {
        start += chunk.length;
        lines += chunk.toString("latin1").split("\n").length - 1;
      }
    }
    const pid = worker.pid as number;
    return {
      name: connectName,
      records,
      cpuSeconds: cpuSecondsOf(pid) ?? NaN,
      peakMb: memoryMbOf(pid, "VmHWM") ?? NaN,
      outputMb: statSync(output).size / 1e6,
    };
  } finally {
    worker.kill("SIGKILL");
    await exited;
  }
}

/** Returns the files of the worker and of the connector. */
function writeProperties({ directory, bootstrap }: Setup, output: string): string[] {
  const converter = "org.apache.kafka.connect.storage.StringConverter";
  const worker = [
    `bootstrap.servers=${bootstrap}`,
    "listeners=http://127.0.0.1:0",
    "plugin.discovery=service_load",
    "offset.storage.file.filename=connect.offsets",
    `key.converter=${converter}`,
    `value.converter=${converter}`,
    "consumer.isolation.level=read_committed",
  ];
  const sink = [
    "name=file",
    "connector.class=FileStreamSink",
    `topics=${jsonTopic}`,
    `file=${output}`,
  ];
  return Object.entries({ worker, sink }).map(([name, lines]) => {
    const file = join(directory, `${name}.properties`);
    writeFileSync(file, lines.join("\n"));
    return file;
  });
}
