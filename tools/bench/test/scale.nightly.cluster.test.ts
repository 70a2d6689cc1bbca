import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { accessSync, constants, existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { ControlGroup, planGroup } from "../src/scale/control-group.ts";
import { findMissingPrograms } from "../src/versus-kafka/prerequisites.ts";

const main = fileURLToPath(new URL("../src/scale/main.ts", import.meta.url));
const hasGo = findMissingPrograms().forClient.length === 0;
const hasGroups = isWritable(process.env["BENCH_CGROUP"] ?? "/sys/fs/cgroup/cpu");

function isWritable(directory: string): boolean {
  try {
    accessSync(directory, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

test.skipIf(!hasGroups)("disposing of a control group releases its process and removes it", () => {
  using child = spawn("cat");
  const groupOfChild = (): string => {
    const membership = readFileSync(`/proc/${child.pid}/cgroup`, "utf8");
    return planGroup({ cores: 1 }, membership)[0]!.parent;
  };
  const original = groupOfChild();
  using group = new ControlGroup({ cores: 0.1 });
  group.add(child.pid!);
  const limited = groupOfChild();
  expect(limited).toContain("sordini-bench-");
  group[Symbol.dispose]();
  expect(groupOfChild()).toBe(original);
  expect(existsSync(limited)).toBe(false);
});

test.skipIf(!hasGroups)("a control group can be removed while its process is exiting", async () => {
  const program = "globalThis.held = Buffer.alloc(2e8, 1); console.log(); process.stdin.resume()";
  using child = spawn(process.execPath, ["--eval", program]);
  await once(child.stdout, "data");
  const group = new ControlGroup({ cores: 0.05 });
  group.add(child.pid!);
  child.kill("SIGKILL");
  expect(() => group[Symbol.dispose]()).not.toThrow();
});

test.skipIf(!hasGroups || !hasGo)("bench:scale holds each broker to its limit", async () => {
  const args = "--only one-server --runs 1 --seconds 1 --warm-up 1".split(" ");
  const { stdout } = await promisify(execFile)(process.execPath, [main, ...args]);
  const rows = [...stdout.matchAll(/0\.25 cores each.+ ([\d.]+) \|$/gm)];
  expect(rows).toHaveLength(4);
  for (const [, cores] of rows) expect(Number(cores)).toBeLessThan(0.33);
});
