import { chooseByName, parseFlags, UsageError } from "../options.ts";
import { experiments } from "./experiments.ts";

export const help = `Measures how throughput grows with the number of brokers.
It needs Linux, root and Go.

Usage: npm run task bench:scale [-- options]

Options:
  --only NAME    Run only scale-out (3, 6 and 9 brokers) or one-server (--brokers 2)
  --runs N       Measure each size N times (default: 5)
  --seconds N    Measure each run for N seconds (default: 5)
  --warm-up N    Warm up for N seconds per broker (default: 20)
  --save         Replace the results in tools/bench/results, which npm run gen publishes
  -h, --help     Show this text
`;

export type ScaleOptions = ReturnType<typeof parseScaleOptions>;

/** Parses the arguments of `bench:scale`. Throws UsageError if they are invalid. */
export function parseScaleOptions(args: readonly string[]) {
  const values = parseFlags(args, {
    only: { type: "string", multiple: true },
    runs: { type: "string", default: "5" },
    seconds: { type: "string", default: "5" },
    "warm-up": { type: "string", default: "20" },
    save: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  });
  const countOf = (flag: "runs" | "seconds" | "warm-up"): number => {
    if (/^[1-9]\d{0,2}$/.test(values[flag])) return Number(values[flag]);
    throw new UsageError(`--${flag} ${values[flag]}: expected a whole number from 1 to 999`);
  };
  const runs = countOf("runs");
  if (values.save && runs < 3) throw new UsageError(`--runs ${runs}: --save needs at least 3 runs`);
  return {
    experiments: chooseByName(experiments, values.only ?? []),
    runs,
    seconds: countOf("seconds"),
    warmUpSecondsPerBroker: countOf("warm-up"),
    save: values.save,
    help: values.help,
  };
}
