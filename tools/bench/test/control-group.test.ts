import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { expect, inject, test } from "vitest";
import { missingOf } from "../src/measuring/needs.ts";
import { ControlGroup, planGroup } from "../src/systems/control-group.ts";

const usesGroups = inject("tier") === "nightly" && missingOf(["cgroups"]).length === 0;

test("a group is below the caller's own group, in either version of cgroups", () => {
  expect(planGroup(0.25, "5:cpuset:/x\n3:cpu,cpuacct:/b\n0::/c\n")).toMatchObject({
    parent: "/sys/fs/cgroup/cpu/b",
    files: { "cpu.cfs_period_us": "20000", "cpu.cfs_quota_us": "5000" },
  });
  expect(planGroup(0.25, "0::/c\n")).toMatchObject({
    parent: "/sys/fs/cgroup/c",
    files: { "cpu.max": "5000 20000" },
  });
  expect(() => planGroup(0.25, "1:memory:/\n")).toThrow("cpu controller is not mounted");
});

test.runIf(usesGroups)("disposing of a control group releases its process and removes it", () => {
  using child = spawn("cat");
  const groupOfChild = (): string =>
    planGroup(1, readFileSync(`/proc/${child.pid}/cgroup`, "utf8")).parent;
  const original = groupOfChild();
  using group = new ControlGroup(0.1);
  group.add(child.pid!);
  const limited = groupOfChild();
  expect(limited).toContain("sordini-bench-");
  group[Symbol.dispose]();
  expect(groupOfChild()).toBe(original);
  expect(existsSync(limited)).toBe(false);
});

test.runIf(usesGroups)("a control group can be removed while its process is exiting", async () => {
  const program = "globalThis.held = Buffer.alloc(2e8, 1); console.log(); process.stdin.resume()";
  using child = spawn(process.execPath, ["--eval", program]);
  await once(child.stdout, "data");
  const group = new ControlGroup(0.05);
  group.add(child.pid!);
  child.kill("SIGKILL");
  expect(() => group[Symbol.dispose]()).not.toThrow();
});
