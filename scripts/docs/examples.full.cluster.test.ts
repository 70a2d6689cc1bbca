// The code blocks that need only Node and bash. `npm run docs:examples` runs the others, too.

import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startCluster } from "@sordini/testing";
import { beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { follow } from "./follow.ts";
import { readPages, root } from "./pages.ts";
import { findPorts } from "./ports.ts";
import { walkthroughsOf } from "./walkthrough.ts";

vi.setConfig({ maxConcurrency: 2, testTimeout: 300_000 });

const walkthroughs = walkthroughsOf(readPages());
const quick = walkthroughs
  .map(({ name, steps }) => ({
    name,
    steps: steps.filter((step) => step.kind === "file" || step.needs === null),
  }))
  .filter(({ steps }) => steps.some(({ kind }) => kind === "command"))
  .toSorted((a, b) => b.steps.length - a.steps.length); // the others run beside the longest
const sharedPort = await findPorts();

beforeAll(async () => {
  const cluster = await startCluster({ brokers: 3, port: sharedPort });
  return () => cluster.close();
});

test.concurrent.each(quick)("$name does what it says", async ({ steps }) => {
  await follow(steps, { sharedPort, timeoutMs: 60_000 });
});

test("the TypeScript examples pass the strict compiler", () => {
  const folder = mkdtempSync(join(tmpdir(), "sordini-docs-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  symlinkSync(join(root, "node_modules"), join(folder, "node_modules"));
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  const config = { extends: join(root, "tsconfig.base.json") };
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(config));
  for (const { name, steps } of walkthroughs) {
    mkdirSync(join(folder, name), { recursive: true });
    for (const step of steps) {
      if (step.kind === "file") writeFileSync(join(folder, name, step.name), step.text);
    }
  }
  const tsc = join(root, "node_modules", ".bin", "tsc");
  const { status, stdout } = spawnSync(tsc, { cwd: folder, encoding: "utf8" });
  expect({ status, stdout }).toEqual({ status: 0, stdout: "" });
});
