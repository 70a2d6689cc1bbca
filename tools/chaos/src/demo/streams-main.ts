// The entry point of `npm run task demo:streams`.

import { runDemoCommand } from "./command.ts";
import { runStreamsDemo } from "./streams-run.ts";

const help = `Runs examples/flight-delays on three instances and a three-node cluster while
20,000 flights are produced. Kills an instance and a broker, and compares the delays of every
airport and hour with a direct computation.

Usage: npm run task demo:streams [-- --json]

  --json      Print { "records": N, "windows": N, "wrong": N } on the last line of stdout
  -h, --help  Print this help

Exits with 0 if every window has exactly one result and it is right, and with 1 otherwise.
`;

process.exitCode = await runDemoCommand({
  name: "demo:streams",
  help,
  run: runStreamsDemo,
  rowsOf: ({ records, airports, windows, comparison, worst }) => [
    ["flights", `${records} from ${airports} airports`],
    ["windows", `${windows}, one for each airport and hour with flights`],
    ["missing", comparison.missing],
    ["extra", comparison.extra],
    ["repeated", comparison.repeated],
    ["different", comparison.different],
    ["worst hour", worst],
  ],
  jsonOf: ({ records, windows, violations }) => ({ records, windows, wrong: violations.length }),
  passed: "Passed: every window has exactly one result, and it equals the direct computation.",
});
