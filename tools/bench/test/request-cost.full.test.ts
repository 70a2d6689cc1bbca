import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";

const main = fileURLToPath(new URL("../src/request-cost/main.ts", import.meta.url));

// Each limit is about 15 % above the measured figure. If one is exceeded, run
// `npm run task bench:requests -- --functions` before and after the change to find the cause.
test.each([
  ["many-waiting", 40_000],
  ["fan-out", 14_000],
])("a request of %s allocates at most %i bytes in all three brokers", async (name, bytesMax) => {
  // The benchmark runs in a process of its own, because Vitest rewrites the modules that it loads.
  const args = [main, "--only", name, "--scale", "0.3"];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  const bytes = Number(/(\d+) {2}total/.exec(stdout)?.[1]);
  expect(bytes).toBeGreaterThan(1000);
  expect(bytes).toBeLessThanOrEqual(bytesMax);
});
