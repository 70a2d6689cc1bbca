import { execFileSync, spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";

// This runs in a child process because Vitest uses its own module loader.
const program = `
  const before = await import("@sordini/base");
  const { resolveOwnSources } = await import("./src/own-sources.ts");
  resolveOwnSources();
  const after = [
    await import("@sordini/base"),
    await import("@sordini/base"), // This one is cached.
    await import("../base/src/index.ts"),
  ];
  console.log(after.every((module) => module === before));
`;

test("the resolver returns the same module instances as Node's resolver", () => {
  const options = { cwd: join(import.meta.dirname, ".."), encoding: "utf8" } as const;
  const output = execFileSync(process.execPath, ["--input-type=module", "-e", program], options);
  expect(output).toBe("true\n");
});

const tracingHook = `
  import { registerHooks } from "node:module";
  registerHooks({ load: (url, context, next) => (console.log(url), next(url, context)) });
`;

test("the Kafka protocol and RE2 are not loaded with the server's entry point", () => {
  const server = join(import.meta.dirname, "../bin/server.js"); // It prints its usage and exits.
  const hook = `data:text/javascript,${encodeURIComponent(tracingHook)}`;
  const { stdout } = spawnSync(process.execPath, ["--import", hook, server], { encoding: "utf8" });
  expect(stdout).toContain("/server/src/broker-node.ts");
  for (const later of ["/kafka-listener/", "/wire/src/messages/", "/re2js/"]) {
    expect(stdout).not.toContain(later);
  }
});
