import { describe, expect, test } from "vitest";
import {
  brokersFor,
  costsOf,
  describeCosts,
  describeExample,
  describePartitionLimit,
  machinesFor,
} from "../../src/versus-kafka/capacity.ts";
import { replaceSections } from "../../src/versus-kafka/documents.ts";
import { loads } from "../../src/versus-kafka/workloads.ts";
import { resultsOf, runsOf } from "./fixtures.ts";

describe("the capacity model", () => {
  const metrics = { cpuSPerGb: 10, cpuUsPerRequest: 200, mainThreadFraction: 0.5 };
  const costs = costsOf(resultsOf(...loads.map(({ name }) => runsOf(name, "sordini", metrics))));

  test("the throughput of a core is the inverse of a cost", () => {
    expect(costs.large).toMatchObject({ perCore: 100, unit: "MB/s" });
    expect(costs.shared).toMatchObject({ perCore: 5000, unit: "requests/s" });
  });

  test("a cluster has headroom, a spare machine, and a machine for each replica", () => {
    expect([0.1, 14, 14.1].map((needed) => machinesFor(needed, { cores: 10 }))).toEqual([3, 3, 4]);
  });

  test("the number of brokers depends on the main thread's fraction of the CPU time", () => {
    expect(brokersFor({ cores: 8 }, costs)).toBe(4);
    expect(describePartitionLimit(costs)).toContain("200 to 600 MB/s");
  });

  test("the example adds up its loads", () => {
    const example = describeExample(costs);
    expect(example).toMatch(/Total[ |]+6\.0 \|/);
    expect(example).toContain("**3 machines**");
    expect(example).toContain("stores 100 MB/s, or 8.6 TB");
  });

  test("the costs of compression and TLS are listed only if they were measured", () => {
    expect(describeCosts(costs)).toContain("Writing JSON with LZ4, over TLS");
    const plain = loads.filter(({ codec }) => codec === undefined);
    const results = resultsOf(...plain.map(({ name }) => runsOf(name, "sordini", metrics)));
    expect(describeCosts(costsOf(results))).not.toContain("JSON");
  });

  test("the error for a missing workload names it", () => {
    expect(() => costsOf(resultsOf())).toThrow("needs results of bulk-rf1");
  });
});

test("only the text between a section's delimiters is replaced", () => {
  const pageWith = (content: string): string =>
    `Before\n<!-- npm run gen: a -->\n\n${content}\n\n<!-- end of a -->\nAfter`;
  const page = { path: "page.md", text: pageWith("old") };
  expect(replaceSections(page, { a: "new" })).toBe(pageWith("new"));
  expect(() => replaceSections(page, { b: "" })).toThrow("page.md needs the lines");
});
