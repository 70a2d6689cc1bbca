// This file decides whether results are a fair comparison. They are published only if they are.

import type { Invocation, Results, Run } from "./results.ts";
import { kafkaWarmUpSecondsMin } from "./warm-up.ts";
import { loads, type System, variants } from "./workloads.ts";

const runsMin = 3;

/** Returns one sentence for each reason not to publish the results. `before` is never published. */
export function checkPublishable({ invocations }: Results): readonly string[] {
  const names = { kafka: "Kafka", sordini: "Sordini" };
  const problems = (["kafka", "sordini"] as const).flatMap((system) => {
    const used = invocations.filter(({ runs }) => runs.some((run) => systemOf(run) === system));
    const versions = [...new Set(used.map((each) => each.versions[system]))];
    if (versions.length === 0) return [`There are no results of ${names[system]}.`];
    // The chart names one release of Kafka, whereas the page lists the commit of each workload.
    if (versions.length === 1 || system === "sordini") return [];
    return [`The results mix versions of ${names[system]}: ${versions.join(", ")}.`];
  });
  return [...new Set([...problems, ...invocations.flatMap(checkInvocation)])];
}

/** Returns the reasons that concern one invocation, which need not include Kafka. */
export function checkInvocation(invocation: Invocation): readonly string[] {
  const { settings } = invocation;
  const runs = invocation.runs.filter((run) => systemOf(run) !== "before");
  const problems = runs.flatMap((run) => checkWarmUp(run, invocation) ?? []);
  const series = Map.groupBy(runs, ({ workload, variant }) => `${workload} ${variant}`);
  const short = [...series.values()].filter(({ length }) => length < runsMin).flat();
  if (short.length > 0) {
    const workloads = [...new Set(short.map(({ workload }) => workload))];
    problems.push(`These workloads have fewer than ${runsMin} runs: ${workloads.join(", ")}.`);
  }
  if (runs.length > 0 && settings.scale < 1) {
    problems.push(`The workloads were reduced with --scale ${settings.scale}.`);
  }
  return problems;
}

function checkWarmUp(run: Run, { settings, warmUps = [] }: Invocation): string | null {
  // The workloads without a load measure new clusters on purpose.
  const load = loads.find(({ name }) => name === run.workload);
  if (load === undefined || systemOf(run) !== "kafka") return null;
  const usesTls = load.usesTls ?? settings.usesTls;
  const warmUp = warmUps.find((each) => each.system === "kafka" && each.usesTls === usesTls);
  const kafka = usesTls ? "Kafka with TLS" : "Kafka";
  if (warmUp === undefined) return `No warm-up of ${kafka} was recorded.`;
  if (warmUp.seconds < kafkaWarmUpSecondsMin) {
    return `${kafka} was warmed up for ${warmUp.seconds} s, but needs ${kafkaWarmUpSecondsMin} s.`;
  }
  if (warmUp.hasSettled) return null;
  return `${kafka} was still getting faster after ${warmUp.seconds} s. Raise --warm-up.`;
}

function systemOf({ variant }: Run): System | undefined {
  return variants.find(({ name }) => name === variant)?.system;
}
