import { parseOptions } from "../../src/versus-kafka/options.ts";
import type { Invocation, Metrics, Results, Run } from "../../src/versus-kafka/results.ts";
import type { VariantName } from "../../src/versus-kafka/workloads.ts";

export const { settings } = parseOptions([]);

export const warmUp = {
  system: "kafka",
  usesTls: false,
  seconds: 300,
  hasSettled: true,
  speeds: [],
} as const;

/** Returns one run for each set of metrics. */
export function runsOf(workload: string, variant: VariantName, ...all: Metrics[]): Run[] {
  return all.map((metrics) => ({ workload, variant, metrics }));
}

export function invocationOf(runs: readonly Run[], day = "2026-01-01"): Invocation {
  return {
    startedAt: `${day}T12:00:00.000Z`,
    machine: { cpus: 2, cpuModel: "CPU", node: "v24", loopbackMbPerS: 4000, diskSyncP50Ms: 0.1 },
    settings,
    versions: { kafka: "4.3.1", sordini: "abc1234" },
    warmUps: [warmUp, { ...warmUp, usesTls: true }],
    runs,
  };
}

export function resultsOf(...series: readonly Run[][]): Results {
  return { invocations: [invocationOf(series.flat())] };
}
