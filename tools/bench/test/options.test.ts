import { expect, test } from "vitest";
import { chooseByName, parseBenchOptions, UsageError } from "../src/options.ts";

test("options have defaults", () => {
  expect(parseBenchOptions([])).toEqual({
    only: [],
    scale: 1,
    json: false,
    list: false,
    help: false,
  });
});

test("every option is parsed", () => {
  const args = ["--only", "a b", "--only", "c", "--scale", "0.5", "--json", "--list", "-h"];
  expect(parseBenchOptions(args)).toEqual({
    only: ["a b", "c"],
    scale: 0.5,
    json: true,
    list: true,
    help: true,
  });
});

test("--quick does a third of the work", () => {
  expect(parseBenchOptions(["--quick"]).scale).toBeCloseTo(1 / 3);
});

test.each([
  [["--scale", "0"], "--scale 0: expected a number above 0, at most 10"],
  [["--scale", "all"], "--scale all: expected a number above 0, at most 10"],
  [["--scale", ""], "--scale : expected a number above 0, at most 10"],
  [["--scale", "11"], "--scale 11: expected a number above 0, at most 10"],
  [["--quick", "--scale", "1"], "--quick and --scale cannot be used together"],
  [["--onyl", "a"], "Unknown option '--onyl'"],
  [["consume"], "Unexpected argument 'consume'"],
])("%j is rejected", (args, message) => {
  expect(() => parseBenchOptions(args)).toThrow(UsageError);
  expect(() => parseBenchOptions(args)).toThrow(message);
});

const rows = ["rf3 fsync", "rf3 fsync 1000 partitions", "consume"].map((name) => ({ name }));

test.each([
  ["no name selects all", [], ["rf3 fsync", "rf3 fsync 1000 partitions", "consume"]],
  ["a full name selects only that benchmark", ["rf3 fsync"], ["rf3 fsync"]],
  ["a partial name selects every match", ["rf3"], ["rf3 fsync", "rf3 fsync 1000 partitions"]],
  ["several names keep the catalog's order", ["consume", "rf3 fsync"], ["rf3 fsync", "consume"]],
  ["a benchmark is selected only once", ["cons", "consume"], ["consume"]],
])("--only: %s", (_case, only, expected) => {
  expect(chooseByName(rows, only).map(({ name }) => name)).toEqual(expected);
});

test("--only lists the benchmarks if none matches", () => {
  expect(() => chooseByName(rows, ["rf5"])).toThrow(
    "--only rf5: no benchmark matches. The benchmarks are:\n  rf3 fsync\n",
  );
});
