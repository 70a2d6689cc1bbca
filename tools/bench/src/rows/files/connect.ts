import { spawn } from "node:child_process";
import { once } from "node:events";
import { createReadStream, openSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { installKafkaScripts } from "@sordini/toolkit/kafka-scripts";
import { cpuSecondsOf, memoryMbOf } from "../../measuring/processes.ts";
import { jsonTopic, type Setup, type Usage } from "./commands.ts";

const deadlineMs = 180_000;

/**
 * Runs Kafka Connect's FileStreamSink until it has written the topic of JSON. It writes only the
 * values, at least once.
 */
export async function measureConnect(setup: Setup): Promise<Usage> {
  const home = await installKafkaScripts();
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
    return { cpuSeconds: cpuSecondsOf(pid), peakMb: memoryMbOf(pid, "VmHWM") };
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
