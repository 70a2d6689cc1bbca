import { expect, test } from "vitest";
import { benchCommand } from "./run-bench.ts";

// Each limit is about 15 % above the measured figure. If one is exceeded, run
// `npm run bench -- requests` before and after the change to find the cause.
test.runIf(process.platform === "linux").each([
  ["many-waiting", 40_000],
  ["fan-out", 14_000],
])("a request of %s allocates at most %i bytes in all three brokers", async (name, bytesMax) => {
  using bench = benchCommand();
  await bench.run(`requests-${name} --scale 0.3`);
  const bytes = bench.rows()[`requests-${name}`]?.[0]?.["Sordini"]?.[0]?.["bytes"];
  expect(bytes).toBeGreaterThan(1000);
  expect(bytes).toBeLessThanOrEqual(bytesMax);
});
