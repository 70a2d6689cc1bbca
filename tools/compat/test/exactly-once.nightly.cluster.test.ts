import { expect, test } from "vitest";
import { targets } from "../src/exactly-once/killer.ts";
import { runExactlyOnce } from "../src/exactly-once/run.ts";
import { workerPrograms } from "../src/exactly-once/workers.ts";

test.for(workerPrograms.filter(({ name }) => name === "sordini" || name === "kafkajs"))(
  "$name copies a topic exactly once while each kind of process is killed",
  { timeout: 300_000 },
  async (program) => {
    const report = await runExactlyOnce(program, { kills: 4, seed: 1, log: () => undefined });
    expect(report).toMatchObject({ violations: [], kills: targets, outputs: report.inputs });
  },
);
