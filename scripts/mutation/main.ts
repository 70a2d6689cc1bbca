// `npm run task test:mutation [-- FILE...]` makes small changes to the files that decide whether
// records are lost, and lists the changes that their tests do not notice. FILE is a part of a path.

import { mkdtempDisposableSync, readFileSync, realpathSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startVitest } from "vitest/node";
import { settingsOf } from "../../vitest.config.ts";
import { type InstrumentedFile, instrument, type Mutant } from "./instrument.ts";
import { type Target, targets } from "./targets.ts";

const root = join(import.meta.dirname, "../..");
/** A mutant that makes a test hang counts as killed, as in Stryker. */
const testTimeoutMs = 10_000;

process.exitCode = await main(process.argv.slice(2));

async function main(filters: readonly string[]): Promise<number> {
  const files = targets.map(({ file }) => file);
  const unknown = filters.find((filter) => !files.some((file) => file.includes(filter)));
  if (unknown !== undefined) {
    process.stderr.write(`No file matches "${unknown}". Choose among:\n${files.join("\n")}\n`);
    return 2;
  }
  const chosen = targets.filter(
    ({ file }) => filters.length === 0 || filters.some((filter) => file.includes(filter)),
  );
  let passed = 0;
  for (const target of chosen) if (await check(target)) passed += 1;
  print(`${passed} passed, ${chosen.length - passed} failed`);
  return passed === chosen.length ? 0 : 1;
}

/** Prints a file's score and its surviving mutants. Returns true if the score is high enough. */
async function check({ file, tests, percentMin }: Target): Promise<boolean> {
  const pathOf = (name: string) => realpathSync(join(root, "packages", name));
  const instrumented = await instrument(pathOf(file));
  const survivors = await findSurvivors(instrumented, tests.map(pathOf));
  const total = instrumented.mutants.length;
  const killed = total - survivors.length;
  const percent = Math.floor((100 * killed) / total);
  const hasPassed = percent >= percentMin;
  const score = `${killed} of ${total} mutants killed (${percent} %, minimum ${percentMin} %)`;
  print(`${hasPassed ? "passed" : "FAILED"}: ${file}: ${score}`);
  const lines = readFileSync(instrumented.path, "utf8").split("\n");
  for (const mutant of survivors) print(`  ${describeMutant(mutant, lines)}`);
  return hasPassed;
}

/** Rejects if the tests fail without a mutant, because every mutant would then count as killed. */
async function findSurvivors(file: InstrumentedFile, tests: readonly string[]): Promise<Mutant[]> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-mutation-"));
  const progressPath = join(directory.path, "progress");
  let blockingId: string | undefined;
  using _ = setInterval(() => (blockingId ??= killBlockedWorker(progressPath)), 1000);
  const settings = settingsOf("quick", 1);
  const vitest = await startVitest([], {
    ...settings,
    root,
    config: false,
    watch: false,
    include: ["scripts/mutation/suites.ts"],
    provide: { ...settings.provide, mutated: { ...file, tests, progressPath } },
    execArgv: ["--no-warnings"],
    reporters: [{}],
    update: "none",
    testTimeout: testTimeoutMs,
  });
  await vitest.close();
  const mutants = file.mutants.filter(({ id }) => id !== blockingId);
  if (mutants.length < file.mutants.length) return await findSurvivors({ ...file, mutants }, tests);
  const modules = vitest.state.getTestModules();
  const suites = modules.flatMap(({ children }) => [...children.suites()]);
  const suiteOf = (id: string) => suites.find(({ name }) => name === id);
  for (const name of ["before", "after"]) {
    if (suiteOf(name)?.state() === "passed") continue;
    const failed = [...(suiteOf(name)?.children.allTests("failed") ?? [])];
    const errors = [
      ...failed.flatMap((each) => each.result().errors ?? []),
      ...modules.flatMap((each) => each.errors()),
      ...vitest.state.getUnhandledErrors(),
    ];
    throw new AggregateError(errors, `The tests of ${file.path} fail ${name} the mutants have run`);
  }
  return file.mutants.filter(({ id }) => suiteOf(id)?.state() !== "failed");
}

/**
 * An endless loop in another file blocks the worker's event loop, so no test times out. Kills such
 * a worker and returns the id of its mutant.
 */
function killBlockedWorker(progressPath: string): string | undefined {
  const progress = statSync(progressPath, { throwIfNoEntry: false });
  if (progress === undefined || Date.now() - progress.mtimeMs < 3 * testTimeoutMs) return undefined;
  const [pid, mutantId] = readFileSync(progressPath, "utf8").split(" ");
  if (mutantId !== undefined) process.kill(Number(pid), "SIGKILL");
  return mutantId;
}

function describeMutant({ location, replacement }: Mutant, lines: readonly string[]): string {
  const { start, end } = location;
  const line = lines[start.line] ?? "";
  const original = line.slice(start.column, end.line === start.line ? end.column : undefined);
  return `line ${start.line + 1}: ${original} -> ${replacement.replaceAll(/\s+/g, " ")}`;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
