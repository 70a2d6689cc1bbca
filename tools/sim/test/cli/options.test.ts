import { UsageError } from "@sordini/toolkit/flags";
import { workerCount } from "@sordini/toolkit/parallelism";
import { describe, expect, test } from "vitest";
import { parseSimCommand } from "../../src/cli/options.ts";

function parse(line: string) {
  return parseSimCommand(line.split(" "), 77);
}

function errorOf(line: string): string {
  try {
    parse(line);
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
  return "accepted";
}

describe("parseSimCommand", () => {
  test("parses the options of a single run", () => {
    expect(parse("--seed 13")).toEqual({
      mode: "one",
      options: { source: { kind: "seed", seed: 13 }, steps: null, trace: false, shrink: true },
      json: false,
    });
    expect(parse("--scenario a.json --steps 9 --trace --no-shrink --json")).toEqual({
      mode: "one",
      options: { source: { kind: "file", path: "a.json" }, steps: 9, trace: true, shrink: false },
      json: true,
    });
  });

  test("parses the options of many runs", () => {
    expect(parse("--seeds 1..500 --twice --jobs 4")).toMatchObject({
      mode: "many",
      options: { from: 1, to: 500, minutes: null, jobs: 4, twice: true },
    });
    const timed = { to: null, minutes: 0.5, jobs: workerCount(), twice: false };
    expect(parse("--minutes 0.5")).toMatchObject({ options: { from: 77, ...timed } });
    expect(parse("--minutes 0.5 --seed 5")).toMatchObject({ options: { from: 5, ...timed } });
  });

  test("parses --profile", () => {
    expect(parse("--seed 3 --profile log")).toMatchObject({
      options: { source: { kind: "seed", seed: 3, profile: "log" } },
    });
    expect(parse("--seeds 1..9 --profile store")).toMatchObject({ options: { profile: "store" } });
    expect(() => parse("--seed 3 --profile logs")).toThrow("--profile logs: expected one of log, ");
  });

  test("parses --help", () => {
    expect(parse("-h")).toMatchObject({ mode: "help" });
  });

  test.each([
    ["--json", "expected one of --seed N, --seeds FROM..TO, --minutes M, --scenario FILE"],
    ["--seed x", "--seed x: expected a whole number from 0 to 4294967295"],
    ["--seed 1 --steps 0", "--steps 0: expected a whole number from 1 to 9007199254740991"],
    ["--seed 1 --scenario f", "--seed cannot be combined with --scenario"],
    ["--seed 1 --twice", "--twice requires --seeds or --minutes"],
    ["--seeds 7", "--seeds 7: expected FROM..TO, such as 1..1000"],
    ["--seeds 9..7", "--seeds 9..7: expected the smaller seed first, 7..9"],
    ["--seeds 1..9 --trace", "--trace only applies to a single run"],
    ["--seeds 1..9 --minutes 1", "--minutes cannot be combined with --seeds"],
    ["--minutes 0", "--minutes 0: expected a number above 0, up to 10080"],
    ["--minutes 1 --twice", "--twice requires --seeds"],
    ["--minutes 1 --jobs 0", "--jobs 0: expected a whole number from 1 to 256"],
  ])("rejects %s", (line, message) => {
    expect(errorOf(line)).toBe(message);
  });

  test("rejects an unknown option", () => {
    expect(errorOf("--sed 1")).toMatch(/--sed/);
  });
});
