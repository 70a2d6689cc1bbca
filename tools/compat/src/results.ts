import { readFileSync, writeFileSync } from "node:fs";
import { checks, type Result } from "./checks/run-checks.ts";
import { clients } from "./clients/clients.ts";
import { programs } from "./programs.ts";
import { securityChecks } from "./security/checks.ts";

/** The names of the checks that every client runs, in the order of their results. */
export const checkNames = [...checks, ...securityChecks].map(({ name }) => name);

/** The latest results of one client or program suite. */
export interface ClientReport {
  readonly name: string;
  readonly version: string;
  readonly results: readonly Result[];
}

const resultsFile = new URL("../results.json", import.meta.url);

/** Returns the contents of results.json. */
export function readResults(): readonly ClientReport[] {
  return JSON.parse(readFileSync(resultsFile, "utf8")) as readonly ClientReport[];
}

/** Merges the reports of a run into results.json, and returns its new contents. */
export function storeResults(reports: readonly ClientReport[]): readonly ClientReport[] {
  const stored = readResults();
  const merged = [...clients, ...programs].flatMap(({ name }) => {
    const hasName = (report: ClientReport): boolean => report.name === name;
    return merge(stored.find(hasName), reports.find(hasName)) ?? [];
  });
  writeFileSync(resultsFile, `${JSON.stringify(merged, null, 2)}\n`);
  return merged;
}

/** A client keeps the results of checks that did not run. A program suite always runs in full. */
function merge(before?: ClientReport, after?: ClientReport): ClientReport | undefined {
  if (before === undefined || after === undefined) return after ?? before;
  if (programs.some(({ name }) => name === after.name)) return after;
  const results = checkNames.flatMap((name) => {
    const hasName = ({ check }: Result): boolean => check === name;
    return after.results.find(hasName) ?? before.results.find(hasName) ?? [];
  });
  // Results that an earlier version of the client produced must not be credited to this one.
  const earlier = results.length > after.results.length ? before.version.split(" and ") : [];
  const version = [...new Set([...earlier, after.version])].join(" and ");
  return { ...after, version, results };
}
