import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { configurationPage } from "../../../scripts/generate-configuration.ts";

test("docs/configuration.md matches the output of `npm run gen`", () => {
  const page = join(import.meta.dirname, "../../../docs/configuration.md");
  expect(readFileSync(page, "utf8")).toBe(configurationPage());
});
