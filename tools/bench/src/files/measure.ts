import { execFile } from "node:child_process";
import { createWriteStream, readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { promisify } from "node:util";
import { Prng, randomBelow } from "@sordini/base";
import type { Client } from "@sordini/client";

export interface Setup {
  readonly client: Client;
  readonly bootstrap: string;
  /** The entry file of the built CLI. */
  readonly cli: string;
  readonly directory: string;
  readonly records: number;
}

export interface Result {
  readonly name: string;
  readonly records: number;
  /** Of the whole process, with its start and all of its threads. */
  readonly cpuSeconds: number;
  readonly peakMb: number;
  readonly outputMb?: number;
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

/**
 * Loads a CSV file into a topic without a schema, and exports it as Parquet. With "all", it also
 * loads the file as Avro, and exports both topics in both formats.
 */
export async function measureCommands(setup: Setup, which: "all" | "first"): Promise<Result[]> {
  const { client, directory, records } = setup;
  const file = join(directory, "rides.csv");
  await pipeline(csvChunks(records), createWriteStream(file));
  await client
    .admin()
    .createTopics([jsonTopic, avroTopic].map((name) => ({ name, partitions: 4 })));
  const fields = Object.entries(columns).map(([name, type]) => ({ name, type }));
  const schema = JSON.stringify({ type: "record", name: "Ride", fields });
  await client.schemaRegistry().register(`${avroTopic}-value`, { schema });
  const load = [file, "--key-field", "rider", "--time-field", "requested_at"];
  const first = [
    await runCli("Load CSV as JSON", ["produce", jsonTopic, ...load], setup),
    await runExport("Parquet from JSON", { topic: jsonTopic, format: "parquet" }, setup),
  ];
  if (which === "first") return first;
  return [
    ...first,
    await runCli("Load CSV as Avro", ["produce", avroTopic, ...load], setup),
    await runExport("Parquet from Avro", { topic: avroTopic, format: "parquet" }, setup),
    await runExport("JSON Lines from Avro", { topic: avroTopic, format: "jsonl" }, setup),
    await runExport("JSON Lines from JSON", { topic: jsonTopic, format: "jsonl" }, setup),
  ];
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

async function runExport(
  name: string,
  { topic, format }: { topic: string; format: string },
  setup: Setup,
): Promise<Result> {
  const lake = join(setup.directory, "lake");
  const args = ["export", topic, "--to", lake, "--format", format, "--exit-at-end"];
  const result = await runCli(name, args, setup);
  const outputBytes = readdirSync(lake, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(`.${format}`))
    .reduce((total, file) => total + statSync(join(lake, file)).size, 0);
  rmSync(lake, { recursive: true });
  return { ...result, outputMb: outputBytes / 1e6 };
}

async function runCli(name: string, args: readonly string[], setup: Setup): Promise<Result> {
  const { cli, bootstrap, records } = setup;
  const probe = new URL("./usage-probe.js", import.meta.url).href;
  const argv = ["--import", probe, cli, ...args, "--bootstrap", bootstrap];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, argv);
  const counts = `${stdout}${stderr}`.replaceAll(",", "");
  if (!new RegExp(`\\b${records} record`).test(counts)) {
    throw new Error(`"${name}" did not report ${records} records:\n${stdout}${stderr}`);
  }
  const usage = stderr.trimEnd().split("\n").at(-1) ?? "";
  process.stderr.write(`${name}, ${records} records: ${usage}\n`);
  return { name, records, ...(JSON.parse(usage) as Pick<Result, "cpuSeconds" | "peakMb">) };
}
