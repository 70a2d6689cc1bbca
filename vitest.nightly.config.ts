import { randomInt } from "node:crypto";
import { configOf } from "./vitest.config.ts";

const seed = (process.env["TEST_SEED"] ||= String(randomInt(2 ** 31)));
if (!/^\d{1,10}$/.test(seed)) {
  throw new Error(`TEST_SEED must be a whole number of at most ten digits, but is "${seed}".`);
}
process.stdout.write(
  `To repeat a test: TEST_SEED=${seed} npx vitest run --config vitest.nightly.config.ts FILE\n`,
);

export default configOf("nightly", Number(seed));
