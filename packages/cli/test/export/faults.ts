import { setTimeout } from "node:timers/promises";
import { DuckDBInstance } from "@duckdb/node-api";
import { Prng, randomBelow } from "@sordini/base";
import { Client } from "@sordini/client";
import { avro } from "@sordini/client/avro";
import { startCluster } from "@sordini/testing";
import { expect, inject } from "vitest";
import { Sordini, sordini } from "../support/binary.ts";
import { temporaryDirectory } from "../support/temporary.ts";
import { filesIn } from "./lake.ts";
import { type S3Handler, s3Error, serve } from "./s3.ts";

/** A frozen exporter loses its partitions after this time, and then wakes up beside their owner. */
const sessionMs = 600;
const settings = {
  "offsets.topic.num.partitions": "1",
  "group.consumer.session.timeout.ms": `${sessionMs}`,
  "group.consumer.min.session.timeout.ms": `${sessionMs}`,
  "group.consumer.heartbeat.interval.ms": "100",
  "group.consumer.min.heartbeat.interval.ms": "100",
};

const fare = { name: "fare", type: "long" } as const;
const tip = { name: "tip", type: "long", default: 0 } as const;
const oldRides = { name: "rides", value: avro({ type: "record", name: "Ride", fields: [fare] }) };
const newRides = {
  name: "rides",
  value: avro({ type: "record", name: "Ride", fields: [fare, tip] }),
};

export interface FaultRun {
  readonly format: "jsonl" | "parquet";
  /** A directory, or a bucket's URL without an endpoint. */
  readonly to: string;
  /** The bucket's server, which the exporters reach through a proxy that fails. */
  readonly store?: S3Handler;
  /** Moves the visible files to a directory. */
  readonly move: (to: string) => Promise<void>;
  /** The run lasts until this many kills and this many freezes have happened. */
  readonly rounds: number;
}

/**
 * Runs two exporters under random faults, while a user moves their files away. Returns the keys of
 * the records that DuckDB does not find exactly as they were committed, and what happened.
 */
export async function exportUnderFaults(run: FaultRun) {
  await using cluster = await startCluster({ brokers: 1, settings });
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await client.admin().createTopics([{ name: "rides", partitions: 4 }]);
  const moved = temporaryDirectory();
  const counts = { kills: 0, freezes: 0, storeFaults: 0 };
  const isOver = () => Math.min(counts.kills, counts.freezes) >= run.rounds;
  const { bootstrap } = cluster;
  const [committed] = await Promise.all([
    produce(client, isOver),
    ...[1, 2].map((id) => superviseExporter({ ...run, id, bootstrap, counts, isOver })),
    (async () => {
      while (!isOver()) await run.move(moved).then(() => setTimeout(50));
    })(),
  ]);
  const to = run.store ? `${run.to}?endpoint=${await serve(run.store)}` : run.to;
  const line = ["export", "rides", "--to", to, "--format", run.format, "--exit-at-end"];
  const last = await sordini(line, { bootstrap });
  expect(last).toMatchObject({ exitCode: 0 });
  await run.move(moved);
  const found = Map.groupBy(await readRows(moved, run.format), ([key]) => key as string);
  const wrong = [...new Set([...committed.keys(), ...found.keys()])].filter(
    (key) => JSON.stringify(found.get(key)) !== JSON.stringify([committed.get(key)]),
  );
  return { wrong, records: committed.size, ...counts };
}

/** Returns each record's key, fare and tip. DuckDB refuses a partial file. */
async function readRows(directory: string, format: FaultRun["format"]): Promise<unknown[][]> {
  const paths = filesIn(directory).map((path) => `'${path}'`);
  const files = `[${paths.join(", ")}], union_by_name = true`;
  const rides =
    format === "parquet"
      ? `select _key as key, to_json(t) as ride from read_parquet(${files}) t`
      : `select key, to_json(valueDecoded) as ride from read_ndjson(${files})`;
  const sql = `select key, (ride->>'fare')::int, coalesce((ride->>'tip')::int, 0) from (${rides})`;
  const instance = await DuckDBInstance.create(":memory:", {
    autoinstall_known_extensions: "false",
  });
  const connection = await instance.connect();
  try {
    return (await connection.runAndReadAll(sql)).getRowsJson();
  } finally {
    connection.closeSync();
    instance.closeSync();
  }
}

/** Commits and aborts records of three dates. Later, producers alternate between two schemas. */
async function produce(client: Client, isOver: () => boolean): Promise<Map<string, unknown[]>> {
  const random = new Prng(inject("seed"));
  const committed = new Map<string, unknown[]>();
  const producer = client.producer({ transactionalId: "loader" });
  for (let round = 0; !isOver(); round++) {
    const transaction = await producer.transaction();
    const isNew = round > 20 && randomBelow(random, 2) === 0;
    const records = Array.from({ length: 1 + randomBelow(random, 20) }, (_, index) => ({
      key: `${round}.${index}`,
      value: { fare: index, tip: isNew ? round : 0 },
      timestampMs: randomBelow(random, 3) * 86_400_000,
    }));
    if (isNew) await transaction.sendMany(newRides, records);
    else await transaction.sendMany(oldRides, records);
    await setTimeout(randomBelow(random, 60));
    if (randomBelow(random, 4) === 0) {
      await transaction.abort();
      continue;
    }
    await transaction.commit();
    for (const { key, value } of records) committed.set(key, [key, value.fare, value.tip]);
  }
  return committed;
}

interface Supervised extends FaultRun {
  readonly id: number;
  readonly bootstrap: string;
  readonly counts: { kills: number; freezes: number; storeFaults: number };
  readonly isOver: () => boolean;
}

/** Keeps one exporter running, and kills or freezes it at random once it has published a file. */
async function superviseExporter(run: Supervised): Promise<void> {
  const { id, bootstrap, counts, isOver, store } = run;
  const random = new Prng(inject("seed") + id);
  /** The requests of a frozen exporter are delayed with it. */
  let thawed = Promise.resolve();
  const failing: S3Handler = async (request) => {
    const fault = randomBelow(random, 60);
    await setTimeout(randomBelow(random, 10));
    await thawed;
    if (fault < 3) counts.storeFaults++;
    if (fault === 0) return s3Error(503, "SlowDown");
    if (fault === 1 && request.headers["if-none-match"]) {
      return s3Error(409, "ConditionalRequestConflict");
    }
    const response = await (store as S3Handler)(request);
    if (fault === 1 || fault === 2) throw new Error("The response is lost");
    return response;
  };
  const to = store ? `${run.to}?endpoint=${await serve(failing)}` : run.to;
  const limits = ["--max-delay", "50ms", "--file-size", `${id}kB`];
  const line = ["export", "rides", "--to", to, "--format", run.format, ...limits];
  while (!isOver()) {
    await using exporter = new Sordini(line, { bootstrap });
    const { process } = exporter;
    do {
      const { length } = exporter.stdout;
      const hasActed = () => exporter.stdout.length > length || process.exitCode !== null;
      await expect.poll(() => hasActed() || isOver(), { interval: 10 }).toBe(true);
      if (process.exitCode !== null) throw new Error(`An exporter stopped: ${exporter.stderr}`);
      await setTimeout(randomBelow(random, 200));
      if (randomBelow(random, 2) === 0) break;
      process.kill("SIGSTOP");
      counts.freezes++;
      thawed = setTimeout(sessionMs + randomBelow(random, 1_000));
      await thawed;
      process.kill("SIGCONT");
    } while (!isOver());
    process.kill("SIGKILL");
    counts.kills++;
  }
}
