import { describe, expect, test } from "vitest";
import { UsageError } from "../../src/options.ts";
import { parseOptions } from "../../src/versus-kafka/options.ts";
import { expectedSeconds, type Missing, planOf } from "../../src/versus-kafka/plan.ts";

const parse = (line: string) => parseOptions(line.split(" ").filter((word) => word !== ""));

describe("options", () => {
  test("the default is three runs of every workload", () => {
    const options = parse("");
    expect(options).toMatchObject({ action: "measure", runs: 3, settings: { partitions: 10_000 } });
    expect(options.workloads).toHaveLength(15);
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
    ["--backlog-mb 3000", "--backlog-mb 3000 needs --disk-gb 10 or more"],
    ["--rounds 3", "--rounds"],
  ])("%s is refused", (line, message) => {
    expect(() => parse(line)).toThrow(UsageError);
    expect(() => parse(line)).toThrow(message);
  });
});

describe("the plan", () => {
  const nothing: Missing = { forClient: [], forKafka: [] };
  const stepsOf = (line: string, missing = nothing): string[] =>
    planOf(parse(line), missing).steps.map(({ workload, variants }) =>
      [workload.name, ...variants.map(({ name }) => name)].join(" "),
    );

  test("kafka-fsync runs only for single records, and partitions only with defaults", () => {
    expect(stepsOf("--only bulk-rf3 --only one-by --only partitions --before main")).toEqual([
      "bulk-rf3 kafka before sordini page-cache",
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
    expect(stepsOf("--only steady", missing)).toEqual(["steady sordini page-cache"]);
    expect(planOf(parse(""), missing).skipped).toEqual([
      "SKIPPED: Apache Kafka, and so every ratio. Install Java and Maven to run it.",
    ]);
    expect(planOf(parse("--variant sordini"), missing).skipped).toEqual([]);
  });

  test("without Go, it says that the loads are skipped", () => {
    const missing = { ...nothing, forClient: ["Go"] };
    expect(stepsOf("", missing)).toEqual(["partitions kafka sordini"]);
    expect(planOf(parse(""), missing).skipped).toEqual([expect.stringContaining("Install Go")]);
  });

  test("the variants of a system share one warm-up", () => {
    const secondsOf = (line: string): number => {
      const options = parse(line);
      return expectedSeconds(planOf(options, nothing).steps, options);
    };
    const warmUpSecondsOf = (line: string): number =>
      secondsOf(`${line} --warm-up 100`) - secondsOf(`${line} --warm-up 0`);
    expect(warmUpSecondsOf("--only bulk --only json")).toBeCloseTo(200);
    // The workload with TLS needs a second cluster of each system.
    expect(warmUpSecondsOf("")).toBeCloseTo(400);
    const longer = secondsOf("--only steady --seconds 7") - secondsOf("--only steady --seconds 6");
    expect(longer).toBeCloseTo(3 * 3);
  });
});
