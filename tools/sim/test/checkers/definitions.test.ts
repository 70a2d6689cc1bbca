import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import * as definitions from "../../src/checkers/definitions.ts";

test("no checker or exemption takes one of the simulator's definitions from the product", () => {
  const cwd = join(import.meta.dirname, "../../src");
  const paths = globSync("{checkers,disasters,faults,run,workload}/**/*.ts", { cwd });
  const names = Object.keys(definitions).join("|");
  const fromProduct = new RegExp(`import \\{[^}]*\\b(${names})\\b[^}]*\\} from "@sordini/`);
  expect(paths).toContain(join("run", "exemptions.ts"));
  expect(paths.filter((path) => fromProduct.test(readFileSync(join(cwd, path), "utf8")))).toEqual(
    [],
  );
});
