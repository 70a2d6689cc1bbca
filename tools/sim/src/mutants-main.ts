// The entry point of `npm run task sim:mutants`, which checks that the simulator finds known bugs.
// The options are defined in mutants/options.ts.

import { UsageError } from "@sordini/toolkit/flags";
import { mutants } from "./mutants/all.ts";
import { readLastSeeds, rememberSeed } from "./mutants/last-seeds.ts";
import type { Mutant } from "./mutants/mutant.ts";
import {
  chooseMutants,
  help,
  type MutantsOptions,
  parseMutantsOptions,
} from "./mutants/options.ts";
import { describeProgress, describeSearch, searchAsJson } from "./mutants/report.ts";
import { search, type SearchResult } from "./mutants/search.ts";
import { Baseline, runWithMutant } from "./mutants/seed-slice.ts";

process.exitCode = await main(process.argv.slice(2));

async function main(args: readonly string[]): Promise<number> {
  try {
    const options = parseMutantsOptions(args);
    const chosen = chooseMutants(mutants, options.only);
    if (options.help || options.list) {
      process.stdout.write(options.help ? help : listOf(chosen));
      return 0;
    }
    const searched = options.focus ? chosen : chosen.map((each) => withoutFocus(each, options));
    const result = await run(searched, options);
    process.stdout.write(`${describeSearch(result)}\n`);
    if (options.json) process.stdout.write(`${JSON.stringify(searchAsJson(result))}\n`);
    const allCaught = result.results.every(({ finding }) => finding !== null);
    return allCaught && result.baselineFailures.length === 0 ? 0 : 1;
  } catch (error) {
    process.stderr.write(`sim:mutants: ${(error as Error).message}\n`);
    if (!(error instanceof UsageError)) return 1;
    process.stderr.write("`npm run task sim:mutants -- --help` lists the options.\n");
    return 2;
  }
}

async function run(chosen: readonly Mutant[], options: MutantsOptions): Promise<SearchResult> {
  const baseline = new Baseline();
  try {
    return await search({
      ...options,
      mutants: chosen,
      lastSeeds: options.profile === undefined ? readLastSeeds() : new Map(),
      runWithMutant,
      runBaseline: (mutant, seed) => baseline.run(mutant, seed),
      nowMs: () => performance.now(),
      onProgress: (result) => {
        const { mutant, finding } = result;
        if (options.focus && finding !== null) rememberSeed(mutant.name, finding.seed);
        process.stderr.write(`${describeProgress(result)}\n`);
      },
    });
  } finally {
    await baseline.close();
  }
}

function withoutFocus({ name, what, breaks, edits }: Mutant, { profile }: MutantsOptions): Mutant {
  return { name, what, breaks, edits, profile };
}

function listOf(chosen: readonly Mutant[]): string {
  return chosen
    .map(({ name, breaks, what }) => `${name} (${breaks.join(", ")}): ${what}\n`)
    .join("");
}
