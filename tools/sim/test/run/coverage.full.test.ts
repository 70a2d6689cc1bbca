import { describe, expect, inject, test } from "vitest";
import { runMany } from "../../src/cli/run-many.ts";
import { missingFrom, Tally } from "../../src/cli/tally.ts";
import { hasMoves } from "../../src/cluster/move-shape.ts";
import type { Shape } from "../../src/cluster/shape.ts";
import { drawProfileScenario, profileNames } from "../../src/run/profiles.ts";
import { drawScenario, type Scenario } from "../../src/run/scenario.ts";
import { SeedThread } from "../../src/threads/seed-thread.ts";

/** The quick tier runs earlier seeds. */
const firstSeed = inject("seed") + 100;
const seedsMin = 30;
const seedsMax = 250 * inject("runsFactor");
const candidatesMax = 100_000;

/** What a shape needs for the rarer faults and activities. Every matching row applies. */
const preconditions: readonly (readonly [name: RegExp, isMet: (shape: Shape) => boolean])[] = [
  [/Streams|changelog|repartition/, (shape) => shape.streamsHosts > 0],
  [/schema|foreign record/, (shape) => shape.registryWriters > 0],
  [/^share |^queue jobs/, (shape) => shape.shareMembers > 0],
  [/^share .* confirmed/, (shape) => !shape.usesQueueWorkers],
  [/^queue jobs/, (shape) => shape.usesQueueWorkers],
  [/foreign record/, (shape) => shape.hasForeignRegistry],
  [/scheduled records/, (shape) => shape.scheduleWriters > 0],
  [/^remote /, (shape) => shape.hasStore && shape.storeFaultFraction > 0],
  [/decoded/, (shape) => shape.usesSerdes],
  [
    /(?<!Streams )transaction|Txn|zombies|markers|last epoch|exactly once|^aborted|^committed/,
    (shape) => shape.transactionalWriters > 0,
  ],
  [/SDK (transactions|producers)/, (shape) => shape.hasSdkWriter],
  [/(requests|verifications) delayed/, (shape) => shape.delayedCallFraction > 0],
  [/last epoch/, (shape) => shape.exhaustsEpochs],
  [/transactional id had expired/, (shape) => shape.expiresTransactionalIds],
  [/TxnOffsetCommit|exactly once with Kafka/, (shape) => shape.copier === "kafka"],
  [/exactly once with the SDK/, (shape) => shape.copier === "sdk"],
  [/their producer expired/, (shape) => shape.expiresProducers],
  [/group config/, (shape) => shape.groups > 0],
  [/SCRAM|accesses|denied|restricted|throttled user/, (shape) => shape.isSecure],
  [/\bmove|drains|balancing|brokers (added|replaced)/, hasMoves],
  [/automatic balancing|dead brokers/, (shape) => shape.balancesAutomatically],
  [
    /dead brokers/,
    (shape) => shape.brokers > shape.replicationFactor && shape.replicationFactor > 1,
  ],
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
      const name = `seed ${scenario.seed}, profile ${scenario.profile ?? "none"}`;
      expect.soft(result.violation, name).toBeNull();
      tally.add(result);
    }
    const report = tally.report(0);
    process.stdout.write(`The simulator's coverage test ran ${report.seeds} seeds.\n`);
    expect(missingFrom(report)).toEqual([]);
  });

  test("repeats runs exactly in another order", async () => {
    expect(await differingRuns(3 * inject("runsFactor"))).toEqual([]);
  });

  test("reports a planted nondeterminism", async () => {
    const runnerUrl = new URL("./fixtures/nondeterministic-runner.ts", import.meta.url);
    expect(await differingRuns(1, { runnerUrl })).toHaveLength(1);
  });
});

/** The profiles come first, because they reach most activities far more cheaply. */
function* coveringScenarios(tally: Tally): Generator<Scenario> {
  for (const profile of profileNames) {
    const count = profile === "log" ? 100 : 4;
    for (let i = 0; i < count; i++) yield drawProfileScenario(firstSeed + i, profile);
  }
  for (const seed of coveringSeeds(tally)) yield drawScenario(seed);
}

/**
 * Yields ascending seeds, and passes over those that cannot reach what is still missing. A fixed
 * list would lose its coverage whenever a change to the code shifts the schedules.
 */
function* coveringSeeds(tally: Tally): Generator<number> {
  for (let count = 0, seed = firstSeed; count < seedsMax; count++, seed++) {
    const missing = missingFrom(tally.report(0));
    const target = missing[count % missing.length];
    if (target !== undefined) seed = nextSeedFor(target, seed);
    else if (count >= seedsMin) return;
    yield seed;
  }
}

function nextSeedFor(target: string, from: number): number {
  for (let seed = from; seed < from + candidatesMax; seed++) {
    if (canReach(drawScenario(seed), target)) return seed;
  }
  throw new Error(`None of ${candidatesMax} scenarios meets the preconditions of "${target}".`);
}

function canReach({ shape, actions }: Scenario, target: string): boolean {
  const cause = target === "restarts after a full disk" ? "fault disk full" : target;
  const isScheduled = actions.some(({ fault }) => `fault ${fault}` === cause);
  if (cause.startsWith("fault ") && !isScheduled) return false;
  return preconditions.every(([name, isMet]) => !name.test(target) || isMet(shape));
}

async function differingRuns(count: number, runner: { runnerUrl?: URL } = {}) {
  const seeds = { from: firstSeed, to: firstSeed + count - 1, twice: true, jobs: 1, minutes: null };
  const { violations } = await runMany(seeds, { ...runner, onProgress: () => undefined });
  return violations.filter(({ invariant }) => invariant === "determinism");
}
