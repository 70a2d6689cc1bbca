import * as fc from "fast-check";
import { describe, inject, test } from "vitest";
import { anyChain, namedChains } from "./chains.ts";
import { casesOf, expectBatchResults } from "./property.ts";

const runsFactor = inject("tier") === "nightly" ? 30 : 1;

describe("I82: the results equal a batch computation", () => {
  test.each(namedChains.map((chain) => [chain.join(", "), chain] as const))(
    "%s",
    async (_, chain) => {
      const cases = casesOf(fc.constant(chain));
      await fc.assert(fc.property(cases, expectBatchResults), { numRuns: 10 * runsFactor });
    },
  );

  test("any chain of operators", async () => {
    await fc.assert(fc.property(casesOf(anyChain), expectBatchResults), {
      numRuns: 200 * runsFactor,
    });
  });
});
