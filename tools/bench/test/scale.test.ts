import { describe, expect, test } from "vitest";
import { ControlGroup, planGroup } from "../src/scale/control-group.ts";
import { parseScaleOptions } from "../src/scale/options.ts";
import { describeScaling, type Sample } from "../src/scale-results.ts";

describe("a control group", () => {
  const limits = { cores: 0.25, memoryBytes: 4096 };

  test("is below the caller's own group in each hierarchy of version 1", () => {
    expect(planGroup(limits, "5:cpuset:/x\n4:memory:/a\n3:cpu,cpuacct:/b\n0::/c\n")).toMatchObject([
      {
        parent: "/sys/fs/cgroup/cpu/b",
        files: { "cpu.cfs_period_us": "20000", "cpu.cfs_quota_us": "5000" },
      },
      { parent: "/sys/fs/cgroup/memory/a", files: { "memory.limit_in_bytes": "4096" } },
    ]);
  });

  test("has one directory in version 2", () => {
    expect(planGroup(limits, "0::/c\n")).toMatchObject([
      { parent: "/sys/fs/cgroup/c", files: { "cpu.max": "5000 20000" } },
      { parent: "/sys/fs/cgroup/c", files: { "memory.max": "4096", "memory.swap.max": "0" } },
    ]);
  });

  test("needs only the controllers of its limits, and names one that is missing", () => {
    expect(planGroup({ cores: 1 }, "1:cpu:/\n")).toHaveLength(1);
    expect(() => planGroup(limits, "1:cpu:/\n")).toThrow("memory controller is not mounted");
  });

  test("refuses a CPU limit below the kernel's smallest quota", () => {
    expect(() => new ControlGroup({ cores: 0.01 })).toThrow("at least 0.05 cores");
  });
});

test("each size is compared with the smallest one that has the same load and limit", () => {
  const runsOf = (size: number, limit: number | null, rates: readonly number[]): Sample[] => {
    const cores = { brokerCores: size / 10, mainThreadCores: 0, clientCores: 0, machineCores: 1 };
    return rates.map((recordsPerS) => ({
      load: "Bulk",
      size,
      limit,
      recordsPerS,
      disturbedPartitions: 0,
      ...cores,
    }));
  };
  const samples = [
    ...runsOf(9, 0.1, [900, 240, 200]),
    ...runsOf(3, 0.1, [100, 10, 110]),
    ...runsOf(3, 0.2, [10]),
    ...runsOf(6, 0.2, [50]),
    ...runsOf(3, null, [500]),
    ...runsOf(6, null, [500]),
  ];
  const conditions = { version: "abc", cpus: 2, warmUpSeconds: 1, seconds: 1, runs: 3 };
  const text = describeScaling({ ...conditions, samples }).replaceAll(/ +/g, " ");
  expect(text).toContain("| Bulk, 0.1 cores each | 9 | 240 | 200 to 900 | 80 % | 0.10 |");
  expect(text).toContain("| Bulk, no limit | 6 | 500 | 500 to 500 | 50 % |");
  // These brokers used only half of their limit.
  expect(text).toContain("| Bulk, 0.2 cores each | 6 | 50 | 50 to 50 | unknown |");
  expect(text).toContain("other processes used 0.6 cores");
});

test.each([
  ["--seconds 0", "--seconds 0: expected a whole number"],
  ["--only large", "no benchmark matches"],
  ["--save --runs 2", "--save needs at least 3 runs"],
])("bench:scale refuses %s", (line, message) => {
  expect(() => parseScaleOptions(line.split(" "))).toThrow(message);
});
