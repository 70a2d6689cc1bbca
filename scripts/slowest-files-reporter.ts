import type { Reporter, TestModule } from "vitest/node";

const filesShown = 10;

/** Prints the ten slowest test files, which are the first candidates for the full tier. */
export default class SlowestFilesReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    if (modules.length <= filesShown) return;
    const lines = modules
      .map((module) => ({ path: module.relativeModuleId, durationMs: durationOf(module) }))
      .toSorted((a, b) => b.durationMs - a.durationMs)
      .slice(0, filesShown)
      .map(({ path, durationMs }) => `${(durationMs / 1000).toFixed(1).padStart(7)} s  ${path}\n`);
    process.stdout.write(`The slowest test files:\n${lines.join("")}\n`);
  }
}

/** Includes the time to import the file and to run its hooks. */
function durationOf(module: TestModule): number {
  const { collectDuration, duration } = module.diagnostic();
  return collectDuration + duration;
}
