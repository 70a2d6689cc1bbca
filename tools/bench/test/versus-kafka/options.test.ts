import { describe, expect, test } from "vitest";
import { UsageError } from "../../src/options.ts";
import { parseOptions } from "../../src/versus-kafka/options.ts";
import { expectedSeconds, type Missing, planOf, warmUpOf } from "../../src/versus-kafka/plan.ts";
import { workloads } from "../../src/versus-kafka/workloads.ts";

const parse = (line: string) => parseOptions(line.split(" ").filter((word) => word !== ""));

describe("options", () => {
  test("the default is three runs of all workloads but three", () => {
    const options = parse("");
    expect(options).toMatchObject({ action: "measure", runs: 3, settings: { partitions: 10_000 } });
    const others = workloads.filter((workload) => !options.workloads.includes(workload));
    expect(others.map(({ name }) => name)).toEqual(["json-snappy", "tls-lz4", "partitions"]);
  });

  test("durations may be fractions, and a warm-up may be left out", () => {
    const { settings } = parse("--seconds 0.5 --lead-in 0 --warm-up 0 --tls");
    expect(settings).toMatchObject({ measureSeconds: 0.5, warmUpSeconds: 0, usesTls: true });
  });

  test.each([
    ["--runs 1.5", "--runs 1.5: expected an integer from 1 to 99"],
    ["--seconds 0", "--seconds 0: expected a number from 0.1 to 600"],
    ["--warm-up 8s", "--warm-up 8s: expected a number"],
    ["--only fast", "--only fast: no benchmark matches"],
    ["--variant redis", "--variant redis: expected one of kafka, kafka-fsync, before,"],
    ["--variant before", "--variant before needs --before VERSION"],
    ["--before main --variant kafka", "add --variant before"],
    ["--report", "--report needs --results FILE"],
    ["--disk-gb 3", "catch-up needs --disk-gb 4 or more"],
    ["--rounds 3", "--rounds"],
  ])("%s is refused", (line, message) => {
    expect(() => parse(line)).toThrow(UsageError);
    expect(() => parse(line)).toThrow(message);
  });
});

describe("the plan", () => {
  const nothing: Missing = { forClient: [], forKafka: [], forCloud: [] };
  const stepsOf = (line: string, missing = nothing): string[] =>
    planOf(parse(line), missing).steps.map(({ workload, variants }) =>
      [workload.name, ...variants.map(({ name }) => name)].join(" "),
    );

  test("only typical writes run at equal durability, and partitions only with defaults", () => {
    expect(stepsOf("--only bulk-rf3 --only one-by-one --only partitions --before main")).toEqual([
      "bulk-rf3 kafka before sordini",
      "one-by-one kafka kafka-fsync before sordini page-cache",
      "partitions kafka before sordini",
    ]);
  });

  test("a variant that --variant selects runs every load", () => {
    expect(stepsOf("--only bulk --only partitions --variant kafka-fsync")).toEqual([
      "bulk-rf1 kafka-fsync",
      "bulk-rf3 kafka-fsync",
    ]);
  });

  test("without Java, it says that Kafka is skipped", () => {
    const missing = { ...nothing, forKafka: ["Java", "Maven"] };
    expect(stepsOf("--only steady", missing)).toEqual(["steady sordini"]);
    expect(planOf(parse(""), missing).skipped).toEqual([
      "SKIPPED: Apache Kafka, and so every ratio. Install Java and Maven to run it.",
    ]);
    expect(planOf(parse("--variant sordini"), missing).skipped).toEqual([]);
  });

  test("without Go, it says that the loads are skipped", () => {
    const missing = { ...nothing, forClient: ["Go"] };
    expect(stepsOf("--only steady --only partitions", missing)).toEqual([
      "partitions kafka sordini",
    ]);
    expect(planOf(parse(""), missing).skipped).toEqual([expect.stringContaining("Install Go")]);
  });

  test("without a C compiler, it says that the cloud's workloads are skipped", () => {
    const { steps, skipped } = planOf(parse("--only one-by"), { ...nothing, forCloud: ["cc"] });
    expect(steps.map(({ workload }) => workload.name)).toEqual(["one-by-one"]);
    expect(skipped).toEqual(["SKIPPED: the cloud's workloads. They need cc."]);
  });

  test("without --only, the earlier version runs only the main workloads", () => {
    expect(stepsOf("--before main")).toContain("compaction kafka before sordini");
    expect(stepsOf("--before main")).toContain("steady kafka sordini");
  });

  test("Kafka's warm-up lasts five minutes or more, and has the shapes and syncs", () => {
    const options = parse("");
    const { loads, secondsMin } = warmUpOf(
      "kafka",
      planOf(options, nothing).steps,
      options.settings,
    );
    expect(secondsMin).toBe(300);
    const modes = ["replay", "move", "compaction", "commits", "transactions", "lag-exporter"];
    expect(loads.map(({ mode }) => mode)).toEqual(expect.arrayContaining(modes));
    expect(loads.map(({ topicConfig }) => topicConfig)).toContainEqual({ "flush.messages": "1" });
  });

  test("the warm-up of a paced replay runs at full speed, and includes small writes", () => {
    const options = parse("--only replay-paced");
    const { loads } = warmUpOf("kafka", planOf(options, nothing).steps, options.settings);
    expect(loads).toMatchObject([{ name: "replay-paced", bytesPerS: 0 }, { mode: "waiting" }]);
  });

  test("the variants of a system share one warm-up", () => {
    const secondsOf = (line: string): number => {
      const options = parse(line);
      return expectedSeconds(planOf(options, nothing).steps, options);
    };
    const warmUpSecondsOf = (line: string): number =>
      secondsOf(`${line} --warm-up 100`) - secondsOf(`${line} --warm-up 0`);
    expect(warmUpSecondsOf("--only bulk --only json")).toBeCloseTo(120);
    // The workload with TLS needs a second cluster of each system.
    expect(warmUpSecondsOf("--only lz4")).toBeCloseTo(240);
    const longer = secondsOf("--only steady --seconds 7") - secondsOf("--only steady --seconds 6");
    expect(longer).toBeCloseTo(3 * 2);
  });
});
