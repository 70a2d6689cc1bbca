import { UsageError } from "@sordini/toolkit/flags";
import { workerCount } from "@sordini/toolkit/parallelism";
import { expect, test } from "vitest";
import { chooseMutants, parseMutantsOptions } from "../../src/mutants/options.ts";
import { offByOne } from "./mutants.ts";

test("the defaults are all bugs, 5000 seeds and as many jobs as the machine allows", () => {
  expect(parseMutantsOptions([])).toEqual({
    only: [],
    seedsMax: 5000,
    jobs: workerCount(),
    focus: true,
    json: false,
    list: false,
    help: false,
  });
});

test("--only accepts lists and may be repeated", () => {
  const args = ["--only", "a,b", "--only", "c", "--seeds-max", "7", "--jobs", "1", "--json"];
  const expected = { only: ["a", "b", "c"], seedsMax: 7, jobs: 1, json: true };
  expect(parseMutantsOptions(args)).toMatchObject(expected);
});

test.each([
  [["--jobs", "0"], "--jobs 0: expected a positive whole number"],
  [["--seeds-max", "many"], "--seeds-max many: expected a positive whole number"],
  [["--seed", "1"], "Unknown option '--seed'"],
])("%j is rejected", (args, message) => {
  expect(() => parseMutantsOptions(args)).toThrow(UsageError);
  expect(() => parseMutantsOptions(args)).toThrow(message);
});

test("an unknown bug name is rejected", () => {
  expect(chooseMutants([offByOne], [])).toEqual([offByOne]);
  expect(chooseMutants([offByOne], ["counts-wrong"])).toEqual([offByOne]);
  expect(() => chooseMutants([offByOne], ["counts"])).toThrow("--only counts: unknown bug");
});
