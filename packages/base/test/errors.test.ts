import { describe, expect, test } from "vitest";
import { errorCode, errorName, failure, isFailure, isRetriable } from "../src/errors.ts";

describe("errors", () => {
  test("converts between names and Kafka's codes", () => {
    expect(errorCode("NOT_LEADER_OR_FOLLOWER")).toBe(6);
    expect(errorName(6)).toBe("NOT_LEADER_OR_FOLLOWER");
    expect(errorCode("UNKNOWN_TOPIC_ID")).toBe(100);
    expect(errorName(100)).toBe("UNKNOWN_TOPIC_ID");
    expect(errorName(-1)).toBe("UNKNOWN_SERVER_ERROR");
  });

  test("every known code round-trips through its name", () => {
    const codes = Array.from({ length: 200 }, (_, code) => code);
    const known = codes.filter((code) => errorName(code) !== "UNKNOWN_SERVER_ERROR");
    expect(known.map((code) => errorCode(errorName(code)))).toEqual(known);
  });

  test("an unknown code maps to UNKNOWN_SERVER_ERROR", () => {
    expect(errorName(9999)).toBe("UNKNOWN_SERVER_ERROR");
  });

  test("transient errors are retriable, and permanent ones are not", () => {
    expect(isRetriable("NOT_LEADER_OR_FOLLOWER")).toBe(true);
    expect(isRetriable("NOT_ENOUGH_REPLICAS_AFTER_APPEND")).toBe(true);
    expect(isRetriable("MESSAGE_TOO_LARGE")).toBe(false);
  });

  test("isFailure distinguishes a failure from other values", () => {
    expect(isFailure(failure("INVALID_RECORD", "empty batch"))).toBe(true);
    expect(isFailure({ records: [] })).toBe(false);
    expect(isFailure([])).toBe(false);
  });
});
