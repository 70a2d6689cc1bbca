import { execFileSync, spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";

// In a process of its own: Vitest has a loader that is not Node's.
const program = `
  const before = await import("@sordini/base");
  const { resolveOwnSources } = await import("./src/own-sources.ts");
  resolveOwnSources();
  const after = [
    await import("@sordini/base"),
    await import("@sordini/base"), // known by now
    await import("../base/src/index.ts"),
  ];
  console.log(after.every((module) => module === before));
`;

test("our sources are the modules that Node finds by itself, each loaded once", () => {
  const options = { cwd: join(import.meta.dirname, ".."), encoding: "utf8" } as const;
  const said = execFileSync(process.execPath, ["--input-type=module", "-e", program], options);
  expect(said).toBe("true\n");
});

const tellingHook = `
  import { registerHooks } from "node:module";
  registerHooks({ load: (url, context, next) => (console.log(url), next(url, context)) });
`;

test("a start loads neither Kafka's protocol nor RE2: they come with their first use", () => {
  const server = join(import.meta.dirname, "../bin/server.js"); // says how to use it, and ends
  const hook = `data:text/javascript,${encodeURIComponent(tellingHook)}`;
  const { stdout } = spawnSync(process.execPath, ["--import", hook, server], { encoding: "utf8" });
  expect(stdout).toContain("/server/src/broker-node.ts");
  for (const later of ["/kafka-listener/", "/wire/src/messages/", "/re2js/"]) {
    expect(stdout).not.toContain(later);
  }
});
