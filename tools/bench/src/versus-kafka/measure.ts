// This file runs a plan: it starts and warms up the clusters, and interleaves the variants' runs.

import { rounded } from "../latency.ts";
import { type ClusterOptions, type MeasuredCluster, startSystem } from "./clusters.ts";
import { buildClient, measureLoad } from "./load-client.ts";
import { measureManyPartitions } from "./many-partitions.ts";
import type { Settings } from "./options.ts";
import { isLoad, type LoadGroup, loadGroupsOf, type Step, systemsOf } from "./plan.ts";
import type { Metrics, Run, WarmUp } from "./results.ts";
import { warmUp } from "./warm-up.ts";
import { type Load, type System, type Variant, warmUpLoads } from "./workloads.ts";

export interface Measurement extends ClusterOptions {
  readonly runs: number;
  readonly settings: Settings;
  /** Called as soon as a run has finished. */
  readonly onRun: (run: Run) => void;
  readonly onWarmUp: (warmUp: WarmUp) => void;
  readonly onProgress: (message: string) => void;
}

/** Runs the steps. Rejects at the first run that fails, after it has stopped all clusters. */
export async function measure(steps: readonly Step[], measurement: Measurement): Promise<void> {
  for (const group of loadGroupsOf(steps)) await measureLoads(group, measurement);
  // Each run of the `partitions` workload has the machine to itself. It also gets a new cluster,
  // because an earlier load would have grown the heap and distorted the idle memory.
  for (const step of steps.filter((each) => !isLoad(each))) {
    await takeTurns(step, measurement, async ({ system }) => {
      await using cluster = await startSystem(system, measurement);
      return await measureManyPartitions(cluster, measurement.settings);
    });
  }
}

/** Runs the loads. All clusters keep running to stay warm, but only one is under load at a time. */
async function measureLoads(group: LoadGroup, measurement: Measurement): Promise<void> {
  const { steps, needsTls } = group;
  const { settings, onProgress, onWarmUp } = measurement;
  const usesTls = needsTls || measurement.usesTls;
  onProgress("Building the client");
  const program = await buildClient();
  await using stack = new AsyncDisposableStack();
  const clusters = new Map<System, MeasuredCluster>();
  for (const system of systemsOf(steps)) {
    onProgress(`Starting and warming up ${system}${usesTls ? " with TLS" : ""}`);
    const cluster = stack.use(await startSystem(system, { ...measurement, usesTls }));
    clusters.set(system, cluster);
    const result = await warmUp({
      // The separate clusters with TLS need only the code paths of their own loads.
      loads: needsTls ? steps.map(({ workload }) => workload as Load) : warmUpLoads,
      secondsMax: settings.warmUpSeconds,
      nowMs: () => performance.now(),
      async rateOf(load, measureSeconds) {
        const brief = { ...settings, leadInSeconds: 0, measureSeconds };
        const run = { program, cluster, topicConfig: {}, settings: brief };
        const rate = (await measureLoad(load, run)).recordsPerS as number;
        onProgress(`  ${load.name}: ${Math.round(rate)} records/s`);
        return rate;
      },
    });
    onWarmUp({ system, usesTls, ...result });
  }
  for (const step of steps) {
    await takeTurns(step, measurement, ({ system, topicConfig }) => {
      const cluster = clusters.get(system) as MeasuredCluster;
      return measureLoad(step.workload as Load, { program, cluster, topicConfig, settings });
    });
  }
}

/** Runs each variant once per round, so that changes in machine speed affect them all equally. */
async function takeTurns(
  { workload, variants }: Step,
  { runs, onRun }: Measurement,
  measureOnce: (variant: Variant) => Promise<Metrics>,
): Promise<void> {
  for (let round = 0; round < runs; round++) {
    for (const variant of variants) {
      const figures = Object.entries(await measureOnce(variant)) as [string, number][];
      const metrics = Object.fromEntries(figures.map(([name, value]) => [name, rounded(value)]));
      onRun({ workload: workload.name, variant: variant.name, metrics });
    }
  }
}
