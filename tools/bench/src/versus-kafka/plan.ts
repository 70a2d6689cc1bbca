import type { Options, Settings } from "./options.ts";
import { type System, type Variant, variants, type Workload } from "./workloads.ts";

/** A workload, and the variants that each run it once per round. */
export interface Step {
  readonly workload: Workload;
  readonly variants: readonly Variant[];
}

/** The programs that are not installed, such as "Go", grouped by what needs them. */
export interface Missing {
  readonly forClient: readonly string[];
  readonly forKafka: readonly string[];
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
    skipped.push(`SKIPPED: every workload except partitions. Install ${programs} for the client.`);
  }
  if (missing.forKafka.length > 0 && systemsOf(steps).includes("kafka")) {
    steps = steps.map((step) => ({
      ...step,
      variants: step.variants.filter(({ system }) => system !== "kafka"),
    }));
    const programs = missing.forKafka.join(" and ");
    skipped.push(`SKIPPED: Apache Kafka, and so every ratio. Install ${programs} to run it.`);
  }
  return { steps: steps.filter((step) => step.variants.length > 0), skipped };
}

function variantsOf(workload: Workload, options: Options): readonly Variant[] {
  const defaults = variants
    .filter(({ system }) => system !== "before" || options.before !== undefined)
    .filter(({ defaultWorkloads }) => defaultWorkloads?.includes(workload.name) ?? true);
  const chosen = options.variants.length > 0 ? options.variants : defaults;
  // The `partitions` workload runs only the default variant of each system.
  if (workload.mode === "partitions") return chosen.filter(({ name, system }) => name === system);
  return chosen;
}

/** Returns true if the step sends traffic. */
export function isLoad({ workload }: Step): boolean {
  return workload.mode !== "partitions";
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
      ({ workload }) => workload.mode !== "partitions" && (workload.usesTls ?? false) === needsTls,
    );
    return steps.length === 0 ? [] : [{ steps, needsTls }];
  });
}

/** Returns the systems that the steps need, each once. */
export function systemsOf(steps: readonly Step[]): readonly System[] {
  return [...new Set(steps.flatMap((step) => step.variants.map(({ system }) => system)))];
}

/** Describes the steps, with their expected duration on two cores. */
export function describePlan({ steps }: Plan, options: Options): string {
  const { runs, settings } = options;
  const lines = steps.map(({ workload, variants }) => {
    return `  ${workload.name.padEnd(14)}${variants.map(({ name }) => name).join(", ")}`;
  });
  const minutes = Math.ceil(expectedSeconds(steps, options) / 60);
  return [
    `Runs of each workload and variant: ${runs}`,
    ...lines,
    `Expected duration on two cores: about ${minutes} min, if every warm-up takes its maximum.`,
    `A run writes at most ${settings.diskGb} GB, and deletes it afterwards.`,
  ].join("\n");
}

/** Estimates the duration from the settings, and from rough figures for the other costs. */
export function expectedSeconds(steps: readonly Step[], { runs, settings }: Options): number {
  const warmUps = loadGroupsOf(steps)
    .flatMap((group) => systemsOf(group.steps))
    .map((system) => costs[system].startSeconds + settings.warmUpSeconds);
  const rounds = steps.flatMap(({ workload, variants }) =>
    variants.map(({ system }) => runs * runSeconds(workload, system, settings)),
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
const backlogMbPerS = 80;

/** The workload `partitions` leaves a cluster idle for this long before it reads its memory. */
export function idleSecondsOf({ leadInSeconds, measureSeconds }: Settings): number {
  return leadInSeconds + measureSeconds;
}

function runSeconds(workload: Workload, system: System, settings: Settings): number {
  const { startSeconds, failureSeconds, secondsPerPartition } = costs[system];
  if (workload.mode === "partitions") {
    const fixedSeconds = startSeconds + idleSecondsOf(settings) + failureSeconds;
    return fixedSeconds + settings.partitions * secondsPerPartition;
  }
  const setUpSeconds = topicSeconds + workload.partitions * secondsPerPartition;
  const backlogSeconds = workload.mode === "catch-up" ? settings.backlogMb / backlogMbPerS : 0;
  return setUpSeconds + backlogSeconds + settings.leadInSeconds + settings.measureSeconds;
}
