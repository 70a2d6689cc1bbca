import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { clients } from "./clients/clients.ts";
import { checks, type Result } from "./checks/run-checks.ts";
import { type Programs, programs } from "./programs.ts";

/** What became of one client. */
export interface ClientReport {
  readonly name: string;
  readonly version: string;
  readonly results: readonly Result[];
}

const packageFolder = join(import.meta.dirname, "..");
/** What each client did when it was last examined. */
const resultsFile = join(packageFolder, "results.json");
const documentFile = join(packageFolder, "..", "..", "docs", "compatibility.md");

/** Puts results in the place of earlier ones of the same clients, and writes the document. */
export function record(reports: readonly ClientReport[]): void {
  const known = existsSync(resultsFile)
    ? (JSON.parse(readFileSync(resultsFile, "utf8")) as readonly ClientReport[])
    : [];
  const all = [...clients, ...programs].flatMap(({ name }) => {
    const isOfClient = (report: ClientReport): boolean => report.name === name;
    return renewed(known.find(isOfClient), reports.find(isOfClient)) ?? [];
  });
  writeFileSync(resultsFile, `${JSON.stringify(all, null, 2)}\n`);
  writeFileSync(documentFile, documentOf(all));
}

/** What was not asked this time is as it was; programs are always run all together. */
function renewed(before?: ClientReport, after?: ClientReport): ClientReport | undefined {
  if (before === undefined || after === undefined || !isOfLibrary(after)) {
    return after ?? before;
  }
  const results = checks.flatMap(({ name }) => {
    const isOfCheck = ({ check }: Result): boolean => check === name;
    return after.results.find(isOfCheck) ?? before.results.find(isOfCheck) ?? [];
  });
  return { ...after, results };
}

function isOfLibrary(report: ClientReport): boolean {
  return clients.some(({ name }) => name === report.name);
}

const marks: Readonly<Record<Result["outcome"], string>> = {
   passed: "yes", failed: "**no**", unsupported: "–",
};

/** What each client does, why something is not so, and whole programs. */
function documentOf(all: readonly ClientReport[]): string {
  const reports = all.filter(isOfLibrary);
  const notes = reports.flatMap(({ name, results }) => {
    const missing = results.filter(({ outcome }) => outcome !== "passed");
    const byReason = Map.groupBy(missing, ({ why }) => why ?? "");
    return [...byReason].map(([why, ofReason]) => {
      return `- ${name}: ${why} (${ofReason.map(({ check }) => check).join("; ")})`;
    });
  });
  return [
    "# Compatibility",
    "",
    "Made by `npm run compat`, which runs unmodified clients against three real brokers. In their",
    "bootstrap list the first address is one where nobody listens. –: the client cannot do it.",
    "",
    row(["", ...reports.map(({ name, version }) => `${name} ${version}`)]),
    row(["---", ...reports.map(() => ":-:")]),
    ...checks.map(({ name }) =>
      row([
        name,
        ...reports.map(({ results }) => {
          const result = results.find(({ check }) => check === name);
          return result === undefined ? "not tried" : marks[result.outcome];
        }),
      ]),
    ),
    "",
    ...notes,
    "",
    ...programs.flatMap((each) => sectionOf(each, all)),
  ].join("\n");
}

function sectionOf({ name, title, label }: Programs, all: readonly ClientReport[]): string[] {
  const { version = "not tried", results = [] } = all.find((each) => each.name === name) ?? {};
  return [
    version === "" ? `## ${title}` : `## ${title}, ${version}`,
    "",
    row(["", ""]),
    row(["---", ":-:"]),
    ...results.map(({ check, outcome }) => row([label(check), marks[outcome]])),
    "",
  ];
}

function row(cells: readonly string[]): string {
  return `| ${cells.join(" | ")} |`;
}
