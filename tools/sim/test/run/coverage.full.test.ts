import { Chance } from "@sordini/toolkit/chance";
import { describe, expect, inject, test } from "vitest";
import { runMany } from "../../src/cli/run-many.ts";
import { missingFrom, Tally } from "../../src/cli/tally.ts";
import type { ShapeOverrides } from "../../src/cluster/draw-shape.ts";
import { instantIo } from "../../src/cluster/sim-disk.ts";
import { faults } from "../../src/faults/index.ts";
import { drawFocusedScenario, type Focus } from "../../src/run/focus.ts";
import { drawProfileScenario, profileNames } from "../../src/run/profiles.ts";
import { drawScenario, type Scenario } from "../../src/run/scenario.ts";
import { SeedThread } from "../../src/threads/seed-thread.ts";

/** The quick tier runs earlier seeds. */
const firstSeed = inject("seed") + 100;
const { logSeeds, profileSeeds, mixedSeeds, repeatedSeeds } =
  inject("tier") === "nightly"
    ? { logSeeds: 100, profileSeeds: 4, mixedSeeds: 30, repeatedSeeds: 30 }
    : { logSeeds: 30, profileSeeds: 1, mixedSeeds: 5, repeatedSeeds: 2 };
const focusedSeedsMax = 250 * inject("runsFactor");

/** The app has dozens of partitions, whose replicas and checkpoints would take most of the time. */
const cheapStreams: ShapeOverrides = {
  streamsHosts: 3,
  brokers: 1,
  controllers: 1,
  ioMs: instantIo,
  segmentBytes: 4_000,
  segmentMs: 60_000,
  storage: { journalFileBytes: 256 << 10, checkpointBytes: 256 << 10, openFilesMax: 100 },
};

/** What a shape needs for the rarer faults and activities. Every matching row applies. */
const preconditions: readonly (readonly [name: RegExp, shape: ShapeOverrides])[] = [
  [/Streams|changelog|repartition/, cheapStreams],
  [/schema|foreign record/, { registryWriters: 3 }],
  [/^share /, { shareMembers: 2, usesQueueWorkers: false }],
  [/^queue jobs/, { shareMembers: 2, usesQueueWorkers: true }],
  [/foreign record/, { hasForeignRegistry: true }],
  [/scheduled records/, { scheduleWriters: 2 }],
  [/^remote /, { hasStore: true, storeFaultFraction: 0.2 }],
  [/decoded/, { usesSerdes: true }],
  [
    /(?<!Streams )transaction|Txn|zombies|markers|last epoch|exactly once|^aborted|^committed/,
    { transactionalWriters: 2 },
  ],
  [/transaction indexes/, { segmentBytes: 300 }],
  [/SDK (transactions|producers)/, { hasSdkWriter: true }],
  [/(requests|verifications) delayed/, { delayedCallFraction: 0.15 }],
  [/last epoch/, { exhaustsEpochs: true, expiresTransactionalIds: false }],
  [/transactional id had expired/, { expiresTransactionalIds: true }],
  [/TxnOffsetCommit|exactly once with Kafka/, { copier: "kafka" }],
  [/exactly once with the SDK/, { copier: "sdk" }],
  [/their producer expired/, { expiresProducers: true }],
  [/group|coordinator/, { groups: 1 }],
  [/logs cleaned|with keys/, { cleanerBackoffMs: 20 }],
  [/from followers/, { racks: 3 }],
  [/SCRAM|accesses|denied|restricted|throttled user/, { isSecure: true }],
  [
    /\bmove|drains|balancing|brokers (added|replaced)|factors changed|removed replicas/,
    { moveIntervalMs: 150, brokers: 4, spareBrokers: 1 },
  ],
  [/internal topics/, { groups: 1 }],
  [/automatic balancing|dead brokers/, { balancesAutomatically: true }],
  [/metadata rolled back/, { controllers: 3, raft: { restartWaitMs: 3_000 } }],
];

// Each seed has its own check for hangs, so this timeout need not be tight. A retry would repeat
// exactly the same runs.
describe("the simulated cluster", { timeout: 60 * 60_000, retry: 0 }, () => {
  test("keeps its invariants in seeds that cover every fault and activity", async (context) => {
    const tally = new Tally(firstSeed);
    // With one thread, the choice of each seed depends only on the results before it.
    const thread = new SeedThread();
    context.onTestFinished(() => thread.close());
    for (const scenario of coveringScenarios(tally)) {
      const result = await thread.run(scenario);
      const name = `the file for npm run sim -- --scenario FILE: ${JSON.stringify(scenario)}`;
      expect.soft(result.violation, name).toBeNull();
      tally.add(result);
    }
    const report = tally.report(0);
    process.stdout.write(`The simulator's coverage test ran ${report.seeds} seeds.\n`);
    expect(missingFrom(report)).toEqual([]);
  });

  test("repeats runs exactly in another order", async () => {
    expect(await differingRuns(repeatedSeeds)).toEqual([]);
  });

  test("reports a planted nondeterminism", async () => {
    const runnerUrl = new URL("./fixtures/nondeterministic-runner.ts", import.meta.url);
    expect(await differingRuns(1, { runnerUrl }, { profile: "log" })).toHaveLength(1);
  });
});

/** The profiles come first, because they reach most activities far more cheaply. */
function* coveringScenarios(tally: Tally): Generator<Scenario> {
  for (const profile of profileNames) {
    const count = profile === "log" ? logSeeds : profileSeeds;
    for (let i = 0; i < count; i++) yield drawProfileScenario(firstSeed + i, profile);
  }
  for (let i = 0; i < mixedSeeds; i++) yield drawScenario(firstSeed + i);
  // A fixed list would lose its coverage whenever a change to the code shifts the schedules.
  for (let i = 0; i < focusedSeedsMax; i++) {
    const missing = missingFrom(tally.report(0));
    if (missing.length === 0) return;
    const seed = firstSeed + mixedSeeds + i;
    // A long search suggests that `preconditions` lacks a row, which an ordinary seed may not need.
    if (i >= 60 && i % 3 === 0) yield drawScenario(seed);
    else yield drawFocusedScenario(seed, focusOnOneOf(missing, new Chance(seed)));
  }
}

/** Aims at one missing fault or activity, and leaves out the workloads that it does not need. */
function focusOnOneOf(missing: readonly string[], chance: Chance): Focus {
  const target = chance.pick(missing);
  if (target === "stray logs quarantined") return "disasters";
  const shape: ShapeOverrides = { producers: 1, readers: 1 };
  for (const [name, needed] of preconditions) if (name.test(target)) Object.assign(shape, needed);
  const cause = target === "restarts after a full disk" ? "fault disk full" : target;
  const isChosen = (fault: string) =>
    fault === cause || chance.isHit(missing.includes(fault) ? 0.3 : 0.05);
  const names = faults.map(({ name }) => name).filter((name) => isChosen(`fault ${name}`));
  // Most activities need a cluster that makes progress between two faults.
  return { shape, faults: names, intervalMs: cause.startsWith("fault ") ? 200 : 700 };
}

async function differingRuns(
  count: number,
  runner: { runnerUrl?: URL } = {},
  kind: { profile?: "log" } = {},
) {
  const seeds = { from: firstSeed, to: firstSeed + count - 1, twice: true, jobs: 1, minutes: null };
  const { violations } = await runMany(
    { ...seeds, ...kind },
    { ...runner, onProgress: () => undefined },
  );
  return violations.filter(({ invariant }) => invariant === "determinism");
}
