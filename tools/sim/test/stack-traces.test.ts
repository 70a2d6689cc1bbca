import { describeError } from "@sordini/model";
import { expect, test } from "vitest";
import { hideFramesFromClients } from "../src/run/stack-traces.ts";

test("a simulated client sends no path of this machine, and errors keep their frames", () => {
  using _ = hideFramesFromClients();
  const error = new Error("Failed");
  expect(describeError(error, String).stack).toBe("Error: Failed");
  expect(error.stack).toContain("stack-traces.test.ts");
});
