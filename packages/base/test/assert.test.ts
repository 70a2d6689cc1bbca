import { describe, expect, test } from "vitest";
import { AssertionError, assert, unreachable } from "../src/assert.ts";

describe("assert", () => {
  test("throws its message only if the condition is false", () => {
    assert(true, "never seen");
    expect(() => assert(false, "high watermark went back")).toThrow(
      new AssertionError("high watermark went back"),
    );
  });

  test("unreachable reports the unhandled value", () => {
    expect(() => unreachable("leader" as never)).toThrow('unreachable: "leader"');
  });
});
