// This file runs a plan: it starts and warms up the clusters, and interleaves the variants' runs.

import type { Cloud } from "./cloud.ts";
import { type MeasuredCluster, type Servers, startSystem } from "./clusters.ts";
import type { Load } from "./load.ts";
import { loadRunner } from "./load-client.ts";
import { measureFailover, measureManyPartitions } from "./new-cluster.ts";
import type { Settings } from "./options.ts";
import { isLoad, type LoadGroup, loadGroupsOf, type Step, systemsOf, warmUpOf } from "./plan.ts";
import type { Run, WarmUp } from "./results.ts";
import { messageOf, takeTurns, type TurnOptions } from "./take-turns.ts";
import { warmUp, type WarmUpResult } from "./warm-up.ts";
import type { System } from "./workloads.ts";

export interface Measurement extends TurnOptions {
  readonly settings: Settings;
  /** The result of `buildClient`. It is empty if no step needs the client. */
  readonly program: string;
  readonly servers: Servers;
  /** It is null if no step needs a cloud's delays. */
  readonly cloud: Cloud | null;
  /** Called with all runs of a workload, as soon as the last one has finished. */
  readonly onRuns: (runs: readonly Run[]) => void;
  readonly onWarmUp: (warmUp: WarmUp) => void;
}

/** Runs the steps. A failed run is only reported, but a cluster that cannot start rejects. */
export async function measure(steps: readonly Step[], measurement: Measurement): Promise<void> {
  const { settings, servers } = measurement;
  for (const group of loadGroupsOf(steps)) await measureLoads(group, measurement);
  // Each run of the other workloads has the machine to itself. It also gets a new cluster,
  // because an earlier load would have grown the heap and distorted the idle memory.
  for (const step of steps.filter((each) => !isLoad(each))) {
    const runs = await takeTurns(step, measurement, ({ system }) => ({
      async run() {
        const options = { usesTls: settings.usesTls, servers };
        await using cluster = await startSystem(system, options);
        if (step.workload.name === "failover") return await measureFailover(cluster, settings);
        return await measureManyPartitions(cluster, settings);
      },
      [Symbol.asyncDispose]: () => Promise.resolve(),
    }));
    measurement.onRuns(runs);
  }
}

/** Runs the loads. All clusters keep running to stay warm, but only one is under load at a time. */
async function measureLoads(group: LoadGroup, measurement: Measurement): Promise<void> {
  const { steps, needsTls } = group;
  const { settings, program, servers, cloud, onProgress, onWarmUp } = measurement;
  const usesTls = needsTls || settings.usesTls;
  await using stack = new AsyncDisposableStack();
  const hasTlsListener =
    !usesTls && steps.some(({ workload }) => (workload as Load).usesTlsListener === true);
  const clusters = new Map<System, MeasuredCluster>();
  for (const system of systemsOf(steps)) {
    onProgress(`Starting and warming up ${system}${usesTls ? " with TLS" : ""}`);
    const options = { usesTls, hasTlsListener, servers, launcher: cloud?.launcher ?? [] };
    const cluster = stack.use(await startSystem(system, options));
    clusters.set(system, cluster);
    const result = await warmUpCluster(cluster, warmUpOf(system, steps, settings), measurement);
    onWarmUp({ system, usesTls, ...result });
  }
  for (const step of steps) {
    const load = step.workload as Load;
    await using delays = new AsyncDisposableStack();
    if (load.isInCloud === true) delays.use(await (cloud as Cloud).slowDown());
    const runs = await takeTurns(step, measurement, ({ system, topicConfig }) => {
      const cluster = clusters.get(system) as MeasuredCluster;
      return loadRunner(load, { program, cluster, topicConfig, settings });
    });
    measurement.onRuns(runs);
  }
}

async function warmUpCluster(
  cluster: MeasuredCluster,
  { loads, settings, secondsMin, secondsMax }: ReturnType<typeof warmUpOf>,
  { program, onProgress }: Measurement,
): Promise<WarmUpResult> {
  await using stack = new AsyncDisposableStack();
  const runners = loads.map((load) => {
    const runner = stack.use(loadRunner(load, { program, cluster, topicConfig: {}, settings }));
    return { load, runner };
  });
  const runRound = async (): Promise<readonly (number | null)[]> => {
    const rates: (number | null)[] = [];
    for (const { load, runner } of runners) {
      try {
        const { unitsPerS, recordsPerS, cpuSPerGb } = await runner.run();
        const rate = (unitsPerS ?? recordsPerS) as number;
        // A load with a fixed rate cannot get faster, but it can get cheaper.
        rates.push(load.mode === "steady" ? 1 / (cpuSPerGb as number) : rate);
        onProgress(`  ${load.name}: ${Math.round(rate)} ${load.unit ?? "records"}/s`);
      } catch (error) {
        rates.push(null);
        onProgress(`  ${load.name} FAILED: ${messageOf(error)}`);
      }
    }
    return rates;
  };
  return await warmUp({ secondsMin, secondsMax, runRound, nowMs: () => performance.now() });
}
