import type { Load } from "./load.ts";
import type { Options, Settings } from "./options.ts";
import {
  loads,
  mainWorkloads,
  type System,
  type Variant,
  variants,
  type Workload,
} from "./workloads.ts";

/** A workload, and the variants that each run it once per round. */
export interface Step {
  readonly workload: Workload;
  readonly variants: readonly Variant[];
}

/** The programs that are not installed, such as "Go", grouped by what needs them. */
export interface Missing {
  readonly forClient: readonly string[];
  readonly forKafka: readonly string[];
  readonly forCloud: readonly string[];
}

export interface Plan {
  readonly steps: readonly Step[];
  /** One sentence for each part of the selection that cannot run on this machine. */
  readonly skipped: readonly string[];
}

/** Returns the steps that the options select and that the installed programs allow. */
export function planOf(options: Options, missing: Missing): Plan {
  let steps = options.workloads.map((workload) => ({
    workload,
    variants: variantsOf(workload, options),
  }));
  const skipped: string[] = [];
  if (missing.forClient.length > 0 && steps.some(isLoad)) {
    steps = steps.filter((step) => !isLoad(step));
    const programs = missing.forClient.join(" and ");
    skipped.push(`SKIPPED: every workload that sends a load. Install ${programs} for the client.`);
  }
  if (missing.forKafka.length > 0 && systemsOf(steps).includes("kafka")) {
    steps = steps.map((step) => ({
      ...step,
      variants: step.variants.filter(({ system }) => system !== "kafka"),
    }));
    const programs = missing.forKafka.join(" and ");
    skipped.push(`SKIPPED: Apache Kafka, and so every ratio. Install ${programs} to run it.`);
  }
  if (missing.forCloud.length > 0 && steps.some(isInCloud)) {
    steps = steps.filter((step) => !isInCloud(step));
    skipped.push(`SKIPPED: the cloud's workloads. They need ${missing.forCloud.join(" and ")}.`);
  }
  return { steps: steps.filter((step) => step.variants.length > 0), skipped };
}

function variantsOf(workload: Workload, options: Options): readonly Variant[] {
  const isCompared = options.isSelection || mainWorkloads.includes(workload.name);
  const defaults = variants
    .filter(({ system }) => system !== "before" || (options.before !== undefined && isCompared))
    .filter(({ defaultWorkloads }) => defaultWorkloads?.includes(workload.name) ?? true);
  const chosen = options.variants.length > 0 ? options.variants : defaults;
  // A workload without a load runs only the default variant of each system.
  if (workload.mode === "new-cluster") return chosen.filter(({ name, system }) => name === system);
  return chosen;
}

/** Returns true if the step sends traffic. */
export function isLoad({ workload }: Step): boolean {
  return workload.mode !== "new-cluster";
}

/** Returns true if the step needs a cloud's delays. */
export function isInCloud({ workload }: Step): boolean {
  return workload.mode !== "new-cluster" && workload.isInCloud === true;
}

/** Steps that share one cluster of each system. */
export interface LoadGroup {
  readonly steps: readonly Step[];
  /** True if the loads need TLS even without `--tls`. */
  readonly needsTls: boolean;
}

/** Divides the steps that send traffic into those without TLS and those with it. */
export function loadGroupsOf(all: readonly Step[]): readonly LoadGroup[] {
  return [false, true].flatMap((needsTls) => {
    const steps = all.filter(
      ({ workload }) => workload.mode !== "new-cluster" && (workload.usesTls ?? false) === needsTls,
    );
    return steps.length === 0 ? [] : [{ steps, needsTls }];
  });
}

/** Returns the systems that the steps need, each once. */
export function systemsOf(steps: readonly Step[]): readonly System[] {
  return [...new Set(steps.flatMap((step) => step.variants.map(({ system }) => system)))];
}

/**
 * Plans the warm-up of a system. A round has a short run for each code path that the steps use:
 * each mode, codec and variant. V8 needs much less time than the JVM, and a
 * warm-up that is too short for Sordini can only favor Kafka.
 */
export function warmUpOf(system: System, steps: readonly Step[], settings: Settings) {
  const byPath = new Map<string, Load>();
  for (const step of steps) {
    const own = step.workload as Load;
    const load = loads.find(({ name }) => name === standIns[own.mode]) ?? own;
    for (const { name, topicConfig } of step.variants.filter((each) => each.system === system)) {
      const path = name === system ? pathOf(load) : name;
      if (!byPath.has(path)) {
        byPath.set(path, {
          ...load,
          bytesPerS: 0,
          topicConfig: { ...load.topicConfig, ...topicConfig },
        });
      }
    }
  }
  // A bystander sends too few records to warm up the code that handles them.
  if (!byPath.has("waiting") && [...byPath.values()].some(({ unit }) => unit !== undefined)) {
    byPath.set("waiting", loads.find(({ name }) => name === "many-waiting") as Load);
  }
  const secondsMin = system === "kafka" ? settings.warmUpSeconds : settings.warmUpSeconds / 5;
  const measureSeconds = Math.min(1.5, settings.measureSeconds);
  return {
    loads: [...byPath.values()],
    settings: { ...settings, leadInSeconds: 0, measureSeconds, scale: 0.1 },
    secondsMin,
    secondsMax: system === "kafka" ? 3 * secondsMin : secondsMin,
  };
}

function pathOf({ mode, codec, usesTlsListener }: Load): string {
  if (usesTlsListener === true) return `${mode} TLS`;
  return mode === "bulk" ? `${mode} ${codec}` : mode;
}

/** A small backlog is not read from the disk, and idle consumers cause too little work. */
const standIns: Partial<Record<Load["mode"], string>> = {
  "catch-up": "replay-large",
  "idle-consumers": "fan-out",
};

/** Describes the steps, with their expected duration on two cores. */
export function describePlan({ steps }: Plan, options: Options): string {
  const { runs, settings } = options;
  const lines = steps.map(({ workload, variants }) => {
    return `  ${workload.name.padEnd(20)}${variants.map(({ name }) => name).join(", ")}`;
  });
  const minutes = Math.ceil(expectedSeconds(steps, options) / 60);
  return [
    `Runs of each workload and variant: ${runs}`,
    ...lines,
    `Expected duration on two cores: about ${minutes} min, if Kafka needs no longer warm-up.`,
    `A run writes at most ${settings.diskGb} GB, and deletes it afterwards.`,
  ].join("\n");
}

/** Estimates the duration from the settings, and from rough figures for the other costs. */
export function expectedSeconds(steps: readonly Step[], options: Options): number {
  const { settings } = options;
  const warmUps = loadGroupsOf(steps)
    .flatMap((group) => systemsOf(group.steps))
    .map((system) => costs[system].startSeconds + warmUpOf(system, [], settings).secondsMin);
  const rounds = steps.flatMap(({ workload, variants }) =>
    variants.map(({ system }) => seriesSeconds(workload, system, options)),
  );
  return [...warmUps, ...rounds].reduce((total, seconds) => total + seconds, 0);
}

/** Rough durations. `failureSeconds` is the fixed part of one failover and one restart. */
const sordiniCosts = { startSeconds: 3, failureSeconds: 3, secondsPerPartition: 0.003 };
const costs = {
  kafka: { startSeconds: 20, failureSeconds: 25, secondsPerPartition: 0.017 },
  before: sordiniCosts,
  sordini: sordiniCosts,
};
const topicSeconds = 1.5;
const fillSeconds = 8;

/** A new cluster is idle for this long before its memory is read. */
export function idleSecondsOf({ leadInSeconds, measureSeconds }: Settings): number {
  return leadInSeconds + measureSeconds;
}

function seriesSeconds(workload: Workload, system: System, { runs, settings }: Options): number {
  const { startSeconds, failureSeconds, secondsPerPartition } = costs[system];
  if (workload.mode === "new-cluster") {
    const fixedSeconds = startSeconds + idleSecondsOf(settings) + failureSeconds;
    const partitions = workload.name === "partitions" ? settings.partitions : 0;
    return runs * (fixedSeconds + partitions * secondsPerPartition);
  }
  const setUpSeconds = topicSeconds + workload.partitions * secondsPerPartition;
  const historySeconds = workload.fillRecords === undefined ? 0 : fillSeconds * settings.scale;
  const topics = workload.keepsTopic === true ? 1 : runs;
  const runSeconds = settings.leadInSeconds + settings.measureSeconds;
  return topics * (setUpSeconds + historySeconds) + runs * runSeconds;
}
