import type { Reporter, SerializedError, TestModule } from "vitest/node";

interface Tally {
  passed: number;
  failed: number;
  skipped: number;
}

/**
 * Prints `N passed, N failed` as the last line of a test run, so that scripts need not parse
 * Vitest's summary. A file that fails to load, a hook that throws and an uncaught error each count
 * as one failure. The lines before it name the tests that were skipped or needed a retry.
 */
export default class PassedFailedReporter implements Reporter {
  #report: string | undefined;

  // Vitest may still print after the run has ended (slow shutdown, open handles), so the report is
  // written when the process exits. Writes to files, pipes and terminals are synchronous then.
  onInit(): void {
    process.once("exit", () => {
      if (this.#report !== undefined) process.stdout.write(`${this.#report}\n`);
    });
  }

  onTestRunEnd(modules: readonly TestModule[], uncaught: readonly SerializedError[]): void {
    this.#report = [...modules.flatMap(warningsOf), summary(tallyOf(modules, uncaught))].join("\n");
  }
}

function warningsOf({ children, relativeModuleId: file }: TestModule): string[] {
  const warnings = [...children.allTests("passed")]
    .filter((test) => test.diagnostic()?.flaky === true)
    .map((test) => {
      // Nothing else prints this error, and its later lines may hold a node's last output.
      const reason = test.result().errors?.[0]?.message.replaceAll("\n", "\n    ");
      return `FLAKY: ${file} > ${test.fullName} passed only when retried, after: ${reason}`;
    });
  const skipped = [...children.allTests("skipped")].length;
  if (skipped > 0) warnings.push(`SKIPPED: ${skipped} of the tests in ${file}`);
  return warnings;
}

function summary({ passed, failed, skipped }: Tally): string {
  const counts = `${passed} passed, ${failed} failed`;
  return skipped === 0 ? counts : `${counts}, ${skipped} skipped`;
}

function tallyOf(modules: readonly TestModule[], uncaught: readonly SerializedError[]): Tally {
  const tally: Tally = { passed: 0, failed: uncaught.length, skipped: 0 };
  for (const module of modules) {
    if (module.errors().length > 0) tally.failed++;
    for (const suite of module.children.allSuites()) {
      if (suite.errors().length > 0) tally.failed++;
    }
    for (const test of module.children.allTests()) {
      const { state } = test.result();
      if (state === "passed") tally.passed++;
      else if (state === "failed") tally.failed++;
      else tally.skipped++;
    }
  }
  return tally;
}
