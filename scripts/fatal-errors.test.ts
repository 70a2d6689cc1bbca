import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { fatalErrors } from "@sordini/client/internal";

test("the documentation lists exactly the fatal errors", () => {
  const page = readFileSync(new URL("../docs/sdk/errors.md", import.meta.url), "utf8");
  const rows = Array.from(page.matchAll(/^\| (.+) \| `(.+)` \|$/gm), ([, reason, codes]) => [
    reason,
    codes?.split("`, `"),
  ]);
  expect(rows).toEqual(Object.entries(fatalErrors));
});
