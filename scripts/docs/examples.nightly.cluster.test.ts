// Runs the code blocks that need only Node and bash. `npm run task docs:examples` runs all of them.

import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { follow } from "./follow.ts";
import { readPages, root } from "./pages.ts";
import { findPorts, startSharedCluster } from "./ports.ts";
import { isIntegration, walkthroughsOf } from "./walkthrough.ts";

vi.setConfig({ maxConcurrency: 2, testTimeout: 300_000 });

const walkthroughs = walkthroughsOf(readPages()).filter((each) => !isIntegration(each));
const quick = walkthroughs
  .map(({ name, steps }) => ({
    name,
    steps: steps.filter((step) => step.kind === "file" || step.needs === null),
  }))
  .filter(({ steps }) => steps.some(({ kind }) => kind === "command"))
  .toSorted((a, b) => b.steps.length - a.steps.length); // The longest one starts first.
const sharedPort = await findPorts();

beforeAll(async () => {
  const cluster = await startSharedCluster(sharedPort);
  return () => cluster.close();
});

test.concurrent.each(quick)("the examples of $name work", async ({ steps }) => {
  await follow(steps, { sharedPort, timeoutMs: 60_000 });
});

test("the TypeScript examples pass the strict compiler", () => {
  const directory = mkdtempSync(join(tmpdir(), "sordini-docs-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  symlinkSync(join(root, "node_modules"), join(directory, "node_modules"));
  writeFileSync(join(directory, "package.json"), '{ "type": "module" }');
  const config = { extends: join(root, "tsconfig.base.json") };
  writeFileSync(join(directory, "tsconfig.json"), JSON.stringify(config));
  for (const { name, steps } of walkthroughs) {
    mkdirSync(join(directory, name), { recursive: true });
    for (const step of steps) {
      if (step.kind === "file") writeFileSync(join(directory, name, step.name), step.text);
    }
  }
  const tsc = join(root, "node_modules", ".bin", "tsc");
  const { status, stdout } = spawnSync(tsc, { cwd: directory, encoding: "utf8" });
  expect({ status, stdout }).toEqual({ status: 0, stdout: "" });
});
