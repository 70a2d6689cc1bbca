import { parseArgs } from "node:util";
import { LiveView } from "../support/live-view.ts";

export interface DemoCommand<Report> {
  /** The name of the npm script, which begins each error message. */
  readonly name: string;
  readonly help: string;
  readonly run: (view: LiveView) => Promise<Report>;
  /** Returns the rows of the results table. */
  readonly rowsOf: (report: Report) => readonly (readonly [string, string | number])[];
  /** Returns what `--json` prints. */
  readonly jsonOf: (report: Report) => object;
  /** The last line of a run without violations. */
  readonly passed: string;
}

const violationsShownMax = 20;

/** Runs a demo with the arguments of this process, prints its results and returns the exit code. */
export async function runDemoCommand<Report extends { readonly violations: readonly string[] }>(
  command: DemoCommand<Report>,
): Promise<number> {
  const values = parse(command);
  if (values === null) return 2;
  if (values.help === true) {
    process.stdout.write(command.help);
    return 0;
  }
  try {
    const report = await command.run(new LiveView(process.stdout));
    const { violations } = report;
    const lines = [
      "",
      "Results",
      ...command.rowsOf(report).map(([name, value]) => `  ${name.padEnd(14)}${value}`),
      "",
      ...(violations.length === 0 ? [command.passed] : describeViolations(violations)),
      ...(values.json === true ? [JSON.stringify(command.jsonOf(report))] : []),
    ];
    process.stdout.write(`${lines.join("\n")}\n`);
    return violations.length === 0 ? 0 : 1;
  } catch (error) {
    process.stderr.write(`${command.name}: ${(error as Error).message}\n`);
    return 1;
  }
}

function parse({ name, help }: { readonly name: string; readonly help: string }) {
  try {
    const options = { json: { type: "boolean" }, help: { type: "boolean", short: "h" } } as const;
    return parseArgs({ options }).values;
  } catch (error) {
    process.stderr.write(`${name}: ${(error as Error).message}\n\n${help}`);
    return null;
  }
}

function describeViolations(violations: readonly string[]): string[] {
  const hidden = violations.length - violationsShownMax;
  return [
    "Failed: these guarantees were violated:",
    ...violations.slice(0, violationsShownMax).map((text) => `  ${text}`),
    ...(hidden > 0 ? [`  and ${hidden} more`] : []),
  ];
}
