// `npm run gen` derives the published figures from the committed results, so that they cannot
// disagree. scripts/docs.test.ts fails if a document is out of date.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import {
  costsOf,
  describeClusters,
  describeCosts,
  describeExample,
  describePartitionLimit,
} from "./capacity.ts";
import { chartOf } from "./chart.ts";
import { readResults } from "./results.ts";
import { conditionsOf, costTable, ratioTable } from "./tables.ts";

const resultsFile = "tools/bench/results/kafka.json";

/**
 * Returns the correct content of each file that shows benchmark results, by its path from the
 * repository's `root`. Throws if the results are incomplete or a document lacks its markers.
 */
export function benchmarkDocuments(root: string): ReadonlyMap<string, string> {
  const results = readResults(join(root, resultsFile));
  const costs = costsOf(results);
  const chart = chartOf(results);
  if (chart === null) throw new Error(`${resultsFile} has no results of Apache Kafka`);
  const sectionsByPath = {
    "docs/how-we-test.md": { ratios: ratioTable(results), conditions: conditionsOf(results) },
    "tools/bench/README.md": { costs: costTable(results) },
    "docs/operations/sizing.md": {
      costs: describeCosts(costs),
      clusters: describeClusters(costs),
      example: describeExample(costs),
      "partition-limit": describePartitionLimit(costs),
    },
  };
  const pages = Object.entries(sectionsByPath).map(([path, sections]) => {
    const text = readFileSync(join(root, path), "utf8");
    return [path, replaceSections({ path, text }, sections)] as const;
  });
  return new Map([...pages, ["docs/images/versus-kafka.svg", chart]]);
}

/** Replaces the text between each section's markers. Throws if a section has no markers. */
export function replaceSections(
  { path, text }: { readonly path: string; readonly text: string },
  sections: Readonly<Record<string, string>>,
): string {
  return Object.entries(sections).reduce((page, [name, content]) => {
    const opening = `<!-- npm run gen: ${name} -->`;
    const closing = `<!-- end of ${name} -->`;
    const start = page.indexOf(opening);
    const end = page.indexOf(closing, start);
    if (start < 0 || end < 0) throw new Error(`${path} needs the lines ${opening} and ${closing}`);
    return `${page.slice(0, start)}${opening}\n\n${content}\n\n${page.slice(end)}`;
  }, text);
}
