// `npm run gen` derives the published figures from the committed results, so that they cannot
// disagree. scripts/docs.test.ts fails if a document is out of date.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type ClientResults, clientChart, clientTable } from "../clients/report.ts";
import { describeScaling, readScaleResults } from "../scale-results.ts";
import { costsOf, describeCosts, describePartitionLimit } from "../versus-kafka/capacity.ts";
import { chartOf } from "../versus-kafka/chart.ts";
import { checkInvocation } from "../versus-kafka/publishable.ts";
import { readResults } from "../versus-kafka/results.ts";
import { conditionsOf, resultTable, stallTable } from "../versus-kafka/tables.ts";

/**
 * Returns the correct content of each file that shows benchmark results, by its path from the
 * repository's `root`. Throws if the results are incomplete or unfair, or if a document lacks its
 * delimiters.
 */
export function benchmarkDocuments(root: string): ReadonlyMap<string, string> {
  const fileOf = (name: string): string => join(root, "tools/bench/results", `${name}.json`);
  const clientsOn = (broker: string) =>
    JSON.parse(readFileSync(fileOf(`clients-${broker}`), "utf8")) as ClientResults;
  const long = readResults(fileOf("kafka-long"));
  const costResults = readResults(fileOf("costs"));
  const problems = costResults.invocations.flatMap(checkInvocation);
  if (problems.length > 0) throw new Error(`Cannot publish costs.json. ${problems.join(" ")}`);
  const costs = costsOf(costResults);
  const stalls = stallTable(long, ["kafka", "sordini"]);
  const sectionsByPath = {
    "docs/performance.md": {
      "long-runs": [resultTable(long), stalls, conditionsOf(long)].join("\n\n"),
      "clients-kafka": clientTable(clientsOn("kafka")),
      "clients-sordini": clientTable(clientsOn("sordini")),
    },
    "tools/bench/src/scale/README.md": {
      "scale-out": describeScaling(readScaleResults(root, "scale-out")),
      "one-server": describeScaling(readScaleResults(root, "one-server")),
    },
    "docs/operations/sizing.md": {
      costs: describeCosts(costs),
      "partition-limit": describePartitionLimit(costs),
    },
  };
  const pages = Object.entries(sectionsByPath).map(([path, sections]) => {
    const text = readFileSync(join(root, path), "utf8");
    return [path, replaceSections({ path, text }, sections)] as const;
  });
  return new Map([
    ...pages,
    ["docs/images/versus-kafka.svg", chartOf(long)],
    ["docs/images/node-clients.svg", clientChart(clientsOn("kafka"))],
  ]);
}

/** Replaces the text between each section's delimiters. Throws if a section has no delimiters. */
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
