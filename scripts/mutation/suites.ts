// Vitest runs this module as a test file. It imports the tests of one source file once for each
// mutant, as a suite that fails if the tests kill that mutant. Stryker's own runners start a worker
// and load all modules for each mutant, which takes far longer than these tests.
//
// The tests also run without a mutant, first to record which mutants each test reaches, and last to
// show that no mutant has left state behind that makes tests fail.

import { writeFileSync } from "node:fs";
import { registerHooks, stripTypeScriptTypes } from "node:module";
import { setImmediate } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { afterAll, afterEach, beforeAll, beforeEach, describe, inject, test } from "vitest";
import type { InstrumentedFile } from "./instrument.ts";

declare module "vitest" {
  export interface ProvidedContext {
    mutated: InstrumentedFile & {
      readonly tests: readonly string[];
      /** The worker writes its process id and the active mutant here before each test. */
      readonly progressPath: string;
    };
  }
}

/** How often each mutant was reached, outside the tests and in each test. */
interface Coverage {
  readonly static: Record<string, number>;
  readonly perTest: Record<string, Record<string, number>>;
}

/** The instrumented code reads and writes this global object. */
const stryker = {
  activeMutant: "",
  currentTestId: "",
  hitCount: 0,
  /** A mutant that is reached this often in one test throws, which ends an endless loop. */
  hitLimit: 1_000_000,
  mutantCoverage: { static: {}, perTest: {} } as Coverage,
};
Object.assign(globalThis, { __stryker__: stryker });

const { path, source, mutants, tests, progressPath } = inject("mutated");
const mutatedUrl = pathToFileURL(path).href;
const stripped = stripTypeScriptTypes(source);
const unhandled: unknown[] = [];
let coverage: Coverage | undefined;

process.on("unhandledRejection", (error) => unhandled.push(error));

registerHooks({
  // A test that imports the file directly gets a new instance for each mutant. Only such a test can
  // kill a mutant in a constant, such as a row of a table.
  resolve(specifier, context, next) {
    const resolved = next(specifier, context);
    if (resolved.url !== mutatedUrl || context.parentURL === undefined) return resolved;
    return { ...resolved, url: mutatedUrl + new URL(context.parentURL).search };
  },
  load(url, context, next) {
    if (url.split("?")[0] !== mutatedUrl) return next(url, context);
    return { format: "module", source: stripped, shortCircuit: true };
  },
});

for (const id of ["before", ...mutants.map((mutant) => mutant.id), "after"]) {
  describe(id, async () => {
    await collect(id);
  });
}

/** Declares the tests for one mutant. They stop at the first failure. */
async function collect(id: string): Promise<void> {
  const isMutant = id !== "before" && id !== "after";
  let hasFailed = false;
  const activate = (testName = "") => {
    Object.assign(stryker, { activeMutant: id, currentTestId: testName, hitCount: 0 });
    writeFileSync(progressPath, `${process.pid} ${id}`);
  };
  beforeAll(() => activate());
  beforeEach(({ task, skip, onTestFailed }) => {
    if (hasFailed || (isMutant && !reaches(task.name, id))) skip();
    activate(task.name);
    onTestFailed(() => void (hasFailed = true));
  });
  afterEach(async () => {
    await setImmediate();
    stryker.currentTestId = "";
    if (unhandled.length > 0) throw new AggregateError(unhandled.splice(0), "Unhandled rejection");
  });
  afterAll(() => void (coverage ??= structuredClone(stryker.mutantCoverage)));
  activate();
  try {
    for (const file of tests) await import(`${pathToFileURL(file).href}?mutant=${id}`);
  } catch (error) {
    test("the tests can be imported", () => Promise.reject(error as Error));
  }
}

function reaches(testName: string, mutantId: string): boolean {
  return (coverage?.static[mutantId] ?? coverage?.perTest[testName]?.[mutantId]) !== undefined;
}
