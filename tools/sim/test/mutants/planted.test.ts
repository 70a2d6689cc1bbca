import { readdirSync, readFileSync } from "node:fs";
import { stripTypeScriptTypes } from "node:module";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { mutants } from "../../src/mutants/all.ts";
import { drawFocusedScenario } from "../../src/run/focus.ts";
import { filesOf, mutate } from "../../src/threads/source-patch.ts";

const repository = join(import.meta.dirname, "../../../..");

function sourceOf(file: string): string {
  return readFileSync(join(repository, file), "utf8");
}

describe("the planted bugs", () => {
  test("match the files in their directory", () => {
    const directory = join(repository, "tools/sim/src/mutants/planted");
    const files = readdirSync(directory).map((name) => name.replace(/\.ts$/, ""));
    expect(mutants.map(({ name }) => name).toSorted()).toEqual(files.toSorted());
  });

  test.each(mutants.map((mutant) => [mutant.name, mutant] as const))(
    "%s matches the source, which still parses after the edit",
    (_, mutant) => {
      expect(mutant.edits.length).toBeGreaterThan(0);
      expect(mutant.what).toMatch(/^[A-Z].*\.$/);
      expect(mutant.breaks.every((name) => /^[ILB]\d+$/.test(name))).toBe(true);
      for (const file of filesOf(mutant)) {
        expect(file).toMatch(/^packages\/(?!sim\/)[\w-]+\/src\//);
        const source = sourceOf(file);
        const mutated = mutate(mutant, file, source);
        expect(mutated).not.toBe(source);
        expect(() => stripTypeScriptTypes(mutated)).not.toThrow();
      }
    },
  );

  test("only name existing faults in their focus", () => {
    const focuses = mutants.flatMap(({ focus }) => focus ?? []);
    for (const focus of focuses) expect(() => drawFocusedScenario(1, focus)).not.toThrow();
  });
});
