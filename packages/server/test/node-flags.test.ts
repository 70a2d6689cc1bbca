import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { serverNodeFlags } from "../src/node-flags.ts";

// The tag is a hash of V8's flags. Which modules came compiled, only Node's internals tell.
const program = `
  const { cachedDataVersionTag } = require("node:v8");
  const before = cachedDataVersionTag();
  require("./src/node-flags.ts").preloadBuiltins();
  const usage = require("internal/test/binding").internalBinding("builtins").getCacheUsage();
  const isCompiled = usage.compiledWithCache.has("internal/http2/core");
  console.log(JSON.stringify({ isCompiled, hasSameFlags: cachedDataVersionTag() === before }));
`;

test("a server gets Node's own modules compiled, and has its flags again afterwards", () => {
  const args = [...serverNodeFlags, "--expose-internals", "--no-warnings", "-e", program];
  const options = { cwd: join(import.meta.dirname, ".."), encoding: "utf8" } as const;
  const said: unknown = JSON.parse(execFileSync(process.execPath, args, options));
  expect(said).toEqual({ isCompiled: true, hasSameFlags: true });
});
