import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { serverNodeFlags } from "../src/node-flags.ts";

// The tag is a hash of V8's flags. Only Node's internals report which modules were precompiled.
const program = `
  const { cachedDataVersionTag } = require("node:v8");
  const before = cachedDataVersionTag();
  require("./src/node-flags.ts").preloadBuiltins();
  const usage = require("internal/test/binding").internalBinding("builtins").getCacheUsage();
  const isCompiled = usage.compiledWithCache.has("internal/http2/core");
  console.log(JSON.stringify({ isCompiled, hasSameFlags: cachedDataVersionTag() === before }));
`;

test("preloadBuiltins uses the precompiled modules and then reverts the flags", () => {
  const args = [...serverNodeFlags, "--expose-internals", "--no-warnings", "-e", program];
  const options = { cwd: join(import.meta.dirname, ".."), encoding: "utf8" } as const;
  const output: unknown = JSON.parse(execFileSync(process.execPath, args, options));
  expect(output).toEqual({ isCompiled: true, hasSameFlags: true });
});
