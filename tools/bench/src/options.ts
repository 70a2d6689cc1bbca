import { parseArgs, type ParseArgsOptionsConfig } from "node:util";

export interface BenchOptions {
  /** The full or partial names of the benchmarks to run. An empty list selects all. */
  readonly only: readonly string[];
  /** The factor by which the amount of work is multiplied. */
  readonly scale: number;
  readonly json: boolean;
  readonly list: boolean;
  readonly help: boolean;
}

export const quickScale = 1 / 3;

export const help = `Benchmarks a local cluster of three servers with one client process.

Usage: npm run bench [-- options]

Options:
  --only NAME     Run only the benchmark NAME, or all whose name contains NAME; can be repeated
  --quick         Do a third of the work
  --scale FACTOR  Multiply the amount of work by FACTOR, at most 10 (default: 1)
  --json          End stdout with one JSON object that has the rows and the calibration
  --list          List the names of the benchmarks
  -h, --help      Show this text

Prints a JSON line per benchmark on stdout, and a table at the end. Exits with 1 if a benchmark
fails or a node's event loop stalls for too long, and with 2 for an invalid option.

Examples:
  npm run bench -- --quick
  npm run bench -- --only "rf3 acks=all 1KiB fsync" --json
`;

/** Reports an invalid command-line option. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}

/** Parses the arguments of `npm run bench`. Throws UsageError if they are invalid. */
export function parseBenchOptions(args: readonly string[]): BenchOptions {
  const values = parseFlags(args, {
    only: { type: "string", multiple: true },
    quick: { type: "boolean" },
    scale: { type: "string" },
    json: { type: "boolean" },
    list: { type: "boolean" },
    help: { type: "boolean", short: "h" },
  });
  return {
    only: values.only ?? [],
    scale: scaleOf(values.scale, values.quick === true),
    json: values.json ?? false,
    list: values.list ?? false,
    help: values.help ?? false,
  };
}

/**
 * Returns the entries of `all` that `only` selects, in their original order. An exact match takes
 * precedence over partial ones. Throws UsageError if a name matches nothing.
 */
export function chooseByName<T extends { readonly name: string }>(
  all: readonly T[],
  only: readonly string[],
): readonly T[] {
  if (only.length === 0) return all;
  const chosen = new Set<T>();
  for (const wanted of only) {
    const exact = all.filter(({ name }) => name === wanted);
    const found = exact.length > 0 ? exact : all.filter(({ name }) => name.includes(wanted));
    if (found.length === 0) {
      const names = all.map(({ name }) => `\n  ${name}`).join("");
      throw new UsageError(`--only ${wanted}: no benchmark matches. The benchmarks are:${names}`);
    }
    for (const each of found) chosen.add(each);
  }
  return all.filter((each) => chosen.has(each));
}

/** Returns the values of the flags in `args`. Throws UsageError if they are invalid. */
export function parseFlags<const Options extends ParseArgsOptionsConfig>(
  args: readonly string[],
  options: Options,
) {
  try {
    return parseArgs({ args: [...args], options }).values;
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error });
  }
}

/** Returns the scale factor that `--scale` or `--quick` selects. Throws UsageError if invalid. */
export function scaleOf(text: string | undefined, isQuick: boolean): number {
  if (text === undefined) return isQuick ? quickScale : 1;
  if (isQuick) throw new UsageError("--quick and --scale cannot be used together");
  const scale = Number(text);
  if (text.trim() !== "" && scale > 0 && scale <= 10) return scale;
  throw new UsageError(`--scale ${text}: expected a number above 0, at most 10`);
}
