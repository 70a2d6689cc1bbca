import { parseArgs } from "node:util";
import { parseMinutes, refuse, UsageError, wholeNumber } from "@sordini/toolkit/flags";
import { workerCount } from "@sordini/toolkit/parallelism";
import { type ProfileName, profileNames } from "../run/profiles.ts";
import { decidingFiles } from "./branches.ts";

/** The random streams use 32 bits of the seed. */
const seedMax = 2 ** 32 - 1;

/** Where the scenario of a single run comes from. */
export type Source =
  | { readonly kind: "seed"; readonly seed: number; readonly profile?: ProfileName | undefined }
  | { readonly kind: "file"; readonly path: string };

export interface OneOptions {
  readonly source: Source;
  /** The number of events after which the run stops, or null for no limit. */
  readonly steps: number | null;
  /** True to print every event as it happens. */
  readonly trace: boolean;
  readonly shrink: boolean;
}

export interface ManyOptions {
  readonly from: number;
  /** The last seed, or null to run until the time is up. */
  readonly to: number | null;
  /** The time limit, or null for none. */
  readonly minutes: number | null;
  readonly jobs: number;
  /** True to run each seed twice and compare the results. */
  readonly twice: boolean;
  readonly profile?: ProfileName | undefined;
  /** Matches the URLs of the files whose branches are counted. */
  readonly branches?: RegExp | undefined;
}

export type SimCommand = (
  | { readonly mode: "one"; readonly options: OneOptions }
  | { readonly mode: "many"; readonly options: ManyOptions }
  | { readonly mode: "help" }
) & { readonly json: boolean };

export const help = `Runs clusters of the production code under virtual time and seeded faults.

Usage: npm run sim -- --seed N [--steps N] [--trace] [--no-shrink]
       npm run sim -- --scenario FILE [--steps N] [--trace] [--no-shrink]
       npm run sim -- --seeds FROM..TO [--jobs N] [--twice]
       npm run sim -- --minutes M [--seed FIRST] [--jobs N]

Single run (after a violation, prints a timeline and the smallest scenario that still fails):
  --seed N          run the scenario of this seed
  --scenario FILE   run a scenario in JSON, such as the last output line of a failed run
  --steps N         stop after N events
  --trace           print every event, not only the faults and the last events
  --no-shrink       do not search for a smaller scenario

Many runs (prints a summary of violations and coverage):
  --seeds FROM..TO  run this range of seeds, both inclusive
  --minutes M       run for M minutes, starting at --seed FIRST or at a random seed
  --jobs N          number of threads (default: one per core, if memory allows)
  --twice           run each seed in two threads and check that the runs are identical
  --branches FILES  list the branches that few seeds or none reach. FILES is a regular expression
                    for paths, or "loss" for the files that decide which records are kept

  --profile NAME    run small scenarios about one part: ${profileNames.join(", ")}
  --json            print all results as one JSON object on the last line of stdout
  -h, --help        print this help

Exits with 0 if no invariant was violated, 1 if one was, and 2 for an invalid option.

Examples:
  npm run sim -- --seed 13
  npm run sim -- --seeds 1..20000
  npm run sim -- --seeds 1..3000 --profile log
  npm run sim -- --seeds 1..500 --twice
  npm run sim -- --minutes 60 --json
`;

/** Parses the command line. `randomSeed` is the default first seed. Throws UsageError. */
export function parseSimCommand(args: readonly string[], randomSeed: number): SimCommand {
  const values = parse(args);
  const json = values.json ?? false;
  if (values.help === true) return { mode: "help", json };
  if (values.minutes !== undefined || values.seeds !== undefined) {
    return { mode: "many", options: manyOptions(values, randomSeed), json };
  }
  return { mode: "one", options: oneOptions(values), json };
}

type Values = ReturnType<typeof parse>;

function parse(args: readonly string[]) {
  try {
    const { values } = parseArgs({
      args: [...args],
      options: {
        seed: { type: "string" },
        scenario: { type: "string" },
        seeds: { type: "string" },
        minutes: { type: "string" },
        steps: { type: "string" },
        jobs: { type: "string" },
        trace: { type: "boolean" },
        "no-shrink": { type: "boolean" },
        profile: { type: "string" },
        branches: { type: "string" },
        twice: { type: "boolean" },
        json: { type: "boolean" },
        help: { type: "boolean", short: "h" },
      },
    });
    return values;
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error });
  }
}

function oneOptions(values: Values): OneOptions {
  refuse(values, { names: ["jobs", "twice", "branches"], reason: "requires --seeds or --minutes" });
  const steps = { option: "--steps", min: 1, max: Number.MAX_SAFE_INTEGER };
  return {
    source: sourceOf(values),
    steps: values.steps === undefined ? null : wholeNumber(values.steps, steps),
    trace: values.trace ?? false,
    shrink: values["no-shrink"] !== true,
  };
}

function sourceOf(values: Values): Source {
  if (values.scenario !== undefined) {
    refuse(values, { names: ["seed", "profile"], reason: "cannot be combined with --scenario" });
    return { kind: "file", path: values.scenario };
  }
  const profile = parseProfile(values.profile);
  if (values.seed !== undefined) {
    return { kind: "seed", seed: parseSeed("--seed", values.seed), profile };
  }
  throw new UsageError("expected one of --seed N, --seeds FROM..TO, --minutes M, --scenario FILE");
}

function manyOptions(values: Values, randomSeed: number): ManyOptions {
  const singleRunOptions = ["scenario", "steps", "trace", "no-shrink"] as const;
  refuse(values, { names: singleRunOptions, reason: "only applies to a single run" });
  const jobsMax = 256;
  const jobs = values.jobs ?? String(Math.min(workerCount(), jobsMax));
  const common = {
    jobs: wholeNumber(jobs, { option: "--jobs", min: 1, max: jobsMax }),
    twice: values.twice ?? false,
    profile: parseProfile(values.profile),
    branches: values.branches === undefined ? undefined : parseFiles(values.branches),
  };
  if (values.seeds !== undefined) {
    const names = ["seed", "minutes"] as const;
    refuse(values, { names, reason: "cannot be combined with --seeds" });
    return { ...parseSeeds(values.seeds), minutes: null, ...common };
  }
  refuse(values, { names: ["twice"], reason: "requires --seeds" });
  const from = values.seed === undefined ? randomSeed : parseSeed("--seed", values.seed);
  return { from, to: null, minutes: parseMinutes(values.minutes ?? ""), ...common };
}

/** Parses the value of `--profile`, which is optional. Throws UsageError. */
export function parseProfile(text: string | undefined): ProfileName | undefined {
  const profile = profileNames.find((name) => name === text);
  if (profile !== undefined || text === undefined) return profile;
  throw new UsageError(`--profile ${text}: expected one of ${profileNames.join(", ")}`);
}

function parseFiles(text: string): RegExp {
  if (text === "loss") return decidingFiles;
  try {
    return new RegExp(text);
  } catch (error) {
    const expected = 'expected "loss" or a regular expression, such as queues/src/share/';
    throw new UsageError(`--branches ${text}: ${expected}`, { cause: error });
  }
}

function parseSeeds(text: string): { readonly from: number; readonly to: number } {
  const [, first, last] = /^(\d+)\.\.(\d+)$/.exec(text) ?? [];
  if (first === undefined || last === undefined) {
    throw new UsageError(`--seeds ${text}: expected FROM..TO, such as 1..1000`);
  }
  const [from, to] = [parseSeed("--seeds", first), parseSeed("--seeds", last)];
  if (from <= to) return { from, to };
  throw new UsageError(`--seeds ${text}: expected the smaller seed first, ${to}..${from}`);
}

function parseSeed(option: string, text: string): number {
  return wholeNumber(text, { option, min: 0, max: seedMax });
}
