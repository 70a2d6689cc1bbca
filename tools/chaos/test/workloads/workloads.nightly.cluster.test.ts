import { readdirSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { LiveView, runChaos } from "../../src/index.ts";
import { hasProcfs } from "../../src/runner/requirements.ts";
import type { WorkloadContext } from "../../src/runner/workload.ts";
import { ExportWorkload } from "../../src/workloads/export.ts";
import { GroupsWorkload } from "../../src/workloads/groups/workload.ts";
import { QueuesWorkload } from "../../src/workloads/queues/workload.ts";
import { StreamsWorkload } from "../../src/workloads/streams/workload.ts";
import { WalletWorkload } from "../../src/workloads/wallet/workload.ts";

const silent = new LiveView({ write: () => undefined });
const options = { client: "sordini", recordsPerSecond: 100, seed: 1, durability: "fsync" } as const;
const lineups = { lineups: [["sordini", "kafkajs"]], lineupMs: Infinity } as const;

test.skipIf(!hasProcfs()).for([
  { name: "groups", workload: new GroupsWorkload(lineups) },
  { name: "queues", workload: new QueuesWorkload() },
  { name: "streams", workload: new StreamsWorkload() },
  { name: "wallet", workload: new WalletWorkload() },
  { name: "export", workload: new ExportWorkload() },
])("$name survives each of its own faults", { timeout: 360_000 }, async ({ workload }) => {
  const faults = workload.faults.map(({ name }) => name);
  const report = await runChaos({ ...options, minutes: 2, faults }, silent, workload);
  expect(report.violations).toEqual([]);
  expect(Object.keys(report.faults)).toEqual(expect.arrayContaining(faults));
  rmSync(dirname(report.historyPath), { recursive: true });
});

/** Deletes one of its files at the end. */
class LossyExport extends ExportWorkload {
  #files = "";

  override start(context: WorkloadContext): Promise<void> {
    this.#files = join(context.cluster.directory, "lake", context.topic);
    return super.start(context);
  }

  override async finish(): Promise<void> {
    await super.finish();
    const names = readdirSync(this.#files, { recursive: true, encoding: "utf8" });
    rmSync(join(this.#files, names.find((name) => name.endsWith(".jsonl")) ?? ""));
  }
}

test("a missing file of an export fails the run", async () => {
  const calm = { ...options, minutes: 0.01, faults: [] };
  const report = await runChaos(calm, silent, new LossyExport());
  expect(report.violations).toContainEqual(expect.stringMatching(/^Offset \d+ .* is missing/));
  rmSync(dirname(report.historyPath), { recursive: true });
});
