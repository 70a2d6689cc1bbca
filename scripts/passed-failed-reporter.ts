import type { Reporter, SerializedError, TestModule } from "vitest/node";

interface Tally {
  passed: number;
  failed: number;
  skipped: number;
}

/**
 * Prints `N passed, N failed` as the last line of a test run, so that scripts need not parse
 * Vitest's summary. A file that fails to load, a hook that throws and an uncaught error each count
 * as one failure.
 */
export default class PassedFailedReporter implements Reporter {
  #line: string | undefined;

  // Vitest may still print after the run has ended (slow shutdown, open handles), so the line is
  // written when the process exits. Writes to files, pipes and terminals are synchronous then.
  onInit(): void {
    process.once("exit", () => {
      if (this.#line !== undefined) process.stdout.write(`${this.#line}\n`);
    });
  }

  onTestRunEnd(modules: readonly TestModule[], uncaught: readonly SerializedError[]): void {
    this.#line = summary(tallyOf(modules, uncaught));
  }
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
