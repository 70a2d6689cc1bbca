import { execFile } from "node:child_process";
import { createWriteStream, rmSync } from "node:fs";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { promisify } from "node:util";
import { Prng, randomBelow } from "@sordini/base";
import type { Client } from "@sordini/client";

export interface Setup {
  readonly client: Client;
  readonly bootstrap: string;
  /** The entry file of the CLI. */
  readonly cli: string;
  readonly directory: string;
  readonly records: number;
}

/** What a whole process has used, with its start and all of its threads. */
export interface Usage {
  readonly cpuSeconds: number;
  readonly peakMb: number;
}

export const jsonTopic = "rides-json";
const avroTopic = "rides-avro";

const columns = {
  ride_id: "long",
  rider: "string",
  driver: "string",
  city: "string",
  requested_at: { type: "long", logicalType: "timestamp-millis" },
  distance_km: "double",
  fare: { type: "bytes", logicalType: "decimal", precision: 9, scale: 2 },
  passengers: "int",
};

/** Each export reads the topic that an earlier command has loaded. */
export const commands = {
  loadJson: { label: "`produce` from CSV, as JSON", topic: jsonTopic, format: null },
  jsonToParquet: { label: "`export` of JSON, as Parquet", topic: jsonTopic, format: "parquet" },
  jsonToLines: { label: "`export` of JSON, as JSON Lines", topic: jsonTopic, format: "jsonl" },
  loadAvro: { label: "`produce` from CSV, as Avro", topic: avroTopic, format: null },
  avroToParquet: { label: "`export` of Avro, as Parquet", topic: avroTopic, format: "parquet" },
  avroToLines: { label: "`export` of Avro, as JSON Lines", topic: avroTopic, format: "jsonl" },
} as const;

export type CommandName = keyof typeof commands;

/** Writes the CSV file, and creates the topics and the Avro schema. */
export async function prepare(setup: Setup): Promise<void> {
  const { client, directory, records } = setup;
  await pipeline(csvChunks(records), createWriteStream(join(directory, "rides.csv")));
  await client
    .admin()
    .createTopics([jsonTopic, avroTopic].map((name) => ({ name, partitions: 4 })));
  const fields = Object.entries(columns).map(([name, type]) => ({ name, type }));
  const schema = JSON.stringify({ type: "record", name: "Ride", fields });
  await client.schemaRegistry().register(`${avroTopic}-value`, { schema });
}

function* csvChunks(records: number): Generator<string> {
  const random = new Prng(1);
  const cities = ["Berlin", "Lagos", "Lima", "Osaka", "São Paulo", "Toronto", "Zürich"];
  const startMs = Date.now() - records * 10;
  let chunk = `${Object.keys(columns).join()}\n`;
  for (let id = 0; id < records; id++) {
    const people = `r-${randomBelow(random, 100_000)},d-${randomBelow(random, 5_000)}`;
    const time = new Date(startMs + id * 10).toISOString();
    const amounts = `${randomBelow(random, 500) / 10},${randomBelow(random, 10_000) / 100}`;
    const city = cities[randomBelow(random, cities.length)];
    chunk += `${id},${people},${city},${time},${amounts},${1 + randomBelow(random, 4)}\n`;
    if (chunk.length < 1 << 20) continue;
    yield chunk;
    chunk = "";
  }
  yield chunk;
}

/** Runs a command in a process of its own. Throws unless it reports every record. */
export async function runCommand(name: CommandName, setup: Setup): Promise<Usage> {
  const { cli, bootstrap, directory, records } = setup;
  const { topic, format } = commands[name];
  const [file, lake] = [join(directory, "rides.csv"), join(directory, "lake")];
  const args =
    format === null
      ? ["produce", topic, file, "--key-field", "rider", "--time-field", "requested_at"]
      : ["export", topic, "--to", lake, "--format", format, "--exit-at-end"];
  const probe = new URL("./usage-probe.js", import.meta.url).href;
  const argv = ["--import", probe, cli, ...args, "--bootstrap", bootstrap];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, argv);
  const counts = `${stdout}${stderr}`.replaceAll(",", "");
  if (!new RegExp(`\\b${records} record`).test(counts)) {
    throw new Error(`"${name}" did not report ${records} records:\n${stdout}${stderr}`);
  }
  rmSync(lake, { recursive: true, force: true });
  return JSON.parse(stderr.trimEnd().split("\n").at(-1) ?? "") as Usage;
}
