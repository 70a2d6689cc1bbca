import { parseArgs } from "node:util";
import { UsageError } from "@sordini/toolkit/flags";
import { workerCount } from "@sordini/toolkit/parallelism";
import { parseProfile } from "../cli/options.ts";
import type { ProfileName } from "../run/profiles.ts";
import type { Mutant } from "./mutant.ts";

export interface MutantsOptions {
  /** The names of the bugs to plant, or an empty list for all. */
  readonly only: readonly string[];
  readonly seedsMax: number;
  readonly jobs: number;
  /** False to ignore the focus of each bug. */
  readonly focus: boolean;
  readonly profile: ProfileName | undefined;
  readonly json: boolean;
  readonly list: boolean;
  readonly help: boolean;
}

export const help = `Plants known bugs in the code and checks that the simulator finds them.

Usage: npm run task sim:mutants -- [options]

Options:
  --only NAME[,NAME]  plant only these bugs; may be repeated
  --seeds-max N       a bug survives if seeds 1 to N do not expose it (default: 5000)
  --jobs N            number of parallel searches (default: one per core, if memory allows)
  --no-focus          use ordinary scenarios, even for bugs that declare a focus (much slower)
  --profile NAME      use the scenarios of this profile, even for bugs that declare a focus
  --json              print all results as one JSON object on the last line of stdout
  --list              print the bugs and the invariants that they violate
  -h, --help          print this help

A seed catches a bug only if it fails with the bug and passes without it. Exits with 0 if every bug
was caught and none of those seeds failed without a bug, 1 otherwise, and 2 for an invalid option.
`;

/** Parses the command line. Throws UsageError. */
export function parseMutantsOptions(args: readonly string[]): MutantsOptions {
  const values = parse(args);
  return {
    only: (values.only ?? []).flatMap((names) => names.split(",")).filter((name) => name !== ""),
    seedsMax: countOf(values["seeds-max"], { option: "--seeds-max", fallback: 5000 }),
    jobs: countOf(values.jobs, { option: "--jobs", fallback: workerCount() }),
    focus: values["no-focus"] !== true && values.profile === undefined,
    profile: parseProfile(values.profile),
    json: values.json ?? false,
    list: values.list ?? false,
    help: values.help ?? false,
  };
}

/** Returns the named mutants in the order of `all`. Throws UsageError for an unknown name. */
export function chooseMutants(all: readonly Mutant[], only: readonly string[]): readonly Mutant[] {
  if (only.length === 0) return all;
  const unknown = only.find((name) => !all.some((mutant) => mutant.name === name));
  if (unknown === undefined) return all.filter(({ name }) => only.includes(name));
  throw new UsageError(`--only ${unknown}: unknown bug, see --list`);
}

function parse(args: readonly string[]) {
  try {
    const { values } = parseArgs({
      args: [...args],
      options: {
        only: { type: "string", multiple: true },
        "seeds-max": { type: "string" },
        jobs: { type: "string" },
        "no-focus": { type: "boolean" },
        profile: { type: "string" },
        json: { type: "boolean" },
        list: { type: "boolean" },
        help: { type: "boolean", short: "h" },
      },
    });
    return values;
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error });
  }
}

function countOf(
  text: string | undefined,
  { option, fallback }: { readonly option: string; readonly fallback: number },
): number {
  if (text === undefined) return fallback;
  const count = Number(text);
  if (/^\d+$/.test(text) && count >= 1 && Number.isSafeInteger(count)) return count;
  throw new UsageError(`${option} ${text}: expected a positive whole number`);
}
