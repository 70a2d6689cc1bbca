import { inspect } from "node:util";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { deadLetterHeaders, describeError, errorLengthsMax } from "../src/index.ts";

const stackOf = (thrown: unknown) => describeError(thrown, inspect).stack;
const headingsOf = (thrown: unknown) => stackOf(thrown).match(/^\S.*/gm);

test("a stack has the frames, the causes and their codes, but no other properties", () => {
  const refused = Object.assign(new Error("refused"), { code: "ECONNREFUSED", token: "secret" });
  const error = new TypeError("fetch failed", { cause: new AggregateError([refused, 7]) });
  expect(headingsOf(error)).toEqual([
    "TypeError: fetch failed",
    "Caused by: AggregateError",
    "Caused by: Error [ECONNREFUSED]: refused",
    "Caused by: 7",
  ]);
  expect(stackOf(error)).toMatch(/fetch failed\n {4}at .*error-text\.test\.ts/);
  expect(stackOf(error)).toMatch(/: refused\n {4}at .*\nCaused by/);
  expect(stackOf(error)).not.toContain("secret");
});

test("a cause that is not an error does not reveal its credentials", () => {
  const response = { status: 401, config: { headers: { authorization: "secret" } } };
  expect(headingsOf(new Error("denied", { cause: response }))).toEqual([
    "Error: denied",
    "Caused by: { status: 401 }",
  ]);
});

test("a thrown object does not reveal its credentials", () => {
  const response = { status: 401, config: { headers: { authorization: "secret" } } };
  const text = "{ status: 401 }";
  expect(describeError(response, inspect)).toEqual({ name: "Error", message: text, stack: text });
  expect(headingsOf(Object.assign(new Error(), { message: response }))).toEqual([`Error: ${text}`]);
  for (const thrown of [[response], Object.assign(() => {}, response.config)]) {
    expect(stackOf(thrown)).not.toContain("secret");
  }
  expect(stackOf({ token: "secret" })).toBe("An object that is not an Error and has no message");
});

test("an error of another realm, as under Jest, is treated like any other", () => {
  const error: unknown = runInNewContext('Object.assign(new RangeError("far"), { token: 1 })');
  expect(describeError(error, inspect)).toMatchObject({ name: "RangeError", message: "far" });
});

test("a huge error leaves space for its cause, and fits into a header", () => {
  const error = new Error(`x${"😀".repeat(9_000)}`, { cause: new Error("root") });
  error.stack += "\n    at deep".repeat(9_000);
  const stack = stackOf(error);
  expect(stack.length).toBeLessThanOrEqual(errorLengthsMax.stack);
  expect(stack).toMatch(/at deep.*Caused by: Error: root/s);
  expect(deadLetterHeaders({ stack })).toEqual([["sordini.dead-letter.stack", stack]]);
});

test("cyclic, endless and unreadable causes do not hide the error", () => {
  const cyclic = new Error("cyclic");
  cyclic.cause = cyclic;
  expect(headingsOf(cyclic)).toEqual(["Error: cyclic"]);
  const endless = (): Error => Object.defineProperty(new Error("again"), "cause", { get: endless });
  expect(headingsOf(endless())).toHaveLength(8);
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  expect(describeError(new Error("kept", { cause: proxy }), inspect).message).toBe("kept");
});
