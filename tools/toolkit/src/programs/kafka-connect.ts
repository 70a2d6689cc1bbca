import { appendFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePorts } from "@sordini/testing";
import { until } from "../until.ts";

/** A Java program that turns lines of text into records, and the means to drive it. */
export interface Pipeline {
  /** The arguments of `java`: the main class or source file, and its arguments. */
  readonly args: readonly string[];
  /** Runs once, after the first start of the program. */
  configure?(): Promise<void>;
  feed(lines: readonly string[]): Promise<unknown>;
  /** Returns the values that the output topic must hold after these lines, in any order. */
  outputOf(lines: readonly string[]): string[];
}

export interface PipelineOptions {
  readonly bootstrap: string;
  /** An empty directory that survives a restart of the program. */
  readonly directory: string;
  /** The topic to which the program must write. It exists. */
  readonly output: string;
}

/**
 * Prepares a Connect worker that copies a file to `output` exactly once. A file that `directory`
 * already has is kept. By default a transaction stays open long enough to be interrupted by a kill.
 */
export async function fileSource(
  { bootstrap, directory, output }: PipelineOptions,
  transactionMs = 2000,
) {
  const [port] = await freePorts(1);
  const url = `http://127.0.0.1:${port}`;
  const [file, properties] = [join(directory, "input.txt"), join(directory, "worker.properties")];
  const worker = {
    "bootstrap.servers": bootstrap,
    "exactly.once.source.support": "enabled",
    listeners: url,
    "group.id": "connect",
    "config.storage.topic": "connect-configs",
    "offset.storage.topic": "connect-offsets",
    "status.storage.topic": "connect-status",
    "key.converter": "org.apache.kafka.connect.storage.StringConverter",
    "value.converter": "org.apache.kafka.connect.storage.StringConverter",
    "plugin.discovery": "service_load",
    // The restarted worker takes over as soon as its predecessor's session has expired.
    "session.timeout.ms": 6000,
    "heartbeat.interval.ms": 1000,
    "scheduled.rebalance.max.delay.ms": 0,
  };
  const connector = {
    "connector.class": "org.apache.kafka.connect.file.FileStreamSourceConnector",
    file,
    topic: output,
    "exactly.once.support": "required",
    "transaction.boundary": "interval",
    "transaction.boundary.interval.ms": String(transactionMs),
  };
  appendFileSync(file, "");
  const settings = Object.entries(worker).map(([name, value]) => `${name}=${value}\n`);
  writeFileSync(properties, settings.join(""));
  return {
    args: ["org.apache.kafka.connect.cli.ConnectDistributed", properties],
    configure: () => putUntilAccepted(`${url}/connectors/file/config`, connector),
    feed: async (lines) => appendFileSync(file, `${lines.join("\n")}\n`),
    outputOf: (lines) => [...lines],
  } satisfies Pipeline;
}

/** Repeats a PUT request, which a Connect worker refuses while it starts. */
async function putUntilAccepted(url: string, body: object): Promise<void> {
  const headers = { "content-type": "application/json" };
  let outcome = "";
  await until(
    () => `Connect accepts the connector: ${outcome}`,
    async () => {
      try {
        const response = await fetch(url, { method: "PUT", headers, body: JSON.stringify(body) });
        outcome = await response.text();
        return response.ok;
      } catch (error) {
        outcome = String(error);
        return false;
      }
    },
  );
}
