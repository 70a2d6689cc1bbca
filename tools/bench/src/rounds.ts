// This file measures rows in rounds. Each round has new clusters, and the opposite order of the
// previous one, because two clusters of the same code differ, and so do the first and the second.

import { roundNumber } from "./measuring/results.ts";
import { type Bench, log, type Row, type Samples, type Settings } from "./measuring/row.ts";
import { summarize } from "./measuring/statistics.ts";
import { type Cluster, isVersion, kafka, startCluster, type System } from "./systems/clusters.ts";

export interface Plan {
  readonly rows: readonly Row[];
  /** This checkout comes first. */
  readonly systems: readonly System[];
  readonly settings: Settings;
  readonly roundsMax: number;
}

/** The rounds that have been measured, also by an earlier command. */
export interface Ledger {
  roundsOf(row: Row): readonly Samples[];
  add(row: Row, round: Samples): void;
}

/** The JVM needs this many times as long as V8 until its rates stop rising. */
const kafkaWarmUpFactor = 6;
/** Fewer rounds say too little about their own spread. */
const roundsMin = 4;
/** At this standard error, a difference of 5 % is more than three errors. */
const errorMax = 0.015;

/** Measures what the ledger lacks, and returns the rows that have failed twice in a row. */
export async function measureRounds(plan: Plan, ledger: Ledger): Promise<readonly Row[]> {
  const failed: Row[] = [];
  for (let round = 0; round < plan.roundsMax; round++) {
    const rows = plan.rows.filter((row) => {
      const rounds = ledger.roundsOf(row);
      return rounds.length === round && !failed.includes(row) && needsRound(row, rounds, plan);
    });
    if (rows.length === 0) continue;
    if (plan.roundsMax > 1) log(`Round ${round + 1} of at most ${plan.roundsMax}`);
    const systems = round % 2 === 0 ? plan.systems : plan.systems.toReversed();
    const { settings } = plan;
    const bench = { settings, systems, versions: systems.filter(isVersion), clusters: [] };
    const measureAll = async (some: readonly Row[], clusters: readonly Cluster[]) => {
      for (const row of some) {
        const samples = await measureRow(row, { ...bench, clusters });
        if (samples === null) failed.push(row);
        else ledger.add(row, samples);
      }
    };
    const { sharing = [], alone = [] } = Object.groupBy(rows, ({ warmUps }) =>
      warmUps === undefined ? "alone" : "sharing",
    );
    if (sharing.length > 0) {
      await using stack = new AsyncDisposableStack();
      await measureAll(sharing, await startWarmClusters(sharing, bench, stack));
    }
    await measureAll(alone, []);
  }
  return failed;
}

/** A row is repeated only beside another version, and only until its ratios are certain enough. */
export function needsRound(row: Row, rounds: readonly Samples[], plan: Plan): boolean {
  const [first] = rounds;
  if (first === undefined) return true;
  const others = plan.systems.slice(1).filter(isVersion);
  if (rounds.length >= plan.roundsMax || !others.some(({ side }) => side in first)) return false;
  // With an odd number of rounds, one order would count more than the other.
  if (rounds.length < roundsMin || rounds.length % 2 === 1) return true;
  return Object.entries(row.metrics)
    .filter(([, { isDetail }]) => isDetail !== true)
    .flatMap(([key, metric]) => summarize(rounds, key, metric))
    .filter((summary) => others.some(({ side }) => side === summary.side))
    .some(({ ratio }) => (ratio?.error ?? 0) > errorMax);
}

/** Estimates the seconds that the rows which the ledger lacks take at most, on two cores. */
export function expectedSeconds(plan: Plan, ledger: Ledger): number {
  const { systems, settings, roundsMax } = plan;
  const bench = { settings, systems, versions: systems.filter(isVersion) };
  const missing = plan.rows.filter((row) => needsRound(row, ledger.roundsOf(row), plan));
  const roundsLeftOf = (row: Row): number =>
    (bench.versions.length > 1 ? roundsMax : 1) - ledger.roundsOf(row).length;
  const startSeconds = systems
    .map((system) => (isVersion(system) ? 3 : 25) + warmUpSecondsOf(system.side, settings))
    .reduce((total, seconds) => total + seconds, 0);
  const starts = Math.max(0, ...missing.filter((row) => row.warmUps).map(roundsLeftOf));
  return missing.reduce(
    (total, row) => total + roundsLeftOf(row) * row.seconds(bench),
    starts * startSeconds,
  );
}

export function warmUpSecondsOf(side: string, { warmUpSeconds }: Settings): number {
  return side === kafka.side ? kafkaWarmUpFactor * warmUpSeconds : warmUpSeconds;
}

/** A second attempt costs less than the new warm-up that a later command would need. */
async function measureRow(row: Row, bench: Bench): Promise<Samples | null> {
  for (let attempt = 1; attempt <= 2; attempt++) {
    try {
      const samples = await row.measure(bench);
      // The copy has the precision of the results file, so that --report prints the same.
      return JSON.parse(JSON.stringify(samples, roundNumber)) as Samples;
    } catch (error) {
      log(`FAILED: ${row.name}, attempt ${attempt} of 2: ${messageOf(error)}`);
    }
  }
  return null;
}

/** Kafka begins its longer warm-up alone. Then all clusters take turns, with the same work. */
async function startWarmClusters(
  rows: readonly Row[],
  bench: Bench,
  stack: AsyncDisposableStack,
): Promise<readonly Cluster[]> {
  const clusters: Cluster[] = [];
  for (const system of bench.systems) {
    log(`Starting ${system.side}`);
    clusters.push(stack.use(await startCluster(system, { hasTlsListener: true })));
  }
  const { warmUpSeconds } = bench.settings;
  const headStartSeconds = warmUpSecondsOf(kafka.side, bench.settings) - warmUpSeconds;
  const slow = clusters.filter(({ side }) => side === kafka.side);
  await warmUp(rows, { ...bench, clusters: slow }, headStartSeconds);
  await warmUp(rows, { ...bench, clusters }, warmUpSeconds);
  return clusters;
}

/** The code paths alternate, because a JIT discards optimized code when it meets new work. */
async function warmUp(rows: readonly Row[], bench: Bench, secondsEach: number): Promise<void> {
  const { clusters } = bench;
  if (secondsEach === 0 || clusters.length === 0) return;
  const byPath = Map.groupBy(
    rows.flatMap(({ warmUps = [] }) => warmUps),
    ({ path }) => path,
  );
  const warmUps = [...byPath.values()].flatMap((same) => same.slice(0, 1));
  const seconds = Math.min(4, Math.max(0.4, (0.7 * secondsEach) / warmUps.length));
  const scale = Math.min(0.1, bench.settings.scale);
  const settings = { ...bench.settings, seconds, samples: 1, leadInSeconds: 0, scale };
  const endMs = performance.now() + 1000 * secondsEach * clusters.length;
  log(`Warming up ${clusters.map(({ side }) => side).join(" and ")} for ${secondsEach} s`);
  for (let pass = 0; ; pass++) {
    for (const each of warmUps) {
      if (pass > 0 && performance.now() >= endMs) return;
      // A row that fails here is reported again when it is measured, and the others can still run.
      await each.run({ ...bench, settings }).catch((error: unknown) => {
        log(`The warm-up of "${each.path}" failed: ${messageOf(error)}`);
      });
    }
  }
}

/** Returns an error's message. If cleaning up failed too, it returns both messages. */
export function messageOf(error: unknown): string {
  if (!(error instanceof SuppressedError)) return (error as Error).message;
  return `${messageOf(error.suppressed)}\n${messageOf(error.error)}`;
}
