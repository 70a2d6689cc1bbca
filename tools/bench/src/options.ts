import { parseArgs } from "node:util";
import type { Row, Settings } from "./measuring/row.ts";

export interface Options {
  readonly action: "measure" | "list" | "plan" | "report" | "help";
  /** The names of rows and groups. */
  readonly names: readonly string[];
  /** Each is "kafka", a git ref or the directory of a checkout. */
  readonly beside: readonly string[];
  readonly roundsMax: number;
  readonly settings: Settings;
  readonly resultsFile: string | undefined;
  /** True to discard the saved results of the selected rows. */
  readonly again: boolean;
}

/** Reports an invalid command-line option. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}

/** The defaults of a single round, which are also the least that may be published. */
export const fullSettings: Settings = {
  seconds: 6,
  samples: 5,
  leadInSeconds: 1.2,
  warmUpSeconds: 48,
  scale: 1,
};

/** Clusters of the same code differ, so beside a commit, time is better spent on more clusters. */
const repeatedSettings = { seconds: 2.4, samples: 1, leadInSeconds: 0.8, warmUpSeconds: 12 };
const repeatedRoundsMax = 6;
const quickSettings = { seconds: 0.4, samples: 1, leadInSeconds: 0, warmUpSeconds: 0, scale: 0.02 };

export const help = `Measures Sordini, by itself or in turns with Apache Kafka or another version.

Usage: npm run bench -- [ROW or GROUP]... [options]

The default is the group "writes". In parentheses are the defaults, and those beside a commit.

Options:
  --beside WHAT   Also measure kafka, a commit, last-release or a checkout; can be repeated
  --results FILE  Save the results after each row. If FILE exists, measure only what it lacks
  --again         Measure the selected rows again, even if FILE has them
  --rounds N      Beside a commit, repeat with new clusters at most N times (${repeatedRoundsMax})
  --seconds N     The measured time of each side in a round (${bothOf("seconds")})
  --samples N     Divide that time into N samples (${bothOf("samples")})
  --warm-up N     Warm up each Sordini for N s, and Kafka for 6 N (${bothOf("warmUpSeconds")})
  --scale FACTOR  Multiply fixed amounts of work by FACTOR (1)
  --quick         Only check that the rows work. The figures mean little
  --list          List the rows and their groups
  --plan          Print what would run, and for how long
  --report        Print the results in FILE
  -h, --help      Show this text

It exits with 1 if a row fails or exceeds a limit, and with 2 for an invalid option.

Examples:
  npm run bench -- writes replays --beside last-release
  npm run bench -- published --results tools/bench/results.json --again
`;

function bothOf(key: keyof typeof repeatedSettings): string {
  return `${fullSettings[key]}; ${repeatedSettings[key]}`;
}

const ranges = {
  rounds: { min: 1, max: 99, isInteger: true },
  seconds: { min: 0.1, max: 60, isInteger: false },
  samples: { min: 1, max: 99, isInteger: true },
  "warm-up": { min: 0, max: 600, isInteger: false },
  scale: { min: 0.001, max: 10, isInteger: false },
} as const;

/** Parses the arguments of `npm run bench`. Throws UsageError if they are invalid. */
export function parseOptions(args: readonly string[]): Options {
  const { values, positionals } = parseFlags(args);
  const numberOf = (name: keyof typeof ranges, fallback: number): number => {
    const text = values[name];
    if (text === undefined) return fallback;
    const { min, max, isInteger } = ranges[name];
    const hasForm = (isInteger ? /^\d+$/ : /^\d+(\.\d+)?$/).test(text);
    if (hasForm && Number(text) >= min && Number(text) <= max) return Number(text);
    const kind = isInteger ? "an integer" : "a number";
    throw new UsageError(`--${name} ${text}: expected ${kind} from ${min} to ${max}`);
  };
  const action = (["help", "list", "report", "plan"] as const).find((name) => values[name]);
  if (action === "report" && values.results === undefined) {
    throw new UsageError("--report needs --results FILE");
  }
  // The published pages compare with Kafka, so that group needs no further option.
  const implied = positionals.includes("published") ? ["kafka"] : [];
  const beside = [...new Set([...implied, ...(values.beside ?? [])])];
  // Kafka's warm-up is too long to be repeated.
  const isRepeated = beside.length > 0 && !beside.includes("kafka");
  const usual = { ...fullSettings, ...(isRepeated && repeatedSettings) };
  const defaults = values.quick === true ? quickSettings : usual;
  const takesAll = action === "list" || action === "report";
  return {
    action: action ?? "measure",
    names: positionals.length > 0 || takesAll ? positionals : ["writes"],
    beside,
    roundsMax: numberOf("rounds", isRepeated && values.quick !== true ? repeatedRoundsMax : 1),
    settings: {
      seconds: numberOf("seconds", defaults.seconds),
      samples: numberOf("samples", defaults.samples),
      leadInSeconds: defaults.leadInSeconds,
      warmUpSeconds: numberOf("warm-up", defaults.warmUpSeconds),
      scale: numberOf("scale", defaults.scale),
    },
    resultsFile: values.results,
    again: values.again ?? false,
  };
}

function parseFlags(args: readonly string[]) {
  const [text, flag] = [{ type: "string" }, { type: "boolean" }] as const;
  const options = {
    beside: { ...text, multiple: true },
    results: text,
    again: flag,
    rounds: text,
    seconds: text,
    samples: text,
    "warm-up": text,
    scale: text,
    quick: flag,
    list: flag,
    plan: flag,
    report: flag,
    help: { ...flag, short: "h" },
  } as const;
  try {
    return parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error });
  }
}

/** Returns the rows with these names or groups, or all without any. Throws for an unknown name. */
export function selectRows(all: readonly Row[], names: readonly string[]): readonly Row[] {
  const matches = (row: Row, name: string): boolean => [row.name, ...row.groups].includes(name);
  const unknown = names.find((name) => !all.some((row) => matches(row, name)));
  if (unknown !== undefined) {
    throw new UsageError(`${unknown} is neither a row nor a group. --list shows them.`);
  }
  return all.filter((row) => names.length === 0 || names.some((name) => matches(row, name)));
}
