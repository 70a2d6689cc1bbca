import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Client } from "@sordini/client";
import { type Numbered, numbered, recent } from "../topics.ts";
import type { Context } from "./context.ts";

/** Each transaction adds a key to the compacted topic, and deletes the one from this long ago. */
export const recentCount = 50;

/** Checks the compacted topic, and the copies of it that the CLI restores from backups. */
export async function runCompaction(context: Context): Promise<void> {
  const { client, log, committed } = context;
  const admin = client.admin();
  let firstOffset = 0;
  const checking = log.every(45_000, "Reading the compacted topic", async () => {
    // The marker of the latest transaction may still be on its way.
    const found = await audit(client, recent.name, committed.count - 1);
    // The first offset keeps rising only if the cleaner removes both values and tombstones.
    if (found > firstOffset) log.count("compactions");
    firstOffset = found;
  });
  await log.every(280_000, "Restoring a backup", async (round) => {
    const { count } = committed;
    const { id, problems } = await admin.createBackup();
    assert.deepEqual(problems, []);
    const copy = `visit-restored-${round}`;
    await sordini(context, ["backup", "verify", "--backup", id]);
    log.write({ kind: "restore", topic: copy, isRunning: true });
    await sordini(context, ["restore", "--backup", id, "--topic", recent.name, "--as", copy]);
    log.write({ kind: "restore", topic: copy, isRunning: false });
    await audit(client, copy, count);
    await admin.deleteTopics([copy]);
    log.count("restored backups");
  });
  await checking;
}

/** Throws unless the topic has exactly the latest keys. Returns the offset of its first record. */
async function audit(client: Client, topic: string, countMin: number): Promise<number> {
  const isolation = "read_committed";
  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true, isolation });
  const table = new Map<number, Numbered>();
  let firstOffset: number | undefined;
  for await (const { key, value, offset } of consumer.subscribe(numbered(topic))) {
    firstOffset ??= offset;
    if (value === null) table.delete(Number(key));
    else table.set(Number(key), value);
  }
  const last = Math.max(countMin - 1, ...table.keys());
  const live = Array.from({ length: Math.min(last + 1, recentCount) }, (_, age) => last - age);
  assert.deepEqual(table, new Map(live.map((number) => [number, { number }])));
  return firstOffset ?? 0;
}

async function sordini({ directory, access }: Context, args: readonly string[]): Promise<void> {
  const { bootstrap, sasl } = access.admin;
  const program = join(directory, "node_modules/.bin/sordini");
  const login = ["-b", bootstrap, "--tls-ca", access.caFile, "--sasl-user", sasl?.username ?? ""];
  const env = { ...process.env, NODE_OPTIONS: "", SORDINI_SASL_PASSWORD: sasl?.password };
  const options = { env, timeout: 120_000 };
  await promisify(execFile)(process.execPath, [program, ...args, ...login], options);
}
