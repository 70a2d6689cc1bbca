import { chooseByName, parseFlags, UsageError } from "../options.ts";
import { kafkaWarmUpSecondsMin } from "./warm-up.ts";
import { defaultWorkloads, type Variant, variants, type Workload, workloads } from "./workloads.ts";

/** The options that affect the figures. They are stored with the results. */
export interface Settings {
  readonly measureSeconds: number;
  /** The time for which a load runs on its new topic before it is measured. */
  readonly leadInSeconds: number;
  /** The shortest warm-up of Kafka. `warmUpOf` derives the other limits from it. */
  readonly warmUpSeconds: number;
  /** The factor, at most 1, for the history and for large numbers of partitions and clients. */
  readonly scale: number;
  readonly partitions: number;
  /** The most that one run may write, over all replicas, in 10^9 bytes. */
  readonly diskGb: number;
  readonly usesTls: boolean;
}

export interface Options {
  readonly action: "measure" | "plan" | "report" | "help";
  readonly workloads: readonly Workload[];
  /** True if `--only` selected the workloads. */
  readonly isSelection: boolean;
  /** The variants that `--variant` names. An empty list selects the default ones. */
  readonly variants: readonly Variant[];
  readonly runs: number;
  readonly settings: Settings;
  /** A directory or a git revision. */
  readonly before: string | undefined;
  readonly resultsFile: string | undefined;
}

/** The directory of the files that the command writes by default. Git ignores it. */
export const outputDirectory = ".sordini/bench";

const flags = {
  only: { type: "string", multiple: true },
  variant: { type: "string", multiple: true },
  before: { type: "string" },
  runs: { type: "string", default: "3" },
  seconds: { type: "string", default: "3" },
  "lead-in": { type: "string", default: "1" },
  "warm-up": { type: "string", default: String(kafkaWarmUpSecondsMin) },
  scale: { type: "string", default: "1" },
  partitions: { type: "string", default: "10000" },
  "disk-gb": { type: "string", default: "8" },
  tls: { type: "boolean", default: false },
  results: { type: "string" },
  plan: { type: "boolean", default: false },
  report: { type: "boolean", default: false },
  help: { type: "boolean", short: "h", default: false },
} as const;

export const help = `Measures three nodes of Apache Kafka and three of Sordini in turn, and prints
the medians and their ratios. It needs Linux, Go to build its client, and Java 25
and Maven to download and run Kafka. The cloud's rows need cc, ip, tc, unshare and /dev/net/tun.
It says what it skips if one of these is missing. If a run fails, it continues and exits with 1.

Usage: npm run bench:kafka [-- options]

Options:
  --only NAME        Run only the workloads whose name contains NAME; can be repeated
  --variant NAME     Run only this variant, in every selected workload; can be repeated
  --before VERSION   Also measure an installed checkout of Sordini, or a commit of this repository
  --runs N           Runs of each workload and variant (default: ${flags.runs.default})
  --seconds N        The measured time of a run (default: ${flags.seconds.default})
  --lead-in N        Seconds of load before each measurement (default: ${flags["lead-in"].default})
  --warm-up N        Warm up Kafka for N seconds, and for up to 2N more until it stops getting
                     faster. Sordini gets a fifth of N (default: ${flags["warm-up"].default})
  --scale FACTOR     Reduce the workloads' data by a factor from 0.05 to 1, for a quick trial
  --partitions N     Partitions in the "partitions" workload (default: ${flags.partitions.default})
  --disk-gb N        End a run early when it has written N GB (default: ${flags["disk-gb"].default})
  --tls              Use mutual TLS for clients, replication and controllers in all clusters
  --results FILE     Save every run in FILE. Its earlier results are kept, except for the workloads
                     and variants that run again (default: a new file in ${outputDirectory})
  --plan             Only print what would run, and how long that would take
  --report           Only print the tables of --results
  -h, --help         Show this text

Workloads (with three replicas and acks=all):
${listOf(defaultWorkloads)}

Workloads that run only with --only:
${listOf(workloads.filter((workload) => !defaultWorkloads.includes(workload)))}

Variants:
${listOf(variants)}

Examples:
  npm run bench:kafka -- --only one-by-one --only steady --before main
  npm run bench:kafka -- --report --results results.json
`;

/** Parses the arguments of `npm run bench:kafka`. Throws UsageError if they are invalid. */
export function parseOptions(args: readonly string[]): Options {
  const values = parseFlags(args, flags);
  const number = (name: NumberFlag): number => numberOf(name, values[name]);
  const settings = {
    measureSeconds: number("seconds"),
    leadInSeconds: number("lead-in"),
    warmUpSeconds: number("warm-up"),
    scale: number("scale"),
    partitions: number("partitions"),
    diskGb: number("disk-gb"),
    usesTls: values.tls,
  };
  const options = {
    action: (["help", "report", "plan"] as const).find((name) => values[name]) ?? "measure",
    workloads: values.only === undefined ? defaultWorkloads : chooseByName(workloads, values.only),
    isSelection: values.only !== undefined,
    variants: chooseVariants(values.variant ?? []),
    runs: number("runs"),
    settings,
    before: values.before,
    resultsFile: values.results,
  } as const;
  checkCombination(options);
  return options;
}

const ranges = {
  runs: { min: 1, max: 99, isInteger: true },
  seconds: { min: 0.1, max: 600, isInteger: false },
  "lead-in": { min: 0, max: 600, isInteger: false },
  "warm-up": { min: 0, max: 600, isInteger: false },
  scale: { min: 0.05, max: 1, isInteger: false },
  partitions: { min: 3, max: 100_000, isInteger: true },
  "disk-gb": { min: 1, max: 1000, isInteger: true },
} as const;

type NumberFlag = keyof typeof ranges;

/** Parses the value of a numeric flag. Throws UsageError if it is out of range. */
export function numberOf(name: NumberFlag, text: string): number {
  const { min, max, isInteger } = ranges[name];
  const value = Number(text);
  const hasForm = (isInteger ? /^\d+$/ : /^\d+(\.\d+)?$/).test(text);
  if (hasForm && value >= min && value <= max) return value;
  const kind = isInteger ? "an integer" : "a number";
  throw new UsageError(`--${name} ${text}: expected ${kind} from ${min} to ${max}`);
}

function chooseVariants(names: readonly string[]): readonly Variant[] {
  const known: readonly string[] = variants.map(({ name }) => name);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    throw new UsageError(`--variant ${unknown}: expected one of ${known.join(", ")}`);
  }
  return variants.filter(({ name }) => names.includes(name));
}

function checkCombination(options: Options): void {
  const { action, before, resultsFile, settings } = options;
  if (action === "report" && resultsFile === undefined) {
    throw new UsageError("--report needs --results FILE");
  }
  const namesBefore = options.variants.some(({ name }) => name === "before");
  if (namesBefore && before === undefined) {
    throw new UsageError("--variant before needs --before VERSION");
  }
  if (!namesBefore && before !== undefined && options.variants.length > 0) {
    throw new UsageError("--before has no effect with these variants: add --variant before");
  }
  for (const load of options.workloads) {
    if (load.mode === "new-cluster") continue;
    // A move also ends with three replicas.
    const bytes = 3 * (load.fillRecords ?? 0) * settings.scale * load.recordBytes;
    if (bytes <= settings.diskGb * 1e9) continue;
    throw new UsageError(`${load.name} needs --disk-gb ${Math.ceil(bytes / 1e9)} or more`);
  }
}

function listOf(entries: readonly { name: string; description: string }[]): string {
  return entries.map(({ name, description }) => `  ${name.padEnd(20)}${description}`).join("\n");
}
