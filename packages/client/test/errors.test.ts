import { expect, test } from "vitest";
import * as errors from "../src/errors.ts";
import { json } from "../src/index.ts";
import { contentOf } from "../src/producer/content.ts";

// Next.js puts a copy of the SDK into each of its bundles.
const copyUrl = new URL("../src/errors.ts?copy", import.meta.url).href;
const copy = (await import(copyUrl)) as typeof errors;

test("instanceof recognizes every error of another copy of the SDK", () => {
  const classes = Object.entries(errors).filter(([, each]) => each.prototype instanceof Error);
  expect(copy.SordiniError).not.toBe(errors.SordiniError);
  for (const [name, type] of classes) {
    const foreign: unknown = Object.create(copy[name as "RetryAfter"].prototype);
    expect([name, foreign instanceof type]).toEqual([name, true]);
  }
  expect(new copy.TimeoutError("late") instanceof errors.SordiniError).toBe(true);
});

test("instanceof still tells classes and their subclasses apart", () => {
  class UnknownCustomer extends errors.NonRetriableError {}
  expect(new UnknownCustomer() instanceof copy.NonRetriableError).toBe(true);
  expect(new UnknownCustomer() instanceof UnknownCustomer).toBe(true);
  expect(new errors.NonRetriableError() instanceof UnknownCustomer).toBe(false);
  const others: unknown[] = [new copy.TimeoutError(""), { name: "ConnectionError" }, "", null];
  expect(others.filter((each) => each instanceof errors.ConnectionError)).toEqual([]);
});

test("data that is passed instead of a record gets an example", () => {
  const send = () => contentOf({ name: "t", value: json() }, { url: "a" } as never);
  expect(send).toThrow("as in { value: { url } }");
});
