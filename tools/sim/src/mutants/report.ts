import { figureTable } from "@sordini/toolkit/markdown-table";
import type { BaselineFailure, MutantResult, SearchResult } from "./search.ts";
import { scenarioOf } from "./seed-slice.ts";

/** Formats one line of progress for a mutant. */
export function describeProgress({ mutant, finding, error, seedCount }: MutantResult): string {
  if (error !== null) return `${mutant.name}: cannot be run: ${firstLine(error)}`;
  if (finding === null) return `${mutant.name}: survived ${seedCount} seeds`;
  return `${mutant.name}: ${finding.caughtBy} at seed ${finding.seed}: ${firstLine(finding.text)}`;
}

/** Formats the table of results, followed by survivors, errors and baseline failures. */
export function describeSearch({ results, baselineFailures }: SearchResult): string {
  const rows = results.map(({ mutant, finding, error, seedCount, elapsedMs }) => [
    mutant.name,
    mutant.breaks.join(" "),
    finding?.caughtBy ?? (error === null ? "SURVIVED" : "NOT RUN"),
    String(seedCount),
    `${(elapsedMs / 1000).toFixed(1)} s`,
  ]);
  const caught = results.filter(({ finding }) => finding !== null);
  const notRun = results.filter(({ error }) => error !== null);
  return [
    figureTable(["bug", "breaks", "caught by", "seeds", "time"], rows),
    "",
    `${caught.length} of ${results.length} planted bugs caught`,
    ...results.filter(hasSurvived).map(({ mutant }) => `survived: ${mutant.name}: ${mutant.what}`),
    ...notRun.map(({ mutant, error }) => `not run: ${mutant.name}: ${error}`),
    ...baselineFailures.map(describeBaselineFailure),
  ].join("\n");
}

/** Returns the results for `--json`. */
export function searchAsJson({ results, baselineFailures }: SearchResult): object {
  return {
    mutants: results.map(({ mutant, finding, error, seedCount, elapsedMs }) => ({
      name: mutant.name,
      what: mutant.what,
      breaks: mutant.breaks,
      caughtBy: finding?.caughtBy ?? null,
      seed: finding?.seed ?? null,
      text: finding?.text ?? null,
      error,
      seeds: seedCount,
      elapsedMs: Math.round(elapsedMs),
    })),
    survived: results.filter(hasSurvived).length,
    baselineFailures: baselineFailures.map((failure) => {
      const { mutant } = results.find((each) => each.mutant.name === failure.focusOf) ?? {};
      return { ...failure, scenario: scenarioOf(mutant ?? {}, failure.seed) };
    }),
  };
}

function describeBaselineFailure({ seed, focusOf, caughtBy, text }: BaselineFailure): string {
  const scenario = focusOf === null ? `seed ${seed}` : `seed ${seed} with the focus of ${focusOf}`;
  return `${scenario} fails without any planted bug: ${caughtBy}: ${firstLine(text)}`;
}

function hasSurvived({ finding, error }: MutantResult): boolean {
  return finding === null && error === null;
}

function firstLine(text: string): string {
  return text.split("\n", 1)[0] ?? "";
}
