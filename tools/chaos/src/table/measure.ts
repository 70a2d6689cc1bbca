import { mkdtempSync, rmSync } from "node:fs";
import { availableParallelism, loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { untilWithRetries } from "@sordini/toolkit/until";
import type { Machine } from "../disks/machine.ts";
import { SystemFaults } from "../disks/system-faults.ts";
import { Network } from "../network/network.ts";
import { errorMessageOf } from "../support/errors.ts";
import { closeOnInterrupt } from "../support/interruption.ts";
import { Probe } from "./probe.ts";
import { type Product, startProduct } from "./products.ts";
import type { Scenario, ScenarioContext } from "./scenarios.ts";

export interface Measurement {
  readonly acknowledged: number;
  /** It is null if the partition could not be read in the end. */
  readonly lost: number | null;
  readonly secondsWithoutWrites: number;
  /** False if the partition still accepted no writes when the measurement ended. */
  readonly hasResumed: boolean;
  /** The evidence of the fault, and whatever did not recover. */
  readonly notes: string;
  readonly cores: number;
  readonly loadAverage: number;
}

const recordsBeforeFault = 100;
const maxMs = 60_000;
const gapMsMin = 1000;

/** Runs one fault on a new cluster. Throws if a node does not start or the fault has no effect. */
export async function measure(product: Product, scenario: Scenario): Promise<Measurement> {
  await using stack = new AsyncDisposableStack();
  stack.use(closeOnInterrupt({ close: () => stack.disposeAsync() }));
  const context = await prepare(product, scenario, stack);
  const { probe } = context;
  const startMs = performance.now();
  const evidence = await scenario.run(context);
  const writeError = await errorMessageOf(() => untilWritten(probe, 20));
  const timesMs = [...probe.acknowledged.values()].filter((atMs) => atMs > startMs);
  const secondsWithoutWrites = secondsInGaps([startMs, ...timesMs, performance.now()]);
  const leaderError = await errorMessageOf(() => moveLeaderBack(context));
  let lost: number | null = null;
  let readError: string | null = null;
  for (let attempt = 0; attempt < 20; attempt++) {
    await sleep(1000);
    readError = await errorMessageOf(async () => {
      lost = await probe.countLost();
    });
    if (readError === null) break;
  }
  return {
    acknowledged: probe.acknowledged.size,
    lost,
    secondsWithoutWrites,
    hasResumed: writeError === null,
    notes: [evidence, writeError, leaderError, readError]
      .filter((note) => note !== null)
      .join("; "),
    cores: availableParallelism(),
    loadAverage: Math.round(loadavg()[0] ?? 0),
  };
}

/** Adds up the gaps of more than a second between ascending times, to a tenth of a second. */
export function secondsInGaps(timesMs: readonly number[]): number {
  const gapsMs = timesMs.map((atMs, index) => atMs - (timesMs[index - 1] ?? atMs));
  return Math.round(gapsMs.filter((ms) => ms > gapMsMin).reduce((a, b) => a + b, 0) / 100) / 10;
}

async function prepare(
  product: Product,
  { usesProxies = false, isLeaderController = false }: Scenario,
  stack: AsyncDisposableStack,
): Promise<ScenarioContext> {
  const directory = mkdtempSync(join(tmpdir(), "sordini-chaos-"));
  stack.defer(() => rmSync(directory, { recursive: true }));
  const system = new SystemFaults(directory);
  const network = new Network();
  const options = { launcher: system.launcher, network: usesProxies ? network : null, stack };
  const { nodes, addresses } = await startProduct(product, options);
  const probe = stack.use(new Probe(addresses));
  const controllerId = await probe.activeController();
  const rankOf = ({ nodeId }: Machine) => Number(nodeId === controllerId);
  const ordered = nodes.toSorted((a, b) => rankOf(a) - rankOf(b));
  if (isLeaderController) ordered.reverse();
  const [leader, follower, third] = ordered as [Machine, Machine, Machine];
  await probe.start(ordered.map(({ nodeId }) => nodeId));
  await untilWritten(probe, recordsBeforeFault);
  const context = { leader, follower, third, probe, system, network };
  await moveLeaderBack(context);
  return context;
}

function untilWritten({ acknowledged }: Probe, count: number): Promise<void> {
  const target = acknowledged.size + count;
  return untilWithRetries({ what: "writes succeed", maxMs }, () =>
    Promise.resolve(acknowledged.size >= target),
  );
}

/** Makes the first leader lead again if it runs, so that its copy is the one that is read. */
async function moveLeaderBack({ probe, leader, follower }: ScenarioContext): Promise<void> {
  if (leader.pid === undefined) return;
  await untilWithRetries({ what: "the first leader leads a full ISR", maxMs }, async () => {
    const { leaderId, isrNodes } = probe.partition;
    if (leaderId === leader.nodeId) return isrNodes.length === 3;
    await probe.electPreferred(follower.nodeId);
    return sleep(1000, false);
  });
  await untilWritten(probe, 1);
}
